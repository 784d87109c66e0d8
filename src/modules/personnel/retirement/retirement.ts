import {addDays, addYears, type Day, fiscalYearOf, fiscalYearStart} from '#thai'

/** The statutory retirement age, under the Government Pension Act 2494, s.19. */
export const retirementAge = 60

/**
 * The first day out of service: 1 October after the fiscal year in which the age is reached (Government Pension Act
 * 2494, s.19). An age is reached on the day before the birthday. So somebody born on 1 October leaves on that very
 * day, and somebody born on 2 October a year later.
 */
export function calculateRetirementDate(birthDate: Day, age: number): Day {
  const reachedOn = addDays(addYears(birthDate, age), -1)
  return fiscalYearStart(fiscalYearOf(reachedOn) + 1)
}

type TypedRange = {from: Day | null; to: Day | null}

/**
 * Whether a typed range selects by the last day in service, such as 30 September, so that the dates of a fiscal year
 * find that year's retirees. A range that ends on 1 October selects by the stored date, the first day out of service.
 */
export const isRangeOfLastDays = ({to}: TypedRange): boolean => !to?.endsWith('-10-01')

/** Converts a typed range of dates to a range of stored retirement dates. Both ranges include their ends. */
export function toStoredRetirementRange(range: TypedRange): TypedRange {
  const {from, to} = range
  return isRangeOfLastDays(range) ? {from: from && addDays(from, 1), to: to && addDays(to, 1)} : range
}
