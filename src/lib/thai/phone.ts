// Normalises and compares telephone numbers in any notation.
import {arabicDigits, normaliseIdentifierNumber} from './digits.ts'

/** A Thai number without its first zero: eight digits for a fixed line, nine for a mobile. */
const withoutZero = /^(?:[2-57]\d{7}|[689]\d{8})$/

/** Returns a phone number in Arabic digits, restoring the leading zero that spreadsheets drop. */
export function readPhone(text: string): string {
  const typed = normaliseIdentifierNumber(text)
  return withoutZero.test(typed) ? `0${typed}` : typed
}

export function toDomesticPhoneDigits(text: string): string {
  const typed = readPhone(text)
  return readPhone(typed.replace(/^\+66/, '').replace(/\D/g, '')) || typed
}

/**
 * Whether two texts are the same phone number, ignoring formatting and the +66 country code. Texts without digits match
 * only if they are identical.
 */
export const isSamePhoneNumber = (a: string, b: string): boolean =>
  a === b || toDomesticPhoneDigits(a) === toDomesticPhoneDigits(b)

const thaiNumber = /(?:0|\+66)(?:[689]\d{8}|[2-57]\d{7})/g

/** The minimum number of digits in a phone number. A shorter run of digits is taken to be an extension. */
const minPhoneDigits = 8

/**
 * Lists the distinct phone numbers in a field that may hold several, as digits only. A non-Thai number is never split.
 */
export function listPhoneNumbers(text: string): string[] {
  const runs =
    arabicDigits(text)
      .replace(/[\s().\u2013-]/g, '')
      .match(/[\d+]+/g) ?? []
  const numbers = runs
    .filter((run) => run.length >= minPhoneDigits)
    .flatMap((run) => (run.replace(thaiNumber, '') === '' ? (run.match(thaiNumber) ?? []) : [run]))
  const digits = (numbers.length > 0 ? numbers : [text]).map((each) => toDomesticPhoneDigits(each).replace(/\D/g, ''))
  return [...new Set(digits)].filter(Boolean)
}
