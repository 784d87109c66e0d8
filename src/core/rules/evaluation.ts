// The result of an evaluation: the outcome, and why.
import type {Day} from '#thai'
import type {Outcome, RuleParameters} from './rule.ts'
import type {RecordedFactValue} from './subject.ts'

/**
 * One comparison that contributed to a rule's outcome. `holds` is null if it depends on an unrecorded fact, and an
 * unrecorded value appears as null.
 */
export type EvaluationReason = {
  fact: string
  operator: string
  expected: RecordedFactValue
  actual: RecordedFactValue
  holds: boolean | null
}

/**
 * The missing data that left a rule result undecided. `facts` names the values that are not recorded, and
 * `holidayYears` the Gregorian years without a holiday table. Both lists are empty for a decided result.
 * `recordsBeginOn` is the date on which the office's records start, and is set if the duty may have been done before
 * that date. `doneBeforeRecords` is the office's answer to whether it was.
 */
export type MissingRuleData = {
  facts: readonly string[]
  holidayYears: readonly number[]
  recordsBeginOn?: Day
  doneBeforeRecords?: 'yes' | 'no' | 'unknown'
}

/**
 * The result of checking one record against a rule. `version` is the start date of the rule version used, or null if
 * none was in force. `dueOn` is the deadline. If the rule is met, it stays met until `nextOn`. `parameters` holds the
 * values used, including any that the office has set. `fingerprint` changes when the rule's logic or one of those
 * values changes.
 */
export type Evaluation = {
  rule: string
  version: Day | null
  fingerprint: string | null
  outcome: Outcome
  dueOn: Day | null
  nextOn: Day | null
  parameters: RuleParameters
  reasons: readonly EvaluationReason[]
  missing: MissingRuleData
}
