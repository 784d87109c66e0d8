// The 13-digit Thai national id and its check digit.
import type {Message} from '#lib'
import {cleanText} from './clean-text.ts'
import {arabicDigits} from './digits.ts'

/** The `purpose` label with which the personnel register encrypts and hashes national IDs. */
export const nationalIdEncryptionPurpose = 'official.national_id'

export type ParsedNationalId = {ok: true; id: string} | {ok: false; problem: Message}

/** Reads an id written plainly, with dashes or spaces, in Thai digits or after an apostrophe. Returns its 13 digits. */
export function readNationalId(text: string): ParsedNationalId {
  const digits = arabicDigits(cleanText(text))
    .replace(/^['’]/, '')
    .replace(/[\s\-‐-―−]/g, '')
  if (digits === '') return refused('missing')
  if (!/^\d+$/.test(digits)) return refused('notDigits')
  if (digits.length !== 13)
    return {ok: false, problem: {key: 'person.nationalId.length', values: {digits: digits.length}}}
  return isNationalId(digits) ? {ok: true, id: digits} : refused('checkDigit')
}

const refused = (reason: string): ParsedNationalId => ({ok: false, problem: {key: `person.nationalId.${reason}`}})

/** Whether the last of 13 plain digits is the right check digit: (11 - sum of digit x (14 - place) mod 11) mod 10. */
export function isNationalId(id: string): boolean {
  if (!/^\d{13}$/.test(id)) return false
  let sum = 0
  for (let place = 0; place < 12; place += 1) sum += (id.charCodeAt(place) - 48) * (13 - place)
  return (11 - (sum % 11)) % 10 === id.charCodeAt(12) - 48
}

/** Matches digits that are separated only by a few spaces, dashes or invisible characters. */
const digitRun = /\d+(?:[\p{Zs}\p{Pd}\p{Cf}\t−]{1,3}\d+){0,99}/gu
/** Matches 13 digits that each stand alone, as in the boxes of a form. */
const boxedDigits = /(?<!\d[\s\p{Pd}]{0,9})\d(?:[\s\p{Pd}]{1,9}\d){12}(?![\s\p{Pd}]{0,9}\d)/gu
/** Matches 13 digits that are grouped as on the card, or as a spreadsheet groups a number. */
const groupedDigits =
  /(?<!\d)\d(?:[^\p{L}\d\n,;]{1,3}\d{4}[^\p{L}\d\n,;]{1,3}\d{5}[^\p{L}\d\n,;]{1,3}\d\d[^\p{L}\d\n,;]{1,3}\d|(?:,\d{3}){4}|\d{12})(?!\d)/gu

/** Finds the valid ids in a text, written plainly, with dashes or spaces, or in Thai digits. */
export function findNationalIds(text: string): string[] {
  const arabic = arabicDigits(text)
  const candidates = [digitRun, boxedDigits, groupedDigits].flatMap((pattern) => arabic.match(pattern) ?? [])
  const numbers = candidates.flatMap((each) => (each.length < 13 ? [] : each.replace(/\D/g, '')))
  return [...new Set(numbers.filter(isNationalId))]
}

/** Formats a national ID as it is printed on the ID card: `1-2345-67890-12-1`. */
export const formatNationalId = (id: string): string =>
  `${id.slice(0, 1)}-${id.slice(1, 5)}-${id.slice(5, 10)}-${id.slice(10, 12)}-${id.slice(12)}`

/** Only the last three digits shown: `x-xxxx-xxxxx-12-1`. */
export const maskNationalId = (id: string): string => `x-xxxx-xxxxx-${id.slice(10, 12)}-${id.slice(12)}`
