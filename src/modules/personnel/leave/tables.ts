import type {Day} from '#thai'
import type {Approver, Capacity, LeaveKind, LeaveState} from './leave.ts'

declare module '#core' {
  interface Database {
    officialLeave: LeaveTable
    officialLeaveTotal: LeaveTotalTable
    /** An agency has stated that all leave, lateness and absence of its people in that half-year is recorded. */
    leaveStatement: Recorded & {
      unitId: string
      halfYearFrom: Day
      /** JSON: the files of whoever made it alone, which it does not cover. */
      makerIds: string | null
    }
  }
}

type Recorded = {id: string; recordedAt: string; recordedByName: string; version: number}

/** Its days are counted whenever they are needed, so that a holiday that is announced later gives its day back. */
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
  /** Of the child, for helping a wife. */
  birthOn: Day | null
  /** The ordination, or the departure for the hajj. */
  ceremonyOn: Day | null
  returnedFrom: string | null
  hasCertificate: number
  /** For the kinds whose pay ends on a day that is known beforehand. */
  unpaidFrom: Day | null
  state: LeaveState
  askedOn: Day
  approver: Approver
  decidedOn: Day | null
  decidedByName: string | null
  /** Null if it is not known. */
  signedAs: Capacity | null
  /** What was last said of it: why it was refused, or why it is to be cancelled. */
  remark: string | null
  /** The half days that it counted when it was approved. */
  approvedHalves: number | null
  /** JSON, once it is decided: see `frozenForm`. */
  asSigned: string | null
  /** While a request to cancel it waits: the first day that is given back. */
  cancelFrom: Day | null
  cancelFromNoon: number
}

/** What an agency says of somebody's half-year. A figure that is null was not sent. */
export type LeaveTotalTable = Recorded & {
  officialId: string
  halfYearFrom: Day
  leaveHalves: number | null
  leaveTimes: number | null
  lateTimes: number | null
  unexcusedHalves: number | null
  daysAway: number | null
  /** JSON: what the approved forms came to when each figure was last saved. */
  formsIncluded: string | null
  vacationHalves: number | null
  /** Vacation left on 30 September, so only in the half-year that ends then. */
  vacationLeftHalves: number | null
}
