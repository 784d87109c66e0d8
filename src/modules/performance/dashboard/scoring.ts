// Calculates agreement scores and each indicator's status within its year: whether it was reported, how close it is to
// its target, and its trend.

import {readJson} from '#lib'
import {addDays, addMonths, type Day, fiscalYearStart} from '#thai'
import type {FinalScore} from '../closing/closing.store.ts'
import {hundredPercentWeight, multiplyDivideRounded, scoreInHundredths} from '../decimal.ts'
import type {AgreementScale} from '../framework/framework.ts'
import {sumIndicatorWeights} from '../indicator/indicator.ts'
import {calculateWeightedScore, highestScore, levelPointsByScale, lowestScore} from '../indicator/score.ts'
import type {OutdatedReport} from '../report/outdated.ts'
import {getReportVerificationState, type VerificationState} from '../report/report.ts'
import type {
  AgreementScoringData,
  DashboardAgreementRow,
  DashboardIndicatorRow,
  ScoredIndicatorResult,
} from './year.store.ts'

/**
 * An indicator's status on the dashboard. `coming` means that no result is expected yet, because no reporting period
 * has ended or the result is not due. `awaited` means that the result for the most recently ended period is missing.
 */
export type IndicatorStatus = 'full' | 'on-way' | 'behind' | 'no-data' | 'awaited' | 'coming'

export type IndicatorTrend = 'better' | 'worse' | 'same'

/** Returns the end date of the reporting period that covers the first `months` months of a fiscal year. */
export const getReportingPeriodEnd = (fiscalYear: number, months: number): Day =>
  addDays(addMonths(fiscalYearStart(fiscalYear), months), -1)

/**
 * Returns the latest reporting period that has ended, or null if none has. A period is given as its length: 6 means the
 * first six months of the fiscal year.
 */
export const findLatestEndedPeriod = (periods: readonly number[], fiscalYear: number, today: Day): number | null =>
  periods.findLast((months) => getReportingPeriodEnd(fiscalYear, months) < today) ?? null

/** Returns the score of a scale's middle level. An indicator that scores lower counts as behind. */
const middleScore = (scale: AgreementScale): number => {
  const points = levelPointsByScale[scale]
  return points[Math.floor(points.length / 2)] ?? 0
}

/**
 * Determines an indicator's status from its results, which must be in period order. `ended` is the latest ended period,
 * from `findLatestEndedPeriod`.
 */
export function getIndicatorStatus(
  results: readonly ScoredIndicatorResult[],
  ended: number | null,
  scale: AgreementScale,
): IndicatorStatus {
  const last = results.at(-1)
  if (!last || (ended !== null && last.period < ended)) return ended === null ? 'coming' : 'awaited'
  if (last.value === null) return 'no-data'
  if (last.score >= highestScore(scale)) return 'full'
  return last.score < middleScore(scale) ? 'behind' : 'on-way'
}

type Weakness = 'behind' | 'no-data'

/**
 * Returns 'behind' if an indicator's latest result is behind target, 'no-data' if it has no value, and otherwise null.
 * Whether a newer result is overdue makes no difference.
 */
function findWeakness(results: readonly ScoredIndicatorResult[], scale: AgreementScale): Weakness | null {
  const standing = getIndicatorStatus(results, null, scale)
  return standing === 'behind' || standing === 'no-data' ? standing : null
}

export function getIndicatorTrend(results: readonly ScoredIndicatorResult[]): IndicatorTrend | null {
  const [before, last] = results.slice(-2)
  if (!before || !last) return null
  return last.score === before.score ? 'same' : last.score > before.score ? 'better' : 'worse'
}

export type IndicatorWithResultsAndStatus = {
  indicator: DashboardIndicatorRow
  results: readonly ScoredIndicatorResult[]
  standing: IndicatorStatus
  /**
   * The latest reporting period that has ended, such as 6 for the first six months, or null if none has. `standing`
   * refers to this period.
   */
  ended: number | null
  weakness: Weakness | null
  trend: IndicatorTrend | null
  /**
   * How much the agreement's score would lose through this indicator if the year ended now, in hundred-thousandths of a
   * point.
   */
  atStake: number
}

export type ScoredAgreement = {
  agreement: DashboardAgreementRow
  ended: number | null
  measured: IndicatorWithResultsAndStatus[]
  /**
   * The agreement's score as shown on all pages. It comes from the year-end score sheet once that is signed, and from
   * `calculatedScore` until then.
   */
  score: number | null
  /**
   * The score calculated from the latest submitted results against the current targets. Where HR has assessed a
   * different value from the one reported, HR's value is used.
   */
  calculatedScore: number | null
  final: FinalScore | null
  /**
   * Whether the score calculated from today's records differs from the score that was signed when the agreement was
   * closed.
   */
  isChangedSinceClosing: boolean
  /**
   * The reporting period, in months, that is displayed beside `score`. It is null if the approved year-end score
   * differs from the score calculated from the latest report.
   */
  scorePeriod: number | null
  /**
   * The latest reporting period with a submitted report. For example, 6 means the first six months of the fiscal year.
   */
  period: number | null
  verification: VerificationState
  outdated: OutdatedReport | null
  /**
   * The agreement's score at the time when its report was submitted. The current score can differ if the agreement has
   * been amended since.
   */
  sentScore: number | null
  /** The total weight of the indicators reported as not due yet. */
  notDue: number
  /** The total weight of the reported indicators, in hundredths of a percent. */
  reported: number
  /** How many indicators have no result for the period that ended last. */
  awaited: number
}

const none: readonly never[] = []

const rounded = (score: number | null) => (score === null ? null : scoreInHundredths(score))

/** Scores agreements by their latest results, in the given order. */
export function scoreAgreements(read: AgreementScoringData, today: Day): ScoredAgreement[] {
  const {agreements, indicators, results} = read
  const resultsOf = Map.groupBy(results, ({indicatorId}) => indicatorId)
  const indicatorsOf = Map.groupBy(indicators, ({agreementId}) => agreementId)
  const lastOf = ({id}: DashboardIndicatorRow) => resultsOf.get(id)?.at(-1)
  return agreements.map((agreement) => {
    const {scale} = agreement
    const ended = findLatestEndedPeriod(readJson(agreement.periods), agreement.fiscalYear, today)
    const agreed = indicatorsOf.get(agreement.id) ?? none
    const measured = agreed.map((indicator): IndicatorWithResultsAndStatus => {
      const last = lastOf(indicator)
      const waits = last?.score === null
      const own = (resultsOf.get(indicator.id) ?? none).filter(
        (row): row is ScoredIndicatorResult => !waits && row.score !== null,
      )
      const score = own.at(-1)?.score ?? lowestScore(scale)
      return {
        indicator,
        results: own,
        ended,
        standing: waits && last.period >= (ended ?? 0) ? 'coming' : getIndicatorStatus(own, ended, scale),
        weakness: findWeakness(own, scale),
        trend: getIndicatorTrend(own),
        atStake: multiplyDivideRounded(indicator.weight, highestScore(scale) - score, hundredPercentWeight),
      }
    })
    const rows = measured.map((each) => ({weight: each.indicator.weight, score: each.results.at(-1)?.score ?? null}))
    const {score, reported} = calculateWeightedScore(rows)
    const awaited = measured.filter(({standing}) => standing === 'awaited').length
    const [latest] = agreed.flatMap((indicator) => lastOf(indicator) ?? []).sort((a, b) => b.period - a.period)
    const {period = null, sentScore = null} = latest ?? {}
    const outdated = read.outdated.find((each) => each.agreementId === agreement.id && each.period === period) ?? null
    const notDue = sumIndicatorWeights(agreed.filter((indicator) => lastOf(indicator)?.score === null))
    const source = {period, verification: getReportVerificationState(latest ?? {}), outdated, sentScore, notDue}
    const final = read.finalScores?.find(({agreementId}) => agreementId === agreement.id) ?? null
    const isChangedSinceClosing = final !== null && rounded(final.score) !== rounded(score)
    const closing = {final, isChangedSinceClosing, scorePeriod: isChangedSinceClosing ? null : period}
    const scores = {score: final ? final.score : score, calculatedScore: score, ...closing}
    return {agreement, ended, measured, reported, awaited, ...scores, ...source}
  })
}

/**
 * The indicators that cost an agreement the most points, the worst first. Left out are those not due yet and those with
 * full points.
 */
export const rankAtRiskIndicators = (
  measured: readonly IndicatorWithResultsAndStatus[],
): IndicatorWithResultsAndStatus[] =>
  measured
    .filter(({standing, atStake}) => atStake > 0 && standing !== 'coming')
    .sort((a, b) => b.atStake - a.atStake || a.indicator.number - b.indicator.number)

export const isScoredAgreementSigned = ({agreement}: ScoredAgreement) =>
  agreement.state === 'signed' || agreement.state === 'half-signed'
