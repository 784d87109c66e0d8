import type {Work} from '#core'
import {conflict, invalid, invalidField, notFound, type Problem} from '#lib'
import type {Day} from '#thai'
import {duties, evidenceOf, items, itemsOf} from '../duty.store.ts'
import type {DutyTable, ItemTable} from '../duty.ts'
import {mostItems} from '../list/list.ts'
import {type Owner, possibleOwners} from './owner.store.ts'

/** @throws Refusal conflict: the year is closed */
export function whileOpen(duty: DutyTable): DutyTable {
  if (duty.closedOn) throw conflict('duty.isClosed')
  return duty
}

/** Locks an item and, first, its year, so that nothing changes while the year closes. @throws Refusal */
export async function heldItem(work: Work, id: string, action: 'answer' | 'keep', version: number | null = null) {
  const seen = await items.one(work.db, work.ability, id)
  if (!seen) throw notFound()
  const duty = await duties.locked(work, seen.dutyId, null)
  const item = await items.held(work, id, action, version)
  whileOpen(duty)
  if (item.state === 'dropped') throw conflict('dutyItem.isDropped')
  return item
}

async function ownerNamed(work: Work, provinceId: string, id: string): Promise<Owner> {
  const owner = (await possibleOwners(work.db, provinceId, work.today)).find((each) => each.id === id)
  if (!owner) throw invalidField('ownerId', 'dutyItem.ownerUnknown')
  return owner
}

/** Hands items of one year to somebody. Without `dueOn` they keep their days. */
export async function assignItems(
  work: Work,
  dutyId: string,
  ids: string[],
  ownerId: string,
  dueOn: Day | null = null,
) {
  const duty = whileOpen(await duties.held(work, dutyId, 'keep', null))
  const {name} = await ownerNamed(work, duty.unitId, ownerId)
  const those = (await itemsOf(work.db, dutyId)).filter(({id}) => ids.includes(id))
  if (those.length < ids.length) throw invalidField('items', 'form.choiceUnknown')
  for (const item of those)
    await items.change(work, item, {ownerId, dueOn: dueOn ?? item.dueOn}, 'assigned', {after: {owner: name}})
}

export async function assignItem(work: Work, id: string, ownerId: string, dueOn: Day | null = null) {
  await assignItems(work, (await heldItem(work, id, 'keep')).dutyId, [id], ownerId, dueOn)
}

type Own = {title: string; demands: string[]; ownerId: string; dueOn: Day}

/** An item that no list has. Such codes begin with `+`, which those of a list cannot. */
export async function addItem(work: Work, dutyId: string, {demands, ...given}: Own): Promise<string> {
  const {unitId, kind} = whileOpen(await duties.held(work, dutyId, 'keep', null))
  const {name} = await ownerNamed(work, unitId, given.ownerId)
  const all = await itemsOf(work.db, dutyId)
  if (all.length >= mostItems) throw invalidField('title', 'dutyItem.tooMany', {most: mostItems})
  const number = 1 + Math.max(0, ...all.flatMap(({listed, code}) => (listed ? [] : [Number(code)])))
  const own = {code: `+${number}`, position: mostItems + number, listed: 0, yearsBack: 0, more: '{}', met: '[]'}
  const row = {...given, ...own, dutyId, unitId, kind, demands: JSON.stringify(demands), state: 'open'} as const
  return items.add(work, null, row, 'added', {after: {owner: name}})
}

/** Of a listed item only the owner and the day are the office's to change. */
export async function changeItem(work: Work, id: string, version: number, {title, demands, ...given}: Own) {
  const item = await heldItem(work, id, 'keep', version)
  const {name} = await ownerNamed(work, item.unitId, given.ownerId)
  const own = item.listed ? {} : reworded(item, {title, demands: JSON.stringify(demands)})
  await items.change(work, item, {...given, ...own}, 'changed', {after: {owner: name}})
}

/** An item that demands something else is open again, with the ticks that still apply. */
export function reworded<Asked extends Pick<ItemTable, 'demands'>>(item: ItemTable, asked: Asked) {
  const demands: string[] = JSON.parse(asked.demands)
  const met = (JSON.parse(item.met) as string[]).filter((each) => demands.includes(each))
  const again = item.state === 'done' && met.length < demands.length
  return {...asked, met: JSON.stringify(met), ...(again && reopened)}
}

export const reopened = {state: 'open', doneOn: null, recordOn: null, reason: null} as const

export type Answer = {answer: string | null; met: string[]}

async function whyNotDone(work: Work, item: ItemTable, met: readonly string[]): Promise<Problem[]> {
  const shown = (await evidenceOf(work.db, 'itemId', item.id)).some(({withdrawnOn}) => withdrawnOn === null)
  const unmet = (JSON.parse(item.demands) as string[]).some((demand) => !met.includes(demand))
  return [
    ...(unmet ? [{field: 'met', message: {key: 'dutyItem.unmet'}}] : []),
    ...(shown ? [] : [{field: 'done', message: {key: 'dutyItem.noEvidence'}}]),
  ]
}

/** Whoever finishes an item that has no owner becomes it. @throws Refusal invalid: unmet demands, or no evidence */
export async function answerItem(work: Work, id: string, version: number | null, given: Answer & {done: boolean}) {
  const item = await heldItem(work, id, 'answer', version)
  const changes = {answer: given.answer, met: JSON.stringify(given.met)}
  if (item.recordOn) return items.change(work, item, changes, 'answered')
  const problems = given.done ? await whyNotDone(work, item, given.met) : []
  if (problems.length > 0) throw invalid(problems)
  const done = {
    state: 'done',
    doneOn: item.doneOn ?? work.today,
    reason: null,
    ownerId: item.ownerId ?? work.actor.accountId,
  } as const
  if (given.done) await items.change(work, item, {...changes, ...done}, 'finished')
  else await items.change(work, item, {...changes, ...(item.state === 'done' && reopened)}, 'answered')
}

/** Marks it done with all its demands met, for a kind that has seen to them itself. */
export async function finishItem(work: Work, id: string, answer?: string): Promise<void> {
  const item = await heldItem(work, id, 'answer')
  await answerItem(work, id, null, {answer: answer ?? item.answer, met: JSON.parse(item.demands), done: true})
}

/** @throws Refusal conflict: a record has finished it */
function whileByHand(item: ItemTable): ItemTable {
  if (item.recordOn) throw conflict('dutyItem.hasRecord')
  return item
}

export async function waiveItem(work: Work, id: string, version: number | null, reason: string): Promise<void> {
  const item = whileByHand(await heldItem(work, id, 'keep', version))
  await items.change(work, item, {state: 'waived', doneOn: null, reason}, 'waived')
}

export async function reopenItem(work: Work, id: string, version: number | null = null): Promise<void> {
  const item = whileByHand(await heldItem(work, id, 'answer', version))
  await items.change(work, item, reopened, 'reopened')
}
