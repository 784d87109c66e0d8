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
  type Placing,
  problemsOf,
  scheduleOf,
  splitAt,
  type Warning,
  warningsOf,
} from './slot.ts'
import {monthAround} from './working-time.ts'

const nameOf = async (tx: Tx, {officialId}: Pick<Placing, 'officialId'>) => ({
  auditor: (await auditorNames(tx.db, [officialId])).get(officialId) ?? null,
})

/**
 * Places an auditor's work on an engagement, or on an item of the approved plan, for which this opens an engagement.
 * The auditor joins its team.
 * @returns where the schedule shows it
 * @throws Refusal invalid at fields with impossible values; with `warnings` in its detail if there are objections
 */
export async function placeSlot(
  tx: Tx,
  {what, accept, reason, ...slot}: Placing & Accepted & {what: string},
): Promise<string> {
  const [kind, id = ''] = what.split('.')
  if (kind !== 'engagement' && kind !== 'item') throw invalidField('what', 'form.choiceUnknown')
  const engagementId = kind === 'item' ? await openPlanned(tx, id) : id
  const engagement = await engagementFor(tx, engagementId, 'lead', null)
  const acceptedReason = await checkPlacing(tx, engagement, slot, {accept, reason}, null)
  await slots.add(tx, {engagementId, ...slot, reason: acceptedReason}, 'slot-placed', {
    unitId: engagement.unitId,
    after: await nameOf(tx, slot),
    ...(acceptedReason ? {reason: acceptedReason} : {}),
  })
  await refuseImpaired(tx, engagement, slot)
  await joinTeam(tx, engagement, slot.officialId, slot)
  return scheduleOf(fiscalYearOf(slot.fromDay))
}

/** Changes the days or the auditor, who joins the team. @throws Refusal as `placeSlot`; conflict: changed meanwhile */
export async function moveSlot(
  tx: Tx,
  id: string,
  {version, accept, reason, ...slot}: Placing & Accepted & {version: number},
): Promise<string> {
  const {row, engagement} = await slotFor(tx, id, version)
  const acceptedReason = await checkPlacing(tx, engagement, slot, {accept, reason}, id)
  await slots.change(tx, row, {...slot, reason: acceptedReason}, 'slot-moved', {
    unitId: engagement.unitId,
    before: await nameOf(tx, row),
    after: await nameOf(tx, slot),
    ...(acceptedReason ? {reason: acceptedReason} : {}),
  })
  await refuseImpaired(tx, engagement, slot)
  await joinTeam(tx, engagement, slot.officialId, slot)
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

/** @returns the reason to store, or null if there are no objections */
async function checkPlacing(
  tx: Tx,
  engagement: EngagementTable,
  slot: Placing,
  {accept, reason}: Accepted,
  except: string | null,
): Promise<string | null> {
  const auditors = await visibleAuditors(tx.db, tx.ability)
  if (!auditors.some(({id, unitId}) => id === slot.officialId && unitId === engagement.unitId))
    throw invalidField('officialId', 'schedule.problem.notInService')
  await lockAuditor(tx.db, slot.officialId)
  const around = await aroundOf(tx, engagement, slot, except)
  const warnings = warningsOf(slot, around)
  const open = warnings.filter(({kind}) => !accept.includes(kind))
  const problems: Problem[] = [
    ...problemsOf(slot, around),
    ...open.map(({message}) => ({field: 'accept', message})),
    ...(open.length === 0 && warnings.length > 0 && reason === null
      ? [{field: 'reason', message: {key: 'form.required'}}]
      : []),
  ]
  if (problems.length > 0) throw warned(problems, warnings)
  return warnings.length > 0 ? reason : null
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
async function refuseImpaired(tx: Tx, engagement: EngagementTable, {officialId, fromDay}: Placing): Promise<void> {
  const found = await impairmentsOf(tx.db, engagement, [officialId], fromDay)
  const barring = found.filter(({bars}) => bars)
  if (barring.length === 0) return
  const problems: Problem[] = []
  for (const {kind, reference, what} of barring) {
    const until = kind === 'look-back' && reference ? await lookBackEnds(tx.db, officialId, reference) : null
    const message: Message = until
      ? {key: 'schedule.problem.lookBack', values: {what, until}}
      : {key: 'schedule.problem.impaired', values: {what}}
    problems.push({field: 'officialId', message})
  }
  throw invalid(problems)
}
