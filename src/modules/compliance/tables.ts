import type {Outcome} from '#core/rules'

declare module '#core' {
  interface Database {
    ruleResult: RuleResultTable
    ruleResultPast: RuleResultPastTable
    ruleResultOfDay: RuleResultOfDayTable
    ruleForecast: RuleForecastTable
    /** The last record that an unfinished check has judged. `fingerprint` says which check may go on from there. */
    checkCursor: {subject: string; fingerprint: string; lastId: string}
    checkedDay: CheckedDayTable
    checkPending: {id: string; subject: string; subjectId: string | null; markedAt: string; markedBy: string | null}
    checkState: CheckStateTable
    officeParameter: OfficeParameterTable
  }
}

/**
 * A result and the law it was judged by; `grounds` is JSON, see `grounds.ts`. `missed` is 1 when the outcome is
 * `breached` but no law is broken, and otherwise null. `late` is 1 when a breached duty was done after its deadline.
 */
type Judged = {
  /** The key of the occurrence. It is empty where a record owes the rule only once. */
  occurrence: string
  late: number | null
  outcome: Outcome
  missed: number | null
  since: string
  versionFrom: string | null
  fingerprint: string | null
  dueOn: string | null
  nextOn: string | null
  /** The day that gives it a fiscal year; see `result-time.ts`. */
  countsOn: string | null
  grounds: string
}

/**
 * The current result of one rule for one record. It is written only when it changes; `as_of` is the day on which it was
 * found. `urgency` orders outcomes, `again_on` is the first day on which time alone could change it, `digest` changes
 * with any part of it.
 */
export type RuleResultTable = Judged & {
  id: string
  subject: string
  subjectId: string
  ruleId: string
  /** The unit that owes the act. Where the record belongs to another, permissions go by `recordUnitId`. */
  unitId: string | null
  recordUnitId: string | null
  label: string
  urgency: number
  againOn: string | null
  digest: string
  asOf: string
  judgedAt: string
}

/**
 * A result that was current from `as_of` until the day before `ended_on`, when it changed: never two of the same record
 * and rule on one day. It keeps the law and the numbers of its time. `became` is the outcome after it, null when the
 * record is no longer judged.
 */
export type RuleResultPastTable = Judged & {
  id: string
  subject: string
  subjectId: string
  ruleId: string
  unitId: string | null
  label: string
  asOf: string
  urgency: number | null
  became: Outcome | null
  endedOn: string
  recordedAt: string
}

/** What a separate check of another day than today found, from what was recorded when it ran. */
export type RuleResultOfDayTable = {
  id: string
  day: string
  subject: string
  subjectId: string
  ruleId: string
  unitId: string | null
  label: string
  occurrence: string
  late: number | null
  outcome: Outcome
  missed: number | null
  countsOn: string | null
  urgency: number | null
  digest: string
}

/** The record and the rule that a row is about. The reader's condition on results needs these columns. */
export type OfResult = Pick<RuleResultTable, 'id' | 'subject' | 'subjectId' | 'ruleId' | 'unitId' | 'label'>

/** The first day on which a record will breach a rule, if nothing is done. */
export type RuleForecastTable = OfResult & {occurrence: string; missed: number | null; breachedOn: string}

/** A day that was checked separately, and when that was last done. */
export type CheckedDayTable = {day: string; checkedAt: string}

/**
 * A single row, `all`: the law by which everything was judged (rule id to fingerprint, as JSON), when, and on which day
 * for the first time. `turn` counts writes.
 */
type CheckStateTable = {
  name: string
  law: string
  asOf: string | null
  firstOn: string | null
  checkedAt: string | null
  subjects: number
  turn: number
  /** The day on which the stored forecast was made, and its last day. */
  forecastOn: string | null
  forecastUntil: string | null
}

/**
 * A number the office set for a period. `value` is a plain decimal, null for the shipped one again. A row is never
 * changed: of those that cover a day, the one with the highest version counts.
 */
export type OfficeParameterTable = {
  id: string
  ruleId: string
  name: string
  value: string | null
  fromDay: string
  toDay: string | null
  setBy: string | null
  setByName: string
  setAt: string
  reason: string
  version: number
}
