// The table of a month or a year as it was sent. It holds counts alone, so it is the same for every reader.
import {hash} from 'node:crypto'
import type {Day} from '#thai'
import {type MatterCounts, type Period, periodOf, progressColumns} from './report.ts'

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

/** A month's report that went out without being numbered here, so that only its day and letter are known. */
export type PaperReport = Omit<SentReport, 'counts' | 'firstSentOn' | 'memoNumber' | 'reason'>

export const periodKey = ({year, month}: Period): string => month ?? String(year)

export const periodSent = ({period, sentOn}: SentReport): Period =>
  periodOf(period.includes('-') ? {month: period} : {year: period}, sentOn)

export const countsSent = ({counts}: SentReport): MatterCounts => JSON.parse(counts)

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
