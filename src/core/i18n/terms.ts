// English for values that are stored in Thai, such as levels, topics and the known units.
import {once} from '#lib'
import {formatFiscalYear, formatYear, type Lang} from '#thai'
import {readTermTranslations} from './message-folders.ts'
import {translateStoredLabel} from './stored-labels.ts'

const glossary = once(() => {
  const english = new Map(readTermTranslations())
  const longestFirst = [...english.keys()].sort((one, other) => other.length - one.length)
  const any = longestFirst.map((thai) => thai.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&')).join('|')
  // The second capture group matches when one known term directly follows another, for example a position title
  // followed by a civil service level.
  return {english, term: new RegExp(`(${any})(?:( ?)(?=${any})|)`, 'g')}
})

const thai = /\p{Script=Thai}/u
/** Matches Thai in quotation marks. It is not translated, because it is text that a user typed or must type. */
const quotedThai = /[“"][^”"]*\p{Script=Thai}/u

/** The Buddhist Era year that follows a translated term, such as 'Performance agreement for fiscal year'. */
const yearAfterTerm = /(fiscal year |(?<=\d [A-Z][a-z]+ ))(2[4-6]\d\d)\b/g

const toGregorianYears = (text: string): string =>
  text.replace(yearAfterTerm, (_, fiscal, year) => (fiscal ? formatFiscalYear : formatYear)(Number(year), 'en'))

function partInEnglish(part: string): string {
  const {english, term} = glossary()
  if (quotedThai.test(part) || thai.test(part.replace(term, ''))) return part
  const translated = part.replace(term, (_, known, gap) => english.get(known) + (gap === undefined ? '' : ', '))
  return translated === part ? part : toGregorianYears(translated)
}

/**
 * Translates Thai glossary terms and stored labels in a text into English. The text is split at ` · ` and at line ends,
 * and a part is translated only if it is a stored label or all its Thai words are in the glossary. A name or free text
 * therefore stays unchanged, even if it contains a glossary term.
 */
export const translateGlossaryTermsToEnglish = (text: string): string =>
  thai.test(text)
    ? text
        .split(/( · |\n)/)
        .map(termsOrLabelInEnglish)
        .join('')
    : text

/** Shows stored terms in the reader's language, for text that no template translates. */
export const translateTerms = (text: string, lang: Lang): string =>
  lang === 'en' ? translateGlossaryTermsToEnglish(text) : text

function termsOrLabelInEnglish(part: string): string {
  const english = partInEnglish(part)
  return !thai.test(part) || english !== part || quotedThai.test(part)
    ? english
    : translateStoredLabel(part, translateGlossaryTermsToEnglish)
}
