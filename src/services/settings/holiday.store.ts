// The office's changes to the holidays, and the calendar with which deadlines are counted.
import {sql} from 'kysely'
import {cached, cachedQuery, type Reader, type Writer} from '#core'
import {
  buildHolidayCalendar,
  type Calendar,
  type Day,
  listBuiltInHolidays,
  listBuiltInHolidayYears,
  yearOf,
} from '#thai'
import {type HolidayEntry, mergeHolidayChanges, type OfficeHolidays} from './holiday.ts'
import type {HolidayChangeTable} from './tables.ts'

/** Loads the office's holiday changes for one Gregorian year, or for all years. */
export async function loadOfficeHolidayChanges(db: Reader, year?: number): Promise<OfficeHolidays> {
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
export const listHolidayChanges = (db: Reader, day: Day): Promise<HolidayChangeTable[]> =>
  db.selectFrom('holidayChange').selectAll().where('day', '=', day).orderBy('version', 'desc').execute()

/** Lists the holidays of a Gregorian year, with the office's changes applied. */
export const listYearHolidays = cached(async (db, year: number): Promise<HolidayEntry[]> => {
  const shipped = listBuiltInHolidays().filter(({day}) => yearOf(day) === year)
  return mergeHolidayChanges(shipped, await loadOfficeHolidayChanges(db, year))
})

/** Lists the Gregorian years that have a holiday table, either built in or entered by the office. */
export const holidayYears = cached(async (db): Promise<number[]> => {
  const own = await db.selectFrom('holidayYear').select('year').distinct().execute()
  return [...new Set([...listBuiltInHolidayYears(), ...own.map(({year}) => year)])].sort()
})

/**
 * Inserts holiday changes.
 * @throws a duplicate error if someone else has changed one of these dates in the meantime
 */
export const insertHolidayChanges = (db: Writer, rows: HolidayChangeTable[]) =>
  db.insertInto('holidayChange').values(rows).execute()

export const insertHolidayYear = (
  db: Writer,
  row: {id: string; year: number} & Omit<HolidayChangeTable, 'day' | 'verb' | 'name' | 'version'>,
) => db.insertInto('holidayYear').values(row).execute()

/**
 * Reads a version stamp of the holiday tables. Rows are only ever added, so the row count and the latest ids identify
 * the content.
 */
const readHolidayStamp = cachedQuery((db: Reader) =>
  db
    .selectFrom('holidayChange')
    .select((select) => [select.fn.countAll<number | string>().as('changes'), select.fn.max('id').as('latest')])
    .select(sql<string | null>`(select max(id) from holiday_year)`.as('year')),
)

/**
 * Caches the holiday calendar of each database until either holiday table changes. The general `cached` function is not
 * used, because this cache must also serve transactions, which request the calendar in loops.
 */
const cache = new WeakMap<object, {stamp: string; calendar: Calendar}>()

/** The office's calendar. One small query each time; the calendar is rebuilt only after a change. */
export async function holidayCalendar(db: Reader): Promise<Calendar> {
  const stamp = JSON.stringify(await readHolidayStamp(db, {}))
  // The adapter is the cache key, because a database and all its transactions share one adapter.
  const key = db.getExecutor().adapter
  const known = cache.get(key)
  if (known?.stamp === stamp) return known.calendar
  const rows = mergeHolidayChanges(listBuiltInHolidays(), await loadOfficeHolidayChanges(db))
  const days = rows.filter(({removed}) => !removed).map(({day, nameTh}) => ({day, name: nameTh}))
  const calendar = buildHolidayCalendar(days, await holidayYears(db))
  cache.set(key, {stamp, calendar})
  return calendar
}
