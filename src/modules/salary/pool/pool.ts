// What the percentages of a pool give each person, what that costs, and which to propose.

import {readJson} from '#lib'
import {type Increase, increaseOf, noIncrease, shareOf} from '../increase.ts'
import type {Law} from '../law.ts'
import type {LineFigures} from '../line/line.store.ts'
import type {Band} from '../round/round.ts'
import type {SalaryPoolTable} from '../tables.ts'

/** Hundredths of a percent by cell. A cell without one is not decided yet. */
type Rates = Readonly<Record<string, number>>

export type Terms = {rates: Rates; reservePercent: number}

export const termsOf = ({rates, reservePercent}: SalaryPoolTable): Terms => ({rates: readJson(rates), reservePercent})

/** Percentages are set by type of post and level of result (SR-09). */
export const cellOf = ({positionType, grade}: Pick<LineFigures, 'positionType' | 'grade'>): string =>
  `${positionType} ${grade}`

/** More likely mistyped than true, and the budget grows with it. */
export const isAboveCeiling = ({payroll, ceiling}: LineFigures): boolean => ceiling !== null && payroll > ceiling

export function increaseAt(line: LineFigures, percent: number, law: Law): Increase {
  const {verdict, salary, base, ceiling} = line
  if (verdict !== 'eligible' || salary === null || base === null || ceiling === null) return noIncrease
  const increase = increaseOf({salary, base, ceiling}, percent, law.step)
  // special pay is for the months ahead, which whoever retires does not serve
  return law.hasSpecialPay && line.retires === 0 ? increase : {...increase, specialPay: 0}
}

export const orderedIncrease = ({percent, calculated, raised, specialPay}: LineFigures): Increase => ({
  percent: percent ?? 0,
  calculated: calculated ?? 0,
  raised: raised ?? 0,
  specialPay: specialPay ?? 0,
})

/** What stands in an order stays, whatever the settings are now. */
export const increaseOfLine = (line: LineFigures, rates: Rates, law: Law): Increase =>
  line.percent === null ? increaseAt(line, line.ownPercent ?? rates[cellOf(line)] ?? 0, law) : orderedIncrease(line)

const costOf = ({raised, specialPay}: Increase, law: Law): number => raised + (law.specialPayCounts ? specialPay : 0)

/** While an amendment waits for its order, the dearer of the two editions counts, since either may come to stand. */
function oneEach(lines: readonly LineFigures[], cost: (line: LineFigures) => number): readonly LineFigures[] {
  if (lines.every(({edition}) => edition === 1)) return lines
  return [...Map.groupBy(lines, ({officialId}) => officialId).values()].map((editions) =>
    editions.reduce((one, other) => (cost(other) > cost(one) ? other : one)),
  )
}

export function totalsOf(all: readonly LineFigures[], {rates, reservePercent}: Terms, law: Law) {
  const cost = (line: LineFigures) => costOf(increaseOfLine(line, rates, law), law)
  const cells = new Map<string, {people: number; cost: number}>()
  const people = {eligible: 0, 'not-eligible': 0, unanswered: 0, elsewhere: 0, left: 0}
  let payroll = 0
  let used = 0
  let withoutRate = 0
  for (const line of oneEach(all, cost)) {
    payroll += line.payroll
    people[line.verdict] += 1
    if (line.verdict !== 'eligible') continue
    const key = cellOf(line)
    const cell = cells.getOrInsertComputed(key, () => ({people: 0, cost: 0}))
    const own = cost(line)
    cell.people += 1
    cell.cost += own
    used += own
    if ((line.percent ?? line.ownPercent ?? rates[key]) === undefined) withoutRate += 1
  }
  const budget = shareOf(payroll, law.budget)
  const reserve = shareOf(payroll, reservePercent)
  return {payroll, budget, reserve, used, remainder: budget - used, people, withoutRate, cells}
}

export type Totals = ReturnType<typeof totalsOf>

// The highest percentages that fit a pool's budget and leave its reserve.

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
