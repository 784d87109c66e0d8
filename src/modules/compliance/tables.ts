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
    checkedDay: CheckedDayTable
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
 * The current result of one rule for one record. It is written only when it changes; `as_of` is the day on which it was
 * found. `urgency` orders outcomes, `again_on` is the first day on which time alone could change it, `digest` changes
 * with any part of it.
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
 * A former result, which was current from `asOf` until the day before `endedOn`. The periods of one record and rule
 * never overlap. It keeps the rule version and parameters of its time. `became` is the next outcome, or null if the
 * record is no longer checked.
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

/** A result of a separate check as of a date other than today, based on what was recorded when the check ran. */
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

/** The first day on which a record will breach a rule, if nothing is done. */
export type RuleForecastTable = ResultRefColumns & {occurrence: string; missed: number | null; breachedOn: string}

/** A date for which a separate as-of check was run, and when it last ran. */
export type CheckedDayTable = {day: string; checkedAt: string}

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
  /** The day on which the stored forecast was made, and its last day. */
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
