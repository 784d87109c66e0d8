// Freezes a risk assessment when the plan based on it is submitted. After that, its scores change only through a
// correction.
import type {Reader, Tx} from '#core'
import {paperEntriesOf} from '#services/from-paper'
import type {Day} from '#thai'
import {emptyYear} from '../../audit-year.store.ts'
import {planOfYear} from '../plan/annual-audit-plan.store.ts'
import {insertAssessment, lockedAssessment, riskAssessments} from './risk-assessment.store.ts'

type OfYear = {unitId: string; fiscalYear: number}

export async function freezeAssessment(tx: Tx, {unitId, fiscalYear}: OfYear): Promise<void> {
  const known = await lockedAssessment(tx.db, unitId, fiscalYear)
  if (known?.frozenAt) return
  if (known) return void (await riskAssessments.update(tx, known, {frozenAt: tx.now, correctingSince: null}))
  await insertAssessment(tx.db, {...emptyYear(unitId, fiscalYear), frozenAt: tx.now})
}

/** Unfreezes the risk assessment when a plan that was never approved is returned or recalled. */
export async function thawAssessment(tx: Tx, {unitId, fiscalYear}: OfYear): Promise<void> {
  const known = await lockedAssessment(tx.db, unitId, fiscalYear)
  if (known?.frozenAt) await riskAssessments.update(tx, known, {frozenAt: null})
}

export const riskAct = 'risks-assessed'

/** Returns the date of the year's risk assessment if it was recorded from paper with the plan, and null otherwise. */
export async function assessedOnPaper(db: Reader, {unitId, fiscalYear}: OfYear): Promise<Day | null> {
  const plan = await planOfYear(db, unitId, fiscalYear)
  const entries = plan ? await paperEntriesOf(db, {subject: 'AnnualAuditPlan', id: plan.id}) : []
  return entries.find(({act}) => act === riskAct)?.doneOn ?? null
}
