import {type Deps, type RecordedEvent, type Tx, transact} from '#core'
import {conflict, invalid, invalidField, orNotFound, type Problem, readJson} from '#lib'
import {assertOfficialRemainsInUnit} from '#modules/personnel'
import type {JobRunner} from '#services/jobs'
import type {Day} from '#thai'
import {duties, dutyItems, listAutoCompletableDutyItems, listDutyEvidence, listDutyItems} from '../duty.store.ts'
import {type DutyItemTable, type DutyTable, dutySubject} from '../duty.ts'
import {maxDutyItems} from '../list/list.ts'
import {type AutoCompletionRule, listAutoCompletionRules} from './completion.ts'
import {type DutyItemOwner, listPossibleItemOwners} from './owner.store.ts'

/**
 * Returns the duty year if it is still open.
 * @throws Refusal conflict if the year is closed
 */
export function requireOpenDutyYear(duty: DutyTable): DutyTable {
  if (duty.closedOn) throw conflict('duty.isClosed')
  return duty
}

/**
 * Locks a duty item, after locking its year so that the item cannot change while the year is being closed.
 * @throws Refusal
 */
export async function lockDutyItem(tx: Tx, id: string, action: 'answer' | 'edit', version: number | null = null) {
  const seen = orNotFound(await dutyItems.one(tx.db, tx.ability, id))
  const duty = await duties.locked(tx, seen.dutyId, null)
  const item = await dutyItems.lockForUpdate(tx, id, action, version)
  requireOpenDutyYear(duty)
  if (item.state === 'dropped') throw conflict('dutyItem.isDropped')
  return item
}

async function requireValidOwner(
  tx: Tx,
  provinceId: string,
  id: string,
  dueDays: (Day | null)[],
): Promise<DutyItemOwner> {
  const owner = (await listPossibleItemOwners(tx.db, provinceId, tx.today)).find((each) => each.id === id)
  if (!owner) throw invalidField('ownerId', 'dutyItem.ownerUnknown')
  await assertOfficialRemainsInUnit(
    tx.db,
    'ownerId',
    {...owner, unitId: null},
    ...dueDays.flatMap((day) => [tx.today, day]),
  )
  return owner
}

/** Assigns items of one duty year to an owner. Without `dueOn`, the items keep their due dates. */
export async function assignDutyItems(
  tx: Tx,
  dutyId: string,
  ids: string[],
  ownerId: string,
  dueOn: Day | null = null,
) {
  const duty = requireOpenDutyYear(await duties.lockForUpdate(tx, dutyId, 'edit', null))
  const those = (await listDutyItems(tx.db, dutyId)).filter(({id}) => ids.includes(id))
  const dueDays = those.filter(({state}) => state === 'open').map((item) => dueOn ?? item.dueOn)
  const {name} = await requireValidOwner(tx, duty.unitId, ownerId, dueDays)
  if (those.length < ids.length) throw invalidField('items', 'form.choiceUnknown')
  for (const item of those)
    await dutyItems.change(tx, item, {ownerId, dueOn: dueOn ?? item.dueOn}, 'assigned', {after: {owner: name}})
}

export async function reassignDutyItem(tx: Tx, id: string, ownerId: string): Promise<void> {
  const {dutyId, state} = await lockDutyItem(tx, id, 'edit')
  if (state !== 'open') throw conflict('refusal.changed')
  await assignDutyItems(tx, dutyId, [id], ownerId)
}

type ItemInput = {title: string; demands: string[]; ownerId: string; dueOn: Day}

/** Adds an extra item that is not on the checklist. Its code begins with `+`, which checklist codes cannot. */
export async function addExtraDutyItem(tx: Tx, dutyId: string, {demands, ...input}: ItemInput): Promise<string> {
  const {unitId, kind} = requireOpenDutyYear(await duties.lockForUpdate(tx, dutyId, 'edit', null))
  const {name} = await requireValidOwner(tx, unitId, input.ownerId, [input.dueOn])
  const all = await listDutyItems(tx.db, dutyId)
  if (all.length >= maxDutyItems) throw invalidField('title', 'dutyItem.tooMany', {most: maxDutyItems})
  const number = 1 + Math.max(0, ...all.flatMap(({listed, code}) => (listed ? [] : [Number(code)])))
  const own = {code: `+${number}`, position: maxDutyItems + number, listed: 0, yearsBack: 0, more: '{}', met: '[]'}
  const row = {...input, ...own, dutyId, unitId, kind, demands: JSON.stringify(demands), state: 'open'} as const
  return dutyItems.add(tx, null, row, 'added', {after: {owner: name}})
}

/**
 * Changes an item's owner and due date and, for an extra item, its text. A checklist item's text is changed by editing
 * the checklist.
 */
export async function changeDutyItem(tx: Tx, id: string, version: number, {title, demands, ...input}: ItemInput) {
  const item = await lockDutyItem(tx, id, 'edit', version)
  const {name} = await requireValidOwner(tx, item.unitId, input.ownerId, item.state === 'open' ? [input.dueOn] : [])
  const own = item.listed ? {} : buildRewordedItemChanges(item, {title, demands: JSON.stringify(demands)})
  await dutyItems.change(tx, item, {...input, ...own}, 'changed', {after: {owner: name}})
}

/**
 * Builds the changes for an item with a new definition. Requirements that still exist stay met, and a completed item is
 * reopened if it now has unmet requirements.
 */
export function buildRewordedItemChanges<Asked extends Pick<DutyItemTable, 'demands'>>(
  item: DutyItemTable,
  definition: Asked,
) {
  const demands = readJson(definition.demands)
  const met = readJson(item.met).filter((each) => demands.includes(each))
  const again = item.state === 'done' && met.length < demands.length
  return {...definition, met: JSON.stringify(met), ...(again && reopenedItemColumns)}
}

export const reopenedItemColumns = {state: 'open', doneOn: null, recordOn: null, reason: null} as const

type Answer = {answer: string | null; met: string[]}

async function validateCompletion(tx: Tx, item: DutyItemTable, met: readonly string[]): Promise<Problem[]> {
  const shown = (await listDutyEvidence(tx.db, 'itemId', item.id)).some(({withdrawnOn}) => withdrawnOn === null)
  const unmet = readJson(item.demands).some((demand) => !met.includes(demand))
  return [
    ...(unmet ? [{field: 'met', message: {key: 'dutyItem.unmet'}}] : []),
    ...(shown ? [] : [{field: 'done', message: {key: 'dutyItem.noEvidence'}}]),
  ]
}

/**
 * Saves an item's answer and optionally marks it as done. A user who completes an unassigned item becomes its owner.
 * @throws Refusal invalid if it is marked as done with unmet requirements or no evidence
 */
export async function saveDutyItemAnswer(
  tx: Tx,
  id: string,
  version: number | null,
  input: Answer & {done: boolean; doneOn?: Day | null},
) {
  const item = await lockDutyItem(tx, id, 'answer', version)
  const changes = {answer: input.answer, met: JSON.stringify(input.met)}
  if (item.recordOn) return dutyItems.change(tx, item, changes, 'answered')
  const problems = input.done ? await validateCompletion(tx, item, input.met) : []
  if (problems.length > 0) throw invalid(problems)
  const done = {
    state: 'done',
    doneOn: input.doneOn ?? item.doneOn ?? tx.today,
    reason: null,
    ownerId: item.ownerId ?? tx.actor.accountId,
  } as const
  if (input.done) await dutyItems.change(tx, item, {...changes, ...done}, 'finished')
  else await dutyItems.change(tx, item, {...changes, ...(item.state === 'done' && reopenedItemColumns)}, 'answered')
}

/**
 * Marks a duty's checklist item as done and ticks all its requirements. Use it for duties whose own form has already
 * checked those requirements.
 */
export async function finishDutyItem(tx: Tx, id: string, answer?: string): Promise<void> {
  const item = await lockDutyItem(tx, id, 'answer')
  await saveDutyItemAnswer(tx, id, null, {answer: answer ?? item.answer, met: readJson(item.demands), done: true})
}

/**
 * Returns the item if its state can be changed manually.
 * @throws Refusal conflict if a record has completed it automatically
 */
function requireManualItem(item: DutyItemTable): DutyItemTable {
  if (item.recordOn) throw conflict('dutyItem.hasRecord')
  return item
}

export async function waiveDutyItem(
  tx: Tx,
  id: string,
  version: number | null,
  reason: string,
  statedOn: Day | null = null,
): Promise<void> {
  const item = requireManualItem(await lockDutyItem(tx, id, 'edit', version))
  const waivedOn = statedOn ?? (item.state === 'waived' ? (item.waivedOn ?? null) : tx.today)
  await dutyItems.change(tx, item, {state: 'waived', doneOn: null, waivedOn, reason}, 'waived')
}

export async function reopenDutyItem(tx: Tx, id: string, version: number | null = null): Promise<void> {
  const item = requireManualItem(await lockDutyItem(tx, id, 'answer', version))
  await dutyItems.change(tx, item, reopenedItemColumns, 'reopened')
}

/**
 * Some checklist items are completed automatically by a record elsewhere in Mukda. Marks such an item as done if its
 * record exists, and reopens it if the record is gone. The status is stored on the item, so that pages need not query
 * those records.
 */
async function syncCompletions(tx: Tx, completions: Map<string, AutoCompletionRule>): Promise<void> {
  for (const found of await listAutoCompletableDutyItems(tx.db, [...completions.keys()])) {
    const {unitId, fiscalYear, recordOn} = found
    const day = (await completions.get(found.doneBy ?? '')?.dayOf(tx.db, {unitId, fiscalYear}, recordOn)) ?? null
    if (day === recordOn) continue
    if ((await duties.locked(tx, found.dutyId, null)).closedOn) continue
    const item = await dutyItems.locked(tx, found.id, null)
    if (day === null) await dutyItems.change(tx, item, reopenedItemColumns, 'record-withdrawn')
    else await dutyItems.change(tx, item, {state: 'done', doneOn: day, recordOn: day, reason: null}, 'record-found')
  }
  await tx.flush()
}

/**
 * Creates the event listener for checklist items that Mukda marks as done automatically when a matching record exists.
 * An event normally reruns only the completion rules that watch its record type. An event on the yearly duty itself,
 * such as opening it or updating its checklist, reruns all of them.
 */
export const createItemAutoCompletionListener =
  (deps: Deps) =>
  (tx: Tx, events: readonly RecordedEvent[]): Promise<void> => {
    const isAffected = ({hears}: AutoCompletionRule) =>
      events.some(({subject}) => subject === dutySubject || hears.includes(subject))
    return syncCompletions(
      tx,
      new Map(listAutoCompletionRules(deps.modules).filter(([, completion]) => isAffected(completion))),
    )
  }

/** A job that applies automatic completions to the years that were already open before this feature existed. */
export const backfillDutyCompletions: JobRunner = async (deps, {caller}) => {
  await transact(deps, caller, (tx) => syncCompletions(tx, new Map(listAutoCompletionRules(deps.modules))))
  return {}
}
