// The table of a month or a year as it was sent. It holds counts alone, so it is the same for every reader.
import {hash} from 'node:crypto'
import {z} from 'zod'
import {type AcceptedBy, frozenJsonReader} from '#lib'
import type {Day} from '#thai'
import {countMovements, type MatterCounts, type Period, periodOf, progressColumns, zeroCounts} from './report.ts'
import {sentCountsSchema} from './sent-counts.schema.ts'

export const sentReportSubject = 'CentreReport'

declare module '#core' {
  interface Database {
    centreReport: SentReport
    centrePaperReport: PaperReport
  }
}

/** The latest sending of a period. Earlier ones remain as editions of its papers. */
export type SentReport = {
  id: string
  unitId: string
  /** A month as `YYYY-MM`, or a fiscal year. */
  period: string
  /** `MatterCounts` as JSON. */
  counts: string
  /** `OpeningDifference` as JSON. */
  openingDifference: string | null
  sentOn: Day
  /** A correction leaves it alone. Null for a report from before this day was kept. */
  firstSentOn: Day | null
  memoNumber: string
  letterNumber: string
  /** Why it was sent again. */
  reason: string | null
  recordedAt: string
  recordedByName: string
  version: number
}

type ReadSentCounts = (json: string) => AcceptedBy<typeof sentCountsSchema, MatterCounts>
export const readSentCounts = frozenJsonReader('sent counts', sentCountsSchema) as ReadSentCounts

/** A month's report that went out without being numbered here, so that its table is not known. */
export type PaperReport = Omit<SentReport, 'counts' | 'firstSentOn' | 'memoNumber' | 'reason' | 'openingDifference'> & {
  closingBalance: number | null
}

/** An opening balance that differs from the closing balance which the letter `letterNumber` reported for the day `until`. */
const openingDifferenceSchema = z.object({
  openingBalance: z.number(),
  closingBalance: z.number(),
  until: z.string(),
  letterNumber: z.string(),
  explanation: z.string(),
})
export type OpeningDifference = z.infer<typeof openingDifferenceSchema>

export const readOpeningDifference = frozenJsonReader('opening difference', openingDifferenceSchema)

export const parseOpeningDifference = (report?: SentReport | null): OpeningDifference | null =>
  report?.openingDifference ? readOpeningDifference(report.openingDifference) : null

export const periodKey = ({year, month}: Period): string => month ?? String(year)

export const parsePeriodKey = (key: string, today: Day): Period =>
  periodOf(key.includes('-') ? {month: key} : {year: key}, today)

export const periodSent = ({period, sentOn}: SentReport): Period => parsePeriodKey(period, sentOn)

/** Reads the table that was sent. The columns and movements that an earlier release did not count are zero. */
export function countsSent({counts}: SentReport): MatterCounts {
  const {rows, total, movements = countMovements([]), ...others} = readSentCounts(counts)
  return {
    rows: rows.map(({topic, ...row}) => ({topic, ...zeroCounts, ...row})),
    total: {...zeroCounts, ...total},
    ...others,
    movements,
  }
}

export const hasEnded = ({until}: Period, today: Day): boolean => until < today

/** Equal for equal numbers, whichever topics the office lists and in whatever order. */
export const fingerprint = ({rows, joined, handedOver}: MatterCounts): string =>
  hash(
    'sha256',
    JSON.stringify([rows.flatMap((row) => (row.all > 0 ? JSON.stringify(row) : [])).sort(), joined, handedOver]),
  )

/** Totals only: a difference by topic would tell what a single late or handed-over matter is about. */
export function differencesOf(sent: MatterCounts, now: MatterCounts) {
  return [
    ...progressColumns.map((column) => ({column, sent: sent.total[column], now: now.total[column]})),
    ...(['joined', 'handedOver'] as const).map((column) => ({column, sent: sent[column], now: now[column]})),
  ].filter((each) => each.sent !== each.now)
}
