// Decides which fiscal year is credited each time a yearly duty, such as a review, is performed. Each performance is
// credited to only one year.
import {translator} from '#core'
import type {Facts, Occurrence} from '#core/rules'
import {addDays, type Day, fiscalYearEnd, fiscalYearOf, fiscalYearStart} from '#thai'
import type {DutyPeriodData} from './calendar-duty.ts'

/**
 * One performance of a yearly duty, such as a training or a review. `forYear` is the fiscal year that the user said it
 * was for, or null if the user gave none.
 */
export type YearlyDutyCompletion = {day: Day; forYear: number | null}

/**
 * Groups the completions of a yearly duty by the fiscal year that each counts for, in date order. Unless the user chose
 * a year, a completion counts for the year of its date. If that year is already fulfilled, it counts for the oldest
 * unfulfilled earlier year in `owedYears`. This way, skipping one year does not make every later year late.
 */
export function groupCompletionsByFiscalYear<Act extends YearlyDutyCompletion>(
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

export type YearlyDutyCompletionHistory = {
  acts: readonly YearlyDutyCompletion[]
  recordsBeginOn: Day | null
  today: Day
}

/**
 * Whether a past year's duty may have been performed before the office began keeping records in Mukda, so that a
 * missing entry proves nothing. Returns false if there is an entry from before that year, because the office has then
 * evidently entered its older records.
 */
export function mayDutyPredateRecordKeeping(
  {acts, recordsBeginOn, today}: YearlyDutyCompletionHistory,
  year: number,
): boolean {
  const startsOn = fiscalYearStart(year)
  if (recordsBeginOn === null || recordsBeginOn <= startsOn || today <= fiscalYearEnd(year)) return false
  return !hasActBefore(acts, year)
}

const hasActBefore = (acts: readonly YearlyDutyCompletion[], year: number): boolean =>
  acts.some(({day}) => day < fiscalYearStart(year))

/**
 * Returns a function that gives a yearly duty's dates for a fiscal year. `doneOn` is when the duty was done.
 * `countsFrom` is when its time limit started: the day on which the previous year's duty was done. If that was not done
 * within its year, the limit starts at that year's end, so catching up late never moves a deadline. If it may have been
 * done before the office's records begin, the limit starts on the day before they begin.
 */
export function createYearlyDutyDateLookup(records: YearlyDutyCompletionHistory, owedYears: readonly number[]) {
  const {acts, recordsBeginOn} = records
  const byYear = groupCompletionsByFiscalYear(
    acts,
    owedYears.filter((year) => !mayDutyPredateRecordKeeping(records, year)),
  )
  const dayBeforeRecords = recordsBeginOn === null ? [] : [addDays(recordsBeginOn, -1)]
  return (year: number): {countsFrom: Day; doneOn?: Day | null} => {
    const onPaper = hasActBefore(acts, year - 1) ? [] : dayBeforeRecords
    const previous = [...onPaper, ...(byYear.get(year - 1) ?? []).map(({day}) => day)]
    const countsFrom = previous.findLast((day) => fiscalYearOf(day) === year - 1) ?? fiscalYearEnd(year - 1)
    const doneOn = byYear.get(year)?.[0]?.day ?? null
    return doneOn === null && mayDutyPredateRecordKeeping(records, year) ? {countsFrom} : {countsFrom, doneOn}
  }
}

type ActRow = {day: Day | null; forYear?: number | null}

const doneActs = <Row extends ActRow>(rows: readonly Row[]) =>
  rows.flatMap((row) => (row.day === null ? [] : [{row, day: row.day, forYear: row.forYear ?? null}]))

/**
 * Builds the dates that the compliance rules check for a yearly duty whose deadline runs from its performance in the
 * previous year.
 */
export function buildRollingYearlyDutyFacts({
  rows,
  beginsOn,
  day,
  fiscalYear,
}: DutyPeriodData<ActRow & {id: string}>): Facts {
  const records = {acts: doneActs(rows), recordsBeginOn: beginsOn, today: day}
  return createYearlyDutyDateLookup(records, fiscalYearsBetween(beginsOn, day))(fiscalYear)
}

/**
 * Builds the dates that the compliance rules check for a duty that may be performed at any time within each fiscal
 * year.
 */
export const buildOncePerFiscalYearFacts = (period: DutyPeriodData<ActRow & {id: string}>): Facts => ({
  ...buildRollingYearlyDutyFacts(period),
  countsFrom: addDays(period.startsOn, -1),
})

/**
 * Finds the earliest record that fulfils a yearly duty for this fiscal year. If the duty is reported as late, the user
 * is sent to that record's correction form.
 */
export const findDutyCompletionForYear = <Row extends ActRow>(rows: readonly Row[], year: number): Row | undefined =>
  groupCompletionsByFiscalYear(doneActs(rows), [year]).get(year)?.[0]?.row

/** Builds the key and display name under which one fiscal year of a yearly duty appears in compliance results. */
export const buildYearOccurrenceLabel = (year: number): Pick<Occurrence, 'key' | 'name'> => ({
  key: String(year),
  name: translator('th')('calendarDuty.year', {year: String(year)}),
})
