declare module '#core' {
  interface Database {
    qualityAssessment: QualityAssessmentTable
    practiceScore: PracticeScoreTable
  }
}

export type RecordedByColumns = {recordedAt: string; recordedByName: string}

/**
 * `preparing`: the assessors have not begun; `answering`: the audit unit has the draft; `finalising`: it has answered;
 * `proposed`: the report is on its way to the governor. A self-assessment goes from `scoring` straight to `concluded`.
 */
export type AssessmentState =
  | 'preparing'
  | 'scoring'
  | 'answering'
  | 'finalising'
  | 'concluded'
  | 'proposed'
  | 'reported'

/**
 * The yearly self-assessment (`kind` 'self') or an external one (`kind` as in
 * `rules/parameters/external-assessment-kinds.json`, `form` 'full' or 'validated-self-assessment'). `edition`: as in
 * `rules/standards`. `onPaper`: the audit unit enters what the assessors wrote. `conclusion`: the name of a band, which
 * only earlier versions stored. `document`: the report as JSON, from the day it is proposed.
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
  /** The external assessor who signed the verdict in Mukda. */
  verdictByName: string | null
  /** One assessor per line. This and the next three columns are filled only from a received report. */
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
