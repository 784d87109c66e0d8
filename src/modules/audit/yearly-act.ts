// Form fields and validation for recording that a yearly duty, such as training or the charter review, was performed.
// The user enters the date, and the fiscal year whose requirement it fulfils.
import type {Deps, Tx} from '#core'
import {invalid} from '#lib'
import {findOldestOverdueDutyYear, type YearlyDutyRef} from '#modules/compliance'
import {type Day, fiscalYearOf} from '#thai'
import {field, withQuery} from '#web'
import {buildFieldError} from '#web/fields'

export const dutyFiscalYearField = field.integer(2500, 2700, {
  label: 'audit.yearlyAct.year',
  help: 'audit.yearlyAct.yearHelp',
  optional: true,
})

export const trainingYearField = field.integer(2500, 2700, {
  label: 'audit.yearlyAct.year',
  help: 'audit.yearlyAct.trainingYearHelp',
  optional: true,
})

export const correctedYearField = field.integer(2500, 2700, {
  label: 'audit.yearlyAct.year',
  help: 'audit.yearlyAct.correctedYearHelp',
  optional: true,
})

/**
 * The date and fiscal year that a user entered for a yearly duty, such as training. `dateField` names the form field
 * that holds `day`.
 */
type StatedAct = {dateField: string; day: Day; fiscalYear: number | null}

/**
 * Validates the date on which a yearly duty was performed, and the fiscal year whose requirement it fulfils.
 * @throws Refusal invalid if the date is in the future, or before that fiscal year
 */
export function validateYearlyDutyDate({today}: Tx, {dateField, day, fiscalYear}: StatedAct): void {
  const problems = [
    ...(day > today ? [buildFieldError(dateField, 'audit.problem.notYet')] : []),
    ...(fiscalYear && fiscalYear > fiscalYearOf(day)
      ? [buildFieldError('fiscalYear', 'audit.yearlyAct.beforeYear')]
      : []),
  ]
  if (problems.length > 0) throw invalid(problems)
}

/**
 * Validates a new record of a yearly duty, such as the charter review, and returns the fiscal year whose requirement it
 * fulfils. This is the year that the user entered, or else the oldest year for which the duty is overdue, or else the
 * year in which it was performed.
 */
export async function resolveDutyFiscalYear(tx: Tx, deps: Deps, owed: YearlyDutyRef, act: StatedAct): Promise<number> {
  validateYearlyDutyDate(tx, act)
  return (
    act.fiscalYear ?? (await findOldestOverdueDutyYear({...deps, db: tx.db}, owed, act.day)) ?? fiscalYearOf(act.day)
  )
}

/** Adds a fiscal year to a form's path, so that the form preselects it. */
export const addFiscalYearToPath = (path: string, year: number): string => withQuery(path, {year: String(year)})

/**
 * Returns the fiscal year to preselect in a form that records a yearly duty. This is the year in the query string (at
 * most the current year), or else the oldest year for which the duty `owed` is overdue.
 */
export async function suggestDutyFiscalYear(
  deps: Deps,
  owed: YearlyDutyRef | null,
  {year = ''}: Record<string, string>,
) {
  const today = deps.clock.today()
  const suggested = /^\d{4}$/.test(year)
    ? Math.min(Number(year), fiscalYearOf(today))
    : owed && (await findOldestOverdueDutyYear(deps, owed, today))
  return {fiscalYear: suggested === null ? null : String(suggested)}
}
