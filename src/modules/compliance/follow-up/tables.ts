import type {Day} from '#thai'

declare module '#core' {
  interface Database {
    resultFollowUp: FollowUp
    resultException: Exception
    resultFinding: ResultKey & {id: string; findingId: string}
  }
  interface Permissions {
    /** `list`: to read the register of exceptions. */
    /** `inherit`: requests for exceptions are his, whoever proposed them. */
    ResultFollowUp: 'edit' | 'list' | 'inherit'
  }
}

export type ResultKey = {subject: string; subjectId: string; ruleId: string; occurrence: string}

/** The record and the rule of a result, whichever occurrence it is about. */
export type RecordAndRule = Omit<ResultKey, 'occurrence'>

export type FollowUp = ResultKey & {
  id: string
  /** A fact that the rule demands. Whoever may read it on the record may read the follow-up. */
  fact: string
  unitId: string | null
  /** An account. Null beside a name for somebody who has none. */
  assigneeId: string | null
  assigneeName: string | null
  assignedOn: Day | null
  /** The latest past result at the time of the assignment; only later changes can settle it. */
  assignedAfter: string | null
  dueOn: Day | null
  instruction: string | null
  explanation: string | null
  actionTaken: string | null
  correctedOn: Day | null
  version: number
}

/** It holds from `approvedOn` to `untilOn`, or to the day before `revokedOn`. Title and label are those of its paper. */
export type Exception = {
  id: string
  followUpId: string
  unitId: string
  ruleTitle: string
  recordLabel: string
  justification: string
  evidence: string
  untilOn: Day
  state: 'proposed' | 'returned' | 'approved' | 'rejected' | 'withdrawn'
  approvedOn: Day | null
  approver: string | null
  revokedOn: Day | null
  recordedAt: string
  recordedByName: string
}
