// An assessment of the audit unit's quality: the unit's own every year, and an external one at least every five years.
import {type Day, fiscalYearOf} from '#thai'
import type {AssessmentState, PracticeScoreTable, QualityAssessmentTable} from './tables.ts'

export const assessmentMatter = 'quality-assessment'

export const assessmentSubject = 'QualityAssessment'
export const assessmentsPath = '/audit/quality/assessments'
export const assessmentPath = (id: string): string => `${assessmentsPath}/${id}`
export const externalPath = '/audit/quality/external-assessments'

export const selfKind = 'self'

type Row = Pick<QualityAssessmentTable, 'kind' | 'onPaper' | 'state'>

export const isSelf = ({kind}: Pick<QualityAssessmentTable, 'kind'>): boolean => kind === selfKind

/** Whether scores may be written. */
export const isOpen = ({state}: Pick<Row, 'state'>): boolean => state === 'scoring' || state === 'finalising'

/** Whether it is the assessors' turn: to prepare themselves, to score or to conclude. */
export const isAssessorsTurn = (state: AssessmentState): boolean =>
  state === 'preparing' || state === 'scoring' || state === 'finalising'

/** Assessors who work in the program hear the audit unit before they conclude; the others have heard it on paper. */
export const isHeard = (row: Row): boolean => isSelf(row) || row.onPaper === 1 || row.state === 'finalising'

/** Whether nothing of it has left the unit yet, so that it may still be given up or reopened. */
export const isBeforeReport = ({state}: Pick<Row, 'state'>): boolean => state !== 'proposed' && state !== 'reported'

/** Whether it was made on paper in a year that is over: then the governor may have seen its report on paper too. */
export const isOfPast = ({onPaper, fiscalYear}: Pick<QualityAssessmentTable, 'onPaper' | 'fiscalYear'>, today: Day) =>
  onPaper === 1 && fiscalYear < fiscalYearOf(today)

/** Of an earlier assessment often only the result is at hand. Once a practice is scored, the scores decide. */
export const takesOverall = (row: QualityAssessmentTable, scores: readonly PracticeScoreTable[], today: Day): boolean =>
  isOfPast(row, today) && scores.every(({score}) => score === null)

/**
 * Once the governor has seen the report in the program, it is amended. What was entered from paper may be
 * corrected.
 */
export const mayReopen = (row: QualityAssessmentTable): boolean =>
  !isFromReport(row) && (row.state === 'concluded' || isReportedOnPaper(row))

/** Whether a report that the governor has seen is on its way to him again. The first one's days go on counting. */
export const isBeingAmended = ({state, reportedOn}: Pick<QualityAssessmentTable, 'state' | 'reportedOn'>): boolean =>
  reportedOn !== null && state !== 'reported'

export const mayAmend = (row: QualityAssessmentTable): boolean => row.state === 'reported' && !isReportedOnPaper(row)

export const isCompleted = ({completedOn}: Pick<QualityAssessmentTable, 'completedOn'>): boolean => completedOn !== null

/** Steps remain until the assessment is completed; on paper even longer, because the certificate comes later. */
export const awaitsSteps = (row: Pick<QualityAssessmentTable, 'completedOn' | 'onPaper'>): boolean =>
  !isCompleted(row) || row.onPaper === 1

export const forms = ['full', 'validated-self-assessment'] as const

/** Whether the date of the report was typed with the conclusion. Otherwise it is the date of the governor's signature. */
export const isReportedOnPaper = (row: Pick<QualityAssessmentTable, 'state' | 'decisionId'>): boolean =>
  row.state === 'reported' && row.decisionId === null

/** A report counts for its assessment's year, unless the assessment was made and reported before that year began. */
export const reportAct = ({
  id,
  fiscalYear,
  reportedOn,
}: Pick<QualityAssessmentTable, 'id' | 'fiscalYear' | 'reportedOn'>) => ({
  id,
  day: reportedOn,
  forYear: reportedOn === null ? fiscalYear : Math.min(fiscalYear, fiscalYearOf(reportedOn)),
})

export const receivedReportPath = (id: string): string => `${assessmentPath(id)}/received-report`

/** Whether the result was recorded from the assessors' own report, so that no score in Mukda counts. */
export const isFromReport = ({assessorNames}: Pick<QualityAssessmentTable, 'assessorNames'>): boolean =>
  assessorNames !== null

/** A received report never replaces a verdict that assessors signed in Mukda, or one that is with the governor. */
export const takesReport = (row: QualityAssessmentTable): boolean =>
  !isSelf(row) &&
  (isBeforeReport(row) || isReportedOnPaper(row)) &&
  (!isCompleted(row) || isFromReport(row) || row.onPaper === 1)

export const mayWithdrawReport = (row: QualityAssessmentTable): boolean =>
  isFromReport(row) && takesReport(row) && !isBeingAmended(row) && row.sentOn === null
