import {addDays, type Calendar, type Day, fiscalYearEnd, fiscalYearStart, isWorkingDay} from '#thai'

/** Counts the working days of a fiscal year. `certain` is true only if the holiday table covers the whole year. */
export function countFiscalYearWorkingDays(year: number, calendar: Calendar): {days: number; certain: boolean} {
  const end = fiscalYearEnd(year)
  let days = 0
  let certain = true
  for (let day: Day = fiscalYearStart(year); day <= end; day = addDays(day, 1)) {
    const working = isWorkingDay(day, calendar)
    if (working === null) certain = false
    // Where the holidays are unknown, every weekday counts, and the page warns that the number will decrease.
    if (working !== false) days += 1
  }
  return {days, certain}
}
