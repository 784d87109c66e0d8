// Tests and samples over a whole ledger: their names, their parameters, and what they find (docs/reference/ledger-tests.md).
import type {Message} from '#lib'
import type {Day} from '#thai'
import {type LedgerField, ledgerPath} from '../ledger/ledger.ts'

/**
 * The ledger tests by group, in display order. The labels are the messages `analysis.group.<group>` and
 * `analysis.kind.<kind>`.
 */
export const ledgerTestGroups = {
  procurement: ['aboveReference', 'aboveBudget', 'methodLimit', 'splitSubject', 'sellerShare'],
  doubles: ['doubles', 'nearDoubles', 'nearAmounts', 'sameReference', 'otherParty'],
  numbers: ['gaps', 'repeatedNumbers', 'reusedNumbers', 'outOfOrder'],
  days: ['outsidePeriod', 'weekends', 'holidays', 'paidLate', 'ageing'],
  amounts: ['roundSums', 'underLimit', 'splitting', 'unusual', 'oneTime', 'notPositive', 'firstDigits'],
  balances: ['abnormalBalances', 'unfooted', 'unbalanced'],
  cells: ['emptyCells', 'unreadCells'],
} as const

export const ledgerTestKinds = Object.values(ledgerTestGroups).flat()
export type LedgerTestKind = (typeof ledgerTestKinds)[number]

export const sampleKinds = ['random', 'strata', 'monetary'] as const
export type SampleKind = (typeof sampleKinds)[number]

export type LedgerAnalysisKind = LedgerTestKind | SampleKind

export const isSampleKind = (kind: LedgerAnalysisKind): kind is SampleKind => sampleKinds.some((each) => each === kind)

/** All parameters of ledger tests and samples; each test or sample uses only some of them. Money is in satang. */
export type AnalysisParameters = {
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
  /** The office's holidays when the test was requested. `years` lists the years that had a holiday table. */
  holidays: Record<Day, string>
  years: number[]
  size: number
  seed: string
  bounds: number[]
  /** Limits a sample to positive or negative amounts. If omitted, the sample is drawn from all rows. */
  side?: 'positive' | 'negative'
  confidence: number
  tolerable: number
  expected: number
}

/**
 * A ledger test or sample with its parameters. Set `isEarlier` to reproduce a result stored by an earlier release.
 * Those releases did not recognise line-item suffixes in document numbers (as in `60084053 - 1`), and did not use a
 * test's optional columns (`consults`).
 */
export type AnalysisQuery<Kind = LedgerAnalysisKind> = {
  kind: Kind
  parameters: Partial<AnalysisParameters>
  isEarlier?: boolean
}

/**
 * A row or group of rows flagged by a test, identified by line numbers. `note` holds the values for the message
 * `analysis.kind.<kind>.note`. Hits with a lower `grade` are listed first, regardless of amount.
 */
export type LedgerHit = {
  lines: ArrayLike<number> & Iterable<number>
  note?: NonNullable<Message['values']>
  grade?: number
}

/** One row of a result's breakdown table: the totals for a first digit, an age band or a stratum. */
export type BreakdownRow = {count: number; amount: number; drawn?: number}

export type AnalysisSummary = {
  said?: Message[]
  /**
   * The total questionable amount, such as the excess over a price limit, of all items that the test flagged. It
   * includes flagged items beyond the storage limit.
   */
  atIssue?: number
  parts?: BreakdownRow[]
  /** The number of amounts for each pair of leading digits: those starting with 10, then 11, and so on. */
  pairs?: number[]
  population?: BreakdownRow
  /** The amount at or above which the sample includes every row. */
  fullFrom?: number
}

/** Why a test skipped a row: the name of a missing field, or a message key under `analysis.coverage.reason`. */
export type RowSkipReason =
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

/** The number of rows that a test examined or a sample could draw from, and the number of skipped rows by reason. */
export type AnalysisCoverage = {tested: number; untested: {reason: RowSkipReason; rows: number}[]}

/** The output of a ledger test. `hits` is lazy, so that the hits need not all be held in memory. */
export type LedgerTestOutput = AnalysisSummary & {hits: Iterable<LedgerHit>}

/**
 * A row or group of rows that a ledger test flagged, as stored with the result. `lines` may list only some of the row
 * numbers, but `count` and `amount` cover all rows.
 */
export type StoredLedgerHit = Pick<LedgerHit, 'note' | 'grade'> & {lines: number[]; count: number; amount: number}

type LedgerRef = {engagementId: string; id: string}
export const ledgerTestsPath = (ledger: LedgerRef): string => `${ledgerPath(ledger)}/tests`
export const ledgerRowRankingPath = (ledger: LedgerRef): string => `${ledgerPath(ledger)}/ranking`
export const explanationPath = (ledger: LedgerRef, id: string): string => `${ledgerPath(ledger)}/explanations/${id}`
export const samplesPath = (ledger: LedgerRef): string => `${ledgerPath(ledger)}/samples`
export const resultPath = (ledger: LedgerRef, id: string): string => `${ledgerPath(ledger)}/results/${id}`

export const attachToWorkingPaperPath = (ledger: LedgerRef): string => resultPath(ledger, 'paper')

export const ledgerTestJobName = 'audit.test-ledger'
export const exportRankingJob = 'audit.export-ranking'
export const exportHitsJob = 'audit.export-hits'
