// A snapshot of the centre's monthly or yearly report as it was sent. It contains only counts, so every user sees the
// same figures.
import {hash} from 'node:crypto'
import {z} from 'zod'
import {type AssertSchemaAccepts, createImmutableJsonReader} from '#lib'
import type {Day} from '#thai'
import {
  type CentreReportPeriod,
  countMatterInflowsAndOutflows,
  emptyReportRowCounts,
  type MatterCounts,
  matterCountReportColumns,
  parseReportPeriod,
} from './report.ts'
import {sentReportCountsSchema} from './sent-counts.schema.ts'

export const sentReportSubject = 'CentreReport'

declare module '#core' {
  interface Database {
    centreReport: SentReport
    centrePaperReport: ExternallySentCentreReport
  }
}

/** The most recently sent report for a period. Earlier versions remain as editions of its archived documents. */
export type SentReport = {
  id: string
  unitId: string
  /** A month as `YYYY-MM`, or a fiscal year. */
  period: string
  /** `MatterCounts` as JSON. */
  counts: string
  /**
   * Set if the report's opening count of pending matters differs from the previous report's closing count. Holds an
   * `OpeningBalanceMismatch` as JSON.
   */
  openingDifference: string | null
  sentOn: Day
  /**
   * The date on which the report was first sent, which corrections do not change. Null for reports that predate this
   * column.
   */
  firstSentOn: Day | null
  memoNumber: string
  letterNumber: string
  /** The reason for sending a corrected report. */
  reason: string | null
  recordedAt: string
  recordedByName: string
  version: number
}

type ReadSentCounts = (json: string) => AssertSchemaAccepts<typeof sentReportCountsSchema, MatterCounts>
export const parseSentReportCounts = createImmutableJsonReader('sent counts', sentReportCountsSchema) as ReadSentCounts

/** A monthly report that was sent outside Mukda, so its full table of counts is unknown. */
export type ExternallySentCentreReport = Omit<
  SentReport,
  'counts' | 'firstSentOn' | 'memoNumber' | 'reason' | 'openingDifference'
> & {
  closingBalance: number | null
}

/**
 * Records that a report's opening balance differs from the closing balance of an earlier report. That report covered
 * the time up to `until`, and was sent in the letter `letterNumber`.
 */
const openingDifferenceSchema = z.object({
  openingBalance: z.number(),
  closingBalance: z.number(),
  until: z.string(),
  letterNumber: z.string(),
  explanation: z.string(),
})
export type OpeningBalanceMismatch = z.infer<typeof openingDifferenceSchema>

export const readOpeningBalanceMismatch = createImmutableJsonReader('opening difference', openingDifferenceSchema)

export const parseOpeningBalanceMismatch = (report?: SentReport | null): OpeningBalanceMismatch | null =>
  report?.openingDifference ? readOpeningBalanceMismatch(report.openingDifference) : null

export const reportPeriodKey = ({year, month}: CentreReportPeriod): string => month ?? String(year)

export const parsePeriodKey = (key: string, today: Day): CentreReportPeriod =>
  parseReportPeriod(key.includes('-') ? {month: key} : {year: key}, today)

export const sentReportPeriod = ({period, sentOn}: SentReport): CentreReportPeriod => parsePeriodKey(period, sentOn)

/**
 * Parses the counts stored with a report that was sent. Reports from earlier releases lack some of the counts, which
 * default to zero.
 */
export function parseSentReportMatterCounts({counts}: SentReport): MatterCounts {
  const {rows, total, movements = countMatterInflowsAndOutflows([]), ...others} = parseSentReportCounts(counts)
  return {
    rows: rows.map(({topic, ...row}) => ({topic, ...emptyReportRowCounts, ...row})),
    total: {...emptyReportRowCounts, ...total},
    ...others,
    movements,
  }
}

export const hasReportPeriodEnded = ({until}: CentreReportPeriod, today: Day): boolean => until < today

/** Hashes a report's counts. Empty topics and the order of topics do not affect the hash. */
export const hashMatterCounts = ({rows, joined, handedOver}: MatterCounts): string =>
  hash(
    'sha256',
    JSON.stringify([rows.flatMap((row) => (row.all > 0 ? JSON.stringify(row) : [])).sort(), joined, handedOver]),
  )

/**
 * Lists the totals that have changed since a report was sent. Counts per topic are not compared. If only one matter was
 * late or handed over, the difference would reveal its topic.
 */
export function diffReportTotals(sent: MatterCounts, now: MatterCounts) {
  return [
    ...matterCountReportColumns.map((column) => ({column, sent: sent.total[column], now: now.total[column]})),
    ...(['joined', 'handedOver'] as const).map((column) => ({column, sent: sent[column], now: now[column]})),
  ].filter((each) => each.sent !== each.now)
}
