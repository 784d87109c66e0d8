// Normalises names so that users can search for any part of them. The text is lower-cased, spaces are removed, and Thai
// digits become Arabic digits.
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

/** Limits the size of a search's SQL. Further words are ignored. */
export const maxSearchWords = 12

/** Splits what was typed into a search box into its words, longest first. A phrase in double quotes stays whole. */
export const listSearchWords = (text: string): string[] =>
  [...new Set(cleanText(text).match(/["“”][^"“”]*["“”]|[^\s"“”]+/g))]
    .flatMap((word) => word.replace(/["“”]/g, '').trim() || [])
    .sort((a, b) => b.length - a.length)
    .slice(0, maxSearchWords)

/** Lists the words of a search as `buildNormalisedSearchText` stores them. */
export const listSearchKeys = (text: string): string[] =>
  listSearchWords(text).map((word) => buildNormalisedSearchText(word))

/** Whether a text contains every word of a search, in any order. */
export function textMatchesWords(text: string, search: string): boolean {
  const key = buildNormalisedSearchText(text)
  return listSearchKeys(search).every((word) => key.includes(word))
}

/**
 * Lists the ways in which a text may be spelled in a column that was not normalised for searching. The variants use
 * Thai or Arabic digits. They also include the common typing errors and legacy PDF characters that older Mukda versions
 * stored.
 */
export function listSpellingVariants(text: string): string[] {
  const clean = cleanText(text)
  const misspellings = [
    clean.replaceAll('\u0e41', '\u0e40\u0e40'),
    clean.replace(/([\u0e31\u0e34-\u0e37])([\u0e48-\u0e4c])/g, '$2$1'),
  ]
  return [...new Set([clean, arabicDigits(clean), thaiDigits(clean), ...misspellings, toLegacyThaiGlyphs(clean), text])]
}
