// รายงานการประเมินตนเอง: what was achieved in a period, what got in the way, and what is planned next.
import {agreementPath} from '../agreement/agreement.ts'
import {isDropped} from '../indicator/indicator.ts'
import {weightedScore} from '../indicator/score.ts'
import type {AgreementReportTable, IndicatorResultTable, IndicatorTable} from '../tables.ts'

export const reportPath = (id: string, period: string | number): string => `${agreementPath(id)}/reports/${period}`

export type Progress = {indicator: IndicatorTable; result: IndicatorResultTable | null}

/** Every indicator that has not been dropped, with its result for the period. */
export const progressOf = (
  indicators: readonly IndicatorTable[],
  results: readonly IndicatorResultTable[],
  period: number,
): Progress[] => {
  const inPeriod = new Map(results.filter((row) => row.period === period).map((row) => [row.indicatorId, row]))
  return indicators
    .filter((row) => !isDropped(row))
    .map((indicator) => ({indicator, result: inPeriod.get(indicator.id) ?? null}))
}

/** The same for a report; one that was sent keeps the progress of that time. */
export const progressIn = (
  {period, progress}: Pick<AgreementReportTable, 'period' | 'progress'>,
  indicators: readonly IndicatorTable[],
  results: readonly IndicatorResultTable[],
): Progress[] => (progress === null ? progressOf(indicators, results, period) : (JSON.parse(progress) as Progress[]))

export const scoreOfPeriod = (rows: readonly Progress[]) =>
  weightedScore(rows.map(({indicator, result}) => ({weight: indicator.weight, score: result?.score ?? null})))
