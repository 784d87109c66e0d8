// The scores of an indicator over the periods of a year as a small line, drawn between the lowest and highest score.
import type {Translate} from '#core'
import {formatScore} from '../decimal.ts'
import type {Scale} from '../framework/framework.ts'
import {highestScore, lowestScore} from '../indicator/score.ts'
import type {YearResult} from './year.store.ts'

const width = 72
const height = 24
const edge = 4

/** Null if nothing was reported. */
export function trendLine(results: readonly Pick<YearResult, 'period' | 'score'>[], scale: Scale, t: Translate) {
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
