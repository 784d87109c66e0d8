// The validation that all forms which schedule an auditor share.

import type {Tx} from '#core'
import {invalid, invalidField, type Message, type Problem, Refusal} from '#lib'
import {assertOfficialRemainsInUnit} from '#modules/personnel'
import {holidayCalendar} from '#services/settings'
import {type Day, fiscalYearOf, fullName} from '#thai'
import type {EngagementSlotTable, EngagementTable} from '../../fieldwork/engagement/tables.ts'
import {listImpairments} from '../../fieldwork/team/impairment.store.ts'
import {loadAuditorNames, visibleAuditors} from '../auditor/auditor.store.ts'
import {listAuditorAbsences, listPlannedMonthsAndPersonDays} from './schedule.store.ts'
import {findCoolingOffEnd, listAuditorSlotsInPeriod, lockAuditor} from './slot.store.ts'
import {
  type AcceptedSlotWarnings,
  listSlotWarnings,
  type SlotContext,
  type SlotPlacement,
  type SlotWarningKind,
  validateSlot,
  withWorkingDayCount,
} from './slot.ts'
import {monthContaining} from './working-time.ts'

export const loadSlotAuditorName = async (tx: Tx, {officialId}: Pick<SlotPlacement, 'officialId'>) => ({
  auditor: (await loadAuditorNames(tx.db, [officialId])).get(officialId) ?? null,
})

export async function assertAuditorsInService(
  tx: Tx,
  {unitId}: EngagementTable,
  officialIds: readonly string[],
  toDay: Day,
): Promise<void> {
  const auditors = await visibleAuditors(tx.db, tx.ability)
  if (!officialIds.every((id) => auditors.some((row) => row.id === id && row.unitId === unitId)))
    throw invalidField('officialId', 'schedule.problem.notInService')
  for (const row of auditors.filter(({id}) => officialIds.includes(id)))
    await assertOfficialRemainsInUnit(tx.db, 'officialId', {officialId: row.id, unitId, name: fullName(row)}, toDay)
}

/** Removes duplicates by value, so that a message that applies to the whole team appears once. */
const distinct = <T>(all: T[]): T[] => [...new Map(all.map((each) => [JSON.stringify(each), each])).values()]

/**
 * The justification that the user gave for saving a slot despite warnings, and the types of warning that the slot's
 * current dates raise.
 */
type RecordedReason = {reason: string; kinds: SlotWarningKind[]}

/**
 * Validates a team's slots. Every warning must have been accepted, with a reason.
 * @returns the slots, each with the reason to store, which is null if the slot raises no warning
 */
export async function validateSlotPlacements(
  tx: Tx,
  engagement: EngagementTable,
  team: readonly SlotPlacement[],
  {accept, reason, recorded}: AcceptedSlotWarnings & {recorded?: RecordedReason | null},
  movedIds: readonly string[] = [],
) {
  const checked = []
  for (const slot of team) {
    await lockAuditor(tx.db, slot.officialId)
    const stored = await loadSlotContext(tx, engagement, slot, movedIds)
    const own = team.filter((each) => each !== slot && each.officialId === slot.officialId)
    const alongside = own.map((each) => ({...each, engagementId: engagement.id, title: engagement.title}))
    const around = {...stored, slots: [...stored.slots, ...alongside]}
    checked.push({
      slot: withWorkingDayCount(slot, around.calendar),
      warnings: listSlotWarnings(slot, around),
      problems: validateSlot(slot, around),
    })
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
  if (problems.length > 0) {
    // The form is prefilled with the user's earlier justification for this slot, but only if the change raises no new
    // type of warning.
    const proposed =
      recorded && warnings.every(({kind}) => recorded.kinds.includes(kind)) ? {recordedReason: recorded.reason} : {}
    throw new Refusal('invalid', {key: 'refusal.invalid'}, problems, {warnings, ...proposed})
  }
  return checked.map((each) => ({...each.slot, reason: each.warnings.length > 0 ? reason : null}))
}

export async function readRecordedReason(
  tx: Tx,
  engagement: EngagementTable,
  row: EngagementSlotTable,
): Promise<RecordedReason | null> {
  if (row.reason === null) return null
  const warnings = listSlotWarnings(row, await loadSlotContext(tx, engagement, row, [row.id]))
  return {reason: row.reason, kinds: warnings.map(({kind}) => kind)}
}

/**
 * Loads the context for validating a slot: the planned months, and the auditor's other slots and absences in the slot's
 * months.
 */
async function loadSlotContext(
  tx: Tx,
  {id, fiscalYear, planItemId, specialDueOn}: EngagementTable,
  slot: SlotPlacement,
  movedIds: readonly string[],
): Promise<SlotContext> {
  const months = {fromDay: monthContaining(slot.fromDay).fromDay, toDay: monthContaining(slot.toDay).toDay}
  const times = await listPlannedMonthsAndPersonDays(tx.db, [planItemId ?? id])
  const planned =
    times.find((each) => each.fiscalYear <= fiscalYearOf(slot.fromDay)) ??
    times.find((each) => each.fiscalYear === fiscalYear)
  return {
    name: (await loadSlotAuditorName(tx, slot)).auditor ?? '',
    engagementId: id,
    fiscalYear: Math.max(fiscalYear, planned?.fiscalYear ?? 0),
    plannedMonths: planned?.months ?? null,
    specialDueOn,
    slots: (await listAuditorSlotsInPeriod(tx.db, slot.officialId, months, tx.today)).filter(
      (row) => !movedIds.includes(row.id),
    ),
    leaves: await listAuditorAbsences(tx.db, [slot.officialId], months),
    calendar: await holidayCalendar(tx.db),
  }
}

/**
 * Asserts that no impairment bars these auditors from the engagement. Call this after saving the slot, because the slot
 * may set the engagement's start date.
 * @throws Refusal invalid at `officialId`
 */
export async function assertAuditorsNotBarred(
  tx: Tx,
  engagement: EngagementTable,
  officialIds: readonly string[],
  fromDay: Day,
): Promise<void> {
  const found = await listImpairments(tx.db, engagement, officialIds, fromDay)
  const barring = found.filter(({bars}) => bars)
  if (barring.length === 0) return
  const problems: Problem[] = []
  for (const {officialId, kind, reference, what} of barring) {
    const name = (await loadSlotAuditorName(tx, {officialId})).auditor ?? ''
    const until = kind === 'look-back' && reference ? await findCoolingOffEnd(tx.db, officialId, reference) : null
    const message: Message = until
      ? {key: 'schedule.problem.lookBack', values: {name, what, until}}
      : {key: 'schedule.problem.impaired', values: {name, what}}
    problems.push({field: 'officialId', message})
  }
  throw invalid(problems)
}
