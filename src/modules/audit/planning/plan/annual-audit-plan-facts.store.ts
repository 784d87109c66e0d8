// The facts about annual plans that the rules check, read in batches.

import {sql} from 'kysely'
import {type Reader, type RecordBatchSelector, readInBatches} from '#core'
import {pluckIds} from '#lib'
import {listPaperEntries} from '#services/signatures'
import type {Day} from '#thai'
import type {AnnualAuditPlanTable, PlanEditionTable} from '../../tables.ts'
import {annualPlanApprovalKindName} from './annual-audit-plan.ts'
import {auditDropReasonSql} from './plan-item.store.ts'
import {readPlanProgress} from './plan-progress.store.ts'
import {pickPlanningBasis} from './planning-basis.ts'

export type AnnualPlanComplianceFacts = {
  plan: AnnualAuditPlanTable
  unitName: string
  /** Undefined if the plan was first approved outside Mukda and nobody has said whether the risks were assessed. */
  riskAssessedOn: string | null | undefined
  /** Whether the edition was approved with the text that Mukda printed. What that text omits, the plan omits. */
  isTextApproved: boolean
  longTermPlanExists: boolean
  longTermPlanCited: boolean
  highRiskLeftOut: number
  subjects: number
  subjectsNotScored: number
  itemsNotDone: number
  carriedOutOn: Day | null
  yearReportedOn: Day | null
}

export async function loadAnnualPlanFacts(
  db: Reader,
  which: RecordBatchSelector,
  day: Day,
): Promise<AnnualPlanComplianceFacts[]> {
  const plans = await loadPlanBatch(db, which)
  if (plans.length === 0) return []
  const units = [...new Set(plans.map(({unitId}) => unitId))]
  const allEditions = await listUnitEditions(db, units)
  const editions = editionsToEvaluate(allEditions.filter(({planId}) => plans.some(({id}) => id === planId)))
  const progressOf = await readPlanProgress(db, allEditions, day)
  const reports = await db
    .selectFrom('annualAuditReport')
    .select(['unitId', 'fiscalYear', 'notedOn'])
    .where('unitId', 'in', units)
    .execute()
  const assessments = await db.selectFrom('riskAssessment').selectAll().where('unitId', 'in', units).execute()
  const longTerm = await db
    .selectFrom('longTermAuditPlan')
    .select(['unitId', 'fromYear', 'toYear'])
    .where('unitId', 'in', units)
    .where('state', '=', 'approved')
    .execute()
  const left = await countUnexplainedOmissions(db, plans, editions)
  const onPaper = new Set<string | null>()
  for (const {id} of plans) for (const editionId of await listEditionsApprovedOnPaper(db, id)) onPaper.add(editionId)
  return plans.map((plan) => {
    const edition = editions.get(plan.id)
    const year = plan.fiscalYear
    const assessment = assessments.find((one) => one.unitId === plan.unitId && one.fiscalYear === year)
    const {things = 0, assessed = 0, completedOn = null} = assessment ?? {}
    const first = allEditions.find(({planId}) => planId === plan.id)
    const isFromOutside = plan.approvedOn !== null && first && (first.earlierOn !== null || onPaper.has(first.id))
    return {
      plan,
      unitName: plan.unitName,
      riskAssessedOn: completedOn ?? (isFromOutside && !plan.withoutRiskAssessment ? undefined : null),
      isTextApproved: edition?.state === 'approved' && !onPaper.has(edition.id),
      subjects: things,
      subjectsNotScored: things - assessed,
      longTermPlanExists: longTerm.some(
        ({unitId, fromYear, toYear}) => unitId === plan.unitId && fromYear <= year && year <= toYear,
      ),
      longTermPlanCited: (edition?.longTermPlanId ?? null) !== null,
      highRiskLeftOut: left.get(plan.id) ?? 0,
      ...progressOf(plan.id),
      yearReportedOn: reports.find((one) => one.unitId === plan.unitId && one.fiscalYear === year)?.notedOn ?? null,
    }
  })
}

/** Whether a plan that was approved outside Mukda has no date for its risk assessment. */
export const asksForRiskAssessmentDate = ({plan, riskAssessedOn}: AnnualPlanComplianceFacts): boolean =>
  riskAssessedOn === undefined || (riskAssessedOn === null && plan.withoutRiskAssessment === 1)

/** Lists the IDs of a plan's editions that were approved on paper and typed in afterwards. */
export const listEditionsApprovedOnPaper = async (db: Reader, id: string) =>
  (await listPaperEntries(db, {subject: 'AnnualAuditPlan', id}))
    .filter(({act}) => act === `${annualPlanApprovalKindName}-approved`)
    .map(({partId}) => partId)

type PlanRow = AnnualAuditPlanTable & {unitName: string}

async function loadPlanBatch(db: Reader, which: RecordBatchSelector): Promise<PlanRow[]> {
  const plans = db
    .selectFrom('annualAuditPlan')
    .innerJoin('unit', 'unit.id', 'annualAuditPlan.unitId')
    .selectAll('annualAuditPlan')
    .select('unit.name as unitName')
    .orderBy('annualAuditPlan.id')
  if ('ids' in which) return readInBatches(which.ids, (ids) => plans.where('annualAuditPlan.id', 'in', ids))
  const some = plans.limit(sql.lit(which.limit))
  return (which.after === null ? some : some.where('annualAuditPlan.id', '>', which.after)).execute()
}

const listUnitEditions = (db: Reader, unitIds: string[]): Promise<PlanEditionTable[]> =>
  db.selectFrom('planEdition').selectAll().where('unitId', 'in', unitIds).orderBy('number').execute()

/** Returns each plan's edition in force, or else its latest edition, keyed by plan ID. */
function editionsToEvaluate(editions: PlanEditionTable[]): Map<string, PlanEditionTable> {
  const toEvaluate = new Map<string, PlanEditionTable>()
  for (const edition of editions) {
    const known = toEvaluate.get(edition.planId)
    if (edition.state === 'approved' || known?.state !== 'approved') toEvaluate.set(edition.planId, edition)
  }
  return toEvaluate
}

/**
 * Counts, for each annual plan, the high-risk areas that the unit is responsible for auditing but that the plan omits
 * without giving a reason.
 */
async function countUnexplainedOmissions(
  db: Reader,
  plans: PlanRow[],
  editions: Map<string, PlanEditionTable>,
): Promise<Map<string, number>> {
  const bases = await db.selectFrom('planningBasis').selectAll().execute()
  const bounds = new Map(
    plans.map(({id, unitId, fiscalYear}) => [id, pickPlanningBasis(bases, unitId, fiscalYear).highFrom]),
  )
  const ids = [...editions.values()].map(({id}) => id)
  if (ids.length === 0) return new Map()
  const rows = await selectUnexplainedOmissions(db, ids)
    .where('auditable.risk', '>=', Math.min(...bounds.values()))
    .execute()
  const counts = new Map<string, number>()
  for (const {planId, risk} of rows)
    if (risk !== null && risk >= (bounds.get(planId) ?? 0)) counts.set(planId, (counts.get(planId) ?? 0) + 1)
  return counts
}

/** Builds a query for the auditable areas within the unit's remit that these editions omit without a reason. */
export const selectUnexplainedOmissions = (db: Reader, editionIds: string[]) =>
  db
    .selectFrom('planEdition')
    .innerJoin('annualAuditPlan', 'annualAuditPlan.id', 'planEdition.planId')
    .innerJoin('auditable', (join) =>
      join
        .onRef('auditable.unitId', '=', 'annualAuditPlan.unitId')
        .onRef('auditable.fiscalYear', '=', 'annualAuditPlan.fiscalYear'),
    )
    .select(['annualAuditPlan.id as planId', 'auditable.id', 'auditable.risk'])
    .where('planEdition.id', 'in', editionIds)
    .where('auditable.withinRemit', '=', 1)
    .where(auditDropReasonSql, 'is', null)
    .where((where) =>
      where.not(
        where.exists(
          where
            .selectFrom('planItem')
            .select('planItem.id')
            .whereRef('planItem.editionId', '=', 'planEdition.id')
            .whereRef('planItem.auditableId', '=', 'auditable.id'),
        ),
      ),
    )
    .where((where) =>
      where.not(
        where.exists(
          where
            .selectFrom('planOmission')
            .select('planOmission.auditableId')
            .whereRef('planOmission.editionId', '=', 'planEdition.id')
            .whereRef('planOmission.auditableId', '=', 'auditable.id'),
        ),
      ),
    )

/** Lists the IDs of all annual plans. The list is short, because a province has one plan a year. */
export async function listAllAnnualPlanIds(db: Reader): Promise<string[]> {
  const rows = await db.selectFrom('annualAuditPlan').select('id').execute()
  return pluckIds(rows)
}
