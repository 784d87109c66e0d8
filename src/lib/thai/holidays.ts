// The government holidays built into Mukda. An office can add to and correct them in the settings. `holidays.json` has
// the shape `{years: [{year, certainty, days: [{day, name: {th, en}}]}]}`, with Buddhist Era years and ISO dates. A day
// off in lieu of a holiday has its own entry.
import table from '#rules/parameters/holidays.json' with {type: 'json'}
import {buddhistEraYearOffset, type Day} from './day.ts'
import {buildHolidayCalendar, type Calendar} from './deadline.ts'

/** How certain a year's table is: `doubtful` until the Cabinet has announced it. */
export type HolidayListCertainty = 'confirmed' | 'doubtful'

export type Holiday = {day: Day; nameTh: string; nameEn: string; certainty: HolidayListCertainty}

/** All shipped holidays, in order of time. */
export const listBuiltInHolidays = (): Holiday[] =>
  table.years.flatMap((year) =>
    year.days.map(({day, name}) => ({
      day,
      nameTh: name.th,
      nameEn: name.en,
      certainty: year.certainty as HolidayListCertainty,
    })),
  )

/** The Gregorian years for which Mukda ships a holiday table. The file lists them in the Buddhist Era. */
export const listBuiltInHolidayYears = (): number[] => table.years.map(({year}) => year - buddhistEraYearOffset)

/** The shipped table as a calendar, its holidays named in Thai. */
export const buildDefaultHolidayCalendar = (): Calendar =>
  buildHolidayCalendar(
    listBuiltInHolidays().map(({day, nameTh}) => ({day, name: nameTh})),
    listBuiltInHolidayYears(),
  )
