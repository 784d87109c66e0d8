// Changes to a duty year's checklist. Items are never deleted, so their answers, evidence and published editions
// remain.
import {type Caller, type Deps, differs, type Reader, type Reasoned, type Tx} from '#core'
import {conflict, invalidField, notFound} from '#lib'
import type {Table} from '#lib/tables'
import type {About, Intake} from '#services/imports'
import type {Day} from '#thai'
import {duties, items, itemsOf} from '../duty.store.ts'
import {type DutyTable, dutyPath, type ItemTable} from '../duty.ts'
import {assignItems, lockItem, reopened, reworded, whileOpen} from '../item/item.actions.ts'
import {standingNow} from '../pmqa/pmqa.store.ts'
import {hasReached} from '../pmqa/pmqa.ts'
import {gapOf} from '../pmqa/standing.ts'
import {isDoubted} from './doubt.ts'
import {type Entry, type ListContext, listContext, listedFrom} from './list.fields.ts'
import {asksOtherwise, type Differences, differences, isListed, listFor, mostItems} from './list.ts'
import {type ChosenPages, listForm, listInTable} from './workbook.ts'

export const unanswered = ({id, unitId, kind}: DutyTable) =>
  ({dutyId: id, unitId, kind, state: 'open', met: '[]'}) as const

/**
 * Renames the items whose codes the new checklist needs. Codes must stay unique within a year, even while two items
 * swap codes or a dropped item still has the code.
 */
async function freeCodes(tx: Tx, all: readonly ItemTable[], {added, kept}: Differences) {
  const wanted = new Set([...added, ...kept.map(({listed}) => listed)].map(({code}) => code))
  const used = new Set([...wanted, ...all.map(({code}) => code)])
  const next = new Map(kept.map(({item, listed}) => [item.code, listed.code]))
  for (const item of all.filter(({code}) => wanted.has(code) && next.get(code) !== code)) {
    let code = `${item.code}(เดิม)`
    for (let count = 2; used.has(code); count++) code = `${item.code}(เดิม${count})`
    if (next.has(item.code)) await items.update(tx, item, {code})
    else await items.change(tx, item, {code}, 'relisted')
    next.set(item.code, next.get(item.code) ?? code)
  }
  // A PMQA improvement action refers to its item by code, so that reference is updated too.
  for (const action of all) {
    const gap = next.get(gapOf(action) ?? '')
    if (gap && gap !== gapOf(action)) await items.update(tx, action, {more: JSON.stringify({gap})})
  }
}

/**
 * Applies checklist changes to a year's items. The caller must have locked the year and recorded its event.
 * @returns the IDs of the new items
 */
export async function applyDifferences(tx: Tx, duty: DutyTable, changes: Differences): Promise<string[]> {
  await freeCodes(tx, await itemsOf(tx.db, duty.id), changes)
  for (const {item, listed, otherwise} of changes.kept) {
    const {dueOn: _, ...columns} = listed
    const params = {...columns, listed: 1, ...(item.doneBy !== listed.doneBy && {recordOn: null})}
    if (otherwise) await items.change(tx, item, {...reworded(item, params), ...reopened}, 'relisted')
    else if (item.code !== listed.code || item.page !== listed.page) await items.change(tx, item, params, 'relisted')
    else if (differs(item, params)) await items.update(tx, item, params)
  }
  for (const item of changes.gone) await items.change(tx, item, {state: 'dropped'}, 'relisted')
  return items.addAll(
    tx,
    changes.added.map((item) => ({...item, ...unanswered(duty), listed: 1})),
  )
}

/** Whether the checklist can no longer be edited, because PMQA scores have been reviewed against it. */
export const isFixed = async (db: Reader, duty: DutyTable): Promise<boolean> =>
  duty.kind === 'pmqa' && hasReached((await standingNow(db, duty)).stage, 'reviewed')

export async function assertEditable(db: Reader, duty: DutyTable): Promise<void> {
  if (await isFixed(db, whileOpen(duty))) throw conflict('dutyList.problem.reviewed')
}

/**
 * Builds the column changes for a checklist's source. Entering a source confirms the checklist, and clearing it
 * restores the certainty of the original checklist file.
 */
function withSource(tx: Tx, deps: Deps, duty: DutyTable, source?: string | null): Partial<DutyTable> {
  const confirmation = {listConfirmedOn: tx.today, listConfirmedByName: tx.actor.name}
  if (source) return {listSource: source, listYear: duty.fiscalYear, listCertainty: 'confirmed', ...confirmation}
  if (source === undefined || isDoubted(duty)) return {}
  const {listSource, listYear, listCertainty} = listFor(deps, duty.kind, duty.fiscalYear).head
  return {listSource, listYear, listCertainty, listConfirmedOn: null, listConfirmedByName: null}
}

type Edit = {version?: number; source?: string | null}

async function editList(tx: Tx, deps: Deps, id: string, {version, source}: Edit = {}): Promise<ListContext> {
  const duty = await duties.lockForUpdate(tx, id, 'edit', version ?? null)
  await assertEditable(tx.db, duty)
  await duties.change(tx, duty, {listEditedOn: tx.today, ...withSource(tx, deps, duty, source)}, 'relisted')
  return listContext(deps, tx.db, duty)
}

export async function nameSource(tx: Tx, deps: Deps, id: string, version: number, source: string | null) {
  const duty = whileOpen(await duties.lockForUpdate(tx, id, 'edit', version))
  await duties.change(tx, duty, {listEditedOn: tx.today, ...withSource(tx, deps, duty, source)}, 'relisted')
}

export async function replaceList(
  tx: Tx,
  deps: Deps,
  id: string,
  table: Table,
  edit: Edit & {chosenPages: ChosenPages},
): Promise<void> {
  const context = await editList(tx, deps, id, edit)
  await applyDifferences(
    tx,
    context.duty,
    differences(context.items, await listInTable(table, context, edit.chosenPages)),
  )
}

export const workbookPath = (dutyId: string): string => `${dutyPath(dutyId)}/workbook`

export async function listIntake(deps: Deps, {ability}: Caller, {id = ''}: About): Promise<Intake> {
  const duty = await duties.require(deps.db, ability, id, 'edit')
  await assertEditable(deps.db, duty)
  return {
    office: {area: 'duties', unitId: duty.unitId},
    from: {label: 'dutyList.form.workbook.title', href: workbookPath(id)},
    form: listForm(await listContext(deps, deps.db, duty)),
    take: async (_, sent) => ({location: `${workbookPath(id)}/${sent.id}`}),
  }
}

/**
 * Adds or updates one checklist item. A new code is placed before the first higher code.
 * @returns the item's ID
 */
async function putEntry(tx: Tx, context: ListContext, entry: Entry & {dueOn: Day}, item?: ItemTable) {
  const {code, dueOn} = entry
  const others = context.items.filter((each) => isListed(each) && each.id !== item?.id)
  if (others.some((each) => each.code === code)) throw invalidField('code', 'dutyList.problem.taken', {code})
  const higher = others.find((each) => each.code.localeCompare(code, 'th', {numeric: true}) > 0)
  const position = item?.code === code ? item.position : (higher?.position ?? (others.at(-1)?.position ?? 0) + 1)
  if (item?.code !== code)
    for (const each of others.filter((each) => each.position >= position))
      await items.update(tx, each, {position: each.position + 1})
  const listed = {...listedFrom(entry, item, context), position, dueOn}
  const kept = item ? [{item, listed, otherwise: asksOtherwise(item, listed)}] : []
  const [added = ''] = await applyDifferences(tx, context.duty, {added: item ? [] : [listed], kept, gone: []})
  return item?.id ?? added
}

/** Adds an item to a year's checklist. Using the code of a dropped item restores that item. */
export async function addListed(tx: Tx, deps: Deps, dutyId: string, input: Entry & {ownerId: string; dueOn: Day}) {
  const context = await editList(tx, deps, dutyId)
  if (context.items.length >= mostItems) throw invalidField('title', 'dutyItem.tooMany', {most: mostItems})
  const dropped = context.items.find(({code, state}) => code === input.code && state === 'dropped')
  const id = await putEntry(tx, context, input, dropped)
  await assignItems(tx, dutyId, [id], input.ownerId, input.dueOn)
  return id
}

/** Changes a checklist item's code and text. A dropped item or an extra item thereby becomes part of the checklist. */
export async function rewordItem(tx: Tx, deps: Deps, {id, dutyId}: ItemTable, version: number, entry: Entry) {
  const context = await editList(tx, deps, dutyId)
  const item = await items.locked(tx, id, version)
  if (gapOf(item)) throw notFound()
  await putEntry(tx, context, {...entry, dueOn: item.dueOn}, item)
}

export const itemWithdrawal = items.withdrawal({
  lock: (tx, id, version) => lockItem(tx, id, 'edit', version),
  async apply(tx, item, {reason}: Reasoned, {deps}) {
    if (!item.listed) throw notFound()
    const context = await editList(tx, deps, item.dutyId)
    if (context.items.filter(isListed).length === 1) throw conflict('dutyList.problem.last')
    await items.change(tx, item, {state: 'dropped', reason}, 'relisted')
  },
})
