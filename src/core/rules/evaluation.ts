// The result of an evaluation: the outcome, and why.
import type {Day} from '#thai'
import type {Outcome, Parameters} from './rule.ts'
import type {Known} from './subject.ts'

/**
 * One comparison. `holds` is null when it depends on something not recorded; a value that is not recorded is shown as
 * null.
 */
export type Reason = {fact: string; operator: string; expected: Known; actual: Known; holds: boolean | null}

/**
 * Why a result is undecided: facts that are not recorded, and Gregorian years without a holiday table. Otherwise both
 * are empty. `recordsBeginOn`: the duty lies before this day, on which the office's records begin.
 */
export type Missing = {facts: readonly string[]; holidayYears: readonly number[]; recordsBeginOn?: Day}

/**
 * `version`: the first day of the version that was applied, null when none was in force. `dueOn`: the last day to
 * fulfil the duty. `nextOn`: until when a met rule stays met. `parameters`: the numbers used, the office's own where it
 * has set any. `fingerprint` changes when the meaning of the version or a number used changes.
 */
export type Evaluation = {
  rule: string
  version: Day | null
  fingerprint: string | null
  outcome: Outcome
  dueOn: Day | null
  nextOn: Day | null
  parameters: Parameters
  reasons: readonly Reason[]
  missing: Missing
}
