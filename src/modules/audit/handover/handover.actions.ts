// Hands an auditor's work over to a successor, by calling the same actions as the ordinary forms.

import type {Tx} from '#core'
import {conflict, invalid, Refusal} from '#lib'
import type {Passing} from '#services/handover'
import {addDays, type Day} from '#thai'
import {engagementFor, openPlanned} from '../fieldwork/engagement/engagement.actions.ts'
import {changeProcedure} from '../fieldwork/programme/procedure.actions.ts'
import {procedures} from '../fieldwork/programme/procedure.store.ts'
import {labelsOf} from '../fieldwork/programme/procedure.ts'
import {endDeparted} from '../fieldwork/team/join-team.ts'
import {assignMember, changeLead, ensureMember, removeMember} from '../fieldwork/team/team.actions.ts'
import {members, membersOf} from '../fieldwork/team/team.store.ts'
import {isOnFrom} from '../fieldwork/team/team.ts'
import {handOver} from '../follow-up/tort/tort.actions.ts'
import {changeItem} from '../planning/plan/annual-audit-plan.actions.ts'
import type {PlanItemValues} from '../planning/plan/annual-audit-plan.fields.ts'
import {items} from '../planning/plan/plan-item.store.ts'
import {barWarnings, listsOf, staffProblems} from '../planning/plan/plan-staff.store.ts'
import {endSlot, placeSlot} from '../planning/schedule/slot.actions.ts'
import {slots, teamFrom} from '../planning/schedule/slot.store.ts'
import {
  draftItemsOf,
  openedItemsOf,
  plannedItemsOf,
  proceduresOf,
  slotsFrom,
  tortsInChargeOf,
} from './handover.store.ts'

/**
 * Returns the work item with this ID from the items still assigned to the auditor.
 * @throws Refusal conflict: the item has been finished or reassigned
 */
function stillHis<R extends {id: string}>(rows: readonly R[], id: string): R {
  const row = rows.find((each) => each.id === id)
  if (!row) throw conflict('refusal.changed')
  return row
}

/** Ends an auditor's membership of an engagement team and adds the successor, if any. `id` is the engagement's ID. */
export async function passPlace(tx: Tx, {id, from, to, day, reason}: Passing): Promise<void> {
  const engagement = await engagementFor(tx, id, 'lead', null)
  const places = async () => (await teamFrom(tx.db, id, day)).filter(({officialId}) => officialId === from.officialId)
  const before = await places()
  if (before.length === 0) throw conflict('refusal.changed')
  const lead = before.find(({role, toDay}) => role === 'lead' && toDay === null)
  if (lead && !to) throw conflict('team.problem.leadNeeded')
  await endDeparted(tx, engagement, addDays(day, -1), before)
  for (const place of await places()) {
    const event = {unitId: engagement.unitId, before: {auditor: from.name}, reason}
    // A membership that has started keeps at least its first day, because the auditor may have worked on that day. A
    // future membership is deleted.
    const toDay = place.fromDay < day ? addDays(day, -1) : place.fromDay
    if (place.fromDay >= day && place.fromDay > tx.today) await members.remove(tx, place, 'member-withdrawn', event)
    else await removeMember(tx, id, place.id, {toDay, reason, version: place.version})
  }
  if (!to) return
  await ensureMember(tx, id, to.officialId, day)
  if (lead) await makeLead(tx, id, to.officialId, latest(day, lead.fromDay))
}

const latest = (...days: Day[]) => days.sort().at(-1) as Day

async function makeLead(tx: Tx, id: string, officialId: string, day: Day): Promise<void> {
  const place = await ensureMember(tx, id, officialId, day)
  if (place.role !== 'lead') await changeLead(tx, id, place.id, place, latest(day, place.fromDay))
}

/**
 * Undoes the handover of a team membership. The successor remains a member if they were one before, are among the
 * `planned` auditors, or still have work in the engagement.
 */
export async function returnPlace(tx: Tx, passing: Passing, planned: readonly string[] = []): Promise<void> {
  const {id, from, to, reason} = passing
  const team = Map.groupBy(await membersOf(tx.db, id), ({officialId}) => officialId)
  const ended = team.get(from.officialId)?.findLast(({toDay}) => toDay !== null)
  const day = latest(tx.today, passing.day, ended?.toDay ? addDays(ended.toDay, 1) : tx.today)
  await ensureMember(tx, id, from.officialId, day)
  const taken = team.get(to?.officialId ?? '') ?? []
  const place = taken.findLast((each) => isOnFrom(each, day))
  const wasLead = ended?.role === 'lead' || planned[0] === from.officialId
  if (!to || !place || (place.role === 'lead' && !wasLead)) return
  const work = [...(await slotsFrom(tx.db, to.officialId, day)), ...(await proceduresOf(tx.db, to.officialId))]
  const isStandIn = taken[0]?.fromDay === passing.day && !planned.includes(to.officialId)
  const goes = isStandIn && !work.some(({engagementId}) => engagementId === id)
  const hasBegun = place.fromDay < day
  // Removes the successor before changing the lead. Otherwise the successor would be recorded as an ordinary member for
  // that day.
  if (goes && hasBegun) await removeMember(tx, id, place.id, {toDay: addDays(day, -1), reason, version: place.version})
  if (place.role === 'lead') await makeLead(tx, id, from.officialId, day)
  if (goes && !hasBegun) await passPlace(tx, {...passing, from: to, to: null, day})
}

/**
 * Hands the rest of a schedule slot over to the successor. Warnings about the dates are accepted, because the dates
 * were already scheduled. A clash in the successor's own schedule rejects the handover.
 */
export async function passSlot(tx: Tx, {id, from, to, day, reason}: Passing): Promise<void> {
  stillHis(await slotsFrom(tx.db, from.officialId, day), id)
  const slot = await slots.locked(tx, id, null)
  const rest = await endSlot(tx, slot, day)
  if (!to) return
  await ensureMember(tx, slot.engagementId, to.officialId, day)
  await placeSlot(tx, {
    ...rest,
    what: `engagement.${slot.engagementId}`,
    officialId: to.officialId,
    accept: ['outsideMonths', 'afterLastDay', 'tooManyDays'],
    reason: slot.reason ?? reason,
  })
}

export async function passProcedure(tx: Tx, {id, from, to, day}: Passing): Promise<void> {
  const {engagementId} = stillHis(await proceduresOf(tx.db, from.officialId), id)
  const {officialId} = await ensureMember(tx, engagementId, to!.officialId, day > tx.today ? day : tx.today)
  const row = await procedures.locked(tx, id, null)
  await changeProcedure(tx, engagementId, id, {...labelsOf(row), officialId, dueOn: row.dueOn, version: row.version})
}

const withSuccessor = (auditors: readonly string[], {from, to}: Pick<Passing, 'from' | 'to'>) => [
  ...new Set(auditors.map((each) => (each === from.officialId ? to!.officialId : each))),
]

export async function passDraftItem(tx: Tx, {id, from, to, day}: Passing): Promise<void> {
  const plan = stillHis(await draftItemsOf(tx.db, from.officialId, day), id)
  const item = await items.locked(tx, id, null)
  const {months, auditors: before} = listsOf(item)
  const auditors = withSuccessor(before, {from, to})
  await changeItem(tx, plan.planId, id, {...item, kind: item.kind as PlanItemValues['kind'], months, auditors})
  const passed = [{...item, months, auditors: [to!.officialId]}]
  const problems = await staffProblems(tx.db, plan, passed)
  for (const message of await barWarnings(tx.db, plan, passed, tx.today)) problems.push({field: 'auditors', message})
  if (problems.length > 0) throw invalid(problems)
}

/**
 * Hands over an item of the approved plan without changing the signed plan. The item's engagement is opened with the
 * planned team, in which the successor replaces the departing auditor.
 */
export async function passPlannedItem(tx: Tx, {id, from, to, day}: Passing): Promise<void> {
  const item = stillHis(await plannedItemsOf(tx.db, from.officialId, day), id)
  const engagementId = item.engagementId ?? (await openPlanned(tx, item.lineageId))
  let role: 'lead' | 'member' = 'lead'
  for (const officialId of withSuccessor(listsOf(item).auditors, {from, to}))
    try {
      await assignMember(tx, engagementId, {officialId, role, fromDay: day})
      role = 'member'
    } catch (error) {
      // Skips a planned colleague who has left or been barred since the plan was signed.
      if (officialId === to?.officialId || !(error instanceof Refusal) || error.kind !== 'invalid') throw error
    }
}

export async function returnPlannedItem(tx: Tx, passing: Passing): Promise<void> {
  const item = stillHis(await openedItemsOf(tx.db, passing.from.officialId), passing.id)
  await returnPlace(tx, {...passing, id: item.engagementId}, listsOf(item).auditors)
}

export async function passTort(tx: Tx, {id, from, to, reason}: Passing): Promise<void> {
  const {findingId, version} = stillHis(await tortsInChargeOf(tx.db, from.officialId), id)
  await handOver(tx, findingId, {auditorId: to!.officialId, reason, version})
}
