// What lower agreements have reported on an indicator, combined into a result for the indicator that they carry.
import {isStorable} from '../decimal.ts'
import {levels} from '../framework/framework.ts'
import {type Figures, isPercentage} from '../indicator/figures.ts'
import {calculatedValue, fractionOf, fractionValue} from '../indicator/measurement.ts'
import type {AgreementTable, IndicatorResultTable, IndicatorTable, RollUp} from '../tables.ts'

export const rollUps = ['sum', 'mean', 'weighted'] as const satisfies RollUp[]

/** An indicator of a lower agreement. Its figures are null until its report on the period is sent. */
export type Carrier = Figures &
  Pick<IndicatorTable, 'id' | 'weight' | 'measure' | 'direction'> &
  Pick<AgreementTable, 'level' | 'unitId' | 'officialId'> & {name: string; isSent: boolean; notDue: boolean}

export type Offer = Figures & {rollUp: RollUp}

const plain = (measure: string): string => measure.replace(/\s/g, '').toLowerCase()

export const isComparable = (indicator: IndicatorTable, {measure, direction}: Carrier): boolean =>
  plain(measure) === plain(indicator.measure) && (direction === 'yes-no') === (indicator.direction === 'yes-no')

/** Only the highest level counts, because an agency's figure already includes those of its groups and people. */
export function nearest(carriers: readonly Carrier[]): Carrier[] {
  const highest = levels.find((level) => carriers.some((carrier) => carrier.level === level))
  return carriers.filter(({level}) => level === highest)
}

const withValue = (indicator: IndicatorTable, carriers: readonly Carrier[]): Carrier[] =>
  carriers.filter((carrier) => carrier.value !== null && isComparable(indicator, carrier))

/** A bare percentage cannot join a signed sum of fractions, which still holds for the others. */
export const lacksParts = (indicator: IndicatorTable, {value, denominator}: Carrier): boolean =>
  indicator.rollUp === 'sum' && fractionOf(indicator) !== null && value !== null && denominator === null

/** Those with a value that can be combined. One that is missing is left out, and never taken as zero. */
export const counted = (indicator: IndicatorTable, carriers: readonly Carrier[]): Carrier[] =>
  withValue(indicator, carriers).filter((carrier) => !lacksParts(indicator, carrier))

const total = (rows: readonly Carrier[], of: (row: Carrier) => bigint): bigint =>
  rows.reduce((sum, row) => sum + of(row), 0n)

const valueIn = ({value}: Carrier): bigint => BigInt(value ?? 0)

const bare = (value: number): Figures => ({value, numerator: null, denominator: null})

/** Fractions add up by their numerators and denominators. Percentages without them have no sum. */
function sumOf(indicator: IndicatorTable, rows: readonly Carrier[]): Figures | null {
  const fraction = fractionOf(indicator)
  if (!fraction) return isPercentage(indicator) ? null : bare(Number(total(rows, valueIn)))
  if (rows.some(({denominator}) => denominator === null)) return null
  const numerator = Number(total(rows, (row) => BigInt(row.numerator ?? 0)))
  const denominator = Number(total(rows, (row) => BigInt(row.denominator ?? 0)))
  return {value: fractionValue(indicator, fraction, numerator, denominator), numerator, denominator}
}

/** The results that the carriers' figures come to. `weighted` goes by the indicator's weight in each agreement. */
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

/** Those whose values a result does not account for: they were left out of it, or no way of combining gives what was typed. */
export function unaccounted(
  indicator: IndicatorTable,
  result: Pick<IndicatorResultTable, 'value' | 'rollUp'>,
  carriers: readonly Carrier[],
): Carrier[] {
  // unless it was signed so, an agency's figure is not made up of its people's
  const rows = withValue(indicator, carriers).filter(({level}) => indicator.rollUp || level === 'agency')
  const isSame = ({value}: Figures) => value === result.value
  if (result.rollUp || offersFor(indicator, rows).some(isSame)) return rows.filter((row) => lacksParts(indicator, row))
  return rows.every(isSame) ? [] : rows
}
