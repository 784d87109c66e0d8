// Calculates each official's increase from a pool's percentages, totals the cost, and proposes percentages.

import {readJson} from '#lib'
import {calculateIncrease, noIncrease, percentOfAmount, type SalaryIncrease} from '../increase.ts'
import type {SalaryLaw} from '../law.ts'
import type {SalaryLineFigures} from '../line/line.store.ts'
import type {GradeScoreBand} from '../round/round.ts'
import type {SalaryPoolTable} from '../tables.ts'

/**
 * Percentages in hundredths, keyed by position type and rating (see `rateCellKey`). A missing key is not decided yet.
 */
type Rates = Readonly<Record<string, number>>

export type PoolRatesAndReserve = {rates: Rates; reservePercent: number}

export const parsePoolRatesAndReserve = ({rates, reservePercent}: SalaryPoolTable): PoolRatesAndReserve => ({
  rates: readJson(rates),
  reservePercent,
})

/**
 * Returns the key for looking up an official's salary increase percentage. There is one percentage for each combination
 * of position type and appraisal rating (SR-09).
 */
export const rateCellKey = ({positionType, grade}: Pick<SalaryLineFigures, 'positionType' | 'grade'>): string =>
  `${positionType} ${grade}`

/** Whether a line's payroll salary exceeds its ceiling. Such a salary is probably mistyped, and inflates the budget. */
export const isAboveCeiling = ({payroll, ceiling}: SalaryLineFigures): boolean => ceiling !== null && payroll > ceiling

export function calculateIncreaseAtPercent(line: SalaryLineFigures, percent: number, law: SalaryLaw): SalaryIncrease {
  const {verdict, salary, base, ceiling} = line
  if (verdict !== 'eligible' || salary === null || base === null || ceiling === null) return noIncrease
  const increase = calculateIncrease({salary, base, ceiling}, percent, law.step)
  // Special pay replaces the part of an increase that exceeds the salary ceiling. Retiring officials do not get it,
  // because it is paid for the coming months, when they will have left.
  return law.hasSpecialPay && line.retires === 0 ? increase : {...increase, specialPay: 0}
}

export const toIncreaseAmounts = ({percent, calculated, raised, specialPay}: SalaryLineFigures): SalaryIncrease => ({
  percent: percent ?? 0,
  calculated: calculated ?? 0,
  raised: raised ?? 0,
  specialPay: specialPay ?? 0,
})

/**
 * Returns one official's salary increase, calculated from the current `rates`. Once the increase is in a personnel
 * order, returns the stored figures instead.
 */
export const getSalaryLineIncrease = (line: SalaryLineFigures, rates: Rates, law: SalaryLaw): SalaryIncrease =>
  line.percent === null
    ? calculateIncreaseAtPercent(line, line.ownPercent ?? rates[rateCellKey(line)] ?? 0, law)
    : toIncreaseAmounts(line)

const budgetCost = ({raised, specialPay}: SalaryIncrease, law: SalaryLaw): number =>
  raised + (law.specialPayCounts ? specialPay : 0)

/**
 * Selects one salary result per official. While an amendment is pending, an official has both an original and an
 * amended result. Either may end up in force, so the more expensive one is charged to the budget.
 */
function pickCostliestEditions(
  lines: readonly SalaryLineFigures[],
  cost: (line: SalaryLineFigures) => number,
): readonly SalaryLineFigures[] {
  if (lines.every(({edition}) => edition === 1)) return lines
  return [...Map.groupBy(lines, ({officialId}) => officialId).values()].map((editions) =>
    editions.reduce((one, other) => (cost(other) > cost(one) ? other : one)),
  )
}

export function calculatePoolTotals(
  all: readonly SalaryLineFigures[],
  {rates, reservePercent}: PoolRatesAndReserve,
  law: SalaryLaw,
) {
  const cost = (line: SalaryLineFigures) => budgetCost(getSalaryLineIncrease(line, rates, law), law)
  const cells = new Map<string, {people: number; cost: number}>()
  const people = {eligible: 0, 'not-eligible': 0, unanswered: 0, elsewhere: 0, left: 0}
  let payroll = 0
  let used = 0
  let withoutRate = 0
  for (const line of pickCostliestEditions(all, cost)) {
    payroll += line.payroll
    people[line.verdict] += 1
    if (line.verdict !== 'eligible') continue
    const key = rateCellKey(line)
    const cell = cells.getOrInsertComputed(key, () => ({people: 0, cost: 0}))
    const own = cost(line)
    cell.people += 1
    cell.cost += own
    used += own
    if ((line.percent ?? line.ownPercent ?? rates[key]) === undefined) withoutRate += 1
  }
  const budget = percentOfAmount(payroll, law.budget)
  const reserve = percentOfAmount(payroll, reservePercent)
  return {payroll, budget, reserve, used, remainder: budget - used, people, withoutRate, cells}
}

export type PoolTotals = ReturnType<typeof calculatePoolTotals>

type Pool = {
  lines: readonly SalaryLineFigures[]
  reservePercent: number
  grades: readonly GradeScoreBand[]
  law: SalaryLaw
}

/**
 * Whether to ignore an official's share of the budget when proposing salary increase percentages. If their eligibility
 * is still undecided, that share is kept for them. If their salary is above the ceiling, it may be mistyped, and the
 * share calculated from it may not really be available.
 */
const isHeldBack = (line: SalaryLineFigures) => line.verdict === 'unanswered' || isAboveCeiling(line)

/**
 * Proposes the highest percentages that fit a pool's budget and leave its reserve. Each rating starts in proportion to
 * its minimum score, equally for all position types. Each is then raised while money remains, but stays below the next
 * higher rating. The lowest rating, whose minimum score is 0, gets nothing. If the top rating reaches the legal limit,
 * the rest stays unspent, because spending it would make all ratings alike.
 */
export function proposeIncreaseRates({lines, reservePercent, grades, law}: Pool): Rates {
  const counted = lines.filter((line) => !isHeldBack(line))
  const {budget, reserve} = calculatePoolTotals(counted, {rates: {}, reservePercent}, law)
  const eligible = lines.filter(({verdict}) => verdict === 'eligible')
  const levels = grades
    .map(({grade, from}) => ({from, lines: eligible.filter((line) => line.grade === grade)}))
    .filter((level) => level.lines.length > 0)
  const costAt = (line: SalaryLineFigures, percent: number) =>
    budgetCost(calculateIncreaseAtPercent(line, percent, law), law)

  /**
   * Whether the budget covers these increase percentages, given as one per performance rating. The standard increases
   * must fit without the reserve. The reserve may pay only the extra cost of officials who get more than their rating's
   * percentage.
   */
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
  let percents = scaled(findHighestMatching(0, law.most, (top) => fits(scaled(top))))
  for (const [at, {from}] of levels.entries()) {
    if (from === 0 || percents[0] === law.most) continue
    const below = at === 0 ? law.most : (percents[at - 1] ?? 0) - 1
    const fixed = percents
    percents = fixed.with(
      at,
      findHighestMatching(fixed[at] ?? 0, below, (percent) => fits(fixed.with(at, percent))),
    )
  }
  return Object.fromEntries(
    levels.flatMap((level, at) => level.lines.map((line) => [rateCellKey(line), percents[at] ?? 0])),
  )
}

/**
 * Finds the highest number for which `holds` is true by binary search, or `low` if there is none. If `holds` is true
 * for a number, it must be true for all lower numbers.
 */
function findHighestMatching(low: number, high: number, holds: (value: number) => boolean): number {
  if (low >= high) return low
  const middle = Math.ceil((low + high) / 2)
  return holds(middle) ? findHighestMatching(middle, high, holds) : findHighestMatching(low, middle - 1, holds)
}
