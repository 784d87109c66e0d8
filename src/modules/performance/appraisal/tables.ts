import type {Office} from '#core'
import type {Json} from '#lib'
import type {Competencies} from '../round/competencies.ts'
import type {RatingBand} from '../round/scheme.ts'

declare module '#core' {
  interface Database {
    appraisalRound: AppraisalRoundTable
    appraisal: AppraisalTable
    appraisalShare: AppraisalSegmentTable
    unitAssessor: UnitAssessorTable
    appraisalItem: AppraisalItemTable
    appraisalReview: AppraisalReviewTable
    appraisalDevelopment: AppraisalDevelopmentTable
    appraisalGrievance: AppraisalGrievanceTable
  }
}

type Recorded = {recordedAt: string; recordedByName: string}

/**
 * The status of an appraisal round. 'announced': approved and published. 'open': everyone has an appraisal, and some
 * results are unreleased. 'told': all results are released (`toldOn` is the date of the first release). 'destroyed':
 * disposed of under a disposal list, with all its appraisals.
 */
export type AppraisalRoundState = 'draft' | 'proposed' | 'approved' | 'announced' | 'open' | 'told' | 'destroyed'

/**
 * A round, with the rules that the province announces before it begins. Weights are hundredths of a percent (7000 is 70
 * %). `bands` is JSON, `{grade, from}[]` from the highest; `competencies` is JSON, see `round/competencies.ts`.
 */
export type AppraisalRoundTable = Recorded & {
  id: string
  unitId: string
  staffKind: string
  fiscalYear: number
  number: number
  startsOn: string
  endsOn: string
  method: string
  resultsWeight: number
  behaviourWeight: number
  probationResultsWeight: number
  probationBehaviourWeight: number
  bands: Json<RatingBand[]>
  competencies: Json<Competencies>
  lateLimit: number | null
  agreedBy: string
  scoredBy: string
  reviewedBy: string
  acknowledgedBy: string
  state: AppraisalRoundState
  decisionId: string | null
  approvedOn: string | null
  announcedOn: string | null
  announcementNumber: string | null
  openedAt: string | null
  toldOn: string | null
  /** The date on which the screening committee met, and its opinion on the round. The salary round uses both. */
  screenedOn?: string | null
  screening?: string | null
  destroyedOn: string | null
  version: number
}

/**
 * The status of an appraisal. 'under-way': a segment is not scored yet. 'scored': waiting for the reviewer.
 * 'forwarded': waiting for the superior above the reviewer. 'reviewed': ready for release. 'told': released, and
 * waiting for the official's acknowledgement.
 */
export type AppraisalState = 'under-way' | 'scored' | 'forwarded' | 'reviewed' | 'told' | 'acknowledged'

/**
 * The appraisal of one official in a round. Scores are in hundredths (8525 is 85.25 out of 100), and are null until
 * every segment is scored.
 */
export type AppraisalTable = Recorded & {
  id: string
  roundId: string
  officialId: string
  unitId: string
  positionTitle: string | null
  positionLevel: string | null
  onProbation: number
  resultsWeight: number
  behaviourWeight: number
  assessorId: string | null
  assessorOffice: Office | null
  reviewerId: string | null
  reviewerOffice: Office | null
  upperId: string | null
  upperOffice: Office | null
  state: AppraisalState
  resultsScore: number | null
  behaviourScore: number | null
  score: number | null
  grade: string | null
  scoredAt: string | null
  toldOn: string | null
  acknowledgedOn: string | null
  refusalWitness: string | null
  refusalReason: string | null
  version: number
}

/**
 * A segment (share) of an appraisal: the part of a round that an official worked in one unit under one appraiser. An
 * appraisal has one or more segments, weighted by their days.
 */
export type AppraisalSegmentTable = {
  id: string
  appraisalId: string
  roundId: string
  officialId: string
  unitId: string
  number: number
  startsOn: string
  endsOn: string
  days: number
  assessorId: string | null
  assessorOffice: Office | null
  /**
   * 1 if HR assigned the appraiser by hand. Later changes of unit head in the personnel register then do not replace
   * that appraiser.
   */
  assigned: number
  /** 1 if the assigned appraiser had already left, and so scored on paper. Such an assignment passes to no successor. */
  assignedAfterLeaving?: number | null
  /**
   * The status of this segment of the appraisal. If a signed total score was imported instead of scoring in Mukda, the
   * status is 'scored' but `scoredAt` stays null.
   */
  state: 'agreeing' | 'under-way' | 'scored'
  resultsScore: number | null
  behaviourScore: number | null
  comment: string | null
  selfComment: string | null
  selfAssessedAt: string | null
  scoredAt: string | null
  scoredByName: string | null
  /** 1 if the ratings were copied from a paper form. `scoredByName` then names the user who typed them in. */
  onPaper: number
  version: number
}

/**
 * An official assigned to appraise a unit's staff for a period, instead of the holder of the unit's managerial
 * position.
 */
export type UnitAssessorTable = Recorded & {
  id: string
  unitId: string
  officialId: string
  fromDay: string
  toDay: string | null
  reason: string
}

/**
 * An indicator or competency that is rated in one segment of an appraisal. Within a segment, the indicator weights and
 * the competency weights each add up to 10000 (100%). `score` and `selfScore` are levels from 1 to 5, in hundredths.
 */
export type AppraisalItemTable = {
  id: string
  shareId: string
  kind: 'result' | 'competency'
  number: number
  indicatorId: string | null
  name: string
  target: string | null
  expected: number | null
  weight: number
  selfScore: number | null
  score: number | null
  note: string | null
}

export type AppraisalReviewTable = Recorded & {
  id: string
  appraisalId: string
  step: 'reviewer' | 'upper'
  agrees: number
  reason: string | null
  reviewedOn: string
  /**
   * 1 if the review was signed on the printed form. The reviewer is then the superior named on the appraisal for that
   * step, and `recordedByName` is only the user who entered it.
   */
  onPaper: number
}

export type AppraisalDevelopmentTable = Recorded & {
  id: string
  appraisalId: string
  need: string
  way: string
  period: string
}

export type AppraisalGrievanceTable = Recorded & {
  id: string
  appraisalId: string
  officialId: string
  unitId: string
  reason: string
  filedOn: string
  filedWith: string
  outcome: string | null
  decidedOn: string | null
  version: number
}
