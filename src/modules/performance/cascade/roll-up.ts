// Rolls up the results that lower agreements reported on cascaded indicators into a result for the parent indicator.
import {isStorable} from '../decimal.ts'
import {levels} from '../framework/framework.ts'
import {type Figures, isPercentage} from '../indicator/figures.ts'
import {calculatedValue, fractionOf, fractionValue} from '../indicator/measurement.ts'
import type {AgreementTable, IndicatorResultTable, IndicatorTable, RollUp} from '../tables.ts'

export const rollUps = ['sum', 'mean', 'weighted'] as const satisfies RollUp[]

/**
 * A cascaded indicator of a lower agreement with its result. The figures are null until that agreement's report for the
 * period is submitted.
 */
export type Carrier = Figures &
  Pick<IndicatorTable, 'id' | 'weight' | 'measure' | 'direction'> &
  Pick<AgreementTable, 'level' | 'unitId' | 'officialId'> & {name: string; isSent: boolean; notDue: boolean}

export type Offer = Figures & {rollUp: RollUp}

const plain = (measure: string): string => measure.replace(/\s/g, '').toLowerCase()

export const isComparable = (indicator: IndicatorTable, {measure, direction}: Carrier): boolean =>
  plain(measure) === plain(indicator.measure) && (direction === 'yes-no') === (indicator.direction === 'yes-no')

/**
 * Keeps only the results of the highest level present, because an agency's figure already includes those of its groups
 * and staff.
 */
export function nearest(carriers: readonly Carrier[]): Carrier[] {
  const highest = levels.find((level) => carriers.some((carrier) => carrier.level === level))
  return carriers.filter(({level}) => level === highest)
}

const withValue = (indicator: IndicatorTable, carriers: readonly Carrier[]): Carrier[] =>
  carriers.filter((carrier) => carrier.value !== null && isComparable(indicator, carrier))

/**
 * Returns true if a result has no numerator and denominator, although the agreed roll-up sums fractions. Such a result
 * is left out of the sum.
 */
export const lacksParts = (indicator: IndicatorTable, {value, denominator}: Carrier): boolean =>
  indicator.rollUp === 'sum' && fractionOf(indicator) !== null && value !== null && denominator === null

/** Lists the cascaded results whose values can be rolled up. A missing value is omitted rather than counted as zero. */
export const counted = (indicator: IndicatorTable, carriers: readonly Carrier[]): Carrier[] =>
  withValue(indicator, carriers).filter((carrier) => !lacksParts(indicator, carrier))

const total = (rows: readonly Carrier[], of: (row: Carrier) => bigint): bigint =>
  rows.reduce((sum, row) => sum + of(row), 0n)

const valueIn = ({value}: Carrier): bigint => BigInt(value ?? 0)

const bare = (value: number): Figures => ({value, numerator: null, denominator: null})

/**
 * Sums cascaded results, adding numerators and denominators for a fraction. Returns null for percentages that lack
 * those parts.
 */
function sumOf(indicator: IndicatorTable, rows: readonly Carrier[]): Figures | null {
  const fraction = fractionOf(indicator)
  if (!fraction) return isPercentage(indicator) ? null : bare(Number(total(rows, valueIn)))
  if (rows.some(({denominator}) => denominator === null)) return null
  const numerator = Number(total(rows, (row) => BigInt(row.numerator ?? 0)))
  const denominator = Number(total(rows, (row) => BigInt(row.denominator ?? 0)))
  return {value: fractionValue(indicator, fraction, numerator, denominator), numerator, denominator}
}

/**
 * Calculates the result of each applicable roll-up method. `weighted` uses the indicator's weight in each lower
 * agreement.
 */
export function offersFor(indicator: IndicatorTable, carriers: readonly Carrier[]): Offer[] {
  const rows = counted(indicator, carriers)
  if (rows.length === 0 || indicator.direction === 'yes-no') return []
  const meanBy = (weightOf: (row: Carrier) => bigint) =>
    bare(
      calculatedValue(
        indicator,
        total(rows, (row) => valueIn(row) * weightOf(row)),
        total(rows, weightOf),
      ),
    )
  const figures = {sum: sumOf(indicator, rows), mean: meanBy(() => 1n), weighted: meanBy(({weight}) => BigInt(weight))}
  return rollUps.flatMap((rollUp) => {
    const offer = figures[rollUp]
    return offer && Object.values(offer).every((figure) => isStorable(figure ?? 0)) ? [{...offer, rollUp}] : []
  })
}

export const offerBy = (way: RollUp | null | undefined, indicator: IndicatorTable, carriers: readonly Carrier[]) =>
  offersFor(indicator, carriers).find(({rollUp}) => rollUp === way)

/**
 * Lists the cascaded results that a parent's result does not reflect: either the roll-up omitted them, or no roll-up
 * method gives the value entered.
 */
export function unaccounted(
  indicator: IndicatorTable,
  result: Pick<IndicatorResultTable, 'value' | 'rollUp'>,
  carriers: readonly Carrier[],
): Carrier[] {
  // Results of groups and individuals count only if the signed agreement specifies a roll-up.
  const rows = withValue(indicator, carriers).filter(({level}) => indicator.rollUp || level === 'agency')
  const isSame = ({value}: Figures) => value === result.value
  if (result.rollUp || offersFor(indicator, rows).some(isSame)) return rows.filter((row) => lacksParts(indicator, row))
  return rows.every(isSame) ? [] : rows
}
