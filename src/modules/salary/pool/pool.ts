// What the percentages of a pool give each person, and what that costs.
import {type Increase, increaseOf, noIncrease, shareOf} from '../increase.ts'
import type {Law} from '../law.ts'
import type {LineFigures} from '../line/line.store.ts'
import type {SalaryPoolTable} from '../tables.ts'

/** Hundredths of a percent by cell. A cell without one is not decided yet. */
export type Rates = Readonly<Record<string, number>>

export type Terms = {rates: Rates; reservePercent: number}

export const termsOf = ({rates, reservePercent}: SalaryPoolTable): Terms => ({rates: JSON.parse(rates), reservePercent})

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

export const costOf = ({raised, specialPay}: Increase, law: Law): number =>
  raised + (law.specialPayCounts ? specialPay : 0)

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
