// The rows of the table that tests every shipped rule through real forms and providers.
import type {ExecutionContext} from 'ava'
import type {Deps} from '#core'
import type {Day} from '#thai'
import type {Client} from '../support/app.ts'
import type {LinkedForm} from './linked-form.ts'

/** An office in which a rule has a result. */
export type Situation = {
  deps: Deps
  /** Somebody who may resolve the result. */
  owner: Client
  /** The judged record, if the office has several. */
  subjectId?: string
}

export type OwedDuty = Situation & {
  /** The last day of the duty. A row writes the date out, and does not ask the rule. */
  dueOn: Day
  /** Records that the duty was done on a date. The first step is to send the form that the result links to. */
  perform(doneOn: Day, form: LinkedForm): Promise<unknown>
}

/** A rule with a deadline. A duty of several steps has a row for each step. */
export type DeadlineRow = {
  rule: string
  step?: string
  /** For a duty of which the office learns only when it is done: the form that records the act. No result links to it. */
  intakePath?: string
  /** No form corrects the date of the act as this row performs it, and a late result must say so. */
  isDateFinal?: true
  /** The duty lapses, but an act after the deadline can still be recorded. */
  isRecordableLate?: true
  /** Creates a duty that is not done yet, and leaves the clock on or before its last day. */
  arrange(t: ExecutionContext): Promise<OwedDuty>
  /** For a recurring duty, the last day of the following period if nothing is done. */
  secondDueOn?: Day
}

type Breach = Situation & {
  /** Resolves the breach, or corrects the record, beginning with the form that the result links to. */
  resolve(form: LinkedForm): Promise<unknown>
}

/** A rule without a deadline that an office can breach. */
export type BreachRow = {
  rule: string
  /** The rule forbids a state that has dates. Ending the state leaves a past breach, which is on no to-do list. */
  staysAfterEnding?: true
  arrange(t: ExecutionContext): Promise<Breach>
}

/** Rules that declare `enforced`. The proof tries to breach them, and asserts the refusal or the computed value. */
export type EnforcedRow = {rules: string[]; prove(t: ExecutionContext): Promise<void>}

export type Rows = {deadlines: DeadlineRow[]; breaches: BreachRow[]; enforced: EnforcedRow[]}
