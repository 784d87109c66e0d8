// Detects outdated reports. A submitted report stores a snapshot of its figures. The report is outdated if the
// lower-level results behind those figures have changed since.
import type {Translate} from '#core'
import type {Message} from '#lib'
import {
  type CascadedResult,
  calculateRollUpByMethod,
  listCombinableResults,
  listResultsMissingFromRollUp,
} from '../cascade/roll-up.ts'
import {formatIndicatorNumber, formatScore} from '../decimal.ts'
import type {AgreementScale} from '../framework/framework.ts'
import {getTargetsForPeriod} from '../indicator/measurement.ts'
import {calculateIndicatorScore, calculateWeightedScore} from '../indicator/score.ts'
import {agreementReportPath, type IndicatorProgress} from './report.ts'

/**
 * A submitted report that no longer matches the lower agreements. `changes` is keyed by indicator ID. `score` is the
 * score that it would have now, or null if that cannot be calculated.
 */
export type OutdatedReport = {agreementId: string; period: number; score: number | null; changes: Map<string, Message>}

/**
 * Returns how the lower agreements' results have changed since a result was recorded, with the current rolled-up
 * `value`. Returns null if they still match.
 */
export function detectRolledUpResultChange(
  {indicator, result, sources}: IndicatorProgress,
  carriers: readonly CascadedResult[] = [],
) {
  if (!result) return null
  const change = (key: string, value: number | null = null) => {
    const count = listCombinableResults(indicator, carriers).length
    const values = {number: indicator.number, value: formatIndicatorNumber(value ?? 0), count, of: carriers.length}
    return {value, message: {key, values}}
  }
  const offer = calculateRollUpByMethod(indicator.rollUp ?? result.rollUp, indicator, carriers)
  if (offer && offer.value !== result.value) return change('agreement.report.basisChanged', offer.value)
  if (!offer && result.rollUp) return change('agreement.report.basisGone')
  if (!sources) return null
  // Ignore differences that were known, and therefore explained, when the report was submitted.
  const known = {...sources.values, ...sources.unaccounted}
  const isNew = listResultsMissingFromRollUp(indicator, result, carriers).some(({id, value}) => known[id] !== value)
  // A withdrawn agency result counts as a change, because the province may have calculated its own figure from it by
  // hand.
  const isGone = !offer && carriers.some(({id, level, value}) => level === 'agency' && id in known && value === null)
  return isNew || isGone ? change('agreement.report.basisCorrected') : null
}

export function detectOutdatedReport(
  {agreementId, period, scale}: {agreementId: string; period: number; scale: AgreementScale},
  progress: readonly IndicatorProgress[],
  carriers: ReadonlyMap<string, CascadedResult[]>,
): OutdatedReport | null {
  const rows = progress.map((row) => ({
    ...row,
    change: detectRolledUpResultChange(row, carriers.get(row.indicator.id)),
  }))
  const changes = new Map(rows.flatMap(({indicator, change}) => (change ? [[indicator.id, change.message]] : [])))
  if (changes.size === 0) return null
  const {score} = calculateWeightedScore(
    rows.map(({indicator, result, change}) => ({
      weight: indicator.weight,
      score: change
        ? calculateIndicatorScore({
            scale,
            direction: indicator.direction,
            targets: getTargetsForPeriod(indicator, period),
            value: change.value,
          })
        : (result?.score ?? null),
    })),
  )
  return {agreementId, period, changes, score: rows.some(({change}) => change?.value === null) ? null : score}
}

/** Formats the short warning that accompanies an outdated report's score. */
export const formatOutdatedReportWarning = ({score}: OutdatedReport, t: Translate): string =>
  score === null ? t('agreement.outdated.unknown') : t('agreement.outdated.now', {score: formatScore(score)})

export const buildOutdatedReportNotice = (outdated: OutdatedReport, t: Translate) => ({
  tone: 'attention',
  title: `${t('agreement.report.title', {months: outdated.period})}: ${formatOutdatedReportWarning(outdated, t)}`,
  text: t('agreement.outdated.todo'),
  items: [...outdated.changes.values()].map(({key, values}) => ({
    text: t(key, values),
    href: agreementReportPath(outdated.agreementId, outdated.period),
  })),
})
