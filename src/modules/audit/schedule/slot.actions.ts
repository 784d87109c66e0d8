import {assertUnchanged, type Tx} from '#core'
import {invalid, invalidField, type Message, type Problem, Refusal} from '#lib'
import {holidayCalendar} from '#services/settings'
import {type Day, fiscalYearOf} from '#thai'
import {auditorNames, visibleAuditors} from '../auditor/auditor.store.ts'
import {engagementFor, openPlanned} from '../engagement/engagement.actions.ts'
import type {EngagementTable} from '../engagement/tables.ts'
import {impairmentsOf} from '../team/impairment.store.ts'
import {joinTeam} from '../team/join-team.ts'
import {leavesOf} from './leave.store.ts'
import {lockAuditor, lookBackEnds, plannedMonths, slots, slotsAround} from './slot.store.ts'
import {
  type Accepted,
  type Around,
  isCutShort,
  type Placing,
  problemsOf,
  scheduleOf,
  splitAt,
  type Warning,
  warningsOf,
} from './slot.ts'
import {monthAround, spread} from './working-time.ts'

const nameOf = async (tx: Tx, {officialId}: Pick<Placing, 'officialId'>) => ({
  auditor: (await auditorNames(tx.db, [officialId])).get(officialId) ?? null,
})

/** The id in `engagement.<id>`, or that of an engagement which this opens for `item.<lineage>` of the approved plan. */
export async function engagementToPlace(tx: Tx, what: string): Promise<string> {
  const [kind, id = ''] = what.split('.')
  if (kind !== 'engagement' && kind !== 'item') throw invalidField('what', 'form.choiceUnknown')
  return kind === 'item' ? openPlanned(tx, id) : id
}

/**
 * Places an auditor's work on an engagement, or on an item of the approved plan, for which this opens an engagement.
 * The auditor joins its team.
 * @returns where the schedule shows it
 * @throws Refusal invalid at fields with impossible values; with `warnings` in its detail if there are objections
 */
export const placeSlot = (tx: Tx, {officialId, ...input}: Placing & Accepted & {what: string}): Promise<string> =>
  placeTeam(tx, [officialId], input)

/** The same for several auditors on the same days, who share the person-days evenly. */
export async function placeTeam(
  tx: Tx,
  officialIds: readonly string[],
  {what, accept, reason, fromDay, toDay, personDays}: Omit<Placing, 'officialId'> & Accepted & {what: string},
): Promise<string> {
  const engagement = await engagementFor(tx, await engagementToPlace(tx, what), 'lead', null)
  await requireInService(tx, engagement, officialIds)
  const shares = spread(
    personDays,
    officialIds.map(() => 1),
  )
  const team = officialIds.map((officialId, at) => ({officialId, fromDay, toDay, personDays: shares[at] ?? 0}))
  for (const slot of await checkPlacings(tx, engagement, team, {accept, reason}, null))
    await slots.add(tx, {engagementId: engagement.id, ...slot}, 'slot-placed', {
      unitId: engagement.unitId,
      after: await nameOf(tx, slot),
      ...(slot.reason ? {reason: slot.reason} : {}),
    })
  await refuseImpaired(tx, engagement, officialIds, fromDay)
  for (const slot of team) await joinTeam(tx, engagement, slot.officialId, slot)
  return scheduleOf(fiscalYearOf(fromDay))
}

/** Changes the days or the auditor, who joins the team. @throws Refusal as `placeSlot`; conflict: changed meanwhile */
export async function moveSlot(
  tx: Tx,
  id: string,
  {version, accept, reason, ...slot}: Placing & Accepted & {version: number},
): Promise<string> {
  const {row, engagement} = await slotFor(tx, id, version)
  // The slot of somebody who has left the unit or is barred by now can still be ended.
  const assigns = !isCutShort(row, slot)
  if (assigns) await requireInService(tx, engagement, [slot.officialId])
  const [checked] = await checkPlacings(tx, engagement, [slot], {accept, reason}, id)
  const acceptedReason = checked?.reason ?? null
  await slots.change(tx, row, {...slot, reason: acceptedReason}, 'slot-moved', {
    unitId: engagement.unitId,
    before: await nameOf(tx, row),
    after: await nameOf(tx, slot),
    ...(acceptedReason ? {reason: acceptedReason} : {}),
  })
  if (assigns) {
    await refuseImpaired(tx, engagement, [slot.officialId], slot.fromDay)
    await joinTeam(tx, engagement, slot.officialId, slot)
  }
  return scheduleOf(fiscalYearOf(slot.fromDay))
}

/** Splits a slot in two on a day. @throws Refusal invalid at `onDay` */
export async function splitSlot(tx: Tx, id: string, {onDay, version}: {onDay: Day; version: number}): Promise<string> {
  const {row, engagement} = await slotFor(tx, id, version)
  if (onDay <= row.fromDay || onDay > row.toDay)
    throw invalidField('onDay', 'schedule.problem.splitOutside', {from: row.fromDay, to: row.toDay})
  if (row.personDays < 2) throw invalidField('onDay', 'schedule.problem.tooFewToSplit')
  const [first, second] = splitAt(row, onDay, await holidayCalendar(tx.db))
  const {engagementId, officialId, reason} = row
  await slots.insert(tx, {engagementId, officialId, reason, ...second})
  const after = {...(await nameOf(tx, row)), day: onDay}
  await slots.change(tx, row, first, 'slot-split', {unitId: engagement.unitId, after})
  return scheduleOf(fiscalYearOf(row.fromDay))
}

export async function removeSlot(tx: Tx, id: string, version: number): Promise<string> {
  const {row, engagement} = await slotFor(tx, id, version)
  await slots.remove(tx, row, 'slot-removed', {unitId: engagement.unitId, before: await nameOf(tx, row)})
  return scheduleOf(fiscalYearOf(row.fromDay))
}

async function slotFor(tx: Tx, id: string, version: number) {
  const row = await slots.locked(tx, id, null)
  const engagement = await engagementFor(tx, row.engagementId, 'lead', null)
  assertUnchanged(row, version)
  return {row, engagement}
}

async function requireInService(tx: Tx, {unitId}: EngagementTable, officialIds: readonly string[]): Promise<void> {
  const auditors = await visibleAuditors(tx.db, tx.ability)
  if (!officialIds.every((id) => auditors.some((row) => row.id === id && row.unitId === unitId)))
    throw invalidField('officialId', 'schedule.problem.notInService')
}

/** What holds for the whole team is said once. */
const distinct = <T>(all: T[]): T[] => [...new Map(all.map((each) => [JSON.stringify(each), each])).values()]

/** @returns the slots, each with the reason to store, or null if there are no objections to it */
async function checkPlacings(
  tx: Tx,
  engagement: EngagementTable,
  team: readonly Placing[],
  {accept, reason}: Accepted,
  except: string | null,
) {
  const checked = []
  for (const slot of team) {
    await lockAuditor(tx.db, slot.officialId)
    const around = await aroundOf(tx, engagement, slot, except)
    checked.push({slot, warnings: warningsOf(slot, around), problems: problemsOf(slot, around)})
  }
  const warnings = distinct(checked.flatMap((each) => each.warnings))
  const open = warnings.filter(({kind}) => !accept.includes(kind))
  const problems: Problem[] = [
    ...distinct(checked.flatMap((each) => each.problems)),
    ...open.map(({message}) => ({field: 'accept', message})),
    ...(open.length === 0 && warnings.length > 0 && reason === null
      ? [{field: 'reason', message: {key: 'form.required'}}]
      : []),
  ]
  if (problems.length > 0) throw warned(problems, warnings)
  return checked.map((each) => ({...each.slot, reason: each.warnings.length > 0 ? reason : null}))
}

const warned = (problems: Problem[], warnings: Warning[]) =>
  new Refusal('invalid', {key: 'refusal.invalid'}, problems, {warnings})

/** Everything else the auditor has in the months of the slot. */
async function aroundOf(
  tx: Tx,
  {id, fiscalYear, planItemId}: EngagementTable,
  slot: Placing,
  except: string | null,
): Promise<Around> {
  const months = {fromDay: monthAround(slot.fromDay).fromDay, toDay: monthAround(slot.toDay).toDay}
  return {
    name: (await nameOf(tx, slot)).auditor ?? '',
    engagementId: id,
    fiscalYear,
    plannedMonths: await plannedMonths(tx.db, planItemId),
    slots: await slotsAround(tx.db, slot.officialId, months, except),
    leaves: await leavesOf(tx.db, [slot.officialId], months),
    calendar: await holidayCalendar(tx.db),
  }
}

/**
 * Checked after the slot is saved, because the engagement may begin with it.
 * @throws Refusal invalid at `officialId`
 */
async function refuseImpaired(
  tx: Tx,
  engagement: EngagementTable,
  officialIds: readonly string[],
  fromDay: Day,
): Promise<void> {
  const found = await impairmentsOf(tx.db, engagement, officialIds, fromDay)
  const barring = found.filter(({bars}) => bars)
  if (barring.length === 0) return
  const problems: Problem[] = []
  for (const {officialId, kind, reference, what} of barring) {
    const name = (await nameOf(tx, {officialId})).auditor ?? ''
    const until = kind === 'look-back' && reference ? await lookBackEnds(tx.db, officialId, reference) : null
    const message: Message = until
      ? {key: 'schedule.problem.lookBack', values: {name, what, until}}
      : {key: 'schedule.problem.impaired', values: {name, what}}
    problems.push({field: 'officialId', message})
  }
  throw invalid(problems)
}
