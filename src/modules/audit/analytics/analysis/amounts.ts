// Ledger tests that examine the amounts of rows.
import {type Book, isRare, type LedgerTest, purchases, rowsWhere, runs, transactions} from './book.ts'
import {isPaid, unpaid} from './doubles.ts'

const amountsWhere = (book: Book, is: (amount: number) => boolean) => ({
  hits: rowsWhere(book, (line) => is(book.amount[line]!)),
})

export const roundSums: LedgerTest = {
  kinds: transactions,
  reads: ['amount'],
  defaults: () => ({unit: 10_000_00}),
  find: (book, {unit}) => amountsWhere(book, (amount) => amount > 0 && amount % unit === 0),
}

/** Flags amounts just under the procurement limit, including amounts equal to the limit. */
export const underLimit: LedgerTest = {
  kinds: purchases,
  reads: ['amount'],
  defaults: ({limit}) => ({limit, percent: 5}),
  find: (book, {limit, percent}) =>
    amountsWhere(book, (amount) => amount <= limit && (limit - amount) * 100 <= limit * percent),
}

export const notPositive: LedgerTest = {
  // Voucher ledgers are excluded, because half of their rows are credits.
  kinds: transactions.filter((kind) => kind !== 'vouchers'),
  reads: ['amount'],
  find: (book) => amountsWhere(book, (amount) => amount <= 0),
}

/** The minimum number of payments to a party needed to establish a typical amount. */
const fewestForUsual = 5

export const unusual: LedgerTest = {
  kinds: transactions,
  reads: ['party', 'amount'],
  defaults: () => ({times: 10}),
  skips: (book) => [
    ...unpaid(book),
    {reason: 'fewOfParty', applies: isRare(book, book.party, fewestForUsual, isPaid(book))},
  ],
  async find(book, {times}) {
    const {party, amount} = book
    const parties = runs(
      await book.sorted([party, amount], isPaid(book)),
      (a, b) => party[a] === party[b],
      fewestForUsual,
    )
    return {
      hits: parties.flatMap(function* (lines) {
        const median = amount[lines[(lines.length - 1) >> 1]!]!
        for (const line of lines) if (amount[line]! > median * times) yield {lines: [line], note: {median}}
      }),
    }
  },
}

export const oneTime: LedgerTest = {
  kinds: purchases,
  reads: ['party', 'amount'],
  defaults: () => ({least: 100_000_00}),
  async find(book, {least}) {
    const {party, amount} = book
    const parties = runs(await book.sorted([party], isPaid(book)), (a, b) => party[a] === party[b], 1)
    const once = parties.filter((lines) => lines.length === 1 && amount[lines[0]!]! >= least)
    return {hits: once.map((lines) => ({lines}))}
  },
}
