// Telephone numbers, however they were written.
import {plainNumber} from './digits.ts'

/** A Thai number without its first zero: eight digits for a fixed line, nine for a mobile. */
const withoutZero = /^(?:[2-57]\d{7}|[689]\d{8})$/

/** The number as typed, in Arabic digits, with the first zero that a spreadsheet drops. */
export function readPhone(text: string): string {
  const typed = plainNumber(text)
  return withoutZero.test(typed) ? `0${typed}` : typed
}

export function dialled(text: string): string {
  const typed = readPhone(text)
  return readPhone(typed.replace(/^\+66/, '').replace(/\D/g, '')) || typed
}

/** Whether the same digits are dialled, with or without +66. Texts without digits must be equal. */
export const samePhone = (a: string, b: string): boolean => a === b || dialled(a) === dialled(b)
