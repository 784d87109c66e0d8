// Loads the facts about engagements that compliance rules check. Each batch takes a constant number of queries, plus
// those for the impairments of each team whose report is not yet submitted.

import {type Expression, type ExpressionBuilder, type SqlBool, sql} from 'kysely'
import {type Database, type Reader, type RecordBatchSelector, type RecordedEvent, readInBatches} from '#core'
import {pluckIds} from '#lib'
import {isAfterLastServiceDay} from '#modules/personnel'
import {addDays, type Day} from '#thai'
import {listEngagementReferrals} from '../../follow-up/referral/referral.store.ts'
import type {Referral} from '../../follow-up/referral/referral.ts'
import {loadAuditorServiceEndLookup} from '../team/departure.store.ts'
import {listImpairments} from '../team/impairment.store.ts'
import {buildReportComplianceSnapshot, getReportSnapshotAsOf, type ReportComplianceSnapshot} from './at-report.ts'
import type {SeriousFinding} from './serious-finding.ts'
import type {EngagementTable} from './tables.ts'

export type EngagementFacts = {
  engagement: EngagementRow
  inApprovedPlan: boolean
  /** Null unless the engagement had been cancelled by the day of the check. */
  cancelledOn: Day | null
  serious: SeriousFinding[]
  referrals: Referral[]
  /** The facts frozen when the report was submitted, or the current facts if it has not been submitted. */
  atReport: Partial<ReportComplianceSnapshot> | undefined
}

type EngagementRow = EngagementTable & {agencyName: string}
type AsOf = {day: Day; past: boolean}

/**
 * Loads the compliance facts of a batch of engagements as of a date. For a past date (`at.past`), the facts are
 * reconstructed as far as the records allow.
 */
export async function loadEngagementFacts(
  db: Reader,
  which: RecordBatchSelector,
  at: AsOf,
): Promise<EngagementFacts[]> {
  const rows = await engagementsToJudge(db, which, at)
  if (rows.length === 0) return []
  const inPlan = await loadApprovedPlanCheck(db, rows)
  const ids = pluckIds(rows)
  const serious = await seriousFindings(db, ids)
  const referrals = Map.groupBy(await listEngagementReferrals(db, ids), ({engagementId}) => engagementId)
  const counts = new Map(rows.map((row) => [row.id, getReportSnapshotAsOf(row, at.day) ?? undefined]))
  const notReported = rows.filter(({id}) => !counts.get(id))
  // A cancelled engagement keeps the team that it had when it was cancelled.
  for (const [day, group] of Map.groupBy(notReported, (row) => cancellationBy(row, at.day) ?? at.day)) {
    const live = await calculateCurrentFacts(db, group, day)
    for (const row of group) counts.set(row.id, live(row))
  }
  return rows.map((row) => {
    const cancelledOn = cancellationBy(row, at.day)
    // For a cancelled engagement, also check the audit plan in force on the day before the cancellation. A plan
    // revision that drops an audit cancels its engagement on the same day, so that day's plan no longer lists it.
    const planDays = cancelledOn ? [addDays(cancelledOn, -1), cancelledOn] : [at.day]
    return {
      engagement: row,
      cancelledOn,
      inApprovedPlan: planDays.some((day) => inPlan(row, day)),
      serious: serious.get(row.id) ?? [],
      referrals: referrals.get(row.id) ?? [],
      atReport: counts.get(row.id),
    }
  })
}

const cancellationBy = ({cancelledOn}: EngagementRow, day: Day) =>
  cancelledOn && cancelledOn <= day ? cancelledOn : null

async function engagementsToJudge(db: Reader, which: RecordBatchSelector, at: AsOf): Promise<EngagementRow[]> {
  const engagements = db
    .selectFrom('engagement')
    .innerJoin('unit', 'unit.id', 'engagement.agencyId')
    .selectAll('engagement')
    .select('unit.name as agencyName')
    .where('engagement.destroyedOn', 'is', null)
    .where(isSubjectToChecks(at))
    .orderBy('engagement.id')
  if ('ids' in which) return readInBatches(which.ids, (ids) => engagements.where('engagement.id', 'in', ids))
  const some = engagements.limit(sql.lit(which.limit))
  return (which.after === null ? some : some.where('engagement.id', '>', which.after)).execute()
}

/**
 * Builds the SQL condition for engagements that compliance rules check. A cancelled engagement is checked only if its
 * fieldwork had started or it has a referral to the governor. For a past date, engagements opened later are excluded.
 */
const isSubjectToChecks =
  ({day, past}: AsOf) =>
  (where: ExpressionBuilder<Database, 'engagement'>): Expression<SqlBool> => {
    const hasDuties = where.or([
      where('engagement.state', '<>', 'cancelled'),
      where('engagement.cancelledOn', '>', day),
      where('engagement.startedOn', 'is not', null),
      where('engagement.id', 'in', where.selectFrom('auditReferral').select('auditReferral.engagementId')),
    ])
    if (!past) return hasDuties
    const opened = where.or([
      where('engagement.recordedAt', '<', `${day}T17:00:00.000Z`),
      where('engagement.startedOn', '<=', day),
    ])
    return where.and([opened, hasDuties])
  }

/**
 * Returns a function that tests whether an engagement was part of the approved annual plan. The plan is checked as of
 * the day fieldwork started, or as of the given date if fieldwork has not started.
 */
async function loadApprovedPlanCheck(db: Reader, rows: readonly EngagementRow[]) {
  const unitIds = [...new Set(rows.flatMap(({planId, unitId}) => (planId ? unitId : [])))]
  if (unitIds.length === 0) return () => false
  const editions = await db
    .selectFrom('planEdition')
    .select(['id', 'planId', 'approvedOn'])
    .where('unitId', 'in', unitIds)
    .where('state', 'in', ['approved', 'superseded'])
    .where('approvedOn', 'is not', null)
    .orderBy('number')
    .execute()
  const lineages = [...new Set(rows.flatMap(({planItemId}) => planItemId ?? []))]
  const items = await db
    .selectFrom('planItem')
    .select(['editionId', 'lineageId'])
    .where('lineageId', 'in', lineages)
    .execute()
  const itemKeys = new Set(items.map(({editionId, lineageId}) => `${editionId} ${lineageId}`))
  return ({planItemId, startedOn}: EngagementRow, today: Day): boolean => {
    const day = startedOn !== null && startedOn < today ? startedOn : today
    // Check every year's plan, because a carried-over audit is in the plans of two years.
    const inForce = new Map(editions.filter((each) => (each.approvedOn ?? '') <= day).map((it) => [it.planId, it.id]))
    return [...inForce.values()].some((editionId) => itemKeys.has(`${editionId} ${planItemId}`))
  }
}

/** The serious findings of each engagement, oldest first. */
async function seriousFindings(db: Reader, ids: readonly string[]): Promise<Map<string | null, SeriousFinding[]>> {
  const found = await db
    .selectFrom('finding')
    .select(['id', 'engagementId', 'seriousNotedOn as notedOn', 'seriousReportedOn as reportedOn'])
    .where('engagementId', 'in', ids)
    .where('seriousNotedOn', 'is not', null)
    .where('state', '<>', 'withdrawn')
    .orderBy('id')
    .$narrowType<{notedOn: Day}>()
    .execute()
  return Map.groupBy(found, ({engagementId}) => engagementId)
}

/** Calculates the compliance facts from the current records, for engagements whose report has not been submitted. */
async function calculateCurrentFacts(
  db: Reader,
  rows: readonly EngagementRow[],
  day: Day,
): Promise<(row: EngagementRow) => ReportComplianceSnapshot | undefined> {
  const ids = pluckIds(rows)
  if (ids.length === 0) return () => undefined
  const of = <T extends {engagementId: string}>(found: readonly T[]) =>
    Map.groupBy(found, ({engagementId}) => engagementId)
  const papers = of(await listWorkingPaperStates(db, ids))
  const objectives = of(await objectivesIn(db, ids))
  const disclosures = of(await disclosuresIn(db, ids))
  const team = of(await membersOn(db, ids, day))
  const counts = new Map<string, ReportComplianceSnapshot>()
  for (const engagement of rows) {
    const {id} = engagement
    const neverStarted = engagement.startedOn === null && cancellationBy(engagement, day) !== null
    const officials = neverStarted ? [] : (team.get(id) ?? []).map(({officialId}) => officialId)
    const impairments = await listImpairments(db, engagement, officials, day)
    const counted = {engagement, impairments, papers: papers.get(id) ?? [], objectives: objectives.get(id)?.length ?? 0}
    counts.set(id, buildReportComplianceSnapshot({...counted, disclosed: disclosures.has(id)}))
  }
  return ({id}) => counts.get(id)
}

export const listWorkingPaperStates = (db: Reader, ids: readonly string[]) =>
  db
    .selectFrom('workingPaper')
    .select(['id', 'engagementId', 'state', 'preparerId', 'reviewerId'])
    .where('engagementId', 'in', ids)
    .execute()

const objectivesIn = (db: Reader, ids: readonly string[]) =>
  db.selectFrom('engagementObjective').select('engagementId').where('engagementId', 'in', ids).execute()

const disclosuresIn = (db: Reader, ids: readonly string[]) =>
  db
    .selectFrom('engagementReport')
    .select('engagementId')
    .where('engagementId', 'in', ids)
    .where('disclosure', 'is not', null)
    .execute()

async function membersOn(db: Reader, ids: readonly string[], day: Day) {
  const rows = await db
    .selectFrom('engagementMember')
    .innerJoin('engagement', 'engagement.id', 'engagementMember.engagementId')
    .select(['engagementId', 'officialId', 'engagement.unitId'])
    .where('engagementId', 'in', ids)
    .where('fromDay', '<=', day)
    .where((where) => where.or([where('toDay', 'is', null), where('toDay', '>=', day)]))
    .execute()
  const lastDayOf = await loadAuditorServiceEndLookup(db, rows)
  return rows.filter(({officialId, unitId}) => !isAfterLastServiceDay(lastDayOf(officialId, unitId), day))
}

/**
 * Lists the engagements whose compliance facts may be changed by events on other records: working papers, findings, the
 * plan and, until the report is submitted, team members. Runs one query for each type of event that occurred.
 */
export async function listAffectedEngagementIds(db: Reader, events: readonly RecordedEvent[]): Promise<string[]> {
  const of = (...subjects: string[]) => [
    ...new Set(events.filter(({subject}) => subjects.includes(subject)).map(({subjectId}) => subjectId)),
  ]
  const found = await Promise.all([
    engagementIdsOfPapers(db, of('WorkingPaper')),
    engagementIdsOfFindings(db, of('Finding')),
    engagementIdsOfImpairments(db, of('Impairment')),
    engagementIdsOfPlans(db, of('AnnualAuditPlan')),
    engagementIdsOfOfficials(db, of('Official', 'Auditor')),
    // Events about an auditor's relative or a unit do not name the affected engagements, so all ongoing engagements are
    // checked.
    of('AuditorKin', 'Unit').length > 0 ? ongoingEngagementIds(db) : [],
  ])
  return [...new Set(found.flat())]
}

async function engagementIdsOfPapers(db: Reader, ids: string[]): Promise<string[]> {
  if (ids.length === 0) return []
  const rows = await db.selectFrom('workingPaper').select('engagementId').where('id', 'in', ids).execute()
  return rows.map(({engagementId}) => engagementId)
}

/**
 * Returns the engagement ids of the given findings. The rules check only serious findings, but all are included,
 * because a finding may just have stopped being serious.
 */
async function engagementIdsOfFindings(db: Reader, ids: string[]): Promise<string[]> {
  if (ids.length === 0) return []
  const rows = await db.selectFrom('finding').select('engagementId').where('id', 'in', ids).execute()
  return rows.flatMap(({engagementId}) => engagementId ?? [])
}

async function engagementIdsOfImpairments(db: Reader, ids: string[]): Promise<string[]> {
  if (ids.length === 0) return []
  const rows = await db.selectFrom('impairment').select('engagementId').where('id', 'in', ids).execute()
  return rows.map(({engagementId}) => engagementId)
}

async function engagementIdsOfPlans(db: Reader, ids: string[]): Promise<string[]> {
  if (ids.length === 0) return []
  const rows = await db.selectFrom('engagement').select('id').where('planId', 'in', ids).execute()
  return rows.map(({id}) => id)
}

async function engagementIdsOfOfficials(db: Reader, ids: string[]): Promise<string[]> {
  if (ids.length === 0) return []
  const rows = await db
    .selectFrom('engagementMember')
    .innerJoin('engagement', 'engagement.id', 'engagementMember.engagementId')
    .select('engagement.id')
    .distinct()
    .where('engagementMember.officialId', 'in', ids)
    .where('engagement.reportSubmittedOn', 'is', null)
    .where('engagement.state', '<>', 'cancelled')
    .execute()
  return rows.map(({id}) => id)
}

async function ongoingEngagementIds(db: Reader): Promise<string[]> {
  const rows = await db
    .selectFrom('engagement')
    .select('id')
    .where('reportSubmittedOn', 'is', null)
    .where('state', '<>', 'cancelled')
    .execute()
  return rows.map(({id}) => id)
}
