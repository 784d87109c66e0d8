// Changes to a duty year's checklist. Items are never deleted, so their answers, evidence and published editions
// remain.
import {type Caller, type Deps, hasChangedFields, type Reader, type ReasonOnlyInput, type Tx} from '#core'
import {conflict, invalidField, notFound} from '#lib'
import type {ParsedTable} from '#lib/tables'
import type {ImportHandler, ImportParameters} from '#services/imports'
import type {Day} from '#thai'
import {duties, dutyItems, listDutyItems} from '../duty.store.ts'
import {type DutyItemTable, type DutyTable, dutyPath} from '../duty.ts'
import {
  assignDutyItems,
  buildRewordedItemChanges,
  lockDutyItem,
  reopenedItemColumns,
  requireOpenDutyYear,
} from '../item/item.actions.ts'
import {findImprovementTargetCode} from '../pmqa/evaluation.ts'
import {loadPmqaYear} from '../pmqa/pmqa.store.ts'
import {hasReachedPmqaStage} from '../pmqa/pmqa.ts'
import {buildChecklistItem, type ChecklistContext, type ChecklistEntry, loadChecklistContext} from './list.fields.ts'
import {
  type ChecklistChanges,
  diffChecklist,
  hasChangedRequirements,
  isOnChecklist,
  loadChecklist,
  maxDutyItems,
} from './list.ts'
import {isChecklistUnconfirmed} from './warning.ts'
import {buildChecklistImportFormat, type LivePageByItemPosition, parseChecklistTable} from './workbook.ts'

export const newDutyItemColumns = ({id, unitId, kind}: DutyTable) =>
  ({dutyId: id, unitId, kind, state: 'open', met: '[]'}) as const

/**
 * Changes the codes of existing items so that the new checklist can use them. Codes must be unique within a year at
 * every moment, so this is needed when two items swap codes or a dropped item still has a wanted code.
 */
async function freeCodes(tx: Tx, all: readonly DutyItemTable[], {added, kept}: ChecklistChanges) {
  const wanted = new Set([...added, ...kept.map(({listed}) => listed)].map(({code}) => code))
  const used = new Set([...wanted, ...all.map(({code}) => code)])
  const next = new Map(kept.map(({item, listed}) => [item.code, listed.code]))
  for (const item of all.filter(({code}) => wanted.has(code) && next.get(code) !== code)) {
    let code = `${item.code}(เดิม)`
    for (let count = 2; used.has(code); count++) code = `${item.code}(เดิม${count})`
    if (next.has(item.code)) await dutyItems.update(tx, item, {code})
    else await dutyItems.change(tx, item, {code}, 'relisted')
    next.set(item.code, next.get(item.code) ?? code)
  }
  // A PMQA improvement action refers to its item by code, so that reference is updated too.
  for (const action of all) {
    const gap = next.get(findImprovementTargetCode(action) ?? '')
    if (gap && gap !== findImprovementTargetCode(action))
      await dutyItems.update(tx, action, {more: JSON.stringify({gap})})
  }
}

/**
 * Applies checklist changes to a year's items. The caller must have locked the year and recorded its event.
 * @returns the IDs of the new items
 */
export async function applyChecklistChanges(tx: Tx, duty: DutyTable, changes: ChecklistChanges): Promise<string[]> {
  await freeCodes(tx, await listDutyItems(tx.db, duty.id), changes)
  for (const {item, listed, otherwise} of changes.kept) {
    const {dueOn: _, ...columns} = listed
    const params = {...columns, listed: 1, ...(item.doneBy !== listed.doneBy && {recordOn: null})}
    if (otherwise)
      await dutyItems.change(tx, item, {...buildRewordedItemChanges(item, params), ...reopenedItemColumns}, 'relisted')
    else if (item.code !== listed.code || item.page !== listed.page)
      await dutyItems.change(tx, item, params, 'relisted')
    else if (hasChangedFields(item, params)) await dutyItems.update(tx, item, params)
  }
  for (const item of changes.gone) await dutyItems.change(tx, item, {state: 'dropped'}, 'relisted')
  return dutyItems.addAll(
    tx,
    changes.added.map((item) => ({...item, ...newDutyItemColumns(duty), listed: 1})),
  )
}

/** Whether the checklist can no longer be edited, because PMQA scores have been reviewed against it. */
export const isChecklistFrozen = async (db: Reader, duty: DutyTable): Promise<boolean> =>
  duty.kind === 'pmqa' && hasReachedPmqaStage((await loadPmqaYear(db, duty)).stage, 'reviewed')

export async function assertChecklistEditable(db: Reader, duty: DutyTable): Promise<void> {
  if (await isChecklistFrozen(db, requireOpenDutyYear(duty))) throw conflict('dutyList.problem.reviewed')
}

/**
 * Builds the column changes for the citation of the document that a checklist is based on. Entering a citation marks
 * the checklist as confirmed. Clearing it resets `listCertainty` to the value in the original checklist file.
 */
function buildSourceChanges(tx: Tx, deps: Deps, duty: DutyTable, source?: string | null): Partial<DutyTable> {
  const confirmation = {listConfirmedOn: tx.today, listConfirmedByName: tx.actor.name}
  if (source) return {listSource: source, listYear: duty.fiscalYear, listCertainty: 'confirmed', ...confirmation}
  if (source === undefined || isChecklistUnconfirmed(duty)) return {}
  const {listSource, listYear, listCertainty} = loadChecklist(deps, duty.kind, duty.fiscalYear).head
  return {listSource, listYear, listCertainty, listConfirmedOn: null, listConfirmedByName: null}
}

type Edit = {version?: number; source?: string | null}

async function beginChecklistEdit(
  tx: Tx,
  deps: Deps,
  id: string,
  {version, source}: Edit = {},
): Promise<ChecklistContext> {
  const duty = await duties.lockForUpdate(tx, id, 'edit', version ?? null)
  await assertChecklistEditable(tx.db, duty)
  await duties.change(tx, duty, {listEditedOn: tx.today, ...buildSourceChanges(tx, deps, duty, source)}, 'relisted')
  return loadChecklistContext(deps, tx.db, duty)
}

export async function setChecklistSource(tx: Tx, deps: Deps, id: string, version: number, source: string | null) {
  const duty = requireOpenDutyYear(await duties.lockForUpdate(tx, id, 'edit', version))
  await duties.change(tx, duty, {listEditedOn: tx.today, ...buildSourceChanges(tx, deps, duty, source)}, 'relisted')
}

export async function replaceChecklist(
  tx: Tx,
  deps: Deps,
  id: string,
  table: ParsedTable,
  edit: Edit & {chosenPages: LivePageByItemPosition},
): Promise<void> {
  const context = await beginChecklistEdit(tx, deps, id, edit)
  await applyChecklistChanges(
    tx,
    context.duty,
    diffChecklist(context.items, await parseChecklistTable(table, context, edit.chosenPages)),
  )
}

export const checklistWorkbookPath = (dutyId: string): string => `${dutyPath(dutyId)}/workbook`

export async function buildChecklistImport(
  deps: Deps,
  {ability}: Caller,
  {id = ''}: ImportParameters,
): Promise<ImportHandler> {
  const duty = await duties.require(deps.db, ability, id, 'edit')
  await assertChecklistEditable(deps.db, duty)
  return {
    office: {area: 'duties', unitId: duty.unitId},
    from: {label: 'dutyList.form.workbook.title', href: checklistWorkbookPath(id)},
    form: buildChecklistImportFormat(await loadChecklistContext(deps, deps.db, duty)),
    take: async (_, sent) => ({location: `${checklistWorkbookPath(id)}/${sent.id}`}),
  }
}

/**
 * Adds or updates one checklist item. A new code is placed before the first higher code.
 * @returns the item's ID
 */
async function upsertChecklistItem(
  tx: Tx,
  context: ChecklistContext,
  entry: ChecklistEntry & {dueOn: Day},
  item?: DutyItemTable,
) {
  const {code, dueOn} = entry
  const others = context.items.filter((each) => isOnChecklist(each) && each.id !== item?.id)
  if (others.some((each) => each.code === code)) throw invalidField('code', 'dutyList.problem.taken', {code})
  const higher = others.find((each) => each.code.localeCompare(code, 'th', {numeric: true}) > 0)
  const position = item?.code === code ? item.position : (higher?.position ?? (others.at(-1)?.position ?? 0) + 1)
  if (item?.code !== code)
    for (const each of others.filter((each) => each.position >= position))
      await dutyItems.update(tx, each, {position: each.position + 1})
  const listed = {...buildChecklistItem(entry, item, context), position, dueOn}
  const kept = item ? [{item, listed, otherwise: hasChangedRequirements(item, listed)}] : []
  const [added = ''] = await applyChecklistChanges(tx, context.duty, {added: item ? [] : [listed], kept, gone: []})
  return item?.id ?? added
}

/** Adds an item to a year's checklist. Using the code of a dropped item restores that item. */
export async function addChecklistItem(
  tx: Tx,
  deps: Deps,
  dutyId: string,
  input: ChecklistEntry & {ownerId: string; dueOn: Day},
) {
  const context = await beginChecklistEdit(tx, deps, dutyId)
  if (context.items.length >= maxDutyItems) throw invalidField('title', 'dutyItem.tooMany', {most: maxDutyItems})
  const dropped = context.items.find(({code, state}) => code === input.code && state === 'dropped')
  const id = await upsertChecklistItem(tx, context, input, dropped)
  await assignDutyItems(tx, dutyId, [id], input.ownerId, input.dueOn)
  return id
}

/** Changes a checklist item's code and text. A dropped item or an extra item thereby becomes part of the checklist. */
export async function rewordChecklistItem(
  tx: Tx,
  deps: Deps,
  {id, dutyId}: DutyItemTable,
  version: number,
  entry: ChecklistEntry,
) {
  const context = await beginChecklistEdit(tx, deps, dutyId)
  const item = await dutyItems.locked(tx, id, version)
  if (findImprovementTargetCode(item)) throw notFound()
  await upsertChecklistItem(tx, context, {...entry, dueOn: item.dueOn}, item)
}

export const checklistItemWithdrawal = dutyItems.withdrawal({
  lock: (tx, id, version) => lockDutyItem(tx, id, 'edit', version),
  async apply(tx, item, {reason}: ReasonOnlyInput, {deps}) {
    if (!item.listed) throw notFound()
    const context = await beginChecklistEdit(tx, deps, item.dutyId)
    if (context.items.filter(isOnChecklist).length === 1) throw conflict('dutyList.problem.last')
    await dutyItems.change(tx, item, {state: 'dropped', reason}, 'relisted')
  },
})
