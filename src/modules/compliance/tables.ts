import type {Outcome} from '#core/rules'

declare module '#core' {
  interface Database {
    ruleResult: RuleResultTable
    ruleResultPast: RuleResultHistoryTable
    ruleResultOfDay: AsOfDateResultTable
    ruleForecast: RuleForecastTable
    /**
     * The last record that an unfinished check has evaluated. Only a check with the same `fingerprint` may resume from
     * there.
     */
    checkCursor: {subject: string; fingerprint: string; lastId: string}
    checkedDay: AsOfDateCheckRunTable
    checkPending: {id: string; subject: string; subjectId: string | null; markedAt: string; markedBy: string | null}
    checkState: CheckStateTable
    officeParameter: OfficeParameterTable
  }
}

/**
 * The columns of a result and of the rule version that produced it. `grounds` is JSON (see `grounds.ts`). `missed` is 1
 * if the outcome is `breached` but no law is broken, and otherwise null. `late` is 1 if a breached duty was done after
 * its deadline.
 */
type ResultColumns = {
  /** The key of the duty's occurrence. It is empty if the rule applies to the record only once. */
  occurrence: string
  late: number | null
  outcome: Outcome
  missed: number | null
  since: string
  versionFrom: string | null
  fingerprint: string | null
  dueOn: string | null
  nextOn: string | null
  /** The date that places the result in a fiscal year. See `findCountingDate` in `result.ts`. */
  countsOn: string | null
  grounds: string
}

/**
 * The current result of one compliance rule for one record. The row is written only when the result changes, and `asOf`
 * is the date on which it was found. `urgency` is the sort order. `againOn` is the first date on which it could change
 * without an edit, such as when a deadline passes. `digest` is a fingerprint of the whole result.
 */
export type RuleResultTable = ResultColumns & {
  id: string
  subject: string
  subjectId: string
  ruleId: string
  /**
   * The unit that has the duty. If the record belongs to another unit, permissions are checked against `recordUnitId`.
   */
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
 * A superseded compliance result, with the rule version and parameters that applied at the time. It was valid from
 * `asOf` until the day before `endedOn`, and these periods never overlap for the same record and rule. `became` is the
 * outcome that replaced it, or null if the record is no longer checked.
 */
export type RuleResultHistoryTable = ResultColumns & {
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

/**
 * A result of a compliance check that was run for a chosen date instead of today. It is based on the records as they
 * were when the check ran.
 */
export type AsOfDateResultTable = {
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

/** The columns that identify a row's record and rule. The SQL condition for visible results needs them. */
export type ResultRefColumns = Pick<RuleResultTable, 'id' | 'subject' | 'subjectId' | 'ruleId' | 'unitId' | 'label'>

/**
 * A predicted compliance breach. `breachedOn` is the first date on which the record will breach the rule if nothing is
 * done.
 */
export type RuleForecastTable = ResultRefColumns & {occurrence: string; missed: number | null; breachedOn: string}

/**
 * Records that compliance was checked as of the date `day`, separately from the current results. `checkedAt` is when
 * that check last ran.
 */
export type AsOfDateCheckRunTable = {day: string; checkedAt: string}

/**
 * The state of the compliance check, in a single row named `all`. `law` is a JSON map from rule ID to the fingerprint
 * last used. `firstOn` is the first date ever checked. `turn` is incremented to lock the row.
 */
type CheckStateTable = {
  name: string
  law: string
  asOf: string | null
  firstOn: string | null
  checkedAt: string | null
  subjects: number
  turn: number
  /**
   * `forecastOn` is the date on which the stored forecast of breaches was calculated. `forecastUntil` is the last date
   * that it covers.
   */
  forecastOn: string | null
  forecastUntil: string | null
}

/**
 * An office-defined value of a rule parameter for a period. `value` is a plain decimal, or null to restore the shipped
 * value. Rows are never updated, and the highest version that covers a date applies.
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
