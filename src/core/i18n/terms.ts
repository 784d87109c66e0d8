// English for values that are stored in Thai, such as levels, topics and the known units.
import {existsSync, readFileSync} from 'node:fs'
import {join} from 'node:path'
import {once} from '#lib'
import {messageFolders} from './translator.ts'

/** `[thai, english]` from each owner's `messages/terms.json`, whose groups only order the file. */
export const readTerms = (): [string, string][] =>
  messageFolders()
    .map((folder) => join(folder, 'terms.json'))
    .filter((file) => existsSync(file))
    .flatMap((file) => Object.values<Record<string, string>>(JSON.parse(readFileSync(file, 'utf8'))))
    .flatMap((group) => Object.entries(group))

const glossary = once(() => {
  const english = new Map(readTerms())
  const longestFirst = [...english.keys()].sort((one, other) => other.length - one.length)
  const any = longestFirst.map((thai) => thai.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&')).join('|')
  // the second group is there when another term follows, as a level follows a position
  return {english, term: new RegExp(`(${any})(?:( ?)(?=${any})|)`, 'g')}
})

const thai = /\p{Script=Thai}/u
/** Quotes hold what somebody typed, or has to type. */
const quotedThai = /[“"][^”"]*\p{Script=Thai}/u

function partInEnglish(part: string): string {
  const {english, term} = glossary()
  if (quotedThai.test(part) || thai.test(part.replace(term, ''))) return part
  return part.replace(term, (_, known, gap) => english.get(known) + (gap === undefined ? '' : ', '))
}

/**
 * Translates each part (between ` · `) whose Thai is nothing but known terms. A name or a typed sentence stays whole,
 * even if a term occurs in it.
 */
export const termsInEnglish = (text: string): string =>
  thai.test(text) ? text.split(' · ').map(partInEnglish).join(' · ') : text
