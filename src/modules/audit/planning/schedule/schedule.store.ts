// Queries for the schedule other than its slots: unscheduled work, planned and finished work by quarter, and absences.

import {type Ability, cachedQuery, type Reader, type SqlCondition, visible, withEvents} from '#core'
import {pluckIds, readJson, sumCounts} from '#lib'
import {findLeaveById, isMedicalLeaveKind, type LeaveTable, listActiveLeave} from '#modules/personnel'
import {type Day, fiscalYearOf, fiscalYearStart} from '#thai'
import {engagementLineageId} from '../../fieldwork/engagement/engagement.ts'
import type {EngagementState} from '../../fieldwork/engagement/tables.ts'
import {trimSlotsAtDeparture} from '../../fieldwork/team/departure.store.ts'
import type {Absence} from './leave.ts'
import {slotCounts} from './superseded.store.ts'
import type {DateSpan} from './working-time.ts'

/** The engagement statuses in which fieldwork has not ended. */
export const unfinishedFieldworkStates = [
  'planned',
  'notified',
  'programme-approved',
  'fieldwork',
] as const satisfies readonly EngagementState[]

/**
 * Lists the engagements that can still be scheduled in `year`, or in any year if it is null. Each has its person-days
 * scheduled so far and its months in the approved plan. A carried-over engagement has the days and months of its new
 * plan, whose year is `planYear`.
 */
export async function listSchedulableEngagements(
  db: Reader,
  ability: Ability,
  unitId: string,
  year: number | null,
  today: Day,
) {
  const rows = await db
    .selectFrom('engagement')
    .select(['id', 'title', 'number', 'fiscalYear', 'personDays', 'planItemId', 'startedOn', 'state'])
    .where('unitId', '=', unitId)
    .where('state', 'in', [...unfinishedFieldworkStates, 'draft-report', 'response'])
    .where(visible(ability, 'read', 'Engagement', 'engagement'))
    .orderBy('fiscalYear', 'desc')
    .orderBy('number')
    .execute()
  const items = await listPlannedMonthsAndPersonDays(db, rows.map(engagementLineageId))
  const slots = await trimSlotsAtDeparture(db, unitId, await listSlotsWithWorkedFlag(db, pluckIds(rows), today))
  return rows.flatMap(({startedOn, state, ...row}) => {
    const item = items.find(({lineageId}) => lineageId === engagementLineageId(row))
    const carried = item && item.fiscalYear > row.fiscalYear ? item : null
    const planYear = carried?.fiscalYear ?? row.fiscalYear
    // Last year's open engagements belong to the current year's schedule, whether or not they were carried over.
    const isOfYear = year === null || planYear === year || (planYear === year - 1 && year === fiscalYearOf(today))
    if (!isOfYear || !(carried || unfinishedFieldworkStates.some((each) => each === state))) return []
    const own = slots.filter(
      ({engagementId, toDay}) => engagementId === row.id && (!carried || toDay >= fiscalYearStart(planYear)),
    )
    // A slot that passed unused must be scheduled again, so its person-days are missing even before it is superseded.
    const missed = own.filter(({toDay, isWorked}) => toDay < (startedOn ?? today) && !Number(isWorked))
    const placed = sumCounts(own.filter((slot) => !missed.includes(slot)).map(({personDays}) => personDays))
    const months = item && planYear === (year ?? planYear) ? item.months : []
    return [
      {...row, planYear, placed, missedSlotIds: pluckIds(missed), personDays: (carried ?? row).personDays, months},
    ]
  })
}

const listSlotsWithWorkedFlag = (db: Reader, engagementIds: string[], today: Day) =>
  db
    .selectFrom('engagementSlot as slot')
    .select(['slot.id', 'slot.engagementId', 'slot.officialId', 'slot.fromDay', 'slot.toDay', 'slot.personDays'])
    .select(({exists, selectFrom}) =>
      exists(
        selectFrom('workHours')
          .select('workHours.id')
          .whereRef('workHours.engagementId', '=', 'slot.engagementId')
          .whereRef('workHours.officialId', '=', 'slot.officialId')
          .whereRef('workHours.workedOn', '>=', 'slot.fromDay')
          .whereRef('workHours.workedOn', '<=', 'slot.toDay'),
      ).as('isWorked'),
    )
    .where('slot.engagementId', 'in', ['', ...engagementIds])
    .where(slotCounts(db, 'slot', today))
    .execute()

/** Lists the months (1 to 12) and person-days of these audits in the approved plans, latest year first. */
export async function listPlannedMonthsAndPersonDays(db: Reader, lineageIds: string[]) {
  const rows = await db
    .selectFrom('planItem')
    .innerJoin('planEdition', 'planEdition.id', 'planItem.editionId')
    .innerJoin('annualAuditPlan', 'annualAuditPlan.id', 'planEdition.planId')
    .select(['planItem.lineageId', 'planItem.months', 'planItem.personDays', 'annualAuditPlan.fiscalYear'])
    .where('planItem.lineageId', 'in', ['', ...lineageIds])
    .where('planEdition.state', '=', 'approved')
    .orderBy('annualAuditPlan.fiscalYear', 'desc')
    .execute()
  return rows.map((row) => ({...row, months: readJson(row.months)}))
}

export type SchedulableEngagement = Awaited<ReturnType<typeof listSchedulableEngagements>>[number]

/** The items of the plan in force for a year. */
export async function listPlannedWorkload(db: Reader, unitId: string, fiscalYear: number) {
  const rows = await db
    .selectFrom('annualAuditPlan')
    .innerJoin('planEdition', 'planEdition.planId', 'annualAuditPlan.id')
    .innerJoin('planItem', 'planItem.editionId', 'planEdition.id')
    .select(['annualAuditPlan.id as planId', 'planItem.months', 'planItem.personDays'])
    .where('annualAuditPlan.unitId', '=', unitId)
    .where('annualAuditPlan.fiscalYear', '=', fiscalYear)
    .where('planEdition.state', '=', 'approved')
    .execute()
  return rows.map(({months, ...row}) => ({...row, months: readJson(months)}))
}

/** Lists the start, report and closing dates of the unit's engagements that have any of these dates in the period. */
export const listEngagementDates = (db: Reader, ability: Ability, unitId: string, {fromDay, toDay}: DateSpan) =>
  db
    .selectFrom('engagement')
    .select(['startedOn', 'reportSubmittedOn', 'closedOn'])
    .where('unitId', '=', unitId)
    .where('state', '<>', 'cancelled')
    .where(visible(ability, 'read', 'Engagement', 'engagement'))
    .where((where) =>
      where.or(
        (['startedOn', 'reportSubmittedOn', 'closedOn'] as const).map((column) =>
          where.and([where(column, '>=', fromDay), where(column, '<=', toDay)]),
        ),
      ),
    )
    .execute()

/** The minutes recorded on a unit's engagements, by day. */
export async function sumWorkMinutesByDay(
  db: Reader,
  ability: Ability,
  unitId: string,
  {fromDay, toDay}: DateSpan,
): Promise<{workedOn: Day; minutes: number}[]> {
  const rows = await db
    .selectFrom('workHours')
    .innerJoin('engagement', 'engagement.id', 'workHours.engagementId')
    .select('workHours.workedOn')
    .select(({fn}) => fn.sum<number | string>('workHours.minutes').as('minutes'))
    .where('engagement.unitId', '=', unitId)
    .where(visible(ability, 'read', 'Engagement', 'engagement'))
    .where('workHours.workedOn', '>=', fromDay)
    .where('workHours.workedOn', '<=', toDay)
    .groupBy('workHours.workedOn')
    .execute()
  return rows.map(({workedOn, minutes}) => ({workedOn, minutes: Number(minutes)}))
}

type BegunSlots = {officialId: string; today: Day}

const begunSlots = cachedQuery((db: Reader, {rows, officialId, today}: BegunSlots & {rows: SqlCondition}) =>
  db
    .selectFrom('engagementSlot')
    .innerJoin('engagement', 'engagement.id', 'engagementSlot.engagementId')
    .select([
      'engagementSlot.fromDay',
      'engagementSlot.engagementId',
      'engagement.title',
      'engagement.startedOn',
      'engagement.fiscalYear',
    ])
    .select(({exists, selectFrom}) =>
      exists(
        selectFrom('engagementMember as member')
          .select('member.id')
          .whereRef('member.engagementId', '=', 'engagement.id')
          .where('member.officialId', '=', officialId)
          .where('member.role', '=', 'lead')
          .where((where) => where.or([where('member.toDay', 'is', null), where('member.toDay', '>=', today)])),
      ).as('leads'),
    )
    .where('engagementSlot.officialId', '=', officialId)
    .where('engagementSlot.fromDay', '<=', today)
    .where('engagement.state', 'in', unfinishedFieldworkStates)
    .where(rows)
    .where(slotCounts(db, 'engagementSlot', today))
    .orderBy('engagementSlot.fromDay'),
)

/** Lists an auditor's slots that have begun by `today`, in engagements whose fieldwork has not ended. */
export const listBegunAuditorSlots = (db: Reader, ability: Ability, slots: BegunSlots) =>
  begunSlots(db, {rows: visible(ability, 'read', 'Engagement', 'engagement'), ...slots})

/**
 * Auditors' absences for training and other work. Vacation and sick leave are stored in the personnel record instead.
 */
export const auditorAbsences = withEvents('auditorLeave', {
  subject: 'Auditor',
  of: 'officialId',
  event: 'audit.auditor',
  as: {kind: 'leaveKind'},
  known: ['kind', 'fromDay'],
})

/** Converts leave from the personnel record to an absence in the schedule. Half a day of leave blocks the whole day. */
const leaveToAbsence = ({
  id,
  officialId,
  kind,
  fromDay,
  toDay,
  reason,
  state,
  version,
  ...row
}: LeaveTable): Absence => ({
  ...{id, officialId, fromDay, toDay, version, recordedAt: row.recordedAt, recordedByName: row.recordedByName},
  kind: kind === 'vacation' ? kind : isMedicalLeaveKind(kind) ? 'sick' : 'leave',
  note: reason,
  isFixed: state !== 'waiting' || (kind !== 'vacation' && kind !== 'sick') || row.startsAtNoon + row.endsAtNoon > 0,
})

/** The absences of these auditors that fall into a period, ordered by first day. */
export async function listAuditorAbsences(
  db: Reader,
  officialIds: readonly string[],
  {fromDay, toDay}: DateSpan,
): Promise<Absence[]> {
  if (officialIds.length === 0) return []
  const atWork = await db
    .selectFrom('auditorLeave')
    .selectAll()
    .where('officialId', 'in', officialIds)
    .where('fromDay', '<=', toDay)
    .where('toDay', '>=', fromDay)
    .execute()
  const onLeave = await listActiveLeave(db, officialIds, {from: fromDay, to: toDay})
  const all: Absence[] = [...atWork, ...onLeave.map(leaveToAbsence)]
  return all.sort((one, other) => (one.fromDay + one.id < other.fromDay + other.id ? -1 : 1))
}

export async function findAuditorAbsence(db: Reader, id: string): Promise<Absence | undefined> {
  const leave = await findLeaveById(db, id)
  return leave
    ? leaveToAbsence(leave)
    : db.selectFrom('auditorLeave').selectAll().where('id', '=', id).executeTakeFirst()
}
