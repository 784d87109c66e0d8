// The office's changes to the holidays, and the calendar with which deadlines are counted.
import {sql} from 'kysely'
import {cached, cachedQuery, type Reader, type Writer} from '#core'
import {type Calendar, calendarOf, type Day, shippedHolidays, shippedYears, yearOf} from '#thai'
import {type HolidayEntry, holidayEntries, type OfficeHolidays} from './holiday.ts'
import type {HolidayChangeTable} from './tables.ts'

/** The office's changes for the days of one Gregorian year, or of all. */
export async function officeHolidays(db: Reader, year?: number): Promise<OfficeHolidays> {
  const changes = await db
    .selectFrom('holidayChange')
    .selectAll()
    .$if(year !== undefined, (query) => query.where('day', '>=', `${year}-01-01`).where('day', '<=', `${year}-12-31`))
    .orderBy('day')
    .orderBy('version')
    .execute()
  const years = await db.selectFrom('holidayYear').select('year').distinct().execute()
  return {latest: new Map(changes.map((change) => [change.day, change])), years: new Set(years.map((row) => row.year))}
}

/** All changes of one day, latest first. */
export const changesOfDay = (db: Reader, day: Day): Promise<HolidayChangeTable[]> =>
  db.selectFrom('holidayChange').selectAll().where('day', '=', day).orderBy('version', 'desc').execute()

/** The holidays of a Gregorian year as the office knows them. */
export const holidaysOf = cached(async (db, year: number): Promise<HolidayEntry[]> => {
  const shipped = shippedHolidays().filter(({day}) => yearOf(day) === year)
  return holidayEntries(shipped, await officeHolidays(db, year))
})

/** The Gregorian years with a table, shipped or the office's own. */
export const holidayYears = cached(async (db): Promise<number[]> => {
  const own = await db.selectFrom('holidayYear').select('year').distinct().execute()
  return [...new Set([...shippedYears(), ...own.map(({year}) => year)])].sort()
})

/** @throws a duplicate error when somebody else has changed one of these days meanwhile */
export const addChanges = (db: Writer, rows: HolidayChangeTable[]) =>
  db.insertInto('holidayChange').values(rows).execute()

export const addYear = (
  db: Writer,
  row: {id: string; year: number} & Omit<HolidayChangeTable, 'day' | 'verb' | 'name' | 'version'>,
) => db.insertInto('holidayYear').values(row).execute()

/** Rows are only ever added, so two tables with equally many rows and the same last one are equal. */
const stampOf = cachedQuery((db: Reader) =>
  db
    .selectFrom('holidayChange')
    .select((select) => [select.fn.countAll<number | string>().as('changes'), select.fn.max('id').as('latest')])
    .select(sql<string | null>`(select max(id) from holiday_year)`.as('year')),
)

/** Not `cached`, because transactions ask for the calendar in loops. The stamp reads both its tables. */
const cache = new WeakMap<object, {stamp: string; calendar: Calendar}>()

/** The office's calendar. One small query each time; the calendar is rebuilt only after a change. */
export async function holidayCalendar(db: Reader): Promise<Calendar> {
  const stamp = JSON.stringify(await stampOf(db, {}))
  // a database and all its transactions share one adapter
  const key = db.getExecutor().adapter
  const known = cache.get(key)
  if (known?.stamp === stamp) return known.calendar
  const rows = holidayEntries(shippedHolidays(), await officeHolidays(db))
  const days = rows.filter(({removed}) => !removed).map(({day, nameTh}) => ({day, name: nameTh}))
  const calendar = calendarOf(days, await holidayYears(db))
  cache.set(key, {stamp, calendar})
  return calendar
}
