// Ledger tests of procurement. All of them ignore cancelled contracts.
import {methods, statuses} from '../ledger/procurement.ts'
import type {Hit, Terms} from './analysis.ts'
import {agree, type Book, countWhere, isRare, type LedgerTest, purchases, remarkOn, runs, runsOfBuyer} from './book.ts'
import {unpaid} from './doubles.ts'

const isBought = ({amount, status}: Book, line: number): boolean =>
  amount[line]! > 0 && status[line] !== statuses.cancelled

const cancelled = (book: Book) =>
  remarkOn(
    'cancelled',
    countWhere(book, (line) => book.status[line] === statuses.cancelled),
  )

const sumOf = ({amount}: Book, lines: Int32Array): number => lines.reduce((sum, line) => sum + amount[line]!, 0)

/**
 * Returns a project's total price: the larger of its stated price and the sum of its rows, because the file may list
 * only some of the project's contracts.
 */
const priceOf = ({projectPrice}: Book, lines: Int32Array, sum: number): number =>
  Math.max(projectPrice[lines[0]!] || 0, sum)

const ofProjects = {
  kinds: ['contracts'],
  consults: ['office', 'project', 'projectPrice', 'status'],
  skips: unpaid,
} as const

const above = (column: 'referencePrice' | 'budget'): LedgerTest => ({
  ...ofProjects,
  reads: [column, 'amount'],
  async find(book) {
    const {office, project, amount, [column]: ceiling} = book
    const sorted = await book.sorted([office, project, ceiling], (line) => isBought(book, line))
    const projects = runsOfBuyer(book, sorted, (a, b) => project[a] === project[b] && ceiling[a] === ceiling[b], 1)
    const hits = projects.flatMap((lines) => {
      const most = ceiling[lines[0]!]!
      // If every contract costs exactly the ceiling, the ceiling applies per contract and not to the whole project.
      const price = priceOf(book, lines, lines.every((line) => amount[line] === most) ? most : sumOf(book, lines))
      return price > most ? [{lines, note: {price, over: price - most}}] : []
    })
    return {hits, said: cancelled(book)}
  },
})

export const aboveReference = above('referencePrice')
export const aboveBudget = above('budget')

export const methodLimit: LedgerTest = {
  ...ofProjects,
  reads: ['method', 'amount'],
  defaults: ({limit}) => ({limit}),
  async find(book, {limit}) {
    const {office, project, method} = book
    const sorted = await book.sorted(
      [office, project],
      (line) => isBought(book, line) && method[line] === methods.direct,
    )
    const hits = runsOfBuyer(book, sorted, (a, b) => project[a] === project[b], 1).flatMap((lines) => {
      const price = priceOf(book, lines, sumOf(book, lines))
      return price > limit ? [{lines, note: {price, over: price - limit}}] : []
    })
    return {hits, said: cancelled(book)}
  },
}

const ofSplits = ['office', 'project', 'method', 'status'] as const

const hasDays = ({day}: Book): boolean => day.some((each) => !Number.isNaN(each))

/**
 * Finds purchases that may have been split to stay under the limit. Competitive purchases and contracts of a single
 * project are ignored, because their small size avoided no procedure.
 */
async function splitsBy(book: Book, key: 'party' | 'subject', terms: Terms, isDated = true) {
  const {office, day, amount, method, project, [key]: same} = book
  const isPiece = (line: number) =>
    amount[line]! >= terms.least &&
    amount[line]! <= terms.limit &&
    isBought(book, line) &&
    method[line] !== methods.competitive
  const sorted = await book.sorted(isDated ? [office, same, day] : [office, same], isPiece)
  return runsOfBuyer(book, sorted, (a, b) => same[a] === same[b])
    .flatMap((lines) => splits(book, lines, terms))
    .filter(({lines}) => !agree(lines, project))
}

/**
 * Yields groups of purchases within `days` of each other whose total exceeds the limit. No purchase appears in two
 * groups.
 */
function* splits({day, amount}: Book, lines: Int32Array, {limit, days}: Terms) {
  const dayAt = (place: number) => day[lines[place]!] || 0
  for (let start = 0, end = 0, sum = 0; start < lines.length; ) {
    while (end < lines.length && dayAt(end) <= dayAt(start) + days) sum += amount[lines[end++]!]!
    if (sum > limit) {
      yield {lines: lines.subarray(start, end), note: {over: sum - limit}}
      ;[start, sum] = [end, 0]
    } else sum -= amount[lines[start++]!]!
  }
}

export const splitting: LedgerTest = {
  kinds: purchases,
  reads: ['party', 'day', 'amount'],
  consults: ofSplits,
  defaults: ({limit}) => ({limit, least: Math.ceil(limit / 10), days: 7}),
  find: async (book, terms) => ({hits: await splitsBy(book, 'party', terms), said: cancelled(book)}),
}

/** Flags possible split purchases of the same subject. A ledger without dates is treated as a single period. */
export const splitSubject: LedgerTest = {
  kinds: ['contracts'],
  reads: ['subject', 'amount'],
  consults: [...ofSplits, 'day'],
  defaults: ({limit}) => ({limit, least: Math.ceil(limit / 10), days: 30}),
  skips: (book) => (hasDays(book) ? [{reason: 'day', applies: (line) => Number.isNaN(book.day[line])}] : []),
  find: async (book, terms) => ({
    hits: await splitsBy(book, 'subject', terms, hasDays(book)),
    said: [...remarkOn('onePeriod', hasDays(book) ? 0 : book.count), ...cancelled(book)],
  }),
}

/** The minimum purchases per office for the seller share test. With fewer, every seller has a large share. */
const fewestForShare = 5

const isSale = (book: Book) => (line: number) => isBought(book, line) && book.party[line]! > 0

export const sellerShare: LedgerTest = {
  kinds: ['contracts'],
  reads: ['party', 'amount'],
  consults: ['office', 'status'],
  defaults: () => ({share: 30, least: 100_000_00}),
  skips(book) {
    const office = book.office.length > 0 ? book.office : new Float32Array(book.count + 1)
    return [...unpaid(book), {reason: 'fewOfOffice', applies: isRare(book, office, fewestForShare, isSale(book))}]
  },
  async find(book, {share, least}) {
    const {office, party} = book
    const buyers = runsOfBuyer(book, await book.sorted([office, party], isSale(book)), () => true, fewestForShare)
    const hits = buyers.flatMap(function* (all): Generator<Hit, undefined> {
      const total = sumOf(book, all)
      for (const lines of runs(all, (a, b) => party[a] === party[b])) {
        const sum = sumOf(book, lines)
        if (sum >= least && sum * 100 >= total * share)
          yield {lines, note: {share: ((sum * 100) / total).toFixed(1), total, rows: all.length}}
      }
    })
    return {hits, said: cancelled(book)}
  },
}
