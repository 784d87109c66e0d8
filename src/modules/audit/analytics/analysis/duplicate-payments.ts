// Ledger tests for possible duplicate payments. Only positive amounts count, because reversals and empty rows are not
// payments.
import type {LedgerHit} from './analysis.ts'
import {
  flagRowGroups,
  groupAdjacentLines,
  groupAdjacentLinesByBuyer,
  haveDifferentValues,
  haveDuplicateValue,
  haveSameValue,
  type LedgerTest,
  type NumericLedger,
  purchaseLedgerKinds,
  type RowSkipRule,
  transactionLedgerKinds,
} from './book.ts'

export const hasPositiveAmount =
  ({amount}: NumericLedger) =>
  (line: number): boolean =>
    amount[line]! > 0

export const skipNonPositiveAmounts = ({amount}: NumericLedger): RowSkipRule[] => [
  {reason: 'notPositive', applies: (line) => amount[line]! <= 0},
]

/** Payments of the same amount to the same party, each at most `days` after the one before it. */
async function samePayments(book: NumericLedger, days: number) {
  const {party, amount, day} = book
  const lines = await book.sorted([book.office, party, amount, day], hasPositiveAmount(book))
  return groupAdjacentLinesByBuyer(
    book,
    lines,
    (a, b) => party[a] === party[b] && amount[a] === amount[b] && day[b]! - day[a]! <= days,
  )
}

const numbering = ['number', 'series', 'serial', 'office'] as const

/** Returns whether the rows are different lines of one document, such as `60084053 - 1` and `60084053 - 2`. */
const areLinesOfOneDocument = ({number, series, serial}: NumericLedger, lines: Int32Array): boolean =>
  haveSameValue(lines, serial) && haveSameValue(lines, series) && !haveDuplicateValue(lines, (line) => number[line]!)

/** The levels of similarity between payments, from most to least likely to be a duplicate. */
const likenesses = ['copy', 'sameInvoice', 'unknown', 'otherInvoices', 'lines'] as const

/** Classifies a group of payments by its two most similar rows. */
function classifySimilarity(book: NumericLedger, lines: Int32Array): (typeof likenesses)[number] {
  const {number, reference, count} = book
  const both = (line: number) => (number[line] || 0) * (count + 1) + (reference[line] || 0) || Number.NaN
  if (haveDuplicateValue(lines, both)) return 'copy'
  if (haveDuplicateValue(lines, (line) => reference[line]!)) return 'sameInvoice'
  if (areLinesOfOneDocument(book, lines)) return 'lines'
  return lines.every((line) => reference[line]! > 0) ? 'otherInvoices' : 'unknown'
}

function buildGradedHit(book: NumericLedger, lines: Int32Array): LedgerHit {
  const likeness = classifySimilarity(book, lines)
  return {lines, grade: likenesses.indexOf(likeness), ...(likeness !== 'unknown' && {note: {likeness}})}
}

export const duplicatePaymentsTest: LedgerTest = {
  kinds: transactionLedgerKinds,
  reads: ['party', 'amount', 'day'],
  skips: skipNonPositiveAmounts,
  consults: [...numbering, 'reference'],
  find: async (book) => ({hits: (await samePayments(book, 0)).map((lines) => buildGradedHit(book, lines))}),
}

export const nearDuplicatePaymentsTest: LedgerTest = {
  kinds: transactionLedgerKinds,
  reads: ['party', 'amount', 'day'],
  skips: skipNonPositiveAmounts,
  defaults: () => ({days: 7}),
  consults: [...numbering, 'reference'],
  find: async (book, {days}) => ({
    hits: (await samePayments(book, days))
      .filter((lines) => haveDifferentValues(lines, book.day))
      .map((lines) => buildGradedHit(book, lines)),
  }),
}

export const similarAmountsTest: LedgerTest = {
  kinds: transactionLedgerKinds,
  reads: ['party', 'amount', 'day'],
  skips: skipNonPositiveAmounts,
  defaults: () => ({percent: 1}),
  consults: numbering,
  async find(book, {percent}) {
    const {party, amount, day} = book
    const isNear = (a: number, b: number) => (amount[b]! - amount[a]!) * 100 <= amount[b]! * percent
    const lines = await book.sorted([book.office, party, day, amount], hasPositiveAmount(book))
    const near = groupAdjacentLinesByBuyer(
      book,
      lines,
      (a, b) => party[a] === party[b] && day[a] === day[b] && isNear(a, b),
    )
    return flagRowGroups(
      near.filter((found) => haveDifferentValues(found, amount) && !areLinesOfOneDocument(book, found)),
    )
  },
}

/**
 * Returns whether ledger rows with the same reference are different contracts, and so not duplicates. For contracts,
 * the reference identifies a project instead of an invoice, and one project may have several contracts.
 */
const areSeparateContracts = ({project, number}: NumericLedger, lines: Int32Array): boolean =>
  project.length > 0 &&
  (!haveDuplicateValue(lines, (line) => project[line]!) ||
    (lines.every((line) => number[line]! > 0) && !haveDuplicateValue(lines, (line) => number[line]!)))

/**
 * Flags payments to one party with the same reference. It compares across offices, because two offices may have paid
 * the same invoice.
 */
export const sameReferenceTest: LedgerTest = {
  kinds: purchaseLedgerKinds,
  reads: ['party', 'reference', 'amount'],
  skips: skipNonPositiveAmounts,
  consults: [...numbering, 'project'],
  async find(book) {
    const {party, reference} = book
    const lines = await book.sorted([party, reference], hasPositiveAmount(book))
    const same = groupAdjacentLines(lines, (a, b) => party[a] === party[b] && reference[a] === reference[b])
    return flagRowGroups(
      same.filter((found) => !areLinesOfOneDocument(book, found) && !areSeparateContracts(book, found)),
    )
  },
}

export const sameReferenceDifferentPayeeTest: LedgerTest = {
  kinds: purchaseLedgerKinds,
  reads: ['party', 'reference', 'amount'],
  skips: skipNonPositiveAmounts,
  consults: ['number', 'project'],
  async find(book) {
    const {party, reference, amount} = book
    const lines = await book.sorted([reference, amount], hasPositiveAmount(book))
    const same = groupAdjacentLines(lines, (a, b) => reference[a] === reference[b] && amount[a] === amount[b])
    return flagRowGroups(
      same.filter((found) => haveDifferentValues(found, party) && !areSeparateContracts(book, found)),
    )
  },
}
