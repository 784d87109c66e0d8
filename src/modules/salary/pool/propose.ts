// The highest percentages that fit a pool's budget and leave its reserve.
import type {Law} from '../law.ts'
import type {LineFigures} from '../line/line.store.ts'
import type {Band} from '../round/round.ts'
import {cellOf, costOf, increaseAt, isAboveCeiling, type Rates, totalsOf} from './pool.ts'

type Pool = {lines: readonly LineFigures[]; reservePercent: number; grades: readonly Band[]; law: Law}

/** Whoever is unanswered may still need his share of the budget, and that of a doubtful salary may not exist. */
const isHeldBack = (line: LineFigures) => line.verdict === 'unanswered' || isAboveCeiling(line)

/**
 * Levels of result stand to each other as their lowest scores do, alike for all types of post. Then each level is raised
 * by hundredths while the money lasts, never up to the level above it. The lowest level, which begins at no score, gets nothing.
 * Where the best level reaches the legal limit, the rest stays unspent, since it would make all levels alike.
 */
export function proposeRates({lines, reservePercent, grades, law}: Pool): Rates {
  const counted = lines.filter((line) => !isHeldBack(line))
  const {budget, reserve} = totalsOf(counted, {rates: {}, reservePercent}, law)
  const eligible = lines.filter(({verdict}) => verdict === 'eligible')
  const levels = grades
    .map(({grade, from}) => ({from, lines: eligible.filter((line) => line.grade === grade)}))
    .filter((level) => level.lines.length > 0)
  const costAt = (line: LineFigures, percent: number) => costOf(increaseAt(line, percent, law), law)

  /** The reserve pays only for what single people get beyond their level. */
  function fits(percents: readonly number[]): boolean {
    let byLevel = 0
    let all = 0
    for (const [at, percent] of percents.entries())
      for (const line of levels[at]?.lines ?? []) {
        const usual = costAt(line, percent)
        const own = line.ownPercent === null ? usual : costAt(line, line.ownPercent)
        byLevel += Math.min(usual, own)
        all += own
      }
    return byLevel <= budget - reserve && all <= budget
  }

  const highest = Math.max(1, ...levels.map(({from}) => from))
  const scaled = (top: number) => levels.map(({from}) => Math.floor((top * from) / highest))
  let percents = scaled(highestThat(0, law.most, (top) => fits(scaled(top))))
  for (const [at, {from}] of levels.entries()) {
    if (from === 0 || percents[0] === law.most) continue
    const below = at === 0 ? law.most : (percents[at - 1] ?? 0) - 1
    const fixed = percents
    percents = fixed.with(
      at,
      highestThat(fixed[at] ?? 0, below, (percent) => fits(fixed.with(at, percent))),
    )
  }
  return Object.fromEntries(levels.flatMap((level, at) => level.lines.map((line) => [cellOf(line), percents[at] ?? 0])))
}

/** `low` if none does. What holds for a number must hold for all below it. */
function highestThat(low: number, high: number, holds: (value: number) => boolean): number {
  if (low >= high) return low
  const middle = Math.ceil((low + high) / 2)
  return holds(middle) ? highestThat(middle, high, holds) : highestThat(low, middle - 1, holds)
}
