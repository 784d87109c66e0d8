// Types for the table-driven tests that exercise every shipped rule through real forms and fact providers.
import type {ExecutionContext} from 'ava'
import type {Deps} from '#core'
import type {Day} from '#thai'
import type {Client} from '../../support/app.ts'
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
  /** The user on whose Today page the duty belongs, if that is not `owner`. */
  debtor?: Client
  /** The duty's due date. Test rows hard-code this date instead of calculating it from the rule. */
  dueOn: Day
  /**
   * Records that the duty was done on `doneOn`. It must begin by submitting `form`, the form to which the duty's
   * compliance result links.
   */
  perform(doneOn: Day, form: LinkedForm): Promise<unknown>
}

/** A test row for a rule with a deadline. A duty with several steps has one row for each step. */
export type DeadlineRuleTestCase = {
  rule: string
  step?: string
  /**
   * The path of the form that records the required action. The test normally follows the link in the compliance result
   * to find that form. Set this if there is no such link, because Mukda learns of the duty only once it has been
   * performed.
   */
  intakePath?: string
  /**
   * Set if the date of the required action cannot be corrected once it is recorded. If the action was late, the test
   * then expects the compliance result to say that no correction is possible.
   */
  isDateFinal?: true
  /**
   * Set if the duty can no longer be fulfilled after its deadline, but the form nevertheless accepts an action with a
   * later date.
   */
  isRecordableLate?: true
  /** Creates an outstanding duty, and leaves the clock on or before its due date. */
  arrange(t: ExecutionContext): Promise<OutstandingDutyScenario>
  /** For a recurring duty, the due date of the following period if nothing is done. */
  secondDueOn?: Day
  /** Set if doing a recurring duty once settles its other overdue periods as missed. */
  settlesEarlierRounds?: true
}

type Breach = RuleScenario & {
  /** Resolves the breach, or corrects the record, beginning with the form that the result links to. */
  resolve(form: LinkedForm): Promise<unknown>
}

/**
 * A test case for a compliance rule that has no deadline. Mukda does not prevent breaches of such a rule, so `arrange`
 * can create one.
 */
export type BreachRuleTestCase = {
  rule: string
  /**
   * Set if the rule forbids something that lasts for a period, such as holding a conflicting duty. Recording an end
   * date does not erase the violation: it remains as a past violation, but is no longer shown as a task.
   */
  staysAfterEnding?: true
  arrange(t: ExecutionContext): Promise<Breach>
}

/**
 * A test row for rules that declare `enforced`. `prove` tries to breach the rules, and asserts the rejection or the
 * calculated value.
 */
export type EnforcedRuleTestCase = {rules: string[]; prove(t: ExecutionContext): Promise<void>}

export type RuleTestCases = {
  deadlines: DeadlineRuleTestCase[]
  breaches: BreachRuleTestCase[]
  enforced: EnforcedRuleTestCase[]
}
