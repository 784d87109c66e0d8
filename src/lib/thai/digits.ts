// Thai and Arabic digits.
import {once} from '#lib'
import {cleanText} from './clean-text.ts'

/** Turns Thai digits into 0-9 and leaves everything else. */
export const arabicDigits = (text: string): string =>
  /[๐-๙]/.test(text)
    ? text.replace(/[๐-๙]/g, (digit) => String.fromCharCode(digit.charCodeAt(0) - 0x0e50 + 0x30))
    : text

/** Turns 0-9 into Thai digits and leaves everything else. */
export const thaiDigits = (text: string): string =>
  text.replace(/[0-9]/g, (digit) => String.fromCharCode(digit.charCodeAt(0) - 0x30 + 0x0e50))

/**
 * Removes thousands separators: `9,001` becomes `9001`. Any other text is unchanged, including a list such as `12,13`.
 */
export const stripThousandsSeparators = (text: string): string =>
  /^[1-9]\d{0,2}(?:,\d{3})+(?:\.0+)?$/.test(arabicDigits(text)) ? text.replaceAll(',', '') : text

/**
 * Normalises an identifying number, such as a position number: Arabic digits, without the commas and `.0` that
 * spreadsheets add.
 */
export const normaliseIdentifierNumber = (text: string): string =>
  stripThousandsSeparators(arabicDigits(cleanText(text))).replace(/^(\d+)\.0+$/, '$1')

/**
 * Returns a key for comparing identifying numbers, such as position numbers. It applies `normaliseIdentifierNumber` and
 * removes spaces and leading zeros.
 */
export const toIdentifierComparisonKey = (text: string): string =>
  normaliseIdentifierNumber(text)
    .replaceAll(' ', '')
    .replace(/^0+(?=\d)/, '')

/**
 * Formats an integer with commas, as in `25,470`. It is used for every row of a list, and `Intl.NumberFormat` takes ten
 * times as long.
 */
export function formatWithCommas(whole: number): string {
  const digits = String(Math.abs(whole))
  if (digits.length < 4) return String(whole)
  let text = digits.slice(-3)
  for (let end = digits.length - 3; end > 0; end -= 3) text = `${digits.slice(Math.max(0, end - 3), end)},${text}`
  return whole < 0 ? `-${text}` : text
}

/** The formatter for decimals. It is created lazily, because that takes 25 ms and few pages show a fraction. */
const decimalFormatter = once(() => new Intl.NumberFormat('en'))

/** A number with commas and at most three decimals, `1,234.5`. */
export const formatNumber = (value: number): string =>
  Number.isSafeInteger(value) ? formatWithCommas(value) : decimalFormatter().format(value)
