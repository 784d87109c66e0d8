import {defineInvariant, type Violation} from '#core'
import type {Day} from '#thai'
import {assessmentSubject} from './assessment.ts'
import type {QualityAssessmentTable} from './tables.ts'

const dateNames = ['completedOn', 'improvementPlanOn', 'reportedOn', 'sentOn'] as const

/** A form passes undefined for a date that it lacks or could not read. */
type AssessmentDates = Partial<Pick<QualityAssessmentTable, (typeof dateNames)[number] | 'decisionId'>>

function checkDates(row: AssessmentDates, today: Day): Violation[] {
  const {completedOn, reportedOn, sentOn, decisionId} = row
  const violations: Violation[] = dateNames
    .filter((name) => (row[name] ?? '') > today)
    .map((field) => ({field, message: {key: 'assessment.problem.future'}}))
  // The date of a report that the governor noted in Mukda cannot be typed, so the completion must give way.
  if (completedOn && reportedOn && reportedOn < completedOn)
    violations.push(
      decisionId
        ? {field: 'completedOn', message: {key: 'assessment.dates.afterReport', values: {day: reportedOn}}}
        : {field: 'reportedOn', message: {key: 'assessment.problem.beforeCompleted'}},
    )
  if (reportedOn && sentOn && sentOn < reportedOn)
    violations.push({
      field: ['reportedOn', 'sentOn'],
      message: {key: 'assessment.problem.beforeReport', values: {day: reportedOn, sentOn}},
    })
  return violations
}

/** An assessment is completed, reported to the governor and sent to the Department in this order, and not after today. */
export const assessmentDateOrder = defineInvariant({
  name: 'quality.assessment',
  record: assessmentSubject,
  table: 'qualityAssessment',
  correctedBy: 'edit',
  check: checkDates,
})
