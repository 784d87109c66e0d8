// Ledger tests of procurement. All of them ignore cancelled contracts.
import {contractStatusCodes, procurementMethods} from '../ledger/procurement.ts'
import type {AnalysisParameters, LedgerHit} from './analysis.ts'
import {
  buildSkippedRowsRemark,
  countLedgerRowsWhere,
  createRareKeyPredicate,
  groupAdjacentLines,
  groupAdjacentLinesByBuyer,
  haveSameValue,
  type LedgerTest,
  type NumericLedger,
  purchaseLedgerKinds,
} from './book.ts'
import {skipNonPositiveAmounts} from './duplicate-payments.ts'

const isBought = ({amount, status}: NumericLedger, line: number): boolean =>
  amount[line]! > 0 && status[line] !== contractStatusCodes.cancelled

const buildCancelledRemark = (book: NumericLedger) =>
  buildSkippedRowsRemark(
    'cancelled',
    countLedgerRowsWhere(book, (line) => book.status[line] === contractStatusCodes.cancelled),
  )

const sumOf = ({amount}: NumericLedger, lines: Int32Array): number =>
  lines.reduce((sum, line) => sum + amount[line]!, 0)

/**
 * Returns a project's total price: the larger of its stated price and the sum of its rows, because the file may list
 * only some of the project's contracts.
 */
const getProjectPrice = ({projectPrice}: NumericLedger, lines: Int32Array, sum: number): number =>
  Math.max(projectPrice[lines[0]!] || 0, sum)

const projectTestOptions = {
  kinds: ['contracts'],
  consults: ['office', 'project', 'projectPrice', 'status'],
  skips: skipNonPositiveAmounts,
} as const

const createCeilingTest = (column: 'referencePrice' | 'budget'): LedgerTest => ({
  ...projectTestOptions,
  reads: [column, 'amount'],
  async find(book) {
    const {office, project, amount, [column]: ceiling} = book
    const sorted = await book.sorted([office, project, ceiling], (line) => isBought(book, line))
    const projects = groupAdjacentLinesByBuyer(
      book,
      sorted,
      (a, b) => project[a] === project[b] && ceiling[a] === ceiling[b],
      1,
    )
    const hits = projects.flatMap((lines) => {
      const most = ceiling[lines[0]!]!
      // Normally a project's contracts are summed and compared with the ceiling (its budget or reference price). If
      // every contract costs exactly the ceiling, assume that the ceiling is per contract and do not sum them.
      const price = getProjectPrice(
        book,
        lines,
        lines.every((line) => amount[line] === most) ? most : sumOf(book, lines),
      )
      return price > most ? [{lines, note: {price, over: price - most}}] : []
    })
    return {hits, said: buildCancelledRemark(book)}
  },
})

export const aboveReferencePriceTest = createCeilingTest('referencePrice')
export const aboveBudgetTest = createCeilingTest('budget')

export const directPurchaseLimitTest: LedgerTest = {
  ...projectTestOptions,
  reads: ['method', 'amount'],
  defaults: ({limit}) => ({limit}),
  async find(book, {limit}) {
    const {office, project, method} = book
    const sorted = await book.sorted(
      [office, project],
      (line) => isBought(book, line) && method[line] === procurementMethods.direct,
    )
    const hits = groupAdjacentLinesByBuyer(book, sorted, (a, b) => project[a] === project[b], 1).flatMap((lines) => {
      const price = getProjectPrice(book, lines, sumOf(book, lines))
      return price > limit ? [{lines, note: {price, over: price - limit}}] : []
    })
    return {hits, said: buildCancelledRemark(book)}
  },
}

const splitTestColumns = ['office', 'project', 'method', 'status'] as const

const hasDays = ({day}: NumericLedger): boolean => day.some((each) => !Number.isNaN(each))

/**
 * Finds purchases that may have been split into smaller ones to stay under the limit for buying without competition.
 * Purchases that went through competition anyway are ignored, and so are contracts that belong to one project, because
 * splitting those avoids no procedure.
 */
async function findSplitPurchases(
  book: NumericLedger,
  key: 'party' | 'subject',
  terms: AnalysisParameters,
  isDated = true,
) {
  const {office, day, amount, method, project, [key]: same} = book
  const isPiece = (line: number) =>
    amount[line]! >= terms.least &&
    amount[line]! <= terms.limit &&
    isBought(book, line) &&
    method[line] !== procurementMethods.competitive
  const sorted = await book.sorted(isDated ? [office, same, day] : [office, same], isPiece)
  return groupAdjacentLinesByBuyer(book, sorted, (a, b) => same[a] === same[b])
    .flatMap((lines) => findWindowsOverLimit(book, lines, terms))
    .filter(({lines}) => !haveSameValue(lines, project))
}

/**
 * Yields groups of purchases within `days` of each other whose total exceeds the limit. No purchase appears in two
 * groups.
 */
function* findWindowsOverLimit({day, amount}: NumericLedger, lines: Int32Array, {limit, days}: AnalysisParameters) {
  const dayAt = (place: number) => day[lines[place]!] || 0
  for (let start = 0, end = 0, sum = 0; start < lines.length;) {
    while (end < lines.length && dayAt(end) <= dayAt(start) + days) sum += amount[lines[end++]!]!
    if (sum > limit) {
      yield {lines: lines.subarray(start, end), note: {over: sum - limit}}
      ;[start, sum] = [end, 0]
    } else sum -= amount[lines[start++]!]!
  }
}

export const splitPurchasesByPayeeTest: LedgerTest = {
  kinds: purchaseLedgerKinds,
  reads: ['party', 'day', 'amount'],
  consults: splitTestColumns,
  defaults: ({limit}) => ({limit, least: Math.ceil(limit / 10), days: 7}),
  find: async (book, terms) => ({
    hits: await findSplitPurchases(book, 'party', terms),
    said: buildCancelledRemark(book),
  }),
}

/**
 * Flags purchases of the same goods or work that may have been split to stay under a spending limit. If the ledger has
 * no dates, all its purchases are treated as falling in one period.
 */
export const splitPurchasesBySubjectTest: LedgerTest = {
  kinds: ['contracts'],
  reads: ['subject', 'amount'],
  consults: [...splitTestColumns, 'day'],
  defaults: ({limit}) => ({limit, least: Math.ceil(limit / 10), days: 30}),
  skips: (book) => (hasDays(book) ? [{reason: 'day', applies: (line) => Number.isNaN(book.day[line])}] : []),
  find: async (book, terms) => ({
    hits: await findSplitPurchases(book, 'subject', terms, hasDays(book)),
    said: [...buildSkippedRowsRemark('onePeriod', hasDays(book) ? 0 : book.count), ...buildCancelledRemark(book)],
  }),
}

/** The minimum purchases per office for the seller share test. With fewer, every seller has a large share. */
const minPurchasesForShare = 5

const isSale = (book: NumericLedger) => (line: number) => isBought(book, line) && book.party[line]! > 0

export const supplierConcentrationTest: LedgerTest = {
  kinds: ['contracts'],
  reads: ['party', 'amount'],
  consults: ['office', 'status'],
  defaults: () => ({share: 30, least: 100_000_00}),
  skips(book) {
    const office = book.office.length > 0 ? book.office : new Float32Array(book.count + 1)
    return [
      ...skipNonPositiveAmounts(book),
      {reason: 'fewOfOffice', applies: createRareKeyPredicate(book, office, minPurchasesForShare, isSale(book))},
    ]
  },
  async find(book, {share, least}) {
    const {office, party} = book
    const buyers = groupAdjacentLinesByBuyer(
      book,
      await book.sorted([office, party], isSale(book)),
      () => true,
      minPurchasesForShare,
    )
    const hits = buyers.flatMap(function* (all): Generator<LedgerHit, undefined> {
      const total = sumOf(book, all)
      for (const lines of groupAdjacentLines(all, (a, b) => party[a] === party[b])) {
        const sum = sumOf(book, lines)
        if (sum >= least && sum * 100 >= total * share)
          yield {lines, note: {share: ((sum * 100) / total).toFixed(1), total, rows: all.length}}
      }
    })
    return {hits, said: buildCancelledRemark(book)}
  },
}
