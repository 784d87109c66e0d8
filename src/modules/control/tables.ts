import type {Json} from '#lib'
import type {Day} from '#thai'

declare module '#core' {
  interface Database {
    controlReport: ReportTable
    controlAssessment: AssessmentTable
    controlRow: ControlRowTable
    controlReview: ReviewTable
    riskPlan: RiskPlanTable
    plannedRisk: RiskTable
  }
}

/**
 * The columns that all these tables share. `unitId` is the agency for an assessment and its rows, and the province for
 * everything else.
 */
type Recorded = {id: string; unitId: string; recordedAt: string; recordedByName: string; version: number}

type Signed = {signatureId: string | null}

/** The texts of form ปค.4: the five components of internal control, and the conclusion. */
export type ControlComponents = Record<
  'environment' | 'riskAssessment' | 'activities' | 'information' | 'monitoring' | 'conclusion',
  string | null
>

/** The progress reported on a planned control improvement, or on a measure against a risk. */
type Progress = {progress: 'done' | 'under-way' | 'not-begun' | null; progressWords: string | null}

/**
 * The province's internal control report for a year. `dueOn` is the agencies' deadline, and `content` is a
 * `MergedReport` as JSON.
 */
export type ReportTable = Recorded &
  ControlComponents &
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

/** One agency's internal control assessment (forms ปค.4 and ปค.5). */
export type AssessmentTable = Recorded &
  ControlComponents &
  Signed & {
    provinceId: string
    reportId: string
    fiscalYear: number
    state: 'draft' | 'returned' | 'submitted'
    submittedOn: Day | null
    returnedWords: string | null
  }

/**
 * A risk and its control in an agency's assessment (ปค.5). A row copied from last year has no `evaluation` yet, and
 * `earlierImprovement` is the improvement that was promised then.
 */
export type ControlRowTable = Recorded &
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

/**
 * The auditors' review of a report (ปค.6). The status `void` means that the report changed after the review was signed.
 */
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
 * A year's risk plan. The status `reporting` means that a report on its results awaits the governor. `approvedOn` is
 * the date of its first approval, and `signedOn` of its latest signature. `content` and `figures` are JSON snapshots of
 * its risks as last approved and as last reported.
 */
export type RiskPlanTable = Recorded &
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
