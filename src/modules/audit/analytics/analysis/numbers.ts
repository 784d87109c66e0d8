// Ledger tests that examine document numbers.
import type {LedgerHit} from './analysis.ts'
import {
  buildSkippedRowsRemark,
  createRareKeyPredicate,
  flagRowGroups,
  groupAdjacentLinesByBuyer,
  haveDifferentValues,
  haveDuplicateValue,
  haveSameValue,
  type LedgerTest,
  type NumericLedger,
  transactionLedgerKinds,
} from './book.ts'

/** Groups the rows that share a document number within one office. */
async function groupRepeatedNumbers(book: NumericLedger) {
  const {office, number} = book
  return groupAdjacentLinesByBuyer(book, await book.sorted([office, number]), (a, b) => number[a] === number[b])
}

/**
 * Compares each ledger row in `lines` with the previous one, if their document numbers belong to the same series. The
 * pair is flagged if `by` returns more than zero, such as the count of missing numbers between them.
 */
function* flagConsecutivePairs(
  {series}: NumericLedger,
  lines: Int32Array,
  by: (before: number, line: number) => number,
): Generator<LedgerHit> {
  for (let place = 1; place < lines.length; place++) {
    const before = lines[place - 1]!
    const line = lines[place]!
    const count = series[before] === series[line] ? by(before, line) : 0
    if (count > 0) yield {lines: [before, line], note: {count}}
  }
}

export const numberGapsTest: LedgerTest = {
  kinds: transactionLedgerKinds,
  reads: ['series', 'serial'],
  consults: ['office'],
  defaults: () => ({longest: 100}),
  skips: (book) => [{reason: 'aloneInSeries', applies: createRareKeyPredicate(book, book.series, 2)}],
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
      hits: flagConsecutivePairs(book, lines, (a, b) => (missing(a, b) > longest ? 0 : missing(a, b))),
      said: [
        {key: 'analysis.remark.missing', values: {missing: counts.missing, series: counts.series}},
        ...buildSkippedRowsRemark('jumps', counts.jumps),
        ...buildSkippedRowsRemark('noSeries', book.count - lines.length),
      ],
    }
  },
}

export const repeatedNumbersTest: LedgerTest = {
  kinds: transactionLedgerKinds.filter((kind) => kind !== 'vouchers'),
  reads: ['number'],
  consults: ['party', 'day', 'amount', 'office'],
  async find(book) {
    const {party, day, amount} = book
    const areItems = (lines: Int32Array) =>
      haveSameValue(lines, party) && haveSameValue(lines, day) && !haveDuplicateValue(lines, (line) => amount[line]!)
    const documents = (await groupRepeatedNumbers(book)).reduce((count, lines) => count + Number(areItems(lines)), 0)
    return {
      ...flagRowGroups((await groupRepeatedNumbers(book)).filter((lines) => !areItems(lines))),
      said: buildSkippedRowsRemark('itemised', documents),
    }
  },
}

/**
 * Flags voucher numbers used on more than one date. A repeat on the same date is normal, because a voucher has one row
 * per account.
 */
export const reusedNumbersTest: LedgerTest = {
  kinds: ['vouchers'],
  reads: ['number', 'day'],
  consults: ['office'],
  find: async (book) =>
    flagRowGroups((await groupRepeatedNumbers(book)).filter((lines) => haveDifferentValues(lines, book.day))),
}

export const outOfOrderNumbersTest: LedgerTest = {
  kinds: transactionLedgerKinds,
  reads: ['series', 'serial', 'day'],
  consults: ['office'],
  defaults: () => ({days: 7}),
  skips: (book) => [
    {
      reason: 'aloneInSeries',
      applies: createRareKeyPredicate(book, book.series, 2, (line) => !Number.isNaN(book.day[line])),
    },
  ],
  unsummed: true,
  async find(book, {days}) {
    const {series, serial, day} = book
    const earlier = (a: number, b: number) => (day[a]! - day[b]! > days ? day[a]! - day[b]! : 0)
    return {hits: flagConsecutivePairs(book, await book.sorted([series, serial, day]), earlier)}
  },
}
