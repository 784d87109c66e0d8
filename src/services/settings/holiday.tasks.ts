import {canSome} from '#core'
import type {TaskLoader} from '#services/tasks'
import {addMonths, buddhistEraYearOffset, listBuiltInHolidayYears, yearOf} from '#thai'
import {holidayYears} from './holiday.store.ts'
import {newHolidayYearPath} from './setting.ts'

const monthsAhead = 2

/**
 * Reminds users who may edit holidays to enter a missing year in time, because working days cannot be counted in a year
 * without a holiday table.
 */
export const holidayTasks: TaskLoader = async ({db, clock}, {ability}) => {
  if (!canSome(ability, 'change', 'Holiday')) return []
  const needed = [clock.today(), addMonths(clock.today(), monthsAhead)].map(yearOf)
  if (needed.every((year) => listBuiltInHolidayYears().includes(year))) return []
  const known = await holidayYears(db)
  const missing = needed.find((year) => !known.includes(year))
  if (missing === undefined) return []
  const year = missing + buddhistEraYearOffset
  return [
    {
      label: {key: 'setting.holiday.tile', values: {year: String(year)}},
      about: {key: 'setting.holiday.tileAbout'},
      href: newHolidayYearPath(year),
    },
  ]
}
