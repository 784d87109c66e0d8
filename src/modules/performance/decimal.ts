// Exact decimals, kept as whole numbers of a small unit: weights in hundredths of a percent, values in ten-thousandths,
// scores in hundred-thousandths.
import type {Message} from '#lib'
import {arabicDigits, cleanText, formatWithCommas} from '#thai'

export const weightDecimalPlaces = 2
export const indicatorValueDecimalPlaces = 4

/** A weight of 100 %. */
export const hundredPercentWeight = 10_000
/** Scores are stored as integers, multiplied by this factor. For example, 3.5 points is stored as 350,000. */
export const scoreUnitsPerPoint = 100_000
/** Indicator values are multiplied by this factor and stored as integers. For example, 1.5 is stored as 15000. */
export const indicatorValueScale = 10_000

/**
 * The maximum number of digits before the decimal point. A longer number would lose precision when stored with four
 * decimals.
 */
const maxDigits = 11

/**
 * Whether a calculated indicator value fits within `maxDigits`, the same limit that applies to values that users enter.
 */
export const isStorableIndicatorValue = (value: number): boolean =>
  Math.abs(value) < 10 ** (maxDigits + indicatorValueDecimalPlaces)

export type ParsedDecimal = {ok: true; units: number | null} | {ok: false; problem: Message}

/** Parses text such as `1,234.5`, `๙๙.๙๙`, `-2.5` or `80 %` into a scaled integer. `units` is null for empty text. */
export function parseScaledDecimal(text: string, places: number): ParsedDecimal {
  const clean = arabicDigits(cleanText(text)).replace(/ ?%$/, '')
  if (clean === '') return {ok: true, units: null}
  const bare = clean.replace(/^[‐-―−]/, '-')
  const [, sign, whole, fraction = ''] = /^(-?)(\d+|\d{1,3}(?:,\d{3})+)(?:\.(\d+))?$/.exec(bare) ?? []
  if (whole === undefined) return {ok: false, problem: {key: 'agreement.decimal.unreadable'}}
  const digits = whole.replaceAll(',', '').replace(/^0+(?=\d)/, '')
  if (digits.length > maxDigits) return {ok: false, problem: {key: 'agreement.decimal.tooLarge'}}
  if (fraction.replace(/0+$/, '').length > places)
    return {ok: false, problem: {key: 'agreement.decimal.places', values: {places}}}
  const units = Number(digits) * 10 ** places + Number(fraction.slice(0, places).padEnd(places, '0'))
  return {ok: true, units: sign && units > 0 ? -units : units}
}

/**
 * Formats a scaled integer as, for example, `1,234.5`. Trailing zeros are dropped, but at least `least` decimals are
 * kept.
 */
export function formatDecimal(units: number, places: number, {least = 0}: {least?: number} = {}): string {
  const one = 10 ** places
  const size = Math.abs(units)
  const fraction = String(size % one).padStart(places, '0')
  const decimals = fraction.replace(/0+$/, '').padEnd(least, '0')
  return `${units < 0 ? '-' : ''}${formatWithCommas(Math.floor(size / one))}${decimals ? `.${decimals}` : ''}`
}

export const formatWeight = (weight: number): string => formatDecimal(weight, weightDecimalPlaces)
export const formatIndicatorNumber = (value: number): string => formatDecimal(value, indicatorValueDecimalPlaces)

/** A score in hundredths of a point, as it is shown. Calculations use the stored score. */
export const scoreInHundredths = (score: number): number => Math.round(score / 1000)

/** Converts a stored score to points, rounded to two decimals as on the pages. */
export const toPoints = (score: number | null): number | null =>
  score === null ? null : scoreInHundredths(score) / 100

export const formatScore = (score: number): string => formatDecimal(scoreInHundredths(score), 2, {least: 2})

/**
 * a * b / c to the nearest whole number, halves rounded up. Exact however large the product is; `c` must be above 0.
 */
export function multiplyDivideRounded(a: number, b: number, c: number): number {
  const product = a * b
  if (Number.isSafeInteger(product)) {
    const rest = ((product % c) + c) % c
    return (product - rest) / c + (rest * 2 >= c ? 1 : 0)
  }
  return divideBigIntRounded(BigInt(a) * BigInt(b), BigInt(c))
}

/** a / b to the nearest whole number, halves rounded up; `b` must be above 0. */
export function divideBigIntRounded(a: bigint, b: bigint): number {
  const rest = ((a % b) + b) % b
  return Number((a - rest) / b + (rest * 2n >= b ? 1n : 0n))
}
