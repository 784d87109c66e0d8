// Fields and validation for acts that are due every year, such as a training or the charter review: the act's date and
// the fiscal year towards which it counts.
import type {Deps, Tx} from '#core'
import {invalid} from '#lib'
import {oldestOverdueYear, type YearlyDutyRef} from '#modules/compliance'
import {type Day, fiscalYearOf} from '#thai'
import {field, withQuery} from '#web'
import {problemAt} from '#web/fields'

export const countedYearField = field.integer(2500, 2700, {
  label: 'audit.yearlyAct.year',
  help: 'audit.yearlyAct.yearHelp',
  optional: true,
})

export const trainingYearField = field.integer(2500, 2700, {
  label: 'audit.yearlyAct.year',
  help: 'audit.yearlyAct.trainingYearHelp',
  optional: true,
})

export const correctedYearField = field.integer(2500, 2700, {label: 'audit.yearlyAct.year', optional: true})

/** A yearly act as entered in a form. `dateField` names the form field that holds `day`. */
type StatedAct = {dateField: string; day: Day; fiscalYear: number | null}

/**
 * Validates the date and fiscal year of a yearly act.
 * @throws Refusal invalid if the date is in the future, or before the year towards which the act counts
 */
export function validateYearlyAct({today}: Tx, {dateField, day, fiscalYear}: StatedAct): void {
  const problems = [
    ...(day > today ? [problemAt(dateField, 'audit.problem.notYet')] : []),
    ...(fiscalYear && fiscalYear > fiscalYearOf(day) ? [problemAt('fiscalYear', 'audit.yearlyAct.beforeYear')] : []),
  ]
  if (problems.length > 0) throw invalid(problems)
}

/** Validates a new act and returns its year: the stated year, the oldest overdue year, or else the year of its date. */
export async function resolveCountedYear(tx: Tx, deps: Deps, owed: YearlyDutyRef, act: StatedAct): Promise<number> {
  validateYearlyAct(tx, act)
  return act.fiscalYear ?? (await oldestOverdueYear({...deps, db: tx.db}, owed, act.day)) ?? fiscalYearOf(act.day)
}

/** Adds a fiscal year to a form's path, so that the form preselects it. */
export const withCountedYear = (path: string, year: number): string => withQuery(path, {year: String(year)})

/**
 * Returns the fiscal year that a new form preselects: the year in the query string (at most the current year), or else
 * the oldest overdue year of `owed`.
 */
export async function suggestCountedYear(deps: Deps, owed: YearlyDutyRef | null, {year = ''}: Record<string, string>) {
  const today = deps.clock.today()
  const suggested = /^\d{4}$/.test(year)
    ? Math.min(Number(year), fiscalYearOf(today))
    : owed && (await oldestOverdueYear(deps, owed, today))
  return {fiscalYear: suggested === null ? null : String(suggested)}
}
