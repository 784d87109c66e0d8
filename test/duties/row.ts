// Types for the table-driven tests that exercise every shipped rule through real forms and fact providers.
import type {ExecutionContext} from 'ava'
import type {Deps} from '#core'
import type {Day} from '#thai'
import type {Client} from '../support/app.ts'
import type {LinkedForm} from './linked-form.ts'

/** A test office that is set up so that the rule under test has a result. */
export type RuleScenario = {
  deps: Deps
  /** The client of a user who may resolve the rule's result. */
  owner: Client
  /** The ID of the record under test, needed if the rule applies to several records. */
  subjectId?: string
}

export type OutstandingDutyScenario = RuleScenario & {
  /** The duty's due date. Test rows hard-code this date instead of calculating it from the rule. */
  dueOn: Day
  /** Records that the duty was done on a date. The first step is to send the form that the result links to. */
  perform(doneOn: Day, form: LinkedForm): Promise<unknown>
}

/** A test row for a rule with a deadline. A duty with several steps has one row for each step. */
export type DeadlineRow = {
  rule: string
  step?: string
  /**
   * The path of the form that records the action, for a duty that the office learns of only after it is done. No result
   * links to this form.
   */
  intakePath?: string
  /** Set if no form can correct the date of the action that this row performs. A late result must then state that. */
  isDateFinal?: true
  /** Set if the duty lapses at its deadline, but a later action can still be recorded. */
  isRecordableLate?: true
  /** Creates an outstanding duty, and leaves the clock on or before its due date. */
  arrange(t: ExecutionContext): Promise<OutstandingDutyScenario>
  /** For a recurring duty, the due date of the following period if nothing is done. */
  secondDueOn?: Day
}

type Breach = RuleScenario & {
  /** Resolves the breach, or corrects the record, beginning with the form that the result links to. */
  resolve(form: LinkedForm): Promise<unknown>
}

/** A test row for a rule that has no deadline and that an office can breach. */
export type BreachRow = {
  rule: string
  /**
   * Set if the rule forbids a situation that has start and end dates. Ending the situation leaves a past breach, which
   * is on no to-do list.
   */
  staysAfterEnding?: true
  arrange(t: ExecutionContext): Promise<Breach>
}

/**
 * A test row for rules that declare `enforced`. `prove` tries to breach the rules, and asserts the rejection or the
 * calculated value.
 */
export type EnforcedRow = {rules: string[]; prove(t: ExecutionContext): Promise<void>}

export type RuleTestRows = {deadlines: DeadlineRow[]; breaches: BreachRow[]; enforced: EnforcedRow[]}
