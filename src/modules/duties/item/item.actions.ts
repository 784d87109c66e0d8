import {type Deps, type Recorded, type Tx, transact} from '#core'
import {conflict, invalid, invalidField, orNotFound, type Problem, readJson} from '#lib'
import {requireStaying} from '#modules/personnel'
import type {JobRunner} from '#services/jobs'
import type {Day} from '#thai'
import {duties, evidenceOf, items, itemsDoneBy, itemsOf} from '../duty.store.ts'
import {type DutyTable, dutySubject, type ItemTable} from '../duty.ts'
import {mostItems} from '../list/list.ts'
import {type Completion, completionsOf} from './completion.ts'
import {type Owner, possibleOwners} from './owner.store.ts'

/**
 * Returns the duty year if it is still open.
 * @throws Refusal conflict if the year is closed
 */
export function whileOpen(duty: DutyTable): DutyTable {
  if (duty.closedOn) throw conflict('duty.isClosed')
  return duty
}

/**
 * Locks a duty item, after locking its year so that the item cannot change while the year is being closed.
 * @throws Refusal
 */
export async function lockItem(tx: Tx, id: string, action: 'answer' | 'edit', version: number | null = null) {
  const seen = orNotFound(await items.one(tx.db, tx.ability, id))
  const duty = await duties.locked(tx, seen.dutyId, null)
  const item = await items.lockForUpdate(tx, id, action, version)
  whileOpen(duty)
  if (item.state === 'dropped') throw conflict('dutyItem.isDropped')
  return item
}

async function ownerNamed(tx: Tx, provinceId: string, id: string, dueDays: (Day | null)[]): Promise<Owner> {
  const owner = (await possibleOwners(tx.db, provinceId, tx.today)).find((each) => each.id === id)
  if (!owner) throw invalidField('ownerId', 'dutyItem.ownerUnknown')
  await requireStaying(tx.db, 'ownerId', {...owner, unitId: null}, ...dueDays.flatMap((day) => [tx.today, day]))
  return owner
}

/** Assigns items of one duty year to an owner. Without `dueOn`, the items keep their due dates. */
export async function assignItems(tx: Tx, dutyId: string, ids: string[], ownerId: string, dueOn: Day | null = null) {
  const duty = whileOpen(await duties.lockForUpdate(tx, dutyId, 'edit', null))
  const those = (await itemsOf(tx.db, dutyId)).filter(({id}) => ids.includes(id))
  const dueDays = those.filter(({state}) => state === 'open').map((item) => dueOn ?? item.dueOn)
  const {name} = await ownerNamed(tx, duty.unitId, ownerId, dueDays)
  if (those.length < ids.length) throw invalidField('items', 'form.choiceUnknown')
  for (const item of those)
    await items.change(tx, item, {ownerId, dueOn: dueOn ?? item.dueOn}, 'assigned', {after: {owner: name}})
}

export async function passItem(tx: Tx, id: string, ownerId: string): Promise<void> {
  const {dutyId, state} = await lockItem(tx, id, 'edit')
  if (state !== 'open') throw conflict('refusal.changed')
  await assignItems(tx, dutyId, [id], ownerId)
}

type Own = {title: string; demands: string[]; ownerId: string; dueOn: Day}

/** Adds an extra item that is not on the checklist. Its code begins with `+`, which checklist codes cannot. */
export async function addItem(tx: Tx, dutyId: string, {demands, ...input}: Own): Promise<string> {
  const {unitId, kind} = whileOpen(await duties.lockForUpdate(tx, dutyId, 'edit', null))
  const {name} = await ownerNamed(tx, unitId, input.ownerId, [input.dueOn])
  const all = await itemsOf(tx.db, dutyId)
  if (all.length >= mostItems) throw invalidField('title', 'dutyItem.tooMany', {most: mostItems})
  const number = 1 + Math.max(0, ...all.flatMap(({listed, code}) => (listed ? [] : [Number(code)])))
  const own = {code: `+${number}`, position: mostItems + number, listed: 0, yearsBack: 0, more: '{}', met: '[]'}
  const row = {...input, ...own, dutyId, unitId, kind, demands: JSON.stringify(demands), state: 'open'} as const
  return items.add(tx, null, row, 'added', {after: {owner: name}})
}

/**
 * Changes an item's owner and due date and, for an extra item, its text. A checklist item's text is changed by editing
 * the checklist.
 */
export async function changeItem(tx: Tx, id: string, version: number, {title, demands, ...input}: Own) {
  const item = await lockItem(tx, id, 'edit', version)
  const {name} = await ownerNamed(tx, item.unitId, input.ownerId, item.state === 'open' ? [input.dueOn] : [])
  const own = item.listed ? {} : reworded(item, {title, demands: JSON.stringify(demands)})
  await items.change(tx, item, {...input, ...own}, 'changed', {after: {owner: name}})
}

/**
 * Builds the changes for an item with a new definition. Requirements that still exist stay met, and a completed item is
 * reopened if it now has unmet requirements.
 */
export function reworded<Asked extends Pick<ItemTable, 'demands'>>(item: ItemTable, definition: Asked) {
  const demands = readJson(definition.demands)
  const met = readJson(item.met).filter((each) => demands.includes(each))
  const again = item.state === 'done' && met.length < demands.length
  return {...definition, met: JSON.stringify(met), ...(again && reopened)}
}

export const reopened = {state: 'open', doneOn: null, recordOn: null, reason: null} as const

type Answer = {answer: string | null; met: string[]}

async function whyNotDone(tx: Tx, item: ItemTable, met: readonly string[]): Promise<Problem[]> {
  const shown = (await evidenceOf(tx.db, 'itemId', item.id)).some(({withdrawnOn}) => withdrawnOn === null)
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
export async function answerItem(
  tx: Tx,
  id: string,
  version: number | null,
  input: Answer & {done: boolean; doneOn?: Day | null},
) {
  const item = await lockItem(tx, id, 'answer', version)
  const changes = {answer: input.answer, met: JSON.stringify(input.met)}
  if (item.recordOn) return items.change(tx, item, changes, 'answered')
  const problems = input.done ? await whyNotDone(tx, item, input.met) : []
  if (problems.length > 0) throw invalid(problems)
  const done = {
    state: 'done',
    doneOn: input.doneOn ?? item.doneOn ?? tx.today,
    reason: null,
    ownerId: item.ownerId ?? tx.actor.accountId,
  } as const
  if (input.done) await items.change(tx, item, {...changes, ...done}, 'finished')
  else await items.change(tx, item, {...changes, ...(item.state === 'done' && reopened)}, 'answered')
}

/**
 * Marks an item as done with all its requirements met. For types of duty that check the requirements in their own form.
 */
export async function finishItem(tx: Tx, id: string, answer?: string): Promise<void> {
  const item = await lockItem(tx, id, 'answer')
  await answerItem(tx, id, null, {answer: answer ?? item.answer, met: readJson(item.demands), done: true})
}

/**
 * Returns the item if its state can be changed manually.
 * @throws Refusal conflict if a record has completed it automatically
 */
function whileByHand(item: ItemTable): ItemTable {
  if (item.recordOn) throw conflict('dutyItem.hasRecord')
  return item
}

export async function waiveItem(
  tx: Tx,
  id: string,
  version: number | null,
  reason: string,
  statedOn: Day | null = null,
): Promise<void> {
  const item = whileByHand(await lockItem(tx, id, 'edit', version))
  const waivedOn = statedOn ?? (item.state === 'waived' ? (item.waivedOn ?? null) : tx.today)
  await items.change(tx, item, {state: 'waived', doneOn: null, waivedOn, reason}, 'waived')
}

export async function reopenItem(tx: Tx, id: string, version: number | null = null): Promise<void> {
  const item = whileByHand(await lockItem(tx, id, 'answer', version))
  await items.change(tx, item, reopened, 'reopened')
}

/**
 * Updates the items that other records complete automatically. The state is stored, so that pages need no further
 * queries.
 */
async function follow(tx: Tx, completions: Map<string, Completion>): Promise<void> {
  for (const found of await itemsDoneBy(tx.db, [...completions.keys()])) {
    const {unitId, fiscalYear, recordOn} = found
    const day = (await completions.get(found.doneBy ?? '')?.dayOf(tx.db, {unitId, fiscalYear}, recordOn)) ?? null
    if (day === recordOn) continue
    if ((await duties.locked(tx, found.dutyId, null)).closedOn) continue
    const item = await items.locked(tx, found.id, null)
    if (day === null) await items.change(tx, item, reopened, 'record-withdrawn')
    else await items.change(tx, item, {state: 'done', doneOn: day, recordOn: day, reason: null}, 'record-found')
  }
  await tx.flush()
}

/**
 * Creates the listener that updates automatically completed items. Any event on a duty year, such as opening it or
 * updating its checklist, rechecks every completion.
 */
export const followEvents =
  (deps: Deps) =>
  (tx: Tx, events: readonly Recorded[]): Promise<void> => {
    const isHeard = ({hears}: Completion) =>
      events.some(({subject}) => subject === dutySubject || hears.includes(subject))
    return follow(tx, new Map(completionsOf(deps.modules).filter(([, completion]) => isHeard(completion))))
  }

/** A job that applies automatic completions to the years that were already open before this feature existed. */
export const followRecords: JobRunner = async (deps, {caller}) => {
  await transact(deps, caller, (tx) => follow(tx, new Map(completionsOf(deps.modules))))
  return {}
}
