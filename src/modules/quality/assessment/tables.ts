declare module '#core' {
  interface Database {
    qualityAssessment: QualityAssessmentTable
    practiceScore: PracticeScoreTable
  }
}

export type RecordedByColumns = {recordedAt: string; recordedByName: string}

/**
 * The status of a quality assessment. In `preparing`, the assessors have not started. In `answering`, the audit unit is
 * responding to their draft, and in `finalising` it has responded. In `proposed`, the report has been submitted to the
 * governor. A self-assessment goes from `scoring` straight to `concluded`.
 */
export type AssessmentState =
  'preparing' | 'scoring' | 'answering' | 'finalising' | 'concluded' | 'proposed' | 'reported'

/**
 * A quality assessment of the audit unit. `kind` is 'self' for the yearly self-assessment, or else a type from
 * `rules/parameters/external-assessment-kinds.json`. Only external assessments have a `form`. `edition` names the
 * standards used, from `rules/standards`. `onPaper` is 1 if the audit unit types in what the assessors wrote.
 * `conclusion` is the name of a score band, and only earlier versions stored it. `document` holds the report as JSON
 * once it is submitted for approval.
 */
export type QualityAssessmentTable = RecordedByColumns & {
  id: string
  unitId: string
  kind: string
  form: 'full' | 'validated-self-assessment' | null
  fiscalYear: number
  edition: string
  onPaper: number
  startsOn: string
  dueOn: string | null
  completedOn: string | null
  state: AssessmentState
  conclusion: string | null
  verdict: string | null
  /** Why the verdict departs from the office's score bands. */
  verdictReason: string | null
  /** The external assessor who signed the verdict in Mukda. */
  verdictByName: string | null
  /**
   * The assessors' names, one per line. This column and the next three are set only if the assessment was entered from
   * a report that the office received.
   */
  assessorNames: string | null
  statedScore: string | null
  coversAllStandards: number | null
  assessorsConfirmed: number | null
  summary: string | null
  improvementPlanOn: string | null
  document: string | null
  decisionId: string | null
  reportedOn: string | null
  sentOn: string | null
  sentLetter: string | null
  version: number
}

/**
 * The score and comments for one practice of an audit standard. `score` is a number on the scoring scale, 'na' if the
 * practice does not apply, or null if not yet scored. `draftScore` is the score in the draft that was sent to the audit
 * unit for its response.
 */
export type PracticeScoreTable = RecordedByColumns & {
  id: string
  assessmentId: string
  unitId: string
  standard: string
  practice: string
  score: string | null
  reason: string | null
  evidence: string | null
  gap: string | null
  remedy: string | null
  draftScore: string | null
  answer: string | null
  answeredByName: string | null
  version: number
}
