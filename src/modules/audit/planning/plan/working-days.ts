import {addDays, type Calendar, type Day, fiscalYearEnd, fiscalYearStart, isWorkingDay} from '#thai'

/** The working days of a fiscal year. `certain` only if the table of holidays covers all of it. */
export function workingDaysOf(year: number, calendar: Calendar): {days: number; certain: boolean} {
  const end = fiscalYearEnd(year)
  let days = 0
  let certain = true
  for (let day: Day = fiscalYearStart(year); day <= end; day = addDays(day, 1)) {
    const working = isWorkingDay(day, calendar)
    if (working === null) certain = false
    // without a table of holidays every weekday counts, and the page says that the number will become smaller
    if (working !== false) days += 1
  }
  return {days, certain}
}
