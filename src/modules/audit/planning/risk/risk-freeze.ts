// Freezes a risk assessment when the plan based on it is submitted. After that, its scores change only through a
// correction.
import type {Reader, Tx} from '#core'
import {listPaperEntries} from '#services/signatures'
import type {Day} from '#thai'
import {emptyAuditYear} from '../../audit-year.store.ts'
import {findAnnualPlanByYear} from '../plan/annual-audit-plan.store.ts'
import {insertRiskAssessment, lockRiskAssessment, riskAssessments} from './risk-assessment.store.ts'

type UnitYear = {unitId: string; fiscalYear: number}

export async function freezeRiskAssessment(tx: Tx, {unitId, fiscalYear}: UnitYear): Promise<void> {
  const known = await lockRiskAssessment(tx.db, unitId, fiscalYear)
  if (known?.frozenAt) return
  if (known) return void (await riskAssessments.update(tx, known, {frozenAt: tx.now, correctingSince: null}))
  await insertRiskAssessment(tx.db, {...emptyAuditYear(unitId, fiscalYear), frozenAt: tx.now})
}

/** Unfreezes the risk assessment when a plan that was never approved is returned or recalled. */
export async function unfreezeRiskAssessment(tx: Tx, {unitId, fiscalYear}: UnitYear): Promise<void> {
  const known = await lockRiskAssessment(tx.db, unitId, fiscalYear)
  if (known?.frozenAt) await riskAssessments.update(tx, known, {frozenAt: null})
}

export const riskAssessmentOnPaperKey = 'risks-assessed'

/** Returns the date of the year's risk assessment if it was recorded from paper with the plan, and null otherwise. */
export async function findPaperAssessmentDate(db: Reader, {unitId, fiscalYear}: UnitYear): Promise<Day | null> {
  const plan = await findAnnualPlanByYear(db, unitId, fiscalYear)
  const entries = plan ? await listPaperEntries(db, {subject: 'AnnualAuditPlan', id: plan.id}) : []
  return entries.find(({act}) => act === riskAssessmentOnPaperKey)?.doneOn ?? null
}
