// What the forms of one assessment share.
import type {Action, Deps, Translate} from '#core'
import type {Lang} from '#thai'
import {type Ctx, loadById} from '#web'
import {assessments} from './assessment.store.ts'
import {aboveAssessment} from './practice-score.page.ts'
import type {QualityAssessmentTable} from './tables.ts'

/** With the reader's language, in which the kind of an assessment is named. */
export type LoadedAssessment = QualityAssessmentTable & {lang: Lang}

export const loadAssessment =
  (deps: Deps, action: Action<'QualityAssessment'>) =>
  async (ctx: Ctx): Promise<LoadedAssessment> => ({
    ...(await loadById(deps, assessments, action)(ctx)),
    lang: ctx.state.lang,
  })

export const assessmentCrumbs = (row: LoadedAssessment, t: Translate) => aboveAssessment(row, row.lang, t)
