// Tests and samples over a whole ledger: their names, their parameters, and what they find (docs/reference/ledger-tests.md).
import type {Message} from '#lib'
import type {Day} from '#thai'
import {type LedgerField, ledgerPath} from '../ledger/ledger.ts'

/** In the order in which they are shown. Words `analysis.group.<group>` and `analysis.kind.<kind>`. */
export const testGroups = {
  procurement: ['aboveReference', 'aboveBudget', 'methodLimit', 'splitSubject', 'sellerShare'],
  doubles: ['doubles', 'nearDoubles', 'nearAmounts', 'sameReference', 'otherParty'],
  numbers: ['gaps', 'repeatedNumbers', 'reusedNumbers', 'outOfOrder'],
  days: ['outsidePeriod', 'weekends', 'holidays', 'paidLate', 'ageing'],
  amounts: ['roundSums', 'underLimit', 'splitting', 'unusual', 'oneTime', 'notPositive', 'firstDigits'],
  balances: ['abnormalBalances', 'unfooted', 'unbalanced'],
  cells: ['emptyCells', 'unreadCells'],
} as const

export const testKinds = Object.values(testGroups).flat()
export type TestKind = (typeof testKinds)[number]

export const sampleKinds = ['random', 'strata', 'monetary'] as const
export type SampleKind = (typeof sampleKinds)[number]

export type ResultKind = TestKind | SampleKind

export const isSample = (kind: ResultKind): kind is SampleKind => sampleKinds.some((each) => each === kind)

/** All that a test or sample depends on beside the rows; each has only some of them. Money is in satang. */
export type Terms = {
  days: number
  percent: number
  share: number
  times: number
  longest: number
  perPair: number
  limit: number
  least: number
  unit: number
  from: Day
  to: Day
  asOf: Day
  /** The office's holidays as they were when the test was asked for, and the years that had a table. */
  holidays: Record<Day, string>
  years: number[]
  size: number
  seed: string
  bounds: number[]
  /** The rows from which a sample is drawn; all of them if it has none. */
  side?: 'positive' | 'negative'
  confidence: number
  tolerable: number
  expected: number
}

/** `isEarlier`: the ledger is read as by the versions that knew neither lines of documents nor `consults`. */
export type AnalysisQuery<Kind = ResultKind> = {kind: Kind; parameters: Partial<Terms>; isEarlier?: boolean}

/**
 * One row, or rows that belong together, by their lines. `note` fills the message `analysis.kind.<kind>.note`. Hits of a
 * lower `grade` stand first, whatever their amount.
 */
export type Hit = {lines: ArrayLike<number> & Iterable<number>; note?: NonNullable<Message['values']>; grade?: number}

/** A line of a result's own table: a first digit, an age or a stratum. */
export type Part = {count: number; amount: number; drawn?: number}

export type Summary = {
  said?: Message[]
  /** Of all hits, also those that are not stored. */
  atIssue?: number
  parts?: Part[]
  /** How many amounts begin with 10, 11 and so on. */
  pairs?: number[]
  population?: Part
  /** A sample has taken every row from this amount on. */
  fullFrom?: number
}

/** Why a row was passed over: the field that it lacks, or words under `analysis.coverage.reason`. */
export type Reason =
  | LedgerField
  | 'unread'
  | 'noClass'
  | 'noHolidays'
  | 'notPositive'
  | 'zero'
  | 'negative'
  | 'notNegative'
  | 'belowLeast'
  | 'tooFew'
  | 'fewOfParty'
  | 'fewOfOffice'
  | 'aloneInSeries'

/** The rows that a test judged or a sample could draw, and the others by their reason. */
export type Coverage = {tested: number; untested: {reason: Reason; rows: number}[]}

/** Its hits come one by one, so that none has to be kept. */
export type Found = Summary & {hits: Iterable<Hit>}

/** A hit as it is stored: `count` and `amount` are of all its rows, `lines` may be only the first. */
export type StoredHit = Pick<Hit, 'note' | 'grade'> & {lines: number[]; count: number; amount: number}

type OfLedger = {engagementId: string; id: string}
export const testsPath = (ledger: OfLedger): string => `${ledgerPath(ledger)}/tests`
export const rankingPath = (ledger: OfLedger): string => `${ledgerPath(ledger)}/ranking`
export const explanationPath = (ledger: OfLedger, id: string): string => `${ledgerPath(ledger)}/explanations/${id}`
export const samplesPath = (ledger: OfLedger): string => `${ledgerPath(ledger)}/samples`
export const resultPath = (ledger: OfLedger, id: string): string => `${ledgerPath(ledger)}/results/${id}`

export const toPaperPath = (ledger: OfLedger): string => resultPath(ledger, 'paper')

export const testLedgerJob = 'audit.test-ledger'
export const exportRankingJob = 'audit.export-ranking'
export const exportHitsJob = 'audit.export-hits'
