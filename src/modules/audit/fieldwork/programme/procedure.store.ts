import {type ExtraEventFields, type Reader, type Tx, type Writer, withEvents} from '#core'
import {readJson} from '#lib'
import {holidayCalendar} from '#services/settings'
import type {Day} from '#thai'
import {findApprovedPlanItem} from '../../planning/plan/annual-audit-plan.store.ts'
import {listSlotsTrimmedAtDeparture} from '../../planning/schedule/slot.store.ts'
import {listFiscalYearMonths, listSpanWorkingDays} from '../../planning/schedule/working-time.ts'
import {
  buildSameAuditSubjectCondition,
  type EarlierEngagement,
  earlierEngagementQuery,
} from '../engagement/earlier.store.ts'
import type {EngagementTable} from '../engagement/tables.ts'
import {isMembershipActiveOnOrAfter} from '../team/team.ts'
import {calculateRemainingWorkPeriod, type RemainingWorkPeriod} from './due-days.ts'

export const auditProcedures = withEvents('auditProcedure', {
  subject: 'Engagement',
  of: 'engagementId',
  event: 'audit.programme',
  own: ['version'],
  as: {subject: 'auditSubject', what: 'procedure', officialId: 'auditorId'},
  known: ['subject'],
  // Left out of the audit trail: `position` only sorts the rows, `dueShare` only places the due date, and the event
  // itself records the author and the reason.
  unlogged: ['position', 'dueShare', 'draftedBy', 'redraftedBy', 'notDoneReason'],
})

/** Records an audit trail event about the work programme as a whole. */
export const recordProgrammeEvent = (tx: Tx, {id, unitId}: EngagementTable, verb: string, more: ExtraEventFields) =>
  auditProcedures.tell(tx, {engagementId: id, unitId}, verb, more)

/**
 * Sets a procedure's position without increasing its version, so that a user who is editing its text can still save.
 */
export const updateProcedurePosition = (db: Writer, id: string, position: number) =>
  db.updateTable('auditProcedure').set({position}).where('id', '=', id).execute()

export async function countProcedureWorkingPapers(db: Reader, procedureId: string): Promise<number> {
  const {count} = await db
    .selectFrom('workingPaper')
    .select(({fn}) => fn.countAll<number>().as('count'))
    .where('procedureId', '=', procedureId)
    .executeTakeFirstOrThrow()
  return Number(count)
}

/**
 * The latest earlier engagement that has a programme: for the same item of the audit universe, or else for the same
 * agency and kind of audit.
 */
export function findEarlierProgramme(db: Reader, engagement: EngagementTable): Promise<EarlierEngagement | undefined> {
  const {agencyId, kind} = engagement
  const isSame = buildSameAuditSubjectCondition(db, engagement)
  return earlierEngagementQuery(db, engagement, 'auditProcedure')
    .where((where) => where.or([isSame(where), where.and({agencyId, kind})]))
    .clearOrderBy()
    .orderBy((order) => order.case().when(isSame(order)).then(0).else(1).end())
    .orderBy('engagement.fiscalYear', 'desc')
    .orderBy('engagement.number', 'desc')
    .executeTakeFirst()
}

/** Lists all of an engagement's scheduled working days in order, including those that have passed. */
export async function loadScheduledWorkingDays(db: Reader, engagement: EngagementTable, today: Day): Promise<Day[]> {
  const calendar = await holidayCalendar(db)
  const slots = await listSlotsTrimmedAtDeparture(db, engagement, today)
  return [...new Set(slots.flatMap((slot) => listSpanWorkingDays(slot, calendar)))].sort()
}

/** The working days that an engagement has left. Null once its fieldwork has ended. */
export async function loadRemainingWorkPeriod(
  db: Reader,
  engagement: EngagementTable,
  today: Day,
): Promise<RemainingWorkPeriod | null> {
  const {id, fiscalYear, planItemId, personDays, fieldworkEndedOn} = engagement
  if (fieldworkEndedOn !== null) return null
  const slots = await listSlotsTrimmedAtDeparture(db, engagement, today)
  const members = await db.selectFrom('engagementMember').select('toDay').where('engagementId', '=', id).execute()
  const planned = await findApprovedPlanItem(db, planItemId ?? id)
  const chosen = readJson(planned?.item.months ?? '[]')
  const months = listFiscalYearMonths(planned?.plan.fiscalYear ?? fiscalYear).filter(({month}) =>
    chosen.includes(month),
  )
  const auditors = members.filter((each) => isMembershipActiveOnOrAfter(each, today)).length
  return calculateRemainingWorkPeriod({slots, months, personDays, auditors}, today, await holidayCalendar(db))
}
