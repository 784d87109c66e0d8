// The form fields for an assessment and for scoring a single practice.

import type {Translate} from '#core'
import {mistakenlyAttachedScansField} from '#services/signatures'
import {correctionReason, field, type Input, type Option, type VersionedInput} from '#web'
import {buildFieldError, optionalChoice, optionalText, requiredChoice, wholeNumber} from '#web/fields'
import {buildRecommendationRowsField} from '../improvement/recommendation.fields.ts'
import type {ScoringScale} from '../standard/standard.ts'
import {assessmentDateOrder} from './assessment.invariants.ts'
import {externalAssessmentMethods} from './assessment.ts'
import {externalAssessmentKinds} from './external-kind.ts'
import {isLowScore, listAllowedScores} from './practice-score.ts'
import type {QualityAssessmentTable} from './tables.ts'

export const assessmentFiscalYearField = field.custom(
  {kind: 'select', label: 'audit.fiscalYear', blank: null},
  wholeNumber(2550, 2650),
)

const formOptions = (t: Translate) =>
  externalAssessmentMethods.map((value) => ({
    value,
    label: t(`assessment.form.${value}`),
    help: t(`assessment.formHelp.${value}`),
  }))

export const externalAssessmentFields = {
  kind: field.custom(
    {kind: 'radios', label: 'assessment.kind'},
    requiredChoice(externalAssessmentKinds.map(({kind}) => kind)),
  ),
  form: field.custom(
    {kind: 'radios', label: 'assessment.form.title', options: formOptions},
    requiredChoice(externalAssessmentMethods),
  ),
  year: assessmentFiscalYearField,
  dueOn: field.date({label: 'assessment.dueOn', help: 'assessment.dueOnHelp'}),
}
export type NewExternalAssessment = Input<typeof externalAssessmentFields>

const paperDateField = (name: string) =>
  field.date({label: `assessment.onPaperDay.${name}`, help: `assessment.onPaperDay.${name}Help`, optional: true})

/**
 * The fields of the form that concludes a quality assessment. `completedOn` is the date on the assessors' report, and
 * defaults to today. `improvementPlanOn` and `reportedOn` are for steps already done on paper: making the improvement
 * plan and reporting to the governor.
 */
export const conclusionFields = {
  verdict: field.text(240, {help: true, optional: true}),
  verdictReason: field.textarea(2000, {help: true, optional: true, rows: 3}),
  summary: field.textarea(8000, {label: 'assessment.summary', rows: 8}),
  completedOn: field.asRemovableField(field.date({label: 'assessment.fact.completedOn'})),
  improvementPlanOn: paperDateField('improvementPlanOn'),
  reportedOn: paperDateField('reportedOn'),
  recommendations: buildRecommendationRowsField([]),
}
export type AssessmentConclusionInput = VersionedInput<typeof conclusionFields>

export type ConclusionDates = Pick<AssessmentConclusionInput, 'completedOn' | 'improvementPlanOn' | 'reportedOn'>

export const assessmentStartDateField = field.actDay({
  label: 'assessment.fact.startsOn',
  help: 'assessment.help.emptyIsToday',
  optional: true,
})

export const receivedReportFields = {
  kind: externalAssessmentFields.kind,
  form: externalAssessmentFields.form,
  assessorNames: field.textarea(2000, {help: true, rows: 3}),
  completedOn: field.date({label: 'assessment.fact.completedOn', help: true}),
  year: field.integer(2550, 2650, {label: 'audit.fiscalYear', help: true, optional: true}),
  edition: field.custom(
    {kind: 'select', label: 'assessment.fact.edition', help: true, optional: true},
    optionalText(60),
  ),
  verdict: field.text(240, {help: true}),
  statedScore: field.text(60, {help: true, optional: true}),
  summary: field.textarea(8000, {label: 'assessment.summary', optional: true}),
  coversAllStandards: field.checkbox(),
  assessorsConfirmed: field.checkbox(),
  files: field.files(),
  wrongScans: mistakenlyAttachedScansField,
  improvementPlanOn: conclusionFields.improvementPlanOn,
  reportedOn: conclusionFields.reportedOn,
  reason: field.asRemovableField(correctionReason),
  recommendations: conclusionFields.recommendations,
}
export type ReceivedAssessorReportInput = Input<typeof receivedReportFields>

/**
 * Validates that an improvement plan's typed date does not precede the completion. It is no invariant, because a
 * reopened assessment keeps its plan when it is completed again.
 */
const validateImprovementPlanDate = ({completedOn, improvementPlanOn}: Partial<ConclusionDates>) =>
  completedOn && improvementPlanOn && improvementPlanOn < completedOn
    ? [buildFieldError('improvementPlanOn', 'assessment.problem.beforeCompleted')]
    : []

/** Lists the errors in the dates that a form states. `stored` is omitted for a new assessment. */
export const validateConclusionDates = (
  dates: Partial<ConclusionDates>,
  today: string,
  stored?: QualityAssessmentTable,
) => [
  ...assessmentDateOrder.listProblems(
    today,
    {...stored, ...dates, ...(dates.reportedOn && {decisionId: null})},
    stored,
  ),
  ...validateImprovementPlanDate(dates),
]

/** The fields for correcting an assessment's dates. A date that is left empty is not changed. */
export const assessmentDatesFields = {
  completedOn: field.actDay({label: 'assessment.fact.completedOn'}),
  improvementPlanOn: field.actDay({label: 'assessment.fact.improvementPlanOn', optional: true}),
  reportedOn: field.actDay({label: 'assessment.fact.reportedOn', optional: true}),
  reason: correctionReason,
}
export type AssessmentDatesCorrectionInput = Input<typeof assessmentDatesFields>

export const assessmentSendingFields = {
  sentLetter: field.text(255, {label: 'assessment.sentLetter'}),
  sentOn: field.actDay({label: 'assessment.fact.sentOn'}),
}
export type AssessmentSendingInput = VersionedInput<typeof assessmentSendingFields>

export const discardAssessmentFields = {reason: field.textarea(2000, {label: 'audit.discard.reason'})}
export type DiscardAssessmentInput = VersionedInput<typeof discardAssessmentFields>

/** Returns the schema for an optional score on `scale`. */
export const practiceScoreSchema = (scale: ScoringScale) => optionalChoice(listAllowedScores(scale))

const keepReason = field.checkbox({label: 'assessment.keepReason'})

/**
 * The fields for scoring one practice. All may be saved empty, and their help texts say which are required before the
 * assessment can be concluded.
 */
export const practiceFields = {
  score: field.custom(
    {kind: 'radios', label: 'assessment.score.title', help: 'assessment.scoreHelp', optional: true},
    optionalText(60),
  ),
  reason: field.textarea(8000, {optional: true}),
  keepReason,
  evidence: field.textarea(8000, {optional: true}),
  gap: field.textarea(8000, {help: 'assessment.lowHelp', optional: true}),
  remedy: field.textarea(8000, {help: 'assessment.lowHelp', optional: true}),
}
export type PracticeScoreInput = Omit<VersionedInput<typeof practiceFields>, 'keepReason'>

/** Validates that a gap and its remedy are entered together, and that a low score has both. */
export const validateGapAndRemedy = ({score = null, gap, remedy}: Partial<PracticeScoreInput>, scale: ScoringScale) => [
  ...(gap === null && (remedy || isLowScore(score, scale)) ? [buildFieldError('gap', 'assessment.problem.gap')] : []),
  ...(remedy === null && (gap || isLowScore(score, scale))
    ? [buildFieldError('remedy', 'assessment.problem.remedy')]
    : []),
]

/**
 * Builds the form field for scoring several practices in one table. Each row's `seen` value identifies the score and
 * reason that the user saw when the form was loaded.
 */
export const buildScoreTableField = (codes: readonly string[], scale?: ScoringScale, options: Option[] = []) =>
  field.rows({
    keys: codes,
    fieldsOf: (code) => ({
      score: field.custom(
        {kind: 'select', label: 'assessment.score.of', values: {code}, options, blank: 'assessment.score.open'},
        scale ? practiceScoreSchema(scale) : optionalText(60),
      ),
      reason: field.withSchema(field.text(8000, {label: 'assessment.reasonOf', values: {code}}), optionalText(8000)),
      keepReason,
      seen: field.hidden(optionalText(60)),
    }),
  })
