// Detects outdated reports. A submitted report's figures are deliberately frozen, so they are compared with the lower
// agreements' current results before display.
import type {Translate} from '#core'
import type {Message} from '#lib'
import {type Carrier, counted, offerBy, unaccounted} from '../cascade/roll-up.ts'
import {formatScore, formatValue} from '../decimal.ts'
import type {Scale} from '../framework/framework.ts'
import {targetsIn} from '../indicator/measurement.ts'
import {scoreOf, weightedScore} from '../indicator/score.ts'
import {type Progress, reportPath} from './report.ts'

/**
 * A submitted report that no longer matches the lower agreements. `changes` is keyed by indicator ID. `score` is the
 * score that it would have now, or null if that cannot be calculated.
 */
export type Outdated = {agreementId: string; period: number; score: number | null; changes: Map<string, Message>}

/**
 * Returns how the lower agreements' results have changed since a result was recorded, with the current rolled-up
 * `value`. Returns null if they still match.
 */
export function changeBelow({indicator, result, sources}: Progress, carriers: readonly Carrier[] = []) {
  if (!result) return null
  const change = (key: string, value: number | null = null) => {
    const count = counted(indicator, carriers).length
    const values = {number: indicator.number, value: formatValue(value ?? 0), count, of: carriers.length}
    return {value, message: {key, values}}
  }
  const offer = offerBy(indicator.rollUp ?? result.rollUp, indicator, carriers)
  if (offer && offer.value !== result.value) return change('agreement.report.basisChanged', offer.value)
  if (!offer && result.rollUp) return change('agreement.report.basisGone')
  if (!sources) return null
  // Ignore differences that were known, and therefore explained, when the report was submitted.
  const known = {...sources.values, ...sources.unaccounted}
  const isNew = unaccounted(indicator, result, carriers).some(({id, value}) => known[id] !== value)
  // A withdrawn agency result counts as a change, because the province may have calculated its own figure from it by
  // hand.
  const isGone = !offer && carriers.some(({id, level, value}) => level === 'agency' && id in known && value === null)
  return isNew || isGone ? change('agreement.report.basisCorrected') : null
}

export function outdatedOf(
  {agreementId, period, scale}: {agreementId: string; period: number; scale: Scale},
  progress: readonly Progress[],
  carriers: ReadonlyMap<string, Carrier[]>,
): Outdated | null {
  const rows = progress.map((row) => ({...row, change: changeBelow(row, carriers.get(row.indicator.id))}))
  const changes = new Map(rows.flatMap(({indicator, change}) => (change ? [[indicator.id, change.message]] : [])))
  if (changes.size === 0) return null
  const {score} = weightedScore(
    rows.map(({indicator, result, change}) => ({
      weight: indicator.weight,
      score: change
        ? scoreOf({scale, direction: indicator.direction, targets: targetsIn(indicator, period), value: change.value})
        : (result?.score ?? null),
    })),
  )
  return {agreementId, period, changes, score: rows.some(({change}) => change?.value === null) ? null : score}
}

/** Formats the short warning that accompanies an outdated report's score. */
export const outdatedText = ({score}: Outdated, t: Translate): string =>
  score === null ? t('agreement.outdated.unknown') : t('agreement.outdated.now', {score: formatScore(score)})

export const outdatedNotice = (outdated: Outdated, t: Translate) => ({
  tone: 'attention',
  title: `${t('agreement.report.title', {months: outdated.period})}: ${outdatedText(outdated, t)}`,
  text: t('agreement.outdated.todo'),
  items: [...outdated.changes.values()].map(({key, values}) => ({
    text: t(key, values),
    href: reportPath(outdated.agreementId, outdated.period),
  })),
})
