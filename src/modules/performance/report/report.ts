// The self-assessment report (รายงานการประเมินตนเอง) on an agreement: a period's achievements, obstacles and further
// plans.

import type {Translate} from '#core'
import {type AssertSchemaAccepts, createImmutableJsonReader} from '#lib'
import type {Day} from '#thai'
import {agreementPath} from '../agreement/agreement.ts'
import {formatScore, formatWeight, hundredPercentWeight, multiplyDivideRounded} from '../decimal.ts'
import {withAssessedFigures} from '../indicator/assessment.ts'
import {isIndicatorDropped, sumIndicatorWeights} from '../indicator/indicator.ts'
import {withMeasurementDefaults} from '../indicator/measurement.ts'
import {calculateWeightedScore} from '../indicator/score.ts'
import type {AgreementReportTable, IndicatorResultTable, IndicatorTable} from '../tables.ts'
import {submittedReportResultsSchema} from './sent-progress.schema.ts'

export const agreementReportPath = (id: string, period: string | number): string =>
  `${agreementPath(id)}/reports/${period}`

type Values = Record<string, number | null>

/**
 * A snapshot of the lower-level results behind an indicator, taken when its report is submitted. `of` is the number of
 * lower-level indicators. `values` holds the results that can be combined, and `unaccounted` holds the results that the
 * reported figure does not reflect. Both are keyed by indicator ID.
 */
type Sources = {of: number; values: Values; unaccounted?: Values}

export type IndicatorProgress = {indicator: IndicatorTable; result: IndicatorResultTable | null; sources?: Sources}

type ReadSentProgress = (json: string) => AssertSchemaAccepts<typeof submittedReportResultsSchema, IndicatorProgress[]>
export const parseSubmittedReportResults = createImmutableJsonReader(
  'sent progress',
  submittedReportResultsSchema,
) as ReadSentProgress

/** Every indicator that has not been dropped, with its result for the period. */
export const buildPeriodProgress = (
  indicators: readonly IndicatorTable[],
  results: readonly IndicatorResultTable[],
  period: number,
): IndicatorProgress[] => {
  const inPeriod = new Map(results.filter((row) => row.period === period).map((row) => [row.indicatorId, row]))
  return indicators
    .filter((row) => !isIndicatorDropped(row))
    .map((indicator) => ({indicator, result: inPeriod.get(indicator.id) ?? null}))
}

/** Parses a submitted report's frozen results, filling in the columns that reports from earlier releases lack. */
const parseStoredProgress = (json: string): IndicatorProgress[] =>
  parseSubmittedReportResults(json).map(({indicator, result, ...rest}) => ({
    ...rest,
    indicator: withMeasurementDefaults(indicator),
    result: result && {
      ...result,
      numerator: result.numerator ?? null,
      denominator: result.denominator ?? null,
      rollUp: result.rollUp ?? null,
    },
  }))

/**
 * Returns a report's indicators with their results: the frozen snapshot if it is submitted, or else the current data.
 */
export const getReportProgress = (
  {period, progress}: Pick<AgreementReportTable, 'period' | 'progress'>,
  indicators: readonly IndicatorTable[],
  results: readonly IndicatorResultTable[],
): IndicatorProgress[] =>
  progress === null ? buildPeriodProgress(indicators, results, period) : parseStoredProgress(progress)

export const calculatePeriodScore = (rows: readonly IndicatorProgress[]) =>
  calculateWeightedScore(rows.map(({indicator, result}) => ({weight: indicator.weight, score: result?.score ?? null})))

/**
 * Formats the current score of a submitted report if that score has changed since submission, because HR assessed a
 * result differently or the agreement was amended. Otherwise returns null.
 */
export function formatRevisedScore(
  report: AgreementReportTable,
  indicators: readonly IndicatorTable[],
  results: readonly IndicatorResultTable[],
): string | null {
  if (report.sentOn === null) return null
  const {score} = calculatePeriodScore(buildPeriodProgress(indicators, results.map(withAssessedFigures), report.period))
  return score === null || score === report.score ? null : formatScore(score)
}

export const sumNotDueIndicatorWeights = (rows: readonly IndicatorProgress[]): number =>
  sumIndicatorWeights(rows.flatMap(({indicator, result}) => (result?.score === null ? indicator : [])))

export const formatIndicatorWeightNotDue = (weight: number, t: Translate): string | null =>
  weight > 0 ? t('agreement.report.notDueShort', {weight: formatWeight(weight)}) : null

/**
 * Formats a result's weighted contribution to the period's score. Indicators that are not due yet are excluded from the
 * total weight.
 */
export const formatWeightedScore = (
  {indicator, result}: IndicatorProgress,
  rows: readonly IndicatorProgress[],
): string | null =>
  result?.score == null
    ? null
    : formatScore(
        multiplyDivideRounded(indicator.weight, result.score, hundredPercentWeight - sumNotDueIndicatorWeights(rows)),
      )

/** Keeps only the results of submitted reports, which are all that a read-only user may see. */
export const filterSubmittedResults = (
  results: readonly IndicatorResultTable[],
  reports: readonly AgreementReportTable[],
) => results.filter((result) => reports.some(({period, sentOn}) => period === result.period && sentOn !== null))

export function getAgreementReportStatus({sentOn, verifiedOn, returnReason}: AgreementReportTable) {
  if (sentOn === null) return returnReason === null ? 'draft' : 'returned'
  return verifiedOn === null ? 'sent' : 'verified'
}

export type ReportVerification = Pick<AgreementReportTable, 'verifiedOn' | 'verifiedByName' | 'recordedByName'>
export type VerificationState = 'sent' | 'verified' | 'selfVerified'

/**
 * Returns a submitted report's verification status. It is `selfVerified` if one person both submitted and verified the
 * report, which is allowed because a small office has no one else.
 */
export const getReportVerificationState = ({
  verifiedOn,
  verifiedByName,
  recordedByName,
}: Partial<ReportVerification>): VerificationState =>
  !verifiedOn ? 'sent' : verifiedByName === recordedByName ? 'selfVerified' : 'verified'

const tones = {open: 'neutral', owed: 'attention', returned: 'attention', sent: 'info', verified: 'good'} as const

export function buildAgreementReportBadge(report: AgreementReportTable, today: Day, t: Translate, isOutdated: boolean) {
  if (isOutdated) return {tone: 'attention', label: t('agreement.outdated.badge')}
  if (getReportVerificationState(report) === 'selfVerified')
    return {tone: 'info', label: t('agreement.report.selfVerified')}
  const state = getAgreementReportStatus(report)
  const shown = state !== 'draft' ? state : report.endsOn < today ? 'owed' : 'open'
  return {tone: tones[shown], label: t(`agreement.report.${shown}`)}
}

/** Returns true if a period is open for results, which it is once all earlier periods have ended. */
export const hasReportingPeriodBegun = (
  reports: readonly AgreementReportTable[],
  period: number,
  today: Day,
): boolean => reports.every((report) => report.period >= period || report.endsOn < today)
