// Decides which fiscal year each act of a yearly duty answers. One act answers one year.
import {translator} from '#core'
import type {Facts, Occurrence} from '#core/rules'
import {addDays, type Day, fiscalYearEnd, fiscalYearOf, fiscalYearStart} from '#thai'
import type {DutyPeriodData} from './calendar-duty.ts'

/**
 * An act that fulfils a yearly duty. `forYear` is the fiscal year that the act was stated to be for, or null if no year
 * was stated.
 */
export type YearlyAct = {day: Day; forYear: number | null}

/**
 * Groups acts by the fiscal year that they answer, each group in order of date. An act without a stated year counts for
 * the year of its date. Only if that year is already fulfilled does the act make up for the oldest unfulfilled year among
 * `owedYears`, so that one skipped year does not make all later years late.
 */
export function allocateActsToYears<Act extends YearlyAct>(
  acts: readonly Act[],
  owedYears: readonly number[],
  isFulfilled: (acts: readonly Act[], year: number) => boolean = ({length}) => length > 0,
): Map<number, Act[]> {
  const byYear = new Map<number, Act[]>()
  const isOpen = (year: number) => !isFulfilled(byYear.get(year) ?? [], year)
  for (const act of acts.toSorted((one, other) => one.day.localeCompare(other.day))) {
    const ownYear = fiscalYearOf(act.day)
    const skippedYear = isOpen(ownYear) ? undefined : owedYears.find((year) => year < ownYear && isOpen(year))
    const year = act.forYear ?? skippedYear ?? ownYear
    byYear.set(year, [...(byYear.get(year) ?? []), act])
  }
  return byYear
}

/** Lists the fiscal years from that of one date to that of another. */
export const fiscalYearsBetween = (first: Day, last: Day): number[] =>
  Array.from({length: fiscalYearOf(last) - fiscalYearOf(first) + 1}, (_, index) => fiscalYearOf(first) + index)

export type YearlyRecords = {acts: readonly YearlyAct[]; recordsBeginOn: Day | null; today: Day}

/**
 * Whether a past year's act may have been done on paper before the office's records begin. It cannot have been if an
 * earlier act is recorded, which shows that this period was entered.
 */
export function mayPredateRecords({acts, recordsBeginOn, today}: YearlyRecords, year: number): boolean {
  const startsOn = fiscalYearStart(year)
  if (recordsBeginOn === null || recordsBeginOn <= startsOn || today <= fiscalYearEnd(year)) return false
  return !hasActBefore(acts, year)
}

const hasActBefore = (acts: readonly YearlyAct[], year: number): boolean =>
  acts.some(({day}) => day < fiscalYearStart(year))

/**
 * Returns a function that gives each year's start and completion dates for a duty that is a single act. A year counts
 * from the last act done for and within the previous year, or else from that year's end. If that act may have been done
 * on paper, the day before the records begin is used. An act that makes up for a past year therefore moves no deadline.
 */
export function yearlyDutyDates(records: YearlyRecords, owedYears: readonly number[]) {
  const {acts, recordsBeginOn} = records
  const byYear = allocateActsToYears(
    acts,
    owedYears.filter((year) => !mayPredateRecords(records, year)),
  )
  const dayBeforeRecords = recordsBeginOn === null ? [] : [addDays(recordsBeginOn, -1)]
  return (year: number): {countsFrom: Day; doneOn?: Day | null} => {
    const onPaper = hasActBefore(acts, year - 1) ? [] : dayBeforeRecords
    const previous = [...onPaper, ...(byYear.get(year - 1) ?? []).map(({day}) => day)]
    const countsFrom = previous.findLast((day) => fiscalYearOf(day) === year - 1) ?? fiscalYearEnd(year - 1)
    const doneOn = byYear.get(year)?.[0]?.day ?? null
    return doneOn === null && mayPredateRecords(records, year) ? {countsFrom} : {countsFrom, doneOn}
  }
}

type ActRow = {day: Day | null; forYear?: number | null}

const doneActs = <Row extends ActRow>(rows: readonly Row[]) =>
  rows.flatMap((row) => (row.day === null ? [] : [{row, day: row.day, forYear: row.forYear ?? null}]))

/** The facts of a calendar duty that is owed in each fiscal year, counted from the previous year's act. */
export function factsSincePreviousAct({rows, beginsOn, day, fiscalYear}: DutyPeriodData<ActRow & {id: string}>): Facts {
  const records = {acts: doneActs(rows), recordsBeginOn: beginsOn, today: day}
  return yearlyDutyDates(records, fiscalYearsBetween(beginsOn, day))(fiscalYear)
}

/** The facts of a calendar duty that may be done at any time in each fiscal year. */
export const factsOncePerYear = (period: DutyPeriodData<ActRow & {id: string}>): Facts => ({
  ...factsSincePreviousAct(period),
  countsFrom: addDays(period.startsOn, -1),
})

/** Finds the first act that can answer a year, for the link that corrects a late result. */
export const findActForYear = <Row extends ActRow>(rows: readonly Row[], year: number): Row | undefined =>
  allocateActsToYears(doneActs(rows), [year]).get(year)?.[0]?.row

/** The key and the name of a fiscal year's occurrence. */
export const yearOccurrence = (year: number): Pick<Occurrence, 'key' | 'name'> => ({
  key: String(year),
  name: translator('th')('calendarDuty.year', {year: String(year)}),
})
