// The form in which parts of names are searched for: without capitals or spaces, in Arabic digits.
import {cleanText} from './clean-text.ts'
import {arabicDigits, thaiDigits} from './digits.ts'
import {inOldThaiGlyphs} from './private-use.ts'

/** The parts as one searchable text. Store it beside the name, and bring what people search for into the same form. */
export const searchText = (...parts: string[]): string =>
  arabicDigits(cleanText(parts.join(' ')))
    .toLowerCase()
    .replace(/\s+/g, '')

/**
 * The ways in which a text may stand in a column that has no search key: in either kind of digits, and with the slips
 * of typing and the glyphs of old PDFs that earlier versions stored.
 */
export function writingsOf(text: string): string[] {
  const clean = cleanText(text)
  const slips = [
    clean.replaceAll('\u0e41', '\u0e40\u0e40'),
    clean.replace(/([\u0e31\u0e34-\u0e37])([\u0e48-\u0e4c])/g, '$2$1'),
  ]
  return [...new Set([clean, arabicDigits(clean), thaiDigits(clean), ...slips, inOldThaiGlyphs(clean), text])]
}
