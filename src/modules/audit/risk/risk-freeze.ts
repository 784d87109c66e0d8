// A proposed plan is based on the risks as they are, so they cannot change after that.
import type {Work} from '#core'
import {emptyYear} from '../audit-year.store.ts'
import {insertAssessment, lockedAssessment, riskAssessments} from './risk-assessment.store.ts'

type OfYear = {unitId: string; fiscalYear: number}

export async function freezeAssessment(work: Work, {unitId, fiscalYear}: OfYear): Promise<void> {
  const known = await lockedAssessment(work.db, unitId, fiscalYear)
  if (known?.frozenAt) return
  if (known) return void (await riskAssessments.update(work, known, {frozenAt: work.now}))
  await insertAssessment(work.db, {...emptyYear(unitId, fiscalYear), frozenAt: work.now})
}

/** Lets the risks be assessed again once a plan that was never approved is sent back or recalled. */
export async function thawAssessment(work: Work, {unitId, fiscalYear}: OfYear): Promise<void> {
  const known = await lockedAssessment(work.db, unitId, fiscalYear)
  if (known?.frozenAt) await riskAssessments.update(work, known, {frozenAt: null})
}
