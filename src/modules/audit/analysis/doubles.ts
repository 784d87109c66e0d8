// Tests for what may have been paid twice. Reversals and empty rows are no payments, so only amounts above zero count.
import {type Book, differ, groups, type LedgerTest, purchases, runs, type Skip, transactions} from './book.ts'

export const isPaid =
  ({amount}: Book) =>
  (line: number): boolean =>
    amount[line]! > 0

export const unpaid = ({amount}: Book): Skip[] => [{reason: 'notPositive', applies: (line) => amount[line]! <= 0}]

/** Payments of the same amount to the same party, each at most `days` after the one before it. */
async function samePayments(book: Book, days: number) {
  const {party, amount, day} = book
  const lines = await book.sorted([party, amount, day], isPaid(book))
  return runs(lines, (a, b) => party[a] === party[b] && amount[a] === amount[b] && day[b]! - day[a]! <= days)
}

export const doubles: LedgerTest = {
  kinds: transactions,
  reads: ['party', 'amount', 'day'],
  skips: unpaid,
  find: async (book) => groups(await samePayments(book, 0)),
}

export const nearDoubles: LedgerTest = {
  kinds: transactions,
  reads: ['party', 'amount', 'day'],
  skips: unpaid,
  defaults: () => ({days: 7}),
  find: async (book, {days}) => groups((await samePayments(book, days)).filter((lines) => differ(lines, book.day))),
}

export const nearAmounts: LedgerTest = {
  kinds: transactions,
  reads: ['party', 'amount', 'day'],
  skips: unpaid,
  defaults: () => ({percent: 1}),
  async find(book, {percent}) {
    const {party, amount, day} = book
    const isNear = (a: number, b: number) => (amount[b]! - amount[a]!) * 100 <= amount[b]! * percent
    const lines = await book.sorted([party, day, amount], isPaid(book))
    const near = runs(lines, (a, b) => party[a] === party[b] && day[a] === day[b] && isNear(a, b))
    return groups(near.filter((found) => differ(found, amount)))
  },
}

export const sameReference: LedgerTest = {
  kinds: purchases,
  reads: ['party', 'reference', 'amount'],
  skips: unpaid,
  async find(book) {
    const {party, reference} = book
    const lines = await book.sorted([party, reference], isPaid(book))
    return groups(runs(lines, (a, b) => party[a] === party[b] && reference[a] === reference[b]))
  },
}

export const otherParty: LedgerTest = {
  kinds: purchases,
  reads: ['party', 'reference', 'amount'],
  skips: unpaid,
  async find(book) {
    const {party, reference, amount} = book
    const lines = await book.sorted([reference, amount], isPaid(book))
    const same = runs(lines, (a, b) => reference[a] === reference[b] && amount[a] === amount[b])
    return groups(same.filter((found) => differ(found, party)))
  },
}
