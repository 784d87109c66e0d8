import type {MissingRuleData} from '#core/rules'
import type {Day} from '#thai'

declare module '#core' {
  interface Database {
    resultFollowUp: ResultFollowUpTable
    resultException: ResultExceptionTable
    resultFinding: ResultKey & {id: string; findingId: string}
  }
  interface Permissions {
    /**
     * `list` allows reading the register of rule exceptions. `inherit` lets the user manage exception requests that
     * someone else submitted, as if they were the user's own.
     */
    ResultFollowUp: 'edit' | 'list' | 'inherit'
  }
}

export type ResultKey = {subject: string; subjectId: string; ruleId: string; occurrence: string}

/**
 * Identifies a record and a rule that it is checked against. Unlike `ResultKey`, it does not say which repetition of a
 * recurring duty is meant.
 */
export type RecordRuleKey = Omit<ResultKey, 'occurrence'>

export type ResultFollowUpTable = ResultKey & {
  id: string
  /**
   * The name of one of the record's values that the rule checks. It controls access: a user who may read that value may
   * also read this follow-up.
   */
  fact: string
  unitId: string | null
  /** The assignee's account. It is null, with only `assigneeName` set, for a person without an account. */
  assigneeId: string | null
  assigneeName: string | null
  assignedOn: Day | null
  /**
   * The ID of the latest entry in the history of results at the time of the assignment. Only changes after that entry
   * can show that the assigned work is complete.
   */
  assignedAfter: string | null
  dueOn: Day | null
  instruction: string | null
  explanation: string | null
  actionTaken: string | null
  correctedOn: Day | null
  /** The office's answer to whether the duty was done before its records begin. */
  doneBeforeRecords: NonNullable<MissingRuleData['doneBeforeRecords']> | null
  /** The result's deadline when `doneBeforeRecords` was answered. */
  answeredDueOn: Day | null
  version: number
}

export type BeforeRecordsAnswer = Pick<ResultFollowUpTable, keyof ResultKey | 'doneBeforeRecords' | 'answeredDueOn'>

/**
 * An exception to a rule for one result. It is in force from `approvedOn` to `untilOn`, or to the day before
 * `revokedOn`. `ruleTitle` and `recordLabel` are frozen as in its approval document.
 */
export type ResultExceptionTable = {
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
