// The form fields for reviewing and acknowledging an appraisal, planning development and recording a grievance.
import {field, type Input, type VersionedInput} from '#web'
import {buildFieldError} from '#web/fields'
import {requiredYesNoField} from '../forms.ts'

export const appraisalReviewFields = {
  agrees: requiredYesNoField('appraisal.review.agrees', 'appraisal.review.differs'),
  reason: field.textarea(4000, {optional: true, help: 'appraisal.field.reasonHelp'}),
}
export type AppraisalReviewInput = VersionedInput<typeof appraisalReviewFields>

/** Validates that a reviewer who disagrees gives a reason. */
export const validateAppraisalReview = ({agrees, reason}: Partial<AppraisalReviewInput>) =>
  agrees === false && reason === null ? [buildFieldError('reason', 'appraisal.problem.reason')] : []

export const reviewOnPaperFields = {...appraisalReviewFields, on: field.actDay({label: 'appraisal.field.signedOn'})}
export type ReviewOnPaper = VersionedInput<typeof reviewOnPaperFields>

/** The form fields for recording that the official signed the printed result, or refused to sign before a witness. */
export const paperAcknowledgementFields = {
  signed: requiredYesNoField('appraisal.toldOnPaper.signed', 'appraisal.toldOnPaper.refused'),
  on: field.actDay(),
  witness: field.text(240, {optional: true, help: 'appraisal.field.witnessHelp'}),
  reason: field.textarea(4000, {optional: true, label: 'appraisal.field.refusalReason'}),
}
export type PaperAcknowledgementInput = VersionedInput<typeof paperAcknowledgementFields>

export const developmentNeedFields = {
  need: field.text(1000),
  way: field.text(1000),
  period: field.text(240, {width: 'medium', label: 'appraisal.field.developmentPeriod'}),
}
export type AppraisalDevelopmentInput = Input<typeof developmentNeedFields>

export const grievanceFields = {
  reason: field.textarea(20_000, {rows: 8, label: 'appraisal.field.grievance'}),
  filedWith: field.text(240, {help: 'appraisal.field.filedWithHelp'}),
  filedOn: field.actDay(),
}
export type GrievanceInput = Input<typeof grievanceFields>

export const grievanceOutcomeFields = {outcome: field.textarea(20_000, {rows: 6}), decidedOn: field.actDay()}
export type GrievanceOutcomeInput = VersionedInput<typeof grievanceOutcomeFields>
