// Ledger tests that examine the dates of rows.
import {dayFrom, dayNumber, weekdayOfNumber} from '#thai'
import {statuses} from '../ledger/procurement.ts'
import {type Book, countWhere, type LedgerTest, partsOf, remarkOn, rowsWhere, transactions} from './book.ts'

export const outsidePeriod: LedgerTest = {
  kinds: transactions,
  reads: ['day'],
  defaults: ({from, to}) => ({from, to}),
  find(book, {from, to}) {
    const first = dayNumber(from)
    const last = dayNumber(to)
    return {hits: rowsWhere(book, (line) => book.day[line]! < first || book.day[line]! > last)}
  },
}

export const weekends: LedgerTest = {
  kinds: transactions,
  reads: ['day'],
  find(book) {
    const weekday = (line: number) => weekdayOfNumber(book.day[line]!)
    return {
      hits: rowsWhere(
        book,
        (line) => weekday(line) % 6 === 0,
        (line) => ({weekday: weekday(line)}),
      ),
    }
  },
}

function isOutsideYears({day}: Book, years: readonly number[]) {
  const spans = years.map((year) => ({first: dayNumber(dayFrom(year, 1, 1)), last: dayNumber(dayFrom(year, 12, 31))}))
  return (line: number) =>
    !Number.isNaN(day[line]) && spans.every(({first, last}) => day[line]! < first || day[line]! > last)
}

export const holidays: LedgerTest = {
  kinds: transactions,
  reads: ['day'],
  defaults: ({holidays, years}) => ({holidays, years}),
  skips: (book, {years}) => [{reason: 'noHolidays', applies: isOutsideYears(book, years)}],
  find(book, terms) {
    const names = new Map(Object.entries(terms.holidays).map(([day, name]) => [dayNumber(day), name]))
    const rows = countWhere(book, isOutsideYears(book, terms.years))
    return {
      hits: rowsWhere(
        book,
        (line) => names.has(book.day[line]!),
        (line) => ({name: names.get(book.day[line]!) ?? ''}),
      ),
      said: remarkOn('noHolidays', rows),
    }
  },
}

export const paidLate: LedgerTest = {
  kinds: ['payments'],
  reads: ['day', 'dueOn'],
  defaults: () => ({days: 0}),
  find(book, {days}) {
    const late = (line: number) => book.day[line]! - book.dueOn[line]!
    return {
      hits: rowsWhere(
        book,
        (line) => late(line) > days,
        (line) => ({count: late(line)}),
      ),
    }
  },
}

/** The upper limit in days of each ageing band. The oldest band has no limit. */
export const ages = [0, 30, 60, 90, 180, 365] as const

export const ageing: LedgerTest = {
  kinds: ['advances', 'contracts'],
  reads: ['since', 'amount'],
  consults: ['status'],
  defaults: ({asOf}) => ({asOf, days: 30}),
  find(book, {asOf, days}) {
    const last = dayNumber(asOf)
    const isOver = (line: number) => book.status[line] === statuses.ended || book.status[line] === statuses.cancelled
    const ageOf = (line: number) => (book.amount[line]! > 0 && !isOver(line) ? last - book.since[line]! : Number.NaN)
    const partOf = (age: number) => (Number.isNaN(age) ? -1 : ages.findLastIndex((most) => age > most) + 1)
    return {
      hits: rowsWhere(
        book,
        (line) => ageOf(line) > days,
        (line) => ({count: ageOf(line)}),
      ),
      parts: partsOf(book, ages.length + 1, (line) => partOf(ageOf(line))),
      said: [
        ...remarkOn('ended', countWhere(book, isOver)),
        ...remarkOn(
          'noStatus',
          countWhere(book, (line) => Number.isNaN(book.status[line])),
        ),
      ],
    }
  },
}
