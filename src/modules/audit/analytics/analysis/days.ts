// Ledger tests that examine the dates of rows.
import {dayFromParts, toEpochDayNumber, weekdayFromDayNumber} from '#thai'
import {contractStatusCodes} from '../ledger/procurement.ts'
import {
  buildLedgerBreakdown,
  buildSkippedRowsRemark,
  countLedgerRowsWhere,
  flagRowsWhere,
  type LedgerTest,
  type NumericLedger,
  transactionLedgerKinds,
} from './book.ts'

export const outsidePeriodTest: LedgerTest = {
  kinds: transactionLedgerKinds,
  reads: ['day'],
  defaults: ({from, to}) => ({from, to}),
  find(book, {from, to}) {
    const first = toEpochDayNumber(from)
    const last = toEpochDayNumber(to)
    return {hits: flagRowsWhere(book, (line) => book.day[line]! < first || book.day[line]! > last)}
  },
}

export const weekendDatesTest: LedgerTest = {
  kinds: transactionLedgerKinds,
  reads: ['day'],
  find(book) {
    const weekday = (line: number) => weekdayFromDayNumber(book.day[line]!)
    return {
      hits: flagRowsWhere(
        book,
        (line) => weekday(line) % 6 === 0,
        (line) => ({weekday: weekday(line)}),
      ),
    }
  },
}

function isOutsideYears({day}: NumericLedger, years: readonly number[]) {
  const spans = years.map((year) => ({
    first: toEpochDayNumber(dayFromParts(year, 1, 1)),
    last: toEpochDayNumber(dayFromParts(year, 12, 31)),
  }))
  return (line: number) =>
    !Number.isNaN(day[line]) && spans.every(({first, last}) => day[line]! < first || day[line]! > last)
}

export const holidayDatesTest: LedgerTest = {
  kinds: transactionLedgerKinds,
  reads: ['day'],
  defaults: ({holidays, years}) => ({holidays, years}),
  skips: (book, {years}) => [{reason: 'noHolidays', applies: isOutsideYears(book, years)}],
  find(book, terms) {
    const names = new Map(Object.entries(terms.holidays).map(([day, name]) => [toEpochDayNumber(day), name]))
    const rows = countLedgerRowsWhere(book, isOutsideYears(book, terms.years))
    return {
      hits: flagRowsWhere(
        book,
        (line) => names.has(book.day[line]!),
        (line) => ({name: names.get(book.day[line]!) ?? ''}),
      ),
      said: buildSkippedRowsRemark('noHolidays', rows),
    }
  },
}

export const latePaymentTest: LedgerTest = {
  kinds: ['payments'],
  reads: ['day', 'dueOn'],
  defaults: () => ({days: 0}),
  find(book, {days}) {
    const late = (line: number) => book.day[line]! - book.dueOn[line]!
    return {
      hits: flagRowsWhere(
        book,
        (line) => late(line) > days,
        (line) => ({count: late(line)}),
      ),
    }
  },
}

/** The upper limit in days of each ageing band. The oldest band has no limit. */
export const ageingBandLimits = [0, 30, 60, 90, 180, 365] as const

export const ageingTest: LedgerTest = {
  kinds: ['advances', 'contracts'],
  reads: ['since', 'amount'],
  consults: ['status'],
  defaults: ({asOf}) => ({asOf, days: 30}),
  find(book, {asOf, days}) {
    const last = toEpochDayNumber(asOf)
    const isOver = (line: number) =>
      book.status[line] === contractStatusCodes.ended || book.status[line] === contractStatusCodes.cancelled
    const ageOf = (line: number) => (book.amount[line]! > 0 && !isOver(line) ? last - book.since[line]! : Number.NaN)
    const partOf = (age: number) => (Number.isNaN(age) ? -1 : ageingBandLimits.findLastIndex((most) => age > most) + 1)
    return {
      hits: flagRowsWhere(
        book,
        (line) => ageOf(line) > days,
        (line) => ({count: ageOf(line)}),
      ),
      parts: buildLedgerBreakdown(book, ageingBandLimits.length + 1, (line) => partOf(ageOf(line))),
      said: [
        ...buildSkippedRowsRemark('ended', countLedgerRowsWhere(book, isOver)),
        ...buildSkippedRowsRemark(
          'noStatus',
          countLedgerRowsWhere(book, (line) => Number.isNaN(book.status[line])),
        ),
      ],
    }
  },
}
