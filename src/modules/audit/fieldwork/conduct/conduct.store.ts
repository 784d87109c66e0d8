// Loads the records that show how an audit unit conducts its work. The number of queries does not depend on the number
// of years covered.

import {type ExpressionBuilder, expressionBuilder, sql} from 'kysely'
import {awaitAll, type Database, type Reader} from '#core'
import {pluckIds} from '#lib'
import {listUnitStaff, loadFormerNameLookup} from '#modules/personnel'
import {type Day, fiscalYearOf, fullName} from '#thai'
import {latestResponseSubquery} from '../../follow-up/finding/answer/answer.store.ts'
import {followUpNotWithdrawnCondition} from '../../follow-up/finding/follow-up/follow-up.store.ts'
import {listOpenAuditUnits, loadAuditorRecords} from '../../planning/auditor/auditor.store.ts'
import {
  isReportedOnPaper,
  parseReportComplianceSnapshot,
  type ReportComplianceSnapshot,
} from '../engagement/at-report.ts'

/** Loads all charters that were ever approved, and the dates of their reviews. */
function loadChartersAndReviews(db: Reader, unitId: string) {
  return awaitAll({
    charters: db
      .selectFrom('auditCharter')
      .select(['id', 'edition', 'approvedOn', 'publishedOn'])
      .where('unitId', '=', unitId)
      .where('approvedOn', 'is not', null)
      .orderBy('edition')
      .execute(),
    charterReviews: db
      .selectFrom('auditCharterReview')
      .innerJoin('auditCharter', 'auditCharter.id', 'auditCharterReview.charterId')
      .select(['auditCharterReview.charterId', 'auditCharterReview.reviewedOn'])
      .where('auditCharter.unitId', '=', unitId)
      .execute(),
  })
}

/**
 * Loads the unit's plans, risk assessments, annual reports and procedure templates. Yearly records start one fiscal
 * year before that of `since`.
 */
function loadPlanningRecords(db: Reader, unitId: string, since: Day) {
  const year = fiscalYearOf(since) - 1
  return awaitAll({
    plans: db
      .selectFrom('annualAuditPlan')
      .select(['id', 'fiscalYear', 'approvedOn', 'publishedOn'])
      .where('unitId', '=', unitId)
      .where('fiscalYear', '>=', year)
      .orderBy('fiscalYear')
      .execute(),
    planItems: db
      .selectFrom('planItem')
      .innerJoin('planEdition', 'planEdition.id', 'planItem.editionId')
      .innerJoin('annualAuditPlan', 'annualAuditPlan.id', 'planEdition.planId')
      .select(['planItem.id', 'planItem.lineageId', 'planItem.what', 'planItem.personDays', 'planItem.budget'])
      .select(['planEdition.planId', 'annualAuditPlan.fiscalYear', 'planItem.auditors'])
      .where('planEdition.unitId', '=', unitId)
      .where('planEdition.state', '=', 'approved')
      .where('annualAuditPlan.fiscalYear', '>=', year)
      .orderBy('planItem.id')
      .execute(),
    riskAssessments: db
      .selectFrom('riskAssessment')
      .select(['id', 'fiscalYear', 'completedOn', 'things', 'assessed'])
      .where('unitId', '=', unitId)
      .where('fiscalYear', '>=', year)
      .orderBy('fiscalYear')
      .execute(),
    longTermPlans: db
      .selectFrom('longTermAuditPlan')
      .select(['id', 'fromYear', 'toYear', 'approvedOn'])
      .where('unitId', '=', unitId)
      .where('approvedOn', 'is not', null)
      .orderBy('id')
      .execute(),
    annualReports: db
      .selectFrom('annualAuditReport')
      .select(['id', 'fiscalYear', 'notedOn'])
      .where('unitId', '=', unitId)
      .where('fiscalYear', '>=', year)
      .orderBy('fiscalYear')
      .execute(),
    procedures: db
      .selectFrom('procedureTemplate')
      .select(['id', 'subject', 'recordedAt'])
      .where('unitId', '=', unitId)
      .where('withdrawn', '=', 0)
      .orderBy('id')
      // A few rows are enough, because it only matters whether the procedure library is empty.
      .limit(sql.lit(20))
      .execute(),
  })
}

export type AuditUnitWorkRecords = Awaited<ReturnType<typeof loadAuditUnitWorkRecords>>
export type EngagementForQualityReview = Awaited<ReturnType<typeof engagementsSince>>[number]
export type FindingForQualityReview = Awaited<ReturnType<typeof findingsSince>>[number]

/** Loads an audit unit's work records from the date `since`, and the auditors who served between then and `day`. */
export async function loadAuditUnitWorkRecords(db: Reader, unitId: string, since: Day, day: Day) {
  const {charters, plans, looks, units, ...rows} = await awaitAll({
    ...loadAuditorsAndRecords(db, unitId, since, day),
    units: listOpenAuditUnits(db),
    confirmations: db
      .selectFrom('independenceConfirmation')
      .select(['id', 'confirmedOn'])
      .where('unitId', '=', unitId)
      .execute(),
    charters: loadChartersAndReviews(db, unitId),
    plans: loadPlanningRecords(db, unitId, since),
    engagements: engagementsSince(db, unitId, since),
    findings: findingsSince(db, unitId, since),
    looks: listFollowUpsSince(db, unitId, since),
  })
  return {
    ...rows,
    ...charters,
    ...plans,
    unit: units.find(({id}) => id === unitId),
    looks: Map.groupBy(looks, ({findingId}) => findingId),
  }
}

function loadAuditorsAndRecords(db: Reader, unitId: string, since: Day, day: Day) {
  const staff = listUnitStaff(db, [unitId], {from: since, to: day})
  const auditorRecords = staff.then((all) => loadAuditorRecords(db, pluckIds(all)))
  const listAuditorsOn = staff.then(async (all) => {
    const formerName = await loadFormerNameLookup(db, pluckIds(all))
    return (on: Day) =>
      all
        .filter(({stays}) => stays.some(({from, to}) => from <= on && on <= to))
        .map((row) => ({id: row.id, name: fullName(formerName(row.id, on) ?? row)}))
  })
  return {listAuditorsOn, auditorRecords}
}

const isFilledFlag = (column: string) => sql<number>`case when coalesce(${sql.ref(column)}, '') = '' then 0 else 1 end`

/** An SQL flag: 1 if the engagement's risks are stated, either in its risk and control matrix or as text. */
const risksStated = sql<number>`case when exists (select 1 from matrix_row where matrix_row.engagement_id = engagement.id)
  then 1 else ${isFilledFlag('engagement.risks')} end`

/** Subqueries for the counts and earliest dates of an engagement's related records. Each subquery uses an index. */
const relatedRecordColumns = (select: ExpressionBuilder<Database, 'engagement'>) => {
  const objectives = () =>
    select.selectFrom('engagementObjective').whereRef('engagementObjective.engagementId', '=', 'engagement.id')
  const meeting = (kind: 'opening' | 'closing') =>
    select
      .selectFrom('auditMeeting')
      .select(({fn}) => fn.min('heldOn').as('heldOn'))
      .whereRef('auditMeeting.engagementId', '=', 'engagement.id')
      .where('auditMeeting.kind', '=', kind)
  return [
    objectives()
      .select(({fn}) => fn.countAll<number>().as('count'))
      .where('conclusion', 'is', null)
      .as('objectivesOpen'),
    select
      .selectFrom('workingPaper')
      .select(({fn}) => fn.countAll<number>().as('count'))
      .whereRef('workingPaper.engagementId', '=', 'engagement.id')
      .as('papers'),
    select
      .selectFrom('auditProcedure')
      .select(({fn}) => fn.countAll<number>().as('count'))
      .whereRef('auditProcedure.engagementId', '=', 'engagement.id')
      .where('notDoneReason', 'is', null)
      .where((where) =>
        where.not(
          where.exists(
            where
              .selectFrom('workingPaper')
              .select('workingPaper.id')
              .whereRef('workingPaper.procedureId', '=', 'auditProcedure.id'),
          ),
        ),
      )
      .as('proceduresWithoutPaper'),
    select
      .selectFrom('engagementMember')
      .select(({fn}) => fn.min('fromDay').as('fromDay'))
      .whereRef('engagementMember.engagementId', '=', 'engagement.id')
      .where('role', '=', 'lead')
      .as('ledSince'),
    meeting('opening').as('openedOn'),
    meeting('closing').as('exitOn'),
    select
      .selectFrom('distribution')
      .select(({fn}) => fn.min('sentOn').as('sentOn'))
      .whereRef('distribution.engagementId', '=', 'engagement.id')
      .where('paper', '=', 'report')
      .as('reportSentOn'),
  ] as const
}

async function engagementsSince(db: Reader, unitId: string, since: Day) {
  const rows = await db
    .selectFrom('engagement')
    .select(['id', 'title', 'kind', 'fiscalYear', 'planItemId', 'cancelledOn', 'notifiedOn', 'programmeApprovedOn'])
    .select(['startedOn', 'fieldworkEndedOn', 'reportSubmittedOn', 'reportDecidedOn', 'closedOn', 'atReport'])
    .select(['destroyedOn', isFilledFlag('engagement.criteria').as('criteria'), risksStated.as('risks')])
    .select((select) => [...relatedRecordColumns(select)])
    .where('unitId', '=', unitId)
    // Include the previous fiscal year, because a report may be up to a year late.
    .where('fiscalYear', '>=', fiscalYearOf(since) - 1)
    .orderBy('id')
    .execute()
  return rows.map(({atReport, ...row}) => ({...row, report: parseReportSnapshot(atReport)}))
}

/** A cache of parsed `atReport` snapshots, keyed by their JSON. Most reports have identical snapshots. */
const snapshotCache = new Map<string, ReportComplianceSnapshot>()

function parseReportSnapshot(text: string | null): ReportComplianceSnapshot | null {
  if (text === null) return null
  const known = snapshotCache.get(text)
  if (known) return known
  // A report recorded from paper has no data on how the audit work was done.
  if (isReportedOnPaper({atReport: text})) return null
  const report = parseReportComplianceSnapshot(text) as ReportComplianceSnapshot
  if (snapshotCache.size < 1000) snapshotCache.set(text, report)
  return report
}

/**
 * An SQL condition for findings that are open or were closed on or after `since`. Both branches repeat the unit, so
 * that an index can skip the many findings closed long ago.
 */
function openSince(unitId: string, since: Day) {
  const where = expressionBuilder<Database, 'finding'>()
  return where.or([
    where.and([where('finding.unitId', '=', unitId), where('finding.closedOn', 'is', null)]),
    where.and([where('finding.unitId', '=', unitId), where('finding.closedOn', '>=', since)]),
  ])
}

/**
 * Lists the findings that were open at any time from `since`, and were either issued or noted as serious. Withdrawn
 * findings are excluded.
 */
const findingsSince = (db: Reader, unitId: string, since: Day) =>
  db
    .selectFrom('finding')
    .select([
      'id',
      'unitId',
      'number',
      'title',
      'source',
      'severity',
      'engagementId',
      'issuedOn',
      'dueOn',
      'respondedOn',
    ])
    .select(['lastFollowedUpOn', 'closedOn', 'closureVerified', 'seriousNotedOn', 'seriousReportedOn'])
    .select(
      (['criteria', 'conditionFound', 'cause', 'effect', 'recommendation', 'owner'] as const).map((part) =>
        isFilledFlag(`finding.${part}`).as(part),
      ),
    )
    .select((select) => [
      latestResponseSubquery(select).select('stance').as('stance'),
      latestResponseSubquery(select).select('confirmedOn').as('answeredOn'),
      latestResponseSubquery(select).select('reportedOn').as('answerReportedOn'),
    ])
    .where(openSince(unitId, since))
    .where((where) => where.or([where('issuedOn', 'is not', null), where('seriousNotedOn', 'is not', null)]))
    .where('state', '<>', 'withdrawn')
    .orderBy('id')
    .execute()

/** Lists the follow-up entries that changed the status of the unit's findings, oldest first. */
const listFollowUpsSince = (db: Reader, unitId: string, since: Day) =>
  db
    .selectFrom('followUp')
    .innerJoin('finding', 'finding.id', 'followUp.findingId')
    .select(['followUp.findingId', 'followUp.kind', 'followUp.onDay', 'followUp.newDueOn', 'followUp.wasDueOn'])
    .where(followUpNotWithdrawnCondition)
    .where(openSince(unitId, since))
    .where('finding.state', 'in', ['issued', 'responded', 'in-progress', 'closed'])
    .where('followUp.kind', 'not in', [
      'progress',
      'done-confirmed',
      'done-returned',
      'extension-asked',
      'extension-refused',
      'step-withdrawn',
    ])
    .orderBy('followUp.onDay')
    .orderBy('followUp.id')
    .execute()
