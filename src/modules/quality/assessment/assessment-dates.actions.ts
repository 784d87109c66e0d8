import {conflict, invalid, type Problem} from '#lib'
import {type AssessmentDatesCorrectionInput, validateConclusionDates} from './assessment.fields.ts'
import {assessments} from './assessment.store.ts'
import {isAssessmentCompleted, wasReportedToGovernorOnPaper} from './assessment.ts'

const lateDateMessages = {completedOn: 'assessment.dates.afterReport', reportedOn: 'assessment.dates.afterSending'}

/**
 * Returns a validation error if the date in `value` is later than `day`, the date of the assessment's next workflow
 * stage. The check is skipped if either date is null.
 */
export const validateDateNotAfterNextStage = (
  field: keyof typeof lateDateMessages,
  value: string | null,
  day: string | null,
): Problem[] => (value && day && value > day ? [{field, message: {key: lateDateMessages[field], values: {day}}}] : [])

/**
 * Corrects the dates of a completed assessment that the compliance rules check.
 * @throws Refusal conflict; invalid at the dates
 */
export const assessmentDatesCorrection = assessments.correction({
  action: 'edit',
  guard(_db, row) {
    if (!isAssessmentCompleted(row)) throw conflict('assessment.problem.notConcluded')
  },
  async apply(tx, row, input: AssessmentDatesCorrectionInput) {
    const dates = {
      completedOn: input.completedOn,
      improvementPlanOn: input.improvementPlanOn ?? row.improvementPlanOn,
      ...(wasReportedToGovernorOnPaper(row) && {reportedOn: input.reportedOn ?? row.reportedOn}),
    }
    const problems = [
      ...validateConclusionDates(dates, tx.today),
      ...(dates.reportedOn
        ? validateDateNotAfterNextStage('reportedOn', dates.reportedOn, row.sentOn)
        : validateDateNotAfterNextStage('completedOn', dates.completedOn, row.reportedOn)),
    ]
    if (problems.length > 0) throw invalid(problems)
    await assessments.change(tx, row, dates, 'dates-corrected', {reason: input.reason})
  },
})
