// Ledger tests that examine document numbers.
import type {Hit} from './analysis.ts'
import {
  agree,
  type Book,
  differ,
  groups,
  isRare,
  type LedgerTest,
  remarkOn,
  repeats,
  runsOfBuyer,
  transactions,
} from './book.ts'

/** Groups the rows that share a document number within one office. */
async function repeated(book: Book) {
  const {office, number} = book
  return runsOfBuyer(book, await book.sorted([office, number]), (a, b) => number[a] === number[b])
}

/** Yields a hit for each pair of consecutive rows in a number series for which `by` returns more than zero. */
function* neighbours({series}: Book, lines: Int32Array, by: (before: number, line: number) => number): Generator<Hit> {
  for (let place = 1; place < lines.length; place++) {
    const before = lines[place - 1]!
    const line = lines[place]!
    const count = series[before] === series[line] ? by(before, line) : 0
    if (count > 0) yield {lines: [before, line], note: {count}}
  }
}

export const gaps: LedgerTest = {
  kinds: transactions,
  reads: ['series', 'serial'],
  consults: ['office'],
  defaults: () => ({longest: 100}),
  skips: (book) => [{reason: 'aloneInSeries', applies: isRare(book, book.series, 2)}],
  unsummed: true,
  async find(book, {longest}) {
    const {series, serial} = book
    const lines = await book.sorted([series, serial])
    const missing = (a: number, b: number) => serial[b]! - serial[a]! - 1
    const counts = {series: Math.min(lines.length, 1), jumps: 0, missing: 0}
    for (let place = 1; place < lines.length; place++) {
      const between = missing(lines[place - 1]!, lines[place]!)
      if (series[lines[place - 1]!] !== series[lines[place]!]) counts.series += 1
      else if (between > longest) counts.jumps += 1
      else if (between > 0) counts.missing += between
    }
    return {
      hits: neighbours(book, lines, (a, b) => (missing(a, b) > longest ? 0 : missing(a, b))),
      said: [
        {key: 'analysis.remark.missing', values: {missing: counts.missing, series: counts.series}},
        ...remarkOn('jumps', counts.jumps),
        ...remarkOn('noSeries', book.count - lines.length),
      ],
    }
  },
}

export const repeatedNumbers: LedgerTest = {
  kinds: transactions.filter((kind) => kind !== 'vouchers'),
  reads: ['number'],
  consults: ['party', 'day', 'amount', 'office'],
  async find(book) {
    const {party, day, amount} = book
    const areItems = (lines: Int32Array) =>
      agree(lines, party) && agree(lines, day) && !repeats(lines, (line) => amount[line]!)
    const documents = (await repeated(book)).reduce((count, lines) => count + Number(areItems(lines)), 0)
    return {
      ...groups((await repeated(book)).filter((lines) => !areItems(lines))),
      said: remarkOn('itemised', documents),
    }
  },
}

/**
 * Flags voucher numbers used on more than one date. A repeat on the same date is normal, because a voucher has one row
 * per account.
 */
export const reusedNumbers: LedgerTest = {
  kinds: ['vouchers'],
  reads: ['number', 'day'],
  consults: ['office'],
  find: async (book) => groups((await repeated(book)).filter((lines) => differ(lines, book.day))),
}

export const outOfOrder: LedgerTest = {
  kinds: transactions,
  reads: ['series', 'serial', 'day'],
  consults: ['office'],
  defaults: () => ({days: 7}),
  skips: (book) => [
    {reason: 'aloneInSeries', applies: isRare(book, book.series, 2, (line) => !Number.isNaN(book.day[line]))},
  ],
  unsummed: true,
  async find(book, {days}) {
    const {series, serial, day} = book
    const earlier = (a: number, b: number) => (day[a]! - day[b]! > days ? day[a]! - day[b]! : 0)
    return {hits: neighbours(book, await book.sorted([series, serial, day]), earlier)}
  },
}
