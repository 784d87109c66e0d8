// The date of a yearly act and the fiscal year that it counts for, as people state and correct them.
import type {Deps, Tx} from '#core'
import {invalid} from '#lib'
import {type OwedYearly, oldestOverdueYear} from '#modules/compliance'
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

/** `dateField` names the form field that holds `day`. */
type StatedAct = {dateField: string; day: Day; fiscalYear: number | null}

/** @throws Refusal invalid if the date lies in the future, or before the year that the act is for */
export function validateYearlyAct({today}: Tx, {dateField, day, fiscalYear}: StatedAct): void {
  const problems = [
    ...(day > today ? [problemAt(dateField, 'audit.problem.notYet')] : []),
    ...(fiscalYear && fiscalYear > fiscalYearOf(day) ? [problemAt('fiscalYear', 'audit.yearlyAct.beforeYear')] : []),
  ]
  if (problems.length > 0) throw invalid(problems)
}

/** Validates a new act and returns its year: the stated year, the oldest overdue year, or else the year of its date. */
export async function resolveCountedYear(tx: Tx, deps: Deps, owed: OwedYearly, act: StatedAct): Promise<number> {
  validateYearlyAct(tx, act)
  return act.fiscalYear ?? (await oldestOverdueYear({...deps, db: tx.db}, owed, act.day)) ?? fiscalYearOf(act.day)
}

/** Links to a form for the act of one year. */
export const withCountedYear = (path: string, year: number): string => withQuery(path, {year: String(year)})

/** The year that a new form shows: that of the link unless it has not begun, or else the oldest overdue year of `owed`. */
export async function suggestCountedYear(deps: Deps, owed: OwedYearly | null, {year = ''}: Record<string, string>) {
  const today = deps.clock.today()
  const suggested = /^\d{4}$/.test(year)
    ? Math.min(Number(year), fiscalYearOf(today))
    : owed && (await oldestOverdueYear(deps, owed, today))
  return {fiscalYear: suggested === null ? null : String(suggested)}
}
