// Rolls up the results that lower agreements reported on cascaded indicators into a result for the parent indicator.
import {isStorableIndicatorValue} from '../decimal.ts'
import {agreementLevels} from '../framework/framework.ts'
import {isPercentageIndicator, type ResultFigures} from '../indicator/figures.ts'
import {calculateFractionValue, divideToTargetPrecision, parseIndicatorFraction} from '../indicator/measurement.ts'
import type {AgreementTable, IndicatorResultTable, IndicatorTable, RollUpMethod} from '../tables.ts'

export const rollUpMethods = ['sum', 'mean', 'weighted'] as const satisfies RollUpMethod[]

/**
 * An indicator passed down to a lower-level performance agreement, such as from the province to an agency, with the
 * result reported there. The figures are null until that agreement's report for the period is submitted.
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
 * Some indicators combine the results below them by summing their numerators and denominators. Returns true if a result
 * for such an indicator gives only a value, for example 80 % instead of 40 out of 50. That result is left out of the
 * sum.
 */
export const lacksNumeratorAndDenominator = (
  indicator: IndicatorTable,
  {value, denominator}: CascadedResult,
): boolean =>
  indicator.rollUp === 'sum' && parseIndicatorFraction(indicator) !== null && value !== null && denominator === null

/**
 * Lists the results from lower-level agreements that can be combined into this indicator's result. A result without a
 * value is left out, not counted as zero.
 */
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
 * Adds up the results that subordinate agreements report for an indicator. For a fraction, the numerators and the
 * denominators are summed separately. Returns null for a percentage without a numerator and denominator, because
 * percentages cannot be added.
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
 * Combines the results from lower-level performance agreements in each possible way: sum, mean and weighted mean. The
 * weighted mean uses the weight that the indicator has in each of those agreements.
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
 * A parent indicator's result should combine the results reported under lower-level agreements. This lists the
 * lower-level results that it leaves out. Either they could not be combined, or the parent's value was entered by hand
 * and is not their sum, mean or weighted mean.
 */
export function listResultsMissingFromRollUp(
  indicator: IndicatorTable,
  result: Pick<IndicatorResultTable, 'value' | 'rollUp'>,
  carriers: readonly CascadedResult[],
): CascadedResult[] {
  // Agencies' results are always compared. Results of work groups and individuals are compared only if the signed
  // agreement says to calculate this indicator from lower-level results.
  const rows = withValue(indicator, carriers).filter(({level}) => indicator.rollUp || level === 'agency')
  const isSame = ({value}: ResultFigures) => value === result.value
  if (result.rollUp || calculateRollUps(indicator, rows).some(isSame))
    return rows.filter((row) => lacksNumeratorAndDenominator(indicator, row))
  return rows.every(isSame) ? [] : rows
}
