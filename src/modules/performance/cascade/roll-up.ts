// Rolls up the results that lower agreements reported on cascaded indicators into a result for the parent indicator.
import {isStorableIndicatorValue} from '../decimal.ts'
import {agreementLevels} from '../framework/framework.ts'
import {isPercentageIndicator, type ResultFigures} from '../indicator/figures.ts'
import {calculateFractionValue, divideToTargetPrecision, parseIndicatorFraction} from '../indicator/measurement.ts'
import type {AgreementTable, IndicatorResultTable, IndicatorTable, RollUpMethod} from '../tables.ts'

export const rollUpMethods = ['sum', 'mean', 'weighted'] as const satisfies RollUpMethod[]

/**
 * A cascaded indicator of a lower agreement with its result. The figures are null until that agreement's report for the
 * period is submitted.
 */
export type CascadedResult = ResultFigures &
  Pick<IndicatorTable, 'id' | 'weight' | 'measure' | 'direction'> &
  Pick<AgreementTable, 'level' | 'unitId' | 'officialId'> & {name: string; isSent: boolean; notDue: boolean}

export type RollUpResult = ResultFigures & {rollUp: RollUpMethod}

const normaliseMeasure = (measure: string): string => measure.replace(/\s/g, '').toLowerCase()

export const hasSameUnitOfMeasure = (indicator: IndicatorTable, {measure, direction}: CascadedResult): boolean =>
  normaliseMeasure(measure) === normaliseMeasure(indicator.measure) &&
  (direction === 'yes-no') === (indicator.direction === 'yes-no')

/**
 * Keeps only the results of the highest level present, because an agency's figure already includes those of its groups
 * and staff.
 */
export function filterHighestLevelResults(carriers: readonly CascadedResult[]): CascadedResult[] {
  const highest = agreementLevels.find((level) => carriers.some((carrier) => carrier.level === level))
  return carriers.filter(({level}) => level === highest)
}

const withValue = (indicator: IndicatorTable, carriers: readonly CascadedResult[]): CascadedResult[] =>
  carriers.filter((carrier) => carrier.value !== null && hasSameUnitOfMeasure(indicator, carrier))

/**
 * Returns true if a result has no numerator and denominator, although the agreed roll-up sums fractions. Such a result
 * is left out of the sum.
 */
export const lacksNumeratorAndDenominator = (
  indicator: IndicatorTable,
  {value, denominator}: CascadedResult,
): boolean =>
  indicator.rollUp === 'sum' && parseIndicatorFraction(indicator) !== null && value !== null && denominator === null

/** Lists the cascaded results whose values can be rolled up. A missing value is omitted rather than counted as zero. */
export const listCombinableResults = (
  indicator: IndicatorTable,
  carriers: readonly CascadedResult[],
): CascadedResult[] =>
  withValue(indicator, carriers).filter((carrier) => !lacksNumeratorAndDenominator(indicator, carrier))

const total = (rows: readonly CascadedResult[], of: (row: CascadedResult) => bigint): bigint =>
  rows.reduce((sum, row) => sum + of(row), 0n)

const getValue = ({value}: CascadedResult): bigint => BigInt(value ?? 0)

const valueOnlyFigures = (value: number): ResultFigures => ({value, numerator: null, denominator: null})

/**
 * Sums cascaded results, adding numerators and denominators for a fraction. Returns null for percentages that lack
 * those parts.
 */
function sumResults(indicator: IndicatorTable, rows: readonly CascadedResult[]): ResultFigures | null {
  const fraction = parseIndicatorFraction(indicator)
  if (!fraction) return isPercentageIndicator(indicator) ? null : valueOnlyFigures(Number(total(rows, getValue)))
  if (rows.some(({denominator}) => denominator === null)) return null
  const numerator = Number(total(rows, (row) => BigInt(row.numerator ?? 0)))
  const denominator = Number(total(rows, (row) => BigInt(row.denominator ?? 0)))
  return {value: calculateFractionValue(indicator, fraction, numerator, denominator), numerator, denominator}
}

/**
 * Calculates the result of each applicable roll-up method. `weighted` uses the indicator's weight in each lower
 * agreement.
 */
export function calculateRollUps(indicator: IndicatorTable, carriers: readonly CascadedResult[]): RollUpResult[] {
  const rows = listCombinableResults(indicator, carriers)
  if (rows.length === 0 || indicator.direction === 'yes-no') return []
  const meanBy = (weightOf: (row: CascadedResult) => bigint) =>
    valueOnlyFigures(
      divideToTargetPrecision(
        indicator,
        total(rows, (row) => getValue(row) * weightOf(row)),
        total(rows, weightOf),
      ),
    )
  const figures = {
    sum: sumResults(indicator, rows),
    mean: meanBy(() => 1n),
    weighted: meanBy(({weight}) => BigInt(weight)),
  }
  return rollUpMethods.flatMap((rollUp) => {
    const offer = figures[rollUp]
    return offer && Object.values(offer).every((figure) => isStorableIndicatorValue(figure ?? 0))
      ? [{...offer, rollUp}]
      : []
  })
}

export const calculateRollUpByMethod = (
  method: RollUpMethod | null | undefined,
  indicator: IndicatorTable,
  carriers: readonly CascadedResult[],
) => calculateRollUps(indicator, carriers).find(({rollUp}) => rollUp === method)

/**
 * Lists the results of lower-level agreements that are missing from the parent indicator's result. A result is missing
 * if it could not be included in the combined figure, or if the value entered for the parent is not the sum, mean or
 * weighted mean of the lower-level results.
 */
export function listResultsMissingFromRollUp(
  indicator: IndicatorTable,
  result: Pick<IndicatorResultTable, 'value' | 'rollUp'>,
  carriers: readonly CascadedResult[],
): CascadedResult[] {
  // Results of groups and individuals count only if the signed agreement specifies a roll-up.
  const rows = withValue(indicator, carriers).filter(({level}) => indicator.rollUp || level === 'agency')
  const isSame = ({value}: ResultFigures) => value === result.value
  if (result.rollUp || calculateRollUps(indicator, rows).some(isSame))
    return rows.filter((row) => lacksNumeratorAndDenominator(indicator, row))
  return rows.every(isSame) ? [] : rows
}
