import type {Json} from '#lib'
import type {Day} from '#thai'

declare module '#core' {
  interface Database {
    controlReport: ReportTable
    controlAssessment: AssessmentTable
    controlRow: RowTable
    controlReview: ReviewTable
    riskPlan: PlanTable
    plannedRisk: RiskTable
  }
}

/** `unitId` is the agency of an assessment and its rows, and the province of all else. */
type Recorded = {id: string; unitId: string; recordedAt: string; recordedByName: string; version: number}

/** JSON: the lines under the signature. */
type Signed = {signature: string | null}

/** ปค.4: the five components, and what follows from them. */
export type Components = Record<
  'environment' | 'riskAssessment' | 'activities' | 'information' | 'monitoring' | 'conclusion',
  string | null
>

/** What became of an improvement or a measure. */
type Progress = {progress: 'done' | 'under-way' | 'not-begun' | null; progressWords: string | null}

/** The province's report of a year. `dueOn` is the agencies' last day; `content` is JSON of `Merged`. */
export type ReportTable = Recorded &
  Components &
  Signed & {
    fiscalYear: number
    dueOn: Day
    state: 'collecting' | 'merged' | 'reviewed' | 'proposed' | 'signed' | 'sent'
    addressee: string | null
    content: string | null
    signedOn: Day | null
    sentOn: Day | null
    letter: string | null
    /** JSON: the numbers of the ปค. forms that were sent. Null if nobody has stated them. */
    formsSent: Json<string[]> | null
  }

/** One agency's ปค.4 and ปค.5. */
export type AssessmentTable = Recorded &
  Components &
  Signed & {
    provinceId: string
    reportId: string
    fiscalYear: number
    state: 'draft' | 'returned' | 'submitted'
    submittedOn: Day | null
    returnedWords: string | null
  }

/** A row of ปค.5. One that was copied has no `evaluation` yet; `earlierImprovement` is what it promised last year. */
export type RowTable = Recorded &
  Progress & {
    assessmentId: string
    process: string
    risk: string
    control: string | null
    evaluation: string | null
    remaining: string | null
    improvement: string | null
    owner: string | null
    dueOn: Day | null
    findingId: string | null
    earlierId: string | null
    earlierImprovement: string | null
  }

/** ปค.6. `void`: the report was changed after it was signed. */
export type ReviewTable = Recorded &
  Signed & {
    reportId: string
    state: 'draft' | 'signed' | 'void'
    opinion: 'adequate' | 'with-observations' | 'inadequate'
    risksSeen: string | null
    observations: string | null
    signedOn: Day | null
  }

/**
 * `reporting`: a report on it is with the governor. `approvedOn` is its first approval, `signedOn` the day of the last
 * signature. `content` and `figures` are JSON: its risks as they were last approved, and as they were last reported.
 */
export type PlanTable = Recorded &
  Signed & {
    fiscalYear: number
    state: 'draft' | 'proposed' | 'approved' | 'reporting'
    approvedOn: Day | null
    signedOn: Day | null
    content: string | null
    reportedOn: Day | null
    figures: string | null
  }

export type RiskTable = Recorded &
  Progress & {
    planId: string
    kind: 'strategic' | 'operational' | 'financial' | 'compliance' | 'technology' | 'corruption'
    process: string
    risk: string
    likelihood: number
    impact: number
    response: 'reduce' | 'avoid' | 'share' | 'accept'
    measure: string
    owner: string
    dueOn: Day | null
    likelihoodAfter: number | null
    impactAfter: number | null
  }
