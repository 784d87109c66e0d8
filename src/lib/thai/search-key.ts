// The form in which parts of names are searched for: without capitals or spaces, in Arabic digits.
import {cleanText} from './clean-text.ts'
import {arabicDigits, thaiDigits} from './digits.ts'
import {toLegacyThaiGlyphs} from './private-use.ts'

/**
 * Joins the parts into one normalised text for searching. Store it beside the name, and normalise search input with
 * this function too.
 */
export const buildNormalisedSearchText = (...parts: string[]): string =>
  arabicDigits(cleanText(parts.join(' ')))
    .toLowerCase()
    .replace(/\s+/g, '')

/**
 * Lists the spellings to search for in a column without a search key: Thai and Arabic digits, and the typing errors and
 * old PDF glyphs that earlier versions stored.
 */
export function listSpellingVariants(text: string): string[] {
  const clean = cleanText(text)
  const misspellings = [
    clean.replaceAll('\u0e41', '\u0e40\u0e40'),
    clean.replace(/([\u0e31\u0e34-\u0e37])([\u0e48-\u0e4c])/g, '$2$1'),
  ]
  return [...new Set([clean, arabicDigits(clean), thaiDigits(clean), ...misspellings, toLegacyThaiGlyphs(clean), text])]
}
