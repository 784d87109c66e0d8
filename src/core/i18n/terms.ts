// English for values that are stored in Thai, such as levels, topics and the known units.
import {existsSync, readFileSync} from 'node:fs'
import {join} from 'node:path'
import {once} from '#lib'
import {messageFolders} from './translator.ts'

/**
 * Reads the `[thai, english]` pairs from every `messages/terms.json` into one flat list, ignoring how the files group
 * them.
 */
export const readTermTranslations = (): [string, string][] =>
  messageFolders()
    .map((folder) => join(folder, 'terms.json'))
    .filter((file) => existsSync(file))
    .flatMap((file) => Object.values<Record<string, string>>(JSON.parse(readFileSync(file, 'utf8'))))
    .flatMap((group) => Object.entries(group))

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

function partInEnglish(part: string): string {
  const {english, term} = glossary()
  if (quotedThai.test(part) || thai.test(part.replace(term, ''))) return part
  return part.replace(term, (_, known, gap) => english.get(known) + (gap === undefined ? '' : ', '))
}

/**
 * Translates Thai glossary terms in a text into English. The text is split at ` · `, and a part is translated only if
 * all its Thai words are in the glossary. A name or free text therefore stays unchanged, even if it contains a glossary
 * term.
 */
export const translateGlossaryTermsToEnglish = (text: string): string =>
  thai.test(text) ? text.split(' · ').map(partInEnglish).join(' · ') : text
