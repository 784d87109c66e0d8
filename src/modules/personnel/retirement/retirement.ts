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
