// Validates the figures entered for an indicator's result, calculates its value, and detects likely typing errors.
import type {Message, Problem} from '#lib'
import {formatIndicatorNumber, formatScore, indicatorValueScale, isStorableIndicatorValue} from '../decimal.ts'
import type {IndicatorResultTable, IndicatorTable} from '../tables.ts'
import {calculateFractionValue, parseIndicatorFraction, parsePeriodTargets, parseYearlyTargets} from './measurement.ts'

/** The inputs from which a result's value was calculated. */
export type ResultCalculationBasis = Pick<IndicatorResultTable, 'numerator' | 'denominator' | 'rollUp'>

export type ResultFigures = Pick<IndicatorResultTable, 'value' | 'numerator' | 'denominator'>

/** The figures entered in a form. A field that could not be parsed is undefined. */
type EnteredFigures = {[Name in keyof ResultFigures]?: ResultFigures[Name] | undefined}

/**
 * Calculates an indicator's result from the numerator and denominator, if the user entered both. Otherwise returns the
 * directly entered value.
 */
export function calculateResultValue(
  indicator: IndicatorTable,
  {value, numerator, denominator}: EnteredFigures,
): number | null {
  const fraction = parseIndicatorFraction(indicator)
  if (!fraction || typeof numerator !== 'number' || !denominator) return value ?? null
  return calculateFractionValue(indicator, fraction, numerator, denominator)
}

export function validateResultFigures(indicator: IndicatorTable, input: EnteredFigures): Problem[] {
  const {value, numerator, denominator} = input
  const at = (field: string, key: string, values = {}) => [{field, message: {key: `agreement.${key}`, values}}]
  if (typeof numerator === 'number' && denominator === null) return at('denominator', 'problem.bothParts')
  if (typeof denominator === 'number' && numerator === null) return at('numerator', 'problem.bothParts')
  const calculated = calculateResultValue(indicator, input)
  if (calculated === null) return []
  if (!isStorableIndicatorValue(calculated)) return at('numerator', 'decimal.tooLarge')
  if (typeof value !== 'number' || value === calculated) return []
  return at('value', 'problem.otherValue', {value: formatIndicatorNumber(calculated)})
}

/**
 * Converts a stored indicator result to form values. If the value was calculated from a numerator and a denominator,
 * only those two are filled in. The user can then correct them without contradicting the old value.
 */
export function resultToFormValues(indicator: IndicatorTable, result: ResultFigures | undefined) {
  const {value = null, numerator = null, denominator = null} = result ?? {}
  if (value === null) return {value, numerator: null, denominator: null}
  if (indicator.direction === 'yes-no') return {value: value > 0 ? 'yes' : 'no'}
  // Show the numerator and denominator only if they still produce the stored value. The indicator's formula may since
  // have been altered by a signed change to the agreement.
  if (numerator !== null && denominator !== null && calculateResultValue(indicator, {numerator, denominator}) === value)
    return {value: null, numerator: formatIndicatorNumber(numerator), denominator: formatIndicatorNumber(denominator)}
  return {value: formatIndicatorNumber(value), numerator: null, denominator: null}
}

export const isPercentageIndicator = (indicator: IndicatorTable): boolean =>
  parseIndicatorFraction(indicator)?.multiplier === 100 || /ร้อยละ|เปอร์เซ็น|%|per ?cent/i.test(indicator.measure)

/** The latest result with a value before a period. `results` are in the order of their periods. */
export const findPreviousResult = (results: readonly IndicatorResultTable[], indicatorId: string, period: number) =>
  results.findLast((row) => row.indicatorId === indicatorId && row.period < period && row.value !== null)

/**
 * Guesses whether an indicator's value accumulates over the year. Every period starts on 1 October, so this holds for
 * counts and for indicators whose targets grow during the year.
 */
function isCumulative(indicator: IndicatorTable): boolean {
  const {prorated, own} = parsePeriodTargets(indicator)
  const grows = Object.values(own).some((targets) => Math.max(...targets) < Math.max(...parseYearlyTargets(indicator)))
  const description = `${indicator.name} ${indicator.measure}`
  const isLevel =
    isPercentageIndicator(indicator) ||
    parseIndicatorFraction(indicator) ||
    /เฉลี่ย|อัตรา|คะแนน|ระดับ|ดัชนี|ระยะเวลา|คง(เหลือ|ค้าง)/.test(description)
  return prorated || grows || (/สะสม|เบิกจ่าย/.test(description) && indicator.direction === 'rising') || !isLevel
}

/**
 * Warns if a cumulative value decreases from one period to the next. It also compares with the following period, whose
 * figure may have been entered before this correction.
 */
function findUnexpectedDecreases(
  indicator: IndicatorTable,
  entered: EnteredFigures & {period: number},
  results: readonly IndicatorResultTable[],
) {
  const next = results.find(
    (row) => row.indicatorId === indicator.id && row.period > entered.period && row.value !== null,
  )
  return [
    [findPreviousResult(results, indicator.id, entered.period), entered],
    [entered, next],
  ].flatMap(([from, to]) => {
    // To detect a result that fell between two periods, compare the numerators if both have one. A ratio can
    // legitimately fall, as from 5/10 to 6/20, but the running count in the numerator cannot.
    const part = from?.numerator != null && to?.numerator != null ? 'numerator' : 'value'
    const before = from?.[part] ?? Number.NaN
    const after = to?.[part] ?? Number.NaN
    if (!from || !to || !(after < before) || (part === 'value' && !isCumulative(indicator))) return []
    const figures = {before: formatIndicatorNumber(before), value: formatIndicatorNumber(after)}
    return [
      {key: 'agreement.doubt.fell', values: {number: indicator.number, ...figures, from: from.period, to: to.period}},
    ]
  })
}

/**
 * A result that is off by this factor or more may be a typing error, because a misplaced decimal point changes a value
 * at least tenfold.
 */
const typoFactor = 10

/**
 * Lists confirmation prompts for a result that is valid but unlikely. A value that is already stored is not questioned
 * again.
 */
export function listImplausibleResultWarnings(
  indicator: IndicatorTable,
  period: number,
  input: EnteredFigures & {notDue?: boolean | null},
  results: readonly IndicatorResultTable[],
): Message[] {
  const value = calculateResultValue(indicator, input)
  const stored = results.find((row) => row.indicatorId === indicator.id && row.period === period)
  if (input.notDue && stored?.score != null)
    return [{key: 'agreement.doubt.putOff', values: {number: indicator.number, score: formatScore(stored.score)}}]
  if (value === null || value === stored?.value || indicator.direction === 'yes-no') return []
  const values = {number: indicator.number, value: formatIndicatorNumber(value)}
  const usual = [0, 100 * indicatorValueScale, ...parseYearlyTargets(indicator)]
  if (isPercentageIndicator(indicator) && (value < Math.min(...usual) || value > Math.max(...usual)))
    return [{key: 'agreement.doubt.percentage', values}]
  const before = findPreviousResult(results, indicator.id, period)
  const falls = findUnexpectedDecreases(indicator, {...input, value, period}, results)
  if (!before?.value) return falls
  const size = Math.abs(value)
  const earlierSize = Math.abs(before.value)
  const compared = {...values, before: formatIndicatorNumber(before.value), months: before.period}
  if (size >= earlierSize * typoFactor) return [{key: 'agreement.doubt.tenfold', values: compared}]
  return size * typoFactor <= earlierSize ? [{key: 'agreement.doubt.tenth', values: compared}] : falls
}
