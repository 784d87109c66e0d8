// Ledger tests for possible duplicate payments. Only positive amounts count, because reversals and empty rows are not
// payments.
import type {Hit} from './analysis.ts'
import {
  agree,
  type Book,
  differ,
  groups,
  type LedgerTest,
  purchases,
  repeats,
  runs,
  runsOfBuyer,
  type Skip,
  transactions,
} from './book.ts'

export const isPaid =
  ({amount}: Book) =>
  (line: number): boolean =>
    amount[line]! > 0

export const unpaid = ({amount}: Book): Skip[] => [{reason: 'notPositive', applies: (line) => amount[line]! <= 0}]

/** Payments of the same amount to the same party, each at most `days` after the one before it. */
async function samePayments(book: Book, days: number) {
  const {party, amount, day} = book
  const lines = await book.sorted([book.office, party, amount, day], isPaid(book))
  return runsOfBuyer(
    book,
    lines,
    (a, b) => party[a] === party[b] && amount[a] === amount[b] && day[b]! - day[a]! <= days,
  )
}

const numbering = ['number', 'series', 'serial', 'office'] as const

/** Returns whether the rows are different lines of one document, such as `60084053 - 1` and `60084053 - 2`. */
const areLines = ({number, series, serial}: Book, lines: Int32Array): boolean =>
  agree(lines, serial) && agree(lines, series) && !repeats(lines, (line) => number[line]!)

/** The levels of similarity between payments, from most to least likely to be a duplicate. */
const likenesses = ['copy', 'sameInvoice', 'unknown', 'otherInvoices', 'lines'] as const

/** Classifies a group of payments by its two most similar rows. */
function likenessOf(book: Book, lines: Int32Array): (typeof likenesses)[number] {
  const {number, reference, count} = book
  const both = (line: number) => (number[line] || 0) * (count + 1) + (reference[line] || 0) || Number.NaN
  if (repeats(lines, both)) return 'copy'
  if (repeats(lines, (line) => reference[line]!)) return 'sameInvoice'
  if (areLines(book, lines)) return 'lines'
  return lines.every((line) => reference[line]! > 0) ? 'otherInvoices' : 'unknown'
}

function graded(book: Book, lines: Int32Array): Hit {
  const likeness = likenessOf(book, lines)
  return {lines, grade: likenesses.indexOf(likeness), ...(likeness !== 'unknown' && {note: {likeness}})}
}

export const doubles: LedgerTest = {
  kinds: transactions,
  reads: ['party', 'amount', 'day'],
  skips: unpaid,
  consults: [...numbering, 'reference'],
  find: async (book) => ({hits: (await samePayments(book, 0)).map((lines) => graded(book, lines))}),
}

export const nearDoubles: LedgerTest = {
  kinds: transactions,
  reads: ['party', 'amount', 'day'],
  skips: unpaid,
  defaults: () => ({days: 7}),
  consults: [...numbering, 'reference'],
  find: async (book, {days}) => ({
    hits: (await samePayments(book, days))
      .filter((lines) => differ(lines, book.day))
      .map((lines) => graded(book, lines)),
  }),
}

export const nearAmounts: LedgerTest = {
  kinds: transactions,
  reads: ['party', 'amount', 'day'],
  skips: unpaid,
  defaults: () => ({percent: 1}),
  consults: numbering,
  async find(book, {percent}) {
    const {party, amount, day} = book
    const isNear = (a: number, b: number) => (amount[b]! - amount[a]!) * 100 <= amount[b]! * percent
    const lines = await book.sorted([book.office, party, day, amount], isPaid(book))
    const near = runsOfBuyer(book, lines, (a, b) => party[a] === party[b] && day[a] === day[b] && isNear(a, b))
    return groups(near.filter((found) => differ(found, amount) && !areLines(book, found)))
  },
}

/**
 * Returns whether the rows are separate contracts. A contract's reference is its project, not an invoice, and a project
 * may have several contracts.
 */
const areOwnContracts = ({project, number}: Book, lines: Int32Array): boolean =>
  project.length > 0 &&
  (!repeats(lines, (line) => project[line]!) ||
    (lines.every((line) => number[line]! > 0) && !repeats(lines, (line) => number[line]!)))

/**
 * Flags payments to one party with the same reference. It compares across offices, because two offices may have paid
 * the same invoice.
 */
export const sameReference: LedgerTest = {
  kinds: purchases,
  reads: ['party', 'reference', 'amount'],
  skips: unpaid,
  consults: [...numbering, 'project'],
  async find(book) {
    const {party, reference} = book
    const lines = await book.sorted([party, reference], isPaid(book))
    const same = runs(lines, (a, b) => party[a] === party[b] && reference[a] === reference[b])
    return groups(same.filter((found) => !areLines(book, found) && !areOwnContracts(book, found)))
  },
}

export const otherParty: LedgerTest = {
  kinds: purchases,
  reads: ['party', 'reference', 'amount'],
  skips: unpaid,
  consults: ['number', 'project'],
  async find(book) {
    const {party, reference, amount} = book
    const lines = await book.sorted([reference, amount], isPaid(book))
    const same = runs(lines, (a, b) => reference[a] === reference[b] && amount[a] === amount[b])
    return groups(same.filter((found) => differ(found, party) && !areOwnContracts(book, found)))
  },
}
