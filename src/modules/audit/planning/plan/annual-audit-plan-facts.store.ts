// The facts about annual plans that the rules check, read in batches.

import {sql} from 'kysely'
import {type Batch, type Reader, readInBatches} from '#core'
import {idsOf} from '#lib'
import type {Day} from '#thai'
import type {AnnualAuditPlanTable, PlanEditionTable} from '../../tables.ts'
import {dropReason} from './plan-item.store.ts'
import {basisFor} from './planning-basis.ts'

export type PlanFacts = {
  plan: AnnualAuditPlanTable
  unitName: string
  riskAssessedOn: string | null
  longTermPlanExists: boolean
  longTermPlanCited: boolean
  highRiskLeftOut: number
  subjects: number
  subjectsNotScored: number
  itemsNotDone: number
  yearReportedOn: Day | null
}

export async function planFacts(db: Reader, which: Batch, day: Day): Promise<PlanFacts[]> {
  const plans = await plansToJudge(db, which)
  if (plans.length === 0) return []
  const units = [...new Set(plans.map(({unitId}) => unitId))]
  const allEditions = await editionsOf(db, units)
  const editions = editionsToEvaluate(allEditions.filter(({planId}) => plans.some(({id}) => id === planId)))
  const notDone = await itemsNotDone(db, allEditions, day)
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
  const left = await leftOut(db, plans, editions)
  return plans.map((plan) => {
    const edition = editions.get(plan.id)
    const year = plan.fiscalYear
    const assessment = assessments.find((one) => one.unitId === plan.unitId && one.fiscalYear === year)
    const {things = 0, assessed = 0, completedOn = null} = assessment ?? {}
    return {
      plan,
      unitName: plan.unitName,
      riskAssessedOn: completedOn,
      subjects: things,
      subjectsNotScored: things - assessed,
      longTermPlanExists: longTerm.some(
        ({unitId, fromYear, toYear}) => unitId === plan.unitId && fromYear <= year && year <= toYear,
      ),
      longTermPlanCited: (edition?.longTermPlanId ?? null) !== null,
      highRiskLeftOut: left.get(plan.id) ?? 0,
      itemsNotDone: notDone.filter(({planId}) => planId === plan.id).length,
      yearReportedOn: reports.find((one) => one.unitId === plan.unitId && one.fiscalYear === year)?.notedOn ?? null,
    }
  })
}

type PlanRow = AnnualAuditPlanTable & {unitName: string}

async function plansToJudge(db: Reader, which: Batch): Promise<PlanRow[]> {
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

const editionsOf = (db: Reader, unitIds: string[]): Promise<PlanEditionTable[]> =>
  db.selectFrom('planEdition').selectAll().where('unitId', 'in', unitIds).orderBy('number').execute()

/** The edition in force or, if there is none, the draft. */
function editionsToEvaluate(editions: PlanEditionTable[]): Map<string, PlanEditionTable> {
  const toEvaluate = new Map<string, PlanEditionTable>()
  for (const edition of editions) {
    const known = toEvaluate.get(edition.planId)
    if (edition.state === 'approved' || known?.state !== 'approved') toEvaluate.set(edition.planId, edition)
  }
  return toEvaluate
}

/**
 * The items of the editions in force on a day whose fieldwork had not ended, and that no later plan had dropped.
 * Consulting ends with its report.
 */
async function itemsNotDone(db: Reader, editions: PlanEditionTable[], day: Day): Promise<{planId: string}[]> {
  const approved = editions.filter(
    ({state, approvedOn}) => ['approved', 'superseded'].includes(state) && approvedOn !== null && approvedOn <= day,
  )
  const inForce = new Map(approved.map(({planId, id}) => [planId, id]))
  if (inForce.size === 0) return []
  const dropped = db
    .selectFrom('planDrop')
    .select('lineageId')
    .where('editionId', 'in', [...inForce.values()])
  const done = db
    .selectFrom('engagement')
    .select(({fn}) => fn.coalesce('planItemId', 'id').as('lineageId'))
    .where((where) => where('fieldworkEndedOn', '<=', day).or('reportSubmittedOn', '<=', day))
    .where((where) => where('cancelledOn', 'is', null).or('cancelledOn', '>', day))
  return db
    .selectFrom('planItem')
    .innerJoin('planEdition', 'planEdition.id', 'planItem.editionId')
    .select('planEdition.planId')
    .where('planItem.editionId', 'in', [...inForce.values()])
    .where('planItem.lineageId', 'not in', done)
    .where('planItem.lineageId', 'not in', dropped)
    .execute()
}

/** By plan, the high-risk items within the unit's remit that are neither in the edition nor left out with a reason. */
async function leftOut(
  db: Reader,
  plans: PlanRow[],
  editions: Map<string, PlanEditionTable>,
): Promise<Map<string, number>> {
  const bases = await db.selectFrom('planningBasis').selectAll().execute()
  const bounds = new Map(plans.map(({id, unitId, fiscalYear}) => [id, basisFor(bases, unitId, fiscalYear).highFrom]))
  const ids = [...editions.values()].map(({id}) => id)
  if (ids.length === 0) return new Map()
  const rows = await db
    .selectFrom('planEdition')
    .innerJoin('annualAuditPlan', 'annualAuditPlan.id', 'planEdition.planId')
    .innerJoin('auditable', (join) =>
      join
        .onRef('auditable.unitId', '=', 'annualAuditPlan.unitId')
        .onRef('auditable.fiscalYear', '=', 'annualAuditPlan.fiscalYear'),
    )
    .select(['annualAuditPlan.id as planId', 'auditable.risk'])
    .where('planEdition.id', 'in', ids)
    .where('auditable.withinRemit', '=', 1)
    .where('auditable.risk', '>=', Math.min(...bounds.values()))
    .where(dropReason, 'is', null)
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
    .execute()
  const counts = new Map<string, number>()
  for (const {planId, risk} of rows)
    if (risk !== null && risk >= (bounds.get(planId) ?? 0)) counts.set(planId, (counts.get(planId) ?? 0) + 1)
  return counts
}

/** A province has one plan a year, so there are few. */
export async function allPlanIds(db: Reader): Promise<string[]> {
  const rows = await db.selectFrom('annualAuditPlan').select('id').execute()
  return idsOf(rows)
}
