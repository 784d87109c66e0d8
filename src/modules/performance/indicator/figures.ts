// Validates the figures entered for an indicator's result, calculates its value, and detects likely typing errors.
import type {Message, Problem} from '#lib'
import {formatScore, formatValue, isStorable, oneUnit} from '../decimal.ts'
import type {IndicatorResultTable, IndicatorTable} from '../tables.ts'
import {fractionOf, fractionValue, periodTargetsOf, targetsOf} from './measurement.ts'

/** The inputs from which a result's value was calculated. */
export type Basis = Pick<IndicatorResultTable, 'numerator' | 'denominator' | 'rollUp'>

export type Figures = Pick<IndicatorResultTable, 'value' | 'numerator' | 'denominator'>

/** The figures entered in a form. A field that could not be parsed is undefined. */
type Typed = {[Name in keyof Figures]?: Figures[Name] | undefined}

/** The value of the fraction if both its parts were typed, else the value that was typed. */
export function valueFrom(indicator: IndicatorTable, {value, numerator, denominator}: Typed): number | null {
  const fraction = fractionOf(indicator)
  if (!fraction || typeof numerator !== 'number' || !denominator) return value ?? null
  return fractionValue(indicator, fraction, numerator, denominator)
}

export function figureProblems(indicator: IndicatorTable, typed: Typed): Problem[] {
  const {value, numerator, denominator} = typed
  const at = (field: string, key: string, values = {}) => [{field, message: {key: `agreement.${key}`, values}}]
  if (typeof numerator === 'number' && denominator === null) return at('denominator', 'problem.bothParts')
  if (typeof denominator === 'number' && numerator === null) return at('numerator', 'problem.bothParts')
  const calculated = valueFrom(indicator, typed)
  if (calculated === null) return []
  if (!isStorable(calculated)) return at('numerator', 'decimal.tooLarge')
  if (typeof value !== 'number' || value === calculated) return []
  return at('value', 'problem.otherValue', {value: formatValue(calculated)})
}

/**
 * Converts a stored result to form values. A value calculated from its numerator and denominator is left empty, so that
 * they can be corrected.
 */
export function typedFigures(indicator: IndicatorTable, result: Figures | undefined) {
  const {value = null, numerator = null, denominator = null} = result ?? {}
  if (value === null) return {value, numerator: null, denominator: null}
  if (indicator.direction === 'yes-no') return {value: value > 0 ? 'yes' : 'no'}
  // Check that the parts still give the stored value, because a signed change may have altered the formula.
  if (numerator !== null && denominator !== null && valueFrom(indicator, {numerator, denominator}) === value)
    return {value: null, numerator: formatValue(numerator), denominator: formatValue(denominator)}
  return {value: formatValue(value), numerator: null, denominator: null}
}

export const isPercentage = (indicator: IndicatorTable): boolean =>
  fractionOf(indicator)?.multiplier === 100 || /ร้อยละ|เปอร์เซ็น|%|per ?cent/i.test(indicator.measure)

/** The latest result with a value before a period. `results` are in the order of their periods. */
export const resultBefore = (results: readonly IndicatorResultTable[], indicatorId: string, period: number) =>
  results.findLast((row) => row.indicatorId === indicatorId && row.period < period && row.value !== null)

/**
 * Guesses whether an indicator's value accumulates over the year. Every period starts on 1 October, so this holds for
 * counts and for indicators whose targets grow during the year.
 */
function isCumulative(indicator: IndicatorTable): boolean {
  const {prorated, own} = periodTargetsOf(indicator)
  const grows = Object.values(own).some((targets) => Math.max(...targets) < Math.max(...targetsOf(indicator)))
  const words = `${indicator.name} ${indicator.measure}`
  const isLevel =
    isPercentage(indicator) || fractionOf(indicator) || /เฉลี่ย|อัตรา|คะแนน|ระดับ|ดัชนี|ระยะเวลา|คง(เหลือ|ค้าง)/.test(words)
  return prorated || grows || (/สะสม|เบิกจ่าย/.test(words) && indicator.direction === 'rising') || !isLevel
}

/**
 * Warns if a cumulative value decreases from one period to the next. It also compares with the following period, whose
 * figure may have been entered before this correction.
 */
function fallsOf(
  indicator: IndicatorTable,
  entered: Typed & {period: number},
  results: readonly IndicatorResultTable[],
) {
  const next = results.find(
    (row) => row.indicatorId === indicator.id && row.period > entered.period && row.value !== null,
  )
  return [
    [resultBefore(results, indicator.id, entered.period), entered],
    [entered, next],
  ].flatMap(([from, to]) => {
    // Compare numerators where possible. A fraction can fall because its denominator grew, but the numerator's count
    // cannot.
    const part = from?.numerator != null && to?.numerator != null ? 'numerator' : 'value'
    const before = from?.[part] ?? Number.NaN
    const after = to?.[part] ?? Number.NaN
    if (!from || !to || !(after < before) || (part === 'value' && !isCumulative(indicator))) return []
    const figures = {before: formatValue(before), value: formatValue(after)}
    return [
      {key: 'agreement.doubt.fell', values: {number: indicator.number, ...figures, from: from.period, to: to.period}},
    ]
  })
}

/** The smallest factor by which a misplaced decimal point changes a value. */
const typoFactor = 10

/**
 * Lists confirmation prompts for a result that is valid but unlikely. A value that is already stored is not questioned
 * again.
 */
export function doubtsAbout(
  indicator: IndicatorTable,
  period: number,
  typed: Typed & {notDue?: boolean | null},
  results: readonly IndicatorResultTable[],
): Message[] {
  const value = valueFrom(indicator, typed)
  const stored = results.find((row) => row.indicatorId === indicator.id && row.period === period)
  if (typed.notDue && stored?.score != null)
    return [{key: 'agreement.doubt.putOff', values: {number: indicator.number, score: formatScore(stored.score)}}]
  if (value === null || value === stored?.value || indicator.direction === 'yes-no') return []
  const values = {number: indicator.number, value: formatValue(value)}
  const usual = [0, 100 * oneUnit, ...targetsOf(indicator)]
  if (isPercentage(indicator) && (value < Math.min(...usual) || value > Math.max(...usual)))
    return [{key: 'agreement.doubt.percentage', values}]
  const before = resultBefore(results, indicator.id, period)
  const falls = fallsOf(indicator, {...typed, value, period}, results)
  if (!before?.value) return falls
  const size = Math.abs(value)
  const earlierSize = Math.abs(before.value)
  const compared = {...values, before: formatValue(before.value), months: before.period}
  if (size >= earlierSize * typoFactor) return [{key: 'agreement.doubt.tenfold', values: compared}]
  return size * typoFactor <= earlierSize ? [{key: 'agreement.doubt.tenth', values: compared}] : falls
}
