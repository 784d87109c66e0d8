import {type Action, can, type Deps} from '#core'
import {conflict, forbidden, notFound} from '#lib'
import {type Ctx, idParam} from '#web'
import {assessments} from '../assessment/assessment.store.ts'
import {assessmentSubject, isAssessmentCompleted, selfAssessmentKind} from '../assessment/assessment.ts'
import type {LoadedAssessment} from '../assessment/assessment-forms.ts'
import type {QualityAssessmentTable} from '../assessment/tables.ts'
import {canSeeAssessmentFieldwork} from './assessment-scope.ts'

/**
 * Loads the external assessment named in the URL. A self-assessment counts as not found, because it has neither
 * assessors nor a sample.
 * @throws Refusal not-found; forbidden
 */
export async function loadExternalAssessment(
  ctx: Ctx,
  deps: Deps,
  action?: Action<'QualityAssessment'>,
): Promise<LoadedAssessment> {
  const {ability} = ctx.state.caller
  const row = await assessments.one(deps.db, ability, idParam(ctx))
  if (!row || row.kind === selfAssessmentKind || !canSeeAssessmentFieldwork(ability, row)) throw notFound()
  if (action && !can(ability, action, assessmentSubject, row)) throw forbidden()
  return {...row, lang: ctx.state.lang}
}

export function assertAssessmentNotCompleted(assessment: QualityAssessmentTable): void {
  if (isAssessmentCompleted(assessment)) throw conflict('assessor.problem.completed')
}
