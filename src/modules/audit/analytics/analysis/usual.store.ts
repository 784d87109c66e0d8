// What the parameters of tests begin with.
import type {Reader} from '#core'
import {holidayCalendar, readSetting} from '#services/settings'
import {addDays, type Day, dayFrom, fiscalYearEnd, fiscalYearOf, fiscalYearStart, yearOf} from '#thai'
import {rowsAt} from '../ledger/ledger.store.ts'
import type {LedgerTable} from '../ledger/tables.ts'
import type {Usual} from './book.ts'

export async function usualFor(db: Reader, ledger: LedgerTable, today: Day): Promise<Usual> {
  const year = fiscalYearOf((await middleDay(db, ledger)) ?? today)
  return {
    limit: (await readSetting(db, 'audit.procurementLimit', today)) * 100,
    from: fiscalYearStart(year),
    to: fiscalYearEnd(year),
    asOf: ledger.confirmedOn ?? today,
    ...(await holidaysWithin(db, ledger.firstDay ?? today, ledger.lastDay ?? today)),
  }
}

const probes = 51

/** The median day of rows spread over the file, which a few mistyped days do not move. */
async function middleDay(db: Reader, {id, rowCount}: LedgerTable): Promise<Day | undefined> {
  const lines = Array.from({length: probes}, (_, step) => Math.floor((step * (rowCount ?? 0)) / probes) + 1)
  const days = (await rowsAt(db, id, lines)).flatMap(({day}) => day ?? []).sort()
  return days[days.length >> 1]
}

async function holidaysWithin(db: Reader, first: Day, last: Day): Promise<Pick<Usual, 'holidays' | 'years'>> {
  const calendar = await holidayCalendar(db)
  const all = Array.from({length: yearOf(last) - yearOf(first) + 1}, (_, step) => yearOf(first) + step)
  const years = all.filter((year) => calendar.covers(dayFrom(year, 1, 1)))
  const holidays: Usual['holidays'] = {}
  for (const year of years)
    for (let day = dayFrom(year, 1, 1); yearOf(day) === year; day = addDays(day, 1)) {
      const name = calendar.holiday(day)
      if (name !== null) holidays[day] = name
    }
  return {holidays, years}
}
