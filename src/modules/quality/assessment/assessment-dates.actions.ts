import {conflict} from '#lib'
import type {AssessmentDatesCorrectionInput} from './assessment.fields.ts'
import {assessments} from './assessment.store.ts'
import {isAssessmentCompleted, wasReportedToGovernorOnPaper} from './assessment.ts'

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
    await assessments.change(tx, row, dates, 'dates-corrected', {reason: input.reason})
  },
})
