import type {Day} from '#thai'
import type {LeaveApprover, LeaveKind, LeaveSignerCapacity, LeaveState} from './leave.ts'

declare module '#core' {
  interface Database {
    officialLeave: LeaveTable
    officialLeaveTotal: LeaveTotalTable
    /**
     * An agency's declaration that all leave, lateness and absence of its staff has been recorded for one half-year.
     */
    leaveStatement: Recorded & {
      unitId: string
      halfYearFrom: Day
      /**
       * Identifies the person who declared the leave records complete, as a JSON list of their official IDs. The
       * declaration does not cover that person's own leave. Null once a second person has made the same declaration.
       */
      makerIds: string | null
    }
  }
}

type Recorded = {id: string; recordedAt: string; recordedByName: string; version: number}

/**
 * One leave request or record. Its days are recounted whenever needed, so that a holiday announced later is not charged
 * as leave.
 */
export type LeaveTable = Recorded & {
  officialId: string
  kind: LeaveKind
  fromDay: Day
  toDay: Day
  startsAtNoon: number
  endsAtNoon: number
  reason: string | null
  contact: string | null
  standIn: string | null
  /** The child's date of birth, for paternity leave. */
  birthOn: Day | null
  /** The date of the ordination, or of the departure for the hajj. */
  ceremonyOn: Day | null
  /** The start of the spouse's posting abroad, for leave to accompany a spouse. */
  spousePostedOn: Day | null
  /** Why a reinstated official had left the service, or null if the form does not say. */
  returnedFrom: string | null
  /** Null if the form does not say. */
  hasCertificate: number | null
  /** The first unpaid date, for leave types whose pay ends on a date known in advance. */
  unpaidFrom: Day | null
  /** The recorded decision on pay, for `leaveKindsWithPayDecision`. Null if none is recorded. */
  isFullyPaid?: number | null
  state: LeaveState
  askedOn: Day
  approver: LeaveApprover
  decidedOn: Day | null
  decidedByName: string | null
  /** The authority under which the decision was signed, or null if unknown. */
  signedAs: LeaveSignerCapacity | null
  /** The latest comment: the reason for a rejection or for a cancellation request. */
  remark: string | null
  /** The length of the leave in half days, as counted at approval. */
  approvedHalves: number | null
  /** A JSON snapshot of the printed form, stored when the leave is decided. See `snapshotLeaveForm`. */
  asSigned: string | null
  /** The first date to be cancelled, while a cancellation request is pending. */
  cancelFrom: Day | null
  cancelFromNoon: number
}

/**
 * The leave and attendance totals that an agency reports for one official and half-year. Null means that the figure was
 * not reported.
 */
export type LeaveTotalTable = Recorded & {
  officialId: string
  halfYearFrom: Day
  leaveHalves: number | null
  leaveTimes: number | null
  lateTimes: number | null
  unexcusedHalves: number | null
  daysAway: number | null
  /**
   * For each leave total in this row, what the approved leave forms added up to when that total was last saved. Stored
   * as JSON.
   */
  formsIncluded: string | null
  vacationHalves: number | null
  /**
   * The vacation left on 30 September, counted in half days, so 5 means 2.5 days. Set only for the half-year that ends
   * on that date.
   */
  vacationLeftHalves: number | null
}
