// Hands an auditor's work over to a successor, by calling the same actions as the ordinary forms.

import type {Tx} from '#core'
import {conflict, invalid, Refusal} from '#lib'
import type {ResponsibilityTransfer} from '#services/handover'
import {addDays, type Day} from '#thai'
import {lockOpenEngagement, openPlannedEngagement} from '../fieldwork/engagement/engagement.actions.ts'
import {changeProcedure} from '../fieldwork/programme/procedure.actions.ts'
import {auditProcedures} from '../fieldwork/programme/procedure.store.ts'
import {pickProcedureTexts} from '../fieldwork/programme/procedure.ts'
import {endDepartedMemberships} from '../fieldwork/team/join-team.ts'
import {assignTeamMember, changeTeamLead, ensureTeamMember, removeTeamMember} from '../fieldwork/team/team.actions.ts'
import {engagementMembers, listTeamMemberships} from '../fieldwork/team/team.store.ts'
import {isMembershipActiveOnOrAfter} from '../fieldwork/team/team.ts'
import {handOverTortCase} from '../follow-up/tort/tort.actions.ts'
import {changeAnnualPlanItem} from '../planning/plan/annual-audit-plan.actions.ts'
import type {PlanItemValues} from '../planning/plan/annual-audit-plan.fields.ts'
import {listPlanItemAgencyIds} from '../planning/plan/annual-audit-plan.ts'
import {annualPlanItems} from '../planning/plan/plan-item.store.ts'
import {
  listBarredAuditorWarnings,
  parsePlanItemMonthsAndAuditors,
  validatePlanStaffing,
} from '../planning/plan/plan-staff.store.ts'
import {scheduleAuditor, truncateSlot} from '../planning/schedule/slot.actions.ts'
import {engagementSlots, listTeamMembersFromDate} from '../planning/schedule/slot.store.ts'
import {
  listAssignedProcedures,
  listAssignedTortCases,
  listAuditorDraftPlanItems,
  listAuditorItemsWithoutTeam,
  listAuditorPlanItemsWithEngagement,
  listRemainingAuditorSlots,
} from './handover.store.ts'

/**
 * Returns the work item with this ID from the items still assigned to the auditor.
 * @throws Refusal conflict: the item has been finished or reassigned
 */
function requireStillAssigned<R extends {id: string}>(rows: readonly R[], id: string): R {
  const row = rows.find((each) => each.id === id)
  if (!row) throw conflict('refusal.changed')
  return row
}

/** Ends an auditor's membership of an engagement team and adds the successor, if any. `id` is the engagement's ID. */
export async function handOverTeamMembership(
  tx: Tx,
  {id, from, to, day, reason}: ResponsibilityTransfer,
): Promise<void> {
  const engagement = await lockOpenEngagement(tx, id, 'lead', null)
  const places = async () =>
    (await listTeamMembersFromDate(tx.db, id, day)).filter(({officialId}) => officialId === from.officialId)
  const before = await places()
  if (before.length === 0) throw conflict('refusal.changed')
  const lead = before.find(({role, toDay}) => role === 'lead' && toDay === null)
  if (lead && !to) throw conflict('team.problem.leadNeeded')
  await endDepartedMemberships(tx, engagement, addDays(day, -1), before)
  for (const place of await places()) {
    const event = {unitId: engagement.unitId, before: {auditor: from.name}, reason}
    // A membership that has started keeps at least its first day, because the auditor may have worked on that day. A
    // future membership is deleted.
    const toDay = place.fromDay < day ? addDays(day, -1) : place.fromDay
    if (place.fromDay >= day && place.fromDay > tx.today)
      await engagementMembers.remove(tx, place, 'member-withdrawn', event)
    else await removeTeamMember(tx, id, place.id, {toDay, reason, version: place.version})
  }
  if (!to) return
  await ensureTeamMember(tx, id, to.officialId, day)
  if (lead) await makeLead(tx, id, to.officialId, latest(day, lead.fromDay))
}

const latest = (...days: Day[]) => days.sort().at(-1) as Day

async function makeLead(tx: Tx, id: string, officialId: string, day: Day): Promise<void> {
  const place = await ensureTeamMember(tx, id, officialId, day)
  if (place.role !== 'lead') await changeTeamLead(tx, id, place.id, place, latest(day, place.fromDay))
}

/**
 * Undoes a handover by putting the original auditor back on the engagement's team. The successor stays on the team only
 * if they were a member before, are in `planned`, or still have work in the engagement.
 */
export async function restoreTeamMembership(
  tx: Tx,
  passing: ResponsibilityTransfer,
  planned: readonly string[] = [],
): Promise<void> {
  const {id, from, to, reason} = passing
  const team = Map.groupBy(await listTeamMemberships(tx.db, id), ({officialId}) => officialId)
  const ended = team.get(from.officialId)?.findLast(({toDay}) => toDay !== null)
  const day = latest(tx.today, passing.day, ended?.toDay ? addDays(ended.toDay, 1) : tx.today)
  await ensureTeamMember(tx, id, from.officialId, day)
  const taken = team.get(to?.officialId ?? '') ?? []
  const place = taken.findLast((each) => isMembershipActiveOnOrAfter(each, day))
  const wasLead = ended?.role === 'lead' || planned[0] === from.officialId
  if (!to || !place || (place.role === 'lead' && !wasLead)) return
  const work = [
    ...(await listRemainingAuditorSlots(tx.db, to.officialId, day)),
    ...(await listAssignedProcedures(tx.db, to.officialId)),
  ]
  const isStandIn = taken[0]?.fromDay === passing.day && !planned.includes(to.officialId)
  const successorLeaves = isStandIn && !work.some(({engagementId}) => engagementId === id)
  const hasBegun = place.fromDay < day
  // When undoing a handover, remove the successor from the team before restoring the original lead. In the other order,
  // the successor would be recorded as an ordinary team member for that day.
  if (successorLeaves && hasBegun)
    await removeTeamMember(tx, id, place.id, {toDay: addDays(day, -1), reason, version: place.version})
  if (place.role === 'lead') await makeLead(tx, id, from.officialId, day)
  if (successorLeaves && !hasBegun) await handOverTeamMembership(tx, {...passing, from: to, to: null, day})
}

/**
 * Reassigns the remaining days of an auditor's scheduled fieldwork to the successor. Warnings about the dates need no
 * confirmation, because these dates were already in the schedule. The handover is rejected if the dates clash with the
 * successor's own schedule.
 */
export async function handOverScheduleSlot(tx: Tx, {id, from, to, day, reason}: ResponsibilityTransfer): Promise<void> {
  requireStillAssigned(await listRemainingAuditorSlots(tx.db, from.officialId, day), id)
  const slot = await engagementSlots.locked(tx, id, null)
  const rest = await truncateSlot(tx, slot, day)
  if (!to) return
  await ensureTeamMember(tx, slot.engagementId, to.officialId, day)
  await scheduleAuditor(tx, {
    ...rest,
    what: `engagement.${slot.engagementId}`,
    officialId: to.officialId,
    accept: ['outsideMonths', 'afterLastDay', 'tooManyDays'],
    reason: slot.reason ?? reason,
  })
}

export async function handOverProcedure(tx: Tx, {id, from, to, day}: ResponsibilityTransfer): Promise<void> {
  const {engagementId} = requireStillAssigned(await listAssignedProcedures(tx.db, from.officialId), id)
  const {officialId} = await ensureTeamMember(tx, engagementId, to!.officialId, day > tx.today ? day : tx.today)
  const row = await auditProcedures.locked(tx, id, null)
  await changeProcedure(tx, engagementId, id, {
    ...pickProcedureTexts(row),
    officialId,
    dueOn: row.dueOn,
    version: row.version,
  })
}

const withSuccessor = (auditors: readonly string[], {from, to}: Pick<ResponsibilityTransfer, 'from' | 'to'>) => [
  ...new Set(auditors.map((each) => (each === from.officialId ? to!.officialId : each))),
]

export async function handOverDraftPlanItem(tx: Tx, {id, from, to, day}: ResponsibilityTransfer): Promise<void> {
  const plan = requireStillAssigned(await listAuditorDraftPlanItems(tx.db, from.officialId, day), id)
  const item = await annualPlanItems.locked(tx, id, null)
  const {months, auditors: before} = parsePlanItemMonthsAndAuditors(item)
  const auditors = withSuccessor(before, {from, to})
  await changeAnnualPlanItem(tx, plan.planId, id, {
    ...item,
    kind: item.kind as PlanItemValues['kind'],
    otherAgencyIds: listPlanItemAgencyIds(item).slice(1),
    months,
    auditors,
  })
  const passed = [{...item, months, auditors: [to!.officialId]}]
  const problems = await validatePlanStaffing(tx.db, plan, passed)
  for (const message of await listBarredAuditorWarnings(tx.db, plan, passed, tx.today))
    problems.push({field: 'auditors', message})
  if (problems.length > 0) throw invalid(problems)
}

/**
 * Hands over an item of the approved plan without changing the signed plan. The item's engagement is opened with the
 * planned team, in which the successor replaces the departing auditor.
 */
export async function handOverApprovedPlanItem(tx: Tx, {id, from, to, day}: ResponsibilityTransfer): Promise<void> {
  const item = requireStillAssigned(await listAuditorItemsWithoutTeam(tx.db, from.officialId, day), id)
  const engagementId = item.engagementId ?? (await openPlannedEngagement(tx, item.lineageId))
  let role: 'lead' | 'member' = 'lead'
  for (const officialId of withSuccessor(parsePlanItemMonthsAndAuditors(item).auditors, {from, to}))
    try {
      await assignTeamMember(tx, engagementId, {officialId, role, fromDay: day})
      role = 'member'
    } catch (error) {
      // Skips another auditor named in the plan who can no longer join the team, having left the unit or been barred
      // from this audit since the plan was signed.
      if (officialId === to?.officialId || !(error instanceof Refusal) || error.kind !== 'invalid') throw error
    }
}

export async function restoreApprovedPlanItem(tx: Tx, passing: ResponsibilityTransfer): Promise<void> {
  const item = requireStillAssigned(
    await listAuditorPlanItemsWithEngagement(tx.db, passing.from.officialId),
    passing.id,
  )
  await restoreTeamMembership(tx, {...passing, id: item.engagementId}, parsePlanItemMonthsAndAuditors(item).auditors)
}

export async function handOverTortToSuccessor(tx: Tx, {id, from, to, reason}: ResponsibilityTransfer): Promise<void> {
  const {findingId, version} = requireStillAssigned(await listAssignedTortCases(tx.db, from.officialId), id)
  await handOverTortCase(tx, findingId, {auditorId: to!.officialId, reason, version})
}
