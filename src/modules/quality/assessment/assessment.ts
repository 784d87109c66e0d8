// An assessment of the audit unit's quality: the unit's own every year, and an external one at least every five years.
import {type Day, fiscalYearOf} from '#thai'
import type {AssessmentState, PracticeScoreTable, QualityAssessmentTable} from './tables.ts'

export const assessmentApprovalKindName = 'quality-assessment'

export const assessmentSubject = 'QualityAssessment'
export const assessmentsPath = '/audit/quality/assessments'
export const assessmentPath = (id: string): string => `${assessmentsPath}/${id}`
export const externalAssessmentsPath = '/audit/quality/external-assessments'

export const selfAssessmentKind = 'self'

type Row = Pick<QualityAssessmentTable, 'kind' | 'onPaper' | 'state'>

export const isSelfAssessment = ({kind}: Pick<QualityAssessmentTable, 'kind'>): boolean => kind === selfAssessmentKind

/** Whether scores may be written. */
export const isOpenForScoring = ({state}: Pick<Row, 'state'>): boolean => state === 'scoring' || state === 'finalising'

/** Whether it is the assessors' turn: to prepare themselves, to score or to conclude. */
export const isAwaitingAssessorAction = (state: AssessmentState): boolean =>
  state === 'preparing' || state === 'scoring' || state === 'finalising'

/**
 * Whether the audit unit has had the chance to respond to the assessors' draft results. An assessment cannot be
 * concluded before that. Always true for a self-assessment, and for an assessment on paper, where the unit responds
 * outside Mukda.
 */
export const hasUnitHadChanceToRespond = (row: Row): boolean =>
  isSelfAssessment(row) || row.onPaper === 1 || row.state === 'finalising'

/**
 * Whether the report has not yet been submitted to the governor, so that the assessment may still be discarded or
 * reopened.
 */
export const isAssessmentReportUnsubmitted = ({state}: Pick<Row, 'state'>): boolean =>
  state !== 'proposed' && state !== 'reported'

/**
 * Whether the assessment was made on paper in a past fiscal year. The governor may then have seen its report on paper
 * too.
 */
export const isPriorYearAssessmentOnPaper = (
  {onPaper, fiscalYear}: Pick<QualityAssessmentTable, 'onPaper' | 'fiscalYear'>,
  today: Day,
) => onPaper === 1 && fiscalYear < fiscalYearOf(today)

/**
 * Whether an overall verdict may be entered without scores. For a past assessment, often only the result is available.
 * Once any practice is scored, all scores are required.
 */
export const acceptsOverallVerdict = (
  row: QualityAssessmentTable,
  scores: readonly PracticeScoreTable[],
  today: Day,
): boolean => isPriorYearAssessmentOnPaper(row, today) && scores.every(({score}) => score === null)

/**
 * Whether a concluded assessment, or an assessment reported on paper, can be reopened for correction. A report that the
 * governor has seen in Mukda must be amended instead.
 */
export const canReopenAssessment = (row: QualityAssessmentTable): boolean =>
  !isFromExternalAssessorReport(row) && (row.state === 'concluded' || wasReportedToGovernorOnPaper(row))

/** Whether a report that the governor has already seen is being amended. The dates of the first report remain valid. */
export const isBeingAmended = ({state, reportedOn}: Pick<QualityAssessmentTable, 'state' | 'reportedOn'>): boolean =>
  reportedOn !== null && state !== 'reported'

export const canAmendAssessment = (row: QualityAssessmentTable): boolean =>
  row.state === 'reported' && !wasReportedToGovernorOnPaper(row)

export const isAssessmentCompleted = ({completedOn}: Pick<QualityAssessmentTable, 'completedOn'>): boolean =>
  completedOn !== null

/**
 * Whether an assessment's preparation checklist can still have pending steps. Normally it cannot once the assessment is
 * completed. An assessment made on paper is the exception, because its certificate arrives afterwards.
 */
export const canHavePendingPreparationSteps = (row: Pick<QualityAssessmentTable, 'completedOn' | 'onPaper'>): boolean =>
  !isAssessmentCompleted(row) || row.onPaper === 1

export const externalAssessmentMethods = ['full', 'validated-self-assessment'] as const

/**
 * Whether the governor saw the report on paper, so that `reportedOn` was entered with the conclusion and does not come
 * from an approval request.
 */
export const wasReportedToGovernorOnPaper = (row: Pick<QualityAssessmentTable, 'state' | 'decisionId'>): boolean =>
  row.state === 'reported' && row.decisionId === null

/**
 * Returns the date on which an assessment was reported to the governor, and the fiscal year to which that report is
 * attributed. This is the assessment's fiscal year, or the year of the report date if that is earlier.
 */
export const getAssessmentReportDateAndYear = ({
  id,
  fiscalYear,
  reportedOn,
}: Pick<QualityAssessmentTable, 'id' | 'fiscalYear' | 'reportedOn'>) => ({
  id,
  day: reportedOn,
  forYear: reportedOn === null ? fiscalYear : Math.min(fiscalYear, fiscalYearOf(reportedOn)),
})

export const receivedReportPath = (id: string): string => `${assessmentPath(id)}/received-report`

/**
 * Whether the assessment's result was entered from a report that external assessors wrote outside Mukda. Any scores
 * entered in Mukda are then ignored.
 */
export const isFromExternalAssessorReport = ({assessorNames}: Pick<QualityAssessmentTable, 'assessorNames'>): boolean =>
  assessorNames !== null

/**
 * Whether a report received from the assessors can be recorded. Such a report never replaces a verdict that assessors
 * signed in Mukda, or a verdict submitted to the governor.
 */
export const canRecordAssessorReport = (row: QualityAssessmentTable): boolean =>
  !isSelfAssessment(row) &&
  (isAssessmentReportUnsubmitted(row) || wasReportedToGovernorOnPaper(row)) &&
  (!isAssessmentCompleted(row) || isFromExternalAssessorReport(row) || row.onPaper === 1)

export const mayWithdrawReport = (row: QualityAssessmentTable): boolean =>
  isFromExternalAssessorReport(row) && canRecordAssessorReport(row) && !isBeingAmended(row) && row.sentOn === null

/** Names an assessment in a task. */
export const describeAssessment = (row: {kind: string; fiscalYear: number}) => ({
  key: isSelfAssessment(row) ? 'quality.taskAbout.self' : 'quality.taskAbout.external',
  values: {year: row.fiscalYear},
})

export const qualityRuleIds = {
  selfAssessment: 'internal-auditors/internal-assessment-yearly',
  report: 'internal-auditors/assessment-results-reported',
  improvementPlan: 'internal-auditors/improvement-plan-after-assessment',
}
