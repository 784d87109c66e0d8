// What the schedule of a year needs besides its slots: the work still to be placed, planned and finished work by
// quarter, and leave.

import {type Ability, cachedQuery, type Reader, type SqlCondition, visible, withEvents} from '#core'
import {idsOf, readJson} from '#lib'
import {activeLeaveOf, isIllness, type LeaveTable, leaveOfId} from '#modules/personnel'
import {type Day, fiscalYearOf, fiscalYearStart} from '#thai'
import {planLineageOf} from '../../fieldwork/engagement/engagement.ts'
import type {EngagementState} from '../../fieldwork/engagement/tables.ts'
import {staffedSlots} from '../../fieldwork/team/departure.store.ts'
import type {Absence} from './leave.ts'
import type {Span} from './working-time.ts'

/** States in which there is still work to be done. */
export const working = [
  'planned',
  'notified',
  'programme-approved',
  'fieldwork',
] as const satisfies readonly EngagementState[]

/**
 * Engagements with work still to be done, in one year or in all. Each with the person-days placed so far and its months
 * in the plan in force. One that was carried over has the days and months of its new plan, whose year is `planYear`.
 */
export async function engagementsToPlace(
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
    .where('state', 'in', [...working, 'draft-report', 'response'])
    .where(visible(ability, 'read', 'Engagement', 'engagement'))
    .orderBy('fiscalYear', 'desc')
    .orderBy('number')
    .execute()
  const items = await plannedTimes(db, rows.map(planLineageOf))
  const slots = await staffedSlots(db, unitId, await slotsWithUse(db, idsOf(rows)))
  return rows.flatMap(({startedOn, state, ...row}) => {
    const item = items.find(({lineageId}) => lineageId === planLineageOf(row))
    const carried = item && item.fiscalYear > row.fiscalYear ? item : null
    const planYear = carried?.fiscalYear ?? row.fiscalYear
    // what last year left open is the running year's work, carried over or not
    const isOfYear = year === null || planYear === year || (planYear === year - 1 && year === fiscalYearOf(today))
    if (!isOfYear || !(carried || working.some((each) => each === state))) return []
    const placed = slots
      .filter(({engagementId, toDay}) => engagementId === row.id && (!carried || toDay >= fiscalYearStart(planYear)))
      // a slot that ended before fieldwork began, without an hour recorded in it, passed unused
      .filter(({toDay, isWorked}) => toDay >= (startedOn ?? today) || Number(isWorked))
      .reduce((sum, {personDays}) => sum + personDays, 0)
    const months = item && planYear === (year ?? planYear) ? item.months : []
    return [{...row, planYear, placed, personDays: (carried ?? row).personDays, months}]
  })
}

const slotsWithUse = (db: Reader, engagementIds: string[]) =>
  db
    .selectFrom('engagementSlot as slot')
    .select(['slot.engagementId', 'slot.officialId', 'slot.fromDay', 'slot.toDay', 'slot.personDays'])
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
    .execute()

/** The months (1 to 12) and days that the plans in force give these audits, the latest year first. */
export async function plannedTimes(db: Reader, lineageIds: string[]) {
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

export type ToPlace = Awaited<ReturnType<typeof engagementsToPlace>>[number]

/** The items of the plan in force for a year. */
export async function plannedItems(db: Reader, unitId: string, fiscalYear: number) {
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

/** When the engagements of a unit began and ended: those of a year, and others that began or ended during it. */
export const engagementDays = (db: Reader, ability: Ability, unitId: string, {fromDay, toDay}: Span) =>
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
export async function minutesByDay(
  db: Reader,
  ability: Ability,
  unitId: string,
  {fromDay, toDay}: Span,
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

const slotsUntil = cachedQuery(
  (db: Reader, {rows, officialId, until}: {rows: SqlCondition; officialId: string; until: Day}) =>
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
      .where('engagementSlot.officialId', '=', officialId)
      .where('engagementSlot.fromDay', '<=', until)
      .where('engagement.state', 'in', working)
      .where(rows)
      .orderBy('engagementSlot.fromDay'),
)

/** An auditor's slots that begin by a day, in engagements with work still to be done. */
export const ownSlots = (db: Reader, ability: Ability, officialId: string, until: Day) =>
  slotsUntil(db, {rows: visible(ability, 'read', 'Engagement', 'engagement'), officialId, until})

/** Training and other work. Leave itself is in the personnel record. */
export const leaves = withEvents('auditorLeave', {
  subject: 'Auditor',
  of: 'officialId',
  event: 'audit.auditor',
  as: {kind: 'leaveKind'},
  known: ['kind', 'fromDay'],
})

/** Half a day takes the whole day from the schedule. */
const absenceOf = ({id, officialId, kind, fromDay, toDay, reason, state, version, ...row}: LeaveTable): Absence => ({
  ...{id, officialId, fromDay, toDay, version, recordedAt: row.recordedAt, recordedByName: row.recordedByName},
  kind: kind === 'vacation' ? kind : isIllness(kind) ? 'sick' : 'leave',
  note: reason,
  isFixed: state !== 'waiting' || (kind !== 'vacation' && kind !== 'sick') || row.startsAtNoon + row.endsAtNoon > 0,
})

/** The absences of these auditors that fall into a period, ordered by first day. */
export async function leavesOf(db: Reader, officialIds: readonly string[], {fromDay, toDay}: Span): Promise<Absence[]> {
  if (officialIds.length === 0) return []
  const atWork = await db
    .selectFrom('auditorLeave')
    .selectAll()
    .where('officialId', 'in', officialIds)
    .where('fromDay', '<=', toDay)
    .where('toDay', '>=', fromDay)
    .execute()
  const onLeave = await activeLeaveOf(db, officialIds, {from: fromDay, to: toDay})
  const all: Absence[] = [...atWork, ...onLeave.map(absenceOf)]
  return all.sort((one, other) => (one.fromDay + one.id < other.fromDay + other.id ? -1 : 1))
}

export async function leaveById(db: Reader, id: string): Promise<Absence | undefined> {
  const leave = await leaveOfId(db, id)
  return leave ? absenceOf(leave) : db.selectFrom('auditorLeave').selectAll().where('id', '=', id).executeTakeFirst()
}
