// Ledger tests that examine the amounts of rows.
import {
  createRareKeyPredicate,
  flagRowsWhere,
  groupAdjacentLines,
  type LedgerTest,
  type NumericLedger,
  purchaseLedgerKinds,
  transactionLedgerKinds,
} from './book.ts'
import {hasPositiveAmount, skipNonPositiveAmounts} from './duplicate-payments.ts'

const amountsWhere = (book: NumericLedger, is: (amount: number) => boolean) => ({
  hits: flagRowsWhere(book, (line) => is(book.amount[line]!)),
})

export const roundAmountsTest: LedgerTest = {
  kinds: transactionLedgerKinds,
  reads: ['amount'],
  defaults: () => ({unit: 10_000_00}),
  find: (book, {unit}) => amountsWhere(book, (amount) => amount > 0 && amount % unit === 0),
}

/** Flags amounts just under the procurement limit, including amounts equal to the limit. */
export const justUnderProcurementLimitTest: LedgerTest = {
  kinds: purchaseLedgerKinds,
  reads: ['amount'],
  defaults: ({limit}) => ({limit, percent: 5}),
  find: (book, {limit, percent}) =>
    amountsWhere(book, (amount) => amount <= limit && (limit - amount) * 100 <= limit * percent),
}

export const nonPositiveAmountTest: LedgerTest = {
  // This test for zero or negative amounts does not apply to voucher ledgers. Half of their rows are credits, which
  // would all be flagged.
  kinds: transactionLedgerKinds.filter((kind) => kind !== 'vouchers'),
  reads: ['amount'],
  find: (book) => amountsWhere(book, (amount) => amount <= 0),
}

/** The minimum number of payments to a party needed to establish a typical amount. */
const minPaymentsPerParty = 5

export const unusualAmountTest: LedgerTest = {
  kinds: transactionLedgerKinds,
  reads: ['party', 'amount'],
  defaults: () => ({times: 10}),
  skips: (book) => [
    ...skipNonPositiveAmounts(book),
    {
      reason: 'fewOfParty',
      applies: createRareKeyPredicate(book, book.party, minPaymentsPerParty, hasPositiveAmount(book)),
    },
  ],
  async find(book, {times}) {
    const {party, amount} = book
    const parties = groupAdjacentLines(
      await book.sorted([party, amount], hasPositiveAmount(book)),
      (a, b) => party[a] === party[b],
      minPaymentsPerParty,
    )
    return {
      hits: parties.flatMap(function* (lines) {
        const median = amount[lines[(lines.length - 1) >> 1]!]!
        for (const line of lines) if (amount[line]! > median * times) yield {lines: [line], note: {median}}
      }),
    }
  },
}

export const oneTimePayeeTest: LedgerTest = {
  kinds: purchaseLedgerKinds,
  reads: ['party', 'amount'],
  defaults: () => ({least: 100_000_00}),
  async find(book, {least}) {
    const {party, amount} = book
    const parties = groupAdjacentLines(
      await book.sorted([party], hasPositiveAmount(book)),
      (a, b) => party[a] === party[b],
      1,
    )
    const once = parties.filter((lines) => lines.length === 1 && amount[lines[0]!]! >= least)
    return {hits: once.map((lines) => ({lines}))}
  },
}
