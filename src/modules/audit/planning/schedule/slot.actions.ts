// Actions that change schedule slots.

import {assertVersionUnchanged, type Reader, type Tx} from '#core'
import {invalidField} from '#lib'
import {isAfterLastServiceDay, loadLastServiceDayLookup} from '#modules/personnel'
import {holidayCalendar} from '#services/settings'
import {addDays, bangkokDay, type Day, fiscalYearOf} from '#thai'
import {lockOpenEngagement, openPlannedEngagement} from '../../fieldwork/engagement/engagement.actions.ts'
import type {EngagementSlotTable, EngagementTable} from '../../fieldwork/engagement/tables.ts'
import {loadAuditorServiceEndLookup} from '../../fieldwork/team/departure.store.ts'
import {addWorkingAuditorToTeam} from '../../fieldwork/team/join-team.ts'
import {engagementSlots, listEngagementSlots, listTeamMembersFromDate} from './slot.store.ts'
import {
  type AcceptedSlotWarnings,
  isSlotOnlyShortened,
  mergeSlotPeriods,
  type SlotPlacement,
  scheduleYearPath,
  shiftTeamSlotDates,
  splitSlotPeriod,
  withWorkingDayCount,
} from './slot.ts'
import {
  assertAuditorsInService,
  assertAuditorsNotBarred,
  loadSlotAuditorName,
  readRecordedReason,
  validateSlotPlacements,
} from './slot-validation.ts'
import {apportionByWeight} from './working-time.ts'

/**
 * Options for saving a period (slot) for which an auditor is booked. `alone` moves only this auditor, not the rest of
 * the team. `unmerged` stops the slot from being merged with adjacent slots.
 */
type Options = AcceptedSlotWarnings & {alone?: boolean; unmerged?: boolean}

/**
 * Returns the engagement ID for a key of the form `engagement.<id>` or `item.<lineageId>`. For a plan item, opens its
 * engagement first.
 */
export async function resolveEngagementToSchedule(tx: Tx, what: string): Promise<string> {
  const [kind, id = ''] = what.split('.')
  if (kind !== 'engagement' && kind !== 'item') throw invalidField('what', 'form.choiceUnknown')
  return kind === 'item' ? openPlannedEngagement(tx, id) : id
}

/**
 * Books an auditor's days for an engagement, and adds the auditor to its team. If `what` names an item of the approved
 * audit plan, an engagement is opened for that item first.
 * @returns the path of the schedule page that shows the booking
 * @throws Refusal invalid for fields with impossible values; its detail carries any `warnings`
 */
export const scheduleAuditor = (
  tx: Tx,
  {officialId, ...input}: SlotPlacement & Options & {what: string},
): Promise<string> => scheduleTeam(tx, [officialId], input)

/** Schedules several auditors for an engagement or plan item on the same dates, dividing the person-days evenly. */
export async function scheduleTeam(
  tx: Tx,
  officialIds: readonly string[],
  {
    what,
    accept,
    reason,
    unmerged,
    fromDay,
    toDay,
    personDays,
  }: Omit<SlotPlacement, 'officialId'> & Options & {what: string},
): Promise<string> {
  const engagement = await lockOpenEngagement(tx, await resolveEngagementToSchedule(tx, what), 'lead', null)
  await assertAuditorsInService(tx, engagement, officialIds, toDay)
  const shares = apportionByWeight(
    personDays,
    officialIds.map(() => 1),
  )
  const team = officialIds.map((officialId, at) => ({officialId, fromDay, toDay, personDays: shares[at] ?? 0}))
  for (const slot of await validateSlotPlacements(tx, engagement, team, {accept, reason}))
    await engagementSlots.add(tx, {engagementId: engagement.id, ...slot, scheduledOn: tx.today}, 'slot-placed', {
      unitId: engagement.unitId,
      after: await loadSlotAuditorName(tx, slot),
      ...(slot.reason ? {reason: slot.reason} : {}),
    })
  await assertAuditorsNotBarred(tx, engagement, officialIds, fromDay)
  for (const slot of team) await addWorkingAuditorToTeam(tx, engagement, slot.officialId, slot)
  for (const slot of unmerged ? [] : team) await mergeAdjacentSlots(tx, engagement, slot)
  return scheduleYearPath(fiscalYearOf(fromDay))
}

/**
 * Changes a slot's dates or auditor. A new auditor joins the team.
 * @throws Refusal as `scheduleAuditor`; conflict: the slot has changed meanwhile
 */
export async function moveSlot(
  tx: Tx,
  id: string,
  {version, accept, reason, alone, unmerged, ...slot}: SlotPlacement & Options & {version: number},
): Promise<string> {
  const {row, engagement} = await lockSlot(tx, id, version)
  // A slot can still be shortened if its auditor has left the unit or is now barred.
  const assigns = !isSlotOnlyShortened(row, slot)
  if (assigns) await assertAuditorsInService(tx, engagement, [slot.officialId], slot.toDay)
  const moves = [{row, slot}, ...(alone ? [] : await listTeamMoves(tx, engagement, row, slot))]
  const team = moves.map((each) => each.slot)
  const checked = await validateSlotPlacements(
    tx,
    engagement,
    team,
    {accept, reason, recorded: await readRecordedReason(tx, engagement, row)},
    moves.map((each) => each.row.id),
  )
  const rescheduled = row.fromDay !== slot.fromDay && {scheduledOn: tx.today}
  for (const [at, after] of checked.entries())
    await engagementSlots.change(tx, moves[at]!.row, {...after, ...rescheduled}, 'slot-moved', {
      unitId: engagement.unitId,
      before: await loadSlotAuditorName(tx, moves[at]!.row),
      after: await loadSlotAuditorName(tx, after),
      ...(after.reason ? {reason: after.reason} : {}),
    })
  if (assigns) {
    await assertAuditorsNotBarred(tx, engagement, [...new Set(team.map((each) => each.officialId))], slot.fromDay)
    await addWorkingAuditorToTeam(tx, engagement, slot.officialId, slot)
  }
  // Merge with adjacent slots only if the auditor or the dates changed. Otherwise, editing the person-days of a slot
  // that was split would join its parts again.
  if (!unmerged && (['officialId', 'fromDay', 'toDay'] as const).some((name) => row[name] !== slot[name]))
    for (const each of team) await mergeAdjacentSlots(tx, engagement, each)
  return scheduleYearPath(fiscalYearOf(slot.fromDay))
}

/**
 * Lists the team's other slots that must move when the slot `moved` gets new dates. Only earlier slots and days
 * already worked stay in place. Until the agency is notified, later slots stay too.
 */
export async function listSlotsThatMoveTogether(
  {db, today}: {db: Reader; today: Day},
  {id, unitId, notifiedOn, startedOn}: EngagementTable,
  moved: EngagementSlotTable,
) {
  const team = (await listTeamMembersFromDate(db, id, today)).map(({officialId}) => officialId)
  const lastDayOf = await loadLastServiceDayLookup(db, team)
  return (await listEngagementSlots(db, {id, notifiedOn}, today)).filter((row) => {
    const isApart = row.toDay < moved.fromDay || (notifiedOn === null && row.fromDay > moved.toDay)
    const stays = isApart || (startedOn !== null && row.fromDay < today)
    const isMember =
      team.includes(row.officialId) && !isAfterLastServiceDay(lastDayOf(row.officialId, unitId), row.fromDay)
    return row.id !== moved.id && !stays && isMember
  })
}

/**
 * Returns the team's other slots that move together with a moved slot, each with its new dates. Returns none if the
 * slot is only made longer or shorter, or is given to another auditor.
 */
async function listTeamMoves(tx: Tx, engagement: EngagementTable, moved: EngagementSlotTable, to: SlotPlacement) {
  const isShifted =
    moved.fromDay < to.fromDay ? moved.toDay < to.toDay : moved.fromDay > to.fromDay && moved.toDay > to.toDay
  if (!isShifted || moved.officialId !== to.officialId) return []
  const calendar = await holidayCalendar(tx.db)
  return (await listSlotsThatMoveTogether(tx, engagement, moved)).map((row) => ({
    row,
    slot: {officialId: row.officialId, personDays: row.personDays, ...shiftTeamSlotDates(row, moved, to, calendar)},
  }))
}

/** Merges the slot that contains `fromDay` with the same auditor's adjacent slots, unless they are superseded. */
async function mergeAdjacentSlots(
  tx: Tx,
  engagement: EngagementTable,
  {officialId, fromDay}: SlotPlacement,
): Promise<void> {
  for (const side of [0, -1]) {
    const own = (await listEngagementSlots(tx.db, engagement, tx.today)).filter((row) => row.officialId === officialId)
    const at = own.findLastIndex((row) => row.fromDay <= fromDay) + side
    const first = own[at]
    const second = own[at + 1]
    if (!first || !second) continue
    const calendar = await holidayCalendar(tx.db)
    const whole = mergeSlotPeriods(first, second, calendar)
    if (!whole) continue
    const reason = [...new Set([first.reason, second.reason])].filter(Boolean).join('\n') || null
    const event = {unitId: engagement.unitId, after: await loadSlotAuditorName(tx, first), ...(reason && {reason})}
    await engagementSlots.remove(tx, second, 'slot-merged', event)
    const merged = {...withWorkingDayCount(whole, calendar), reason, scheduledOn: tx.today}
    await engagementSlots.change(tx, first, merged, 'slot-merged', event)
  }
}

/** Splits a slot in two on a day. @throws Refusal invalid at `onDay` */
export async function splitSlot(tx: Tx, id: string, {onDay, version}: {onDay: Day; version: number}): Promise<string> {
  const {row, engagement} = await lockSlot(tx, id, version)
  if (onDay <= row.fromDay || onDay > row.toDay)
    throw invalidField('onDay', 'schedule.problem.splitOutside', {from: row.fromDay, to: row.toDay})
  if (row.personDays < 2) throw invalidField('onDay', 'schedule.problem.tooFewToSplit')
  const calendar = await holidayCalendar(tx.db)
  const [first, second] = splitSlotPeriod(row, onDay, calendar)
  const {engagementId, officialId, reason} = row
  const scheduledOn = row.scheduledOn ?? bangkokDay(row.recordedAt)
  await engagementSlots.insert(tx, {
    engagementId,
    officialId,
    reason,
    scheduledOn,
    ...withWorkingDayCount(second, calendar),
  })
  const after = {...(await loadSlotAuditorName(tx, row)), day: onDay}
  await engagementSlots.change(tx, row, withWorkingDayCount(first, calendar), 'slot-split', {
    unitId: engagement.unitId,
    after,
  })
  return scheduleYearPath(fiscalYearOf(row.fromDay))
}

export async function removeSlot(tx: Tx, id: string, version: number): Promise<string> {
  const {row, engagement} = await lockSlot(tx, id, version)
  await engagementSlots.remove(tx, row, 'slot-removed', {
    unitId: engagement.unitId,
    before: await loadSlotAuditorName(tx, row),
  })
  return scheduleYearPath(fiscalYearOf(row.fromDay))
}

/**
 * Removes the days from `day` onwards from a slot.
 * @returns the removed period and its person-days
 */
export async function truncateSlot(tx: Tx, {id, version}: EngagementSlotTable, day: Day) {
  const {row, engagement} = await lockSlot(tx, id, version)
  if (day <= row.fromDay || row.personDays < 2) {
    await removeSlot(tx, id, version)
    return {fromDay: day < row.fromDay ? row.fromDay : day, toDay: row.toDay, personDays: row.personDays}
  }
  const calendar = await holidayCalendar(tx.db)
  const [first, rest] = splitSlotPeriod(row, day, calendar)
  await engagementSlots.change(tx, row, withWorkingDayCount(first, calendar), 'slot-moved', {
    unitId: engagement.unitId,
    after: await loadSlotAuditorName(tx, row),
  })
  return rest
}

/**
 * If an auditor is leaving the audit unit, removes their scheduled days on this engagement after their last day. Other
 * auditors may already have been scheduled to cover those days. Handing the days over to a successor would then
 * schedule the same work twice.
 */
export async function truncateDepartingAuditorsSlots(tx: Tx, engagementId: string, unitId: string): Promise<void> {
  const all = await listEngagementSlots(tx.db, {id: engagementId, notifiedOn: null}, tx.today)
  const lastDayOf = await loadAuditorServiceEndLookup(tx.db, all)
  for (const slot of all) {
    const lastDay = lastDayOf(slot.officialId, unitId)
    if (lastDay && lastDay < slot.toDay) await truncateSlot(tx, slot, addDays(lastDay, 1))
  }
}

async function lockSlot(tx: Tx, id: string, version: number) {
  const row = await engagementSlots.locked(tx, id, null)
  const engagement = await lockOpenEngagement(tx, row.engagementId, 'lead', null)
  assertVersionUnchanged(row, version)
  return {row, engagement}
}
