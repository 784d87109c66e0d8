// Formats an indicator as a row for the dashboard, its printed page and its workbook.
import type {Translate} from '#core'
import {formatIndicatorNumber, formatScore, formatWeight} from '../decimal.ts'
import type {AgreementScale} from '../framework/framework.ts'
import {
  fullYearPeriod,
  getTargetsForPeriod,
  type IndicatorTargetColumns,
  isScoredAgainstAnnualTargets,
} from '../indicator/measurement.ts'
import {indicatorPath} from '../indicator/result.ts'
import {highestScore, lowestScore} from '../indicator/score.ts'
import {formatOutdatedReportWarning} from '../report/outdated.ts'
import type {IndicatorStatus, IndicatorWithResultsAndStatus, ScoredAgreement} from './scoring.ts'
import type {DashboardIndicatorRow, ScoredIndicatorResult} from './year.store.ts'

/** The dimensions of an indicator's sparkline, in SVG units. */
const width = 72
const height = 24
const edge = 4

/**
 * Builds a sparkline of an indicator's scores over the year, scaled from the lowest to the highest possible score.
 * Returns null if nothing was reported.
 */
function trendLine(
  results: readonly Pick<ScoredIndicatorResult, 'period' | 'score'>[],
  scale: AgreementScale,
  t: Translate,
) {
  const last = results.at(-1)
  if (!last) return null
  const low = lowestScore(scale)
  const high = highestScore(scale)
  const x = (period: number) => Math.round(edge + ((width - 2 * edge) * (period - 3)) / 9)
  const y = (score: number) => Math.round(height - edge - ((height - 2 * edge) * (score - low)) / (high - low))
  return {
    box: `0 0 ${width} ${height}`,
    title: results.map(({period, score}) => t('dashboard.periodScore', {period, score: formatScore(score)})).join(', '),
    line: results.length > 1 ? results.map(({period, score}) => `${x(period)},${y(score)}`).join(' ') : null,
    x: x(last.period),
    y: y(last.score),
  }
}

export const indicatorStatusTones = {
  full: 'good',
  'on-way': 'info',
  behind: 'attention',
  'no-data': 'attention',
  awaited: 'attention',
  coming: 'neutral',
} as const satisfies Record<IndicatorStatus, string>

/**
 * Returns a note for an overdue indicator whose last reported result was behind target or had no data. The status
 * 'overdue' alone would hide that fact. Returns null for other indicators.
 */
const describeOverdueWeakness = ({standing, weakness}: IndicatorWithResultsAndStatus, t: Translate): string | null =>
  standing === 'awaited' && weakness ? t('dashboard.lastResult', {standing: t(`dashboard.standing.${weakness}`)}) : null

/**
 * Formats an indicator's status, using the messages under `dashboard.standing` or `dashboard.why`. If its report is
 * overdue and its last reported result was poor, the text mentions that too.
 */
export const formatIndicatorStatus = (
  measured: IndicatorWithResultsAndStatus,
  keyPrefix: 'standing' | 'why',
  t: Translate,
): string =>
  [
    t(`dashboard.${keyPrefix}.${measured.standing}`, {period: measured.ended ?? 0}),
    describeOverdueWeakness(measured, t),
  ]
    .filter(Boolean)
    .join(' · ')

/** The measured value, or a word for a yes-or-no indicator. */
export function formatIndicatorValue(
  value: number | null,
  {direction}: Pick<DashboardIndicatorRow, 'direction'>,
  t: Translate,
): string {
  if (value === null) return t('dashboard.noData')
  if (direction === 'yes-no') return t(value > 0 ? 'layout.yes' : 'layout.no')
  return formatIndicatorNumber(value)
}

/**
 * Lists notes on an agreement's score: that it is final, and why it differs from the reported score or from the current
 * records.
 */
export function listAgreementScoreNotes(scored: ScoredAgreement, t: Translate): string[] {
  const {final, isChangedSinceClosing, calculatedScore, sentScore, measured} = scored
  const isAssessed = measured.some(({results}) => results.at(-1)?.assessment)
  const now = calculatedScore === null ? '–' : formatScore(calculatedScore)
  return [
    ...(final ? [t('dashboard.final', {day: final.closedOn ?? ''})] : []),
    ...(isChangedSinceClosing ? [t('dashboard.changedSinceClosing', {score: now})] : []),
    ...(sentScore !== null && sentScore !== calculatedScore
      ? [t(isAssessed ? 'dashboard.assessed' : 'dashboard.rescored', {score: formatScore(sentScore)})]
      : []),
  ]
}

/**
 * Lists the caveats on an agreement's score: an outdated report, the score's notes, and results that are not due yet.
 */
export const listScoreCaveats = (scored: ScoredAgreement, t: Translate): string[] => [
  ...(scored.outdated ? [formatOutdatedReportWarning(scored.outdated, t)] : []),
  ...listAgreementScoreNotes(scored, t),
  ...(scored.notDue > 0 ? [t('agreement.report.notDue', {weight: formatWeight(scored.notDue)})] : []),
]

/**
 * Builds the note that accompanies a performance agreement's score. It says which period's report the score comes from
 * and whether HR has verified it, followed by any caveats. Returns null if there is nothing to say.
 */
export function describeScoreSource(scored: ScoredAgreement, t: Translate): string | null {
  const {scorePeriod: period, verification, outdated} = scored
  const key = outdated ? 'dashboard.period' : `dashboard.source.${verification}`
  return [...(period === null ? [] : [t(key, {period})]), ...listScoreCaveats(scored, t)].join(' · ') || null
}

/** The target that earns full points in a period. */
export function formatFullScoreTarget(indicator: IndicatorTargetColumns, period: number, t: Translate): string {
  if (indicator.direction === 'yes-no') return t('layout.yes')
  const highest = getTargetsForPeriod(indicator, period).at(-1)
  return highest === undefined ? t('dashboard.noTarget') : formatIndicatorNumber(highest)
}

export function buildDashboardIndicatorRow(
  measured: IndicatorWithResultsAndStatus,
  scale: AgreementScale,
  t: Translate,
) {
  const {indicator, results, standing, weakness, trend, atStake} = measured
  const last = results.at(-1)
  const period = last?.period ?? fullYearPeriod
  const isOfYear = period === fullYearPeriod || isScoredAgainstAnnualTargets(indicator, period)
  return {
    id: indicator.id,
    href: indicatorPath(indicator.id),
    place: indicator.number,
    name: indicator.name,
    weight: formatWeight(indicator.weight),
    measure: indicator.measure,
    target: formatFullScoreTarget(indicator, period, t),
    targetPeriod:
      indicator.direction === 'yes-no' ? null : t(isOfYear ? 'dashboard.wholeYear' : 'dashboard.period', {period}),
    value: last ? formatIndicatorValue(last.value, indicator, t) : null,
    period: last ? t('dashboard.period', {period: last.period}) : null,
    score: last ? formatScore(last.score) : null,
    standing,
    weakness,
    badge: {
      tone: indicatorStatusTones[standing],
      label: t(`dashboard.standing.${standing}`, {period: measured.ended ?? 0}),
    },
    alsoWeak: describeOverdueWeakness(measured, t),
    trend,
    trendSaid: trend ? t(`dashboard.trend.${trend}`) : null,
    line: trendLine(results, scale, t),
    atStake: formatScore(atStake),
  }
}
