// The loaders and breadcrumbs shared by an assessment's forms.
import {type Action, canSome, type Deps, type Translate} from '#core'
import {forbidden, notFound} from '#lib'
import {requireOwnAuditUnit} from '#modules/audit'
import type {Lang} from '#thai'
import {type Ctx, createRecordByIdLoader} from '#web'
import {assessments} from './assessment.store.ts'
import {assessmentSubpageCrumbs} from './practice-score.page.ts'
import type {QualityAssessmentTable} from './tables.ts'

/** An assessment with the user's language, which is needed to name the assessment's type. */
export type LoadedAssessment = QualityAssessmentTable & {lang: Lang}

export const loadAssessment =
  (deps: Deps, action: Action<'QualityAssessment'>) =>
  async (ctx: Ctx): Promise<LoadedAssessment> => ({
    ...(await createRecordByIdLoader(deps, assessments, action)(ctx)),
    lang: ctx.state.lang,
  })

export const assessmentCrumbs = (row: LoadedAssessment, t: Translate) => assessmentSubpageCrumbs(row, row.lang, t)

/**
 * Returns a loader for the caller's audit unit. Without permission for `action`, users who can read assessments get
 * 'forbidden' and everyone else gets 'not found'.
 */
export const loadAuditUnit = (deps: Deps, action: 'prepare' | 'edit') => (ctx: Ctx) => {
  const {ability} = ctx.state.caller
  if (!canSome(ability, action, 'QualityAssessment'))
    throw canSome(ability, 'read', 'QualityAssessment') ? forbidden() : notFound()
  return requireOwnAuditUnit(deps.db, ability, action, 'QualityAssessment')
}
