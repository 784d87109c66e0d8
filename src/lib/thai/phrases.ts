// Redacts chosen phrases from a text.
import type {Problem} from '#lib'
import {arabicDigits, thaiDigits} from './digits.ts'

export const redactionMark = '[ปกปิด]'

/** The minimum length of a phrase. A shorter one would also redact parts of other words. */
const minPhraseLength = 3

export const maxRedactionPhrasesLength = 2000

export const splitNonEmptyLines = (text: string | null | undefined) => (text ?? '').split('\n').filter(Boolean)

export const listCharactersExceptSeparators = (phrase: string): string[] => [
  ...arabicDigits(phrase).replace(/[\s-]/g, ''),
]

/** Builds a pattern that matches a phrase regardless of spaces and dashes, in Thai or Arabic digits. */
export function buildPhrasePattern(phrase: string): RegExp {
  const signs = listCharactersExceptSeparators(phrase).map((sign) =>
    /\d/.test(sign) ? `[${sign}${thaiDigits(sign)}]` : `\\u{${sign.codePointAt(0)?.toString(16)}}`,
  )
  return new RegExp(signs.join('[\\s-]*'), 'giu')
}

/**
 * Creates a function that redacts the phrases. Longer phrases match first, so that redacting a name inside one does not
 * leave the rest visible.
 */
export function createPhraseRedactor(phrases: readonly string[]): (text: string) => string {
  const sources = phrases
    .toSorted((a, b) => listCharactersExceptSeparators(b).length - listCharactersExceptSeparators(a).length)
    .map((each) => buildPhrasePattern(each).source)
  const any = new RegExp(sources.join('|'), 'giu')
  return (text) => (phrases.length === 0 ? text : text.replace(any, redactionMark))
}

export function validateRedactionPhrases(phrases: readonly string[], texts: readonly string[]): Problem[] {
  const short = phrases.filter((phrase) => listCharactersExceptSeparators(phrase).length < minPhraseLength)
  const absent = phrases.filter((phrase) => !texts.some((text) => buildPhrasePattern(phrase).test(text)))
  const [key, wrong] = short.length > 0 ? ['tooShort', short] : ['notThere', absent]
  return wrong.length > 0
    ? [
        {
          field: 'phrases',
          message: {key: `desk.problem.${key}`, values: {words: wrong.join(', '), min: minPhraseLength}},
        },
      ]
    : []
}
