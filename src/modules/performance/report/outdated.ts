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
 * A submitted performance report that is out of date, because the results it combined from subordinate agreements have
 * changed. `changes` describes each change by indicator ID. `score` is what the report would score now, or null if that
 * cannot be calculated.
 */
export type OutdatedReport = {agreementId: string; period: number; score: number | null; changes: Map<string, Message>}

/**
 * An indicator's result can be combined from the results of lower-level agreements. This detects whether those have
 * changed since it was recorded. Returns a message and the newly combined `value`, or null if nothing has changed.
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
  // Collect the lower-level results as they were when the report was submitted. Any mismatch with those was explained
  // at the time, so only values that have changed since make the report outdated.
  const known = {...sources.values, ...sources.unaccounted}
  const isNew = listResultsMissingFromRollUp(indicator, result, carriers).some(({id, value}) => known[id] !== value)
  // The province may have calculated its result by hand from its agencies' results. If an agency has since withdrawn
  // its result, treat the province's result as outdated.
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
