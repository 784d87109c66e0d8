// Compares people's names: whether two texts name the same person, and which people a written name may refer to.

import {cleanText} from './clean-text.ts'
import {removeEnglishTitle, splitTitle} from './title.ts'

/** A name without its title, with single spaces. */
export function nameWithoutTitle(name: string): string {
  const [first = '', ...others] = removeEnglishTitle(name).split(' ')
  return [splitTitle(first)?.rest ?? first, ...others].filter(Boolean).join(' ')
}

const anyOf = (words: string) => `(?:${words.trim().replace(/\s+/g, '|')})`
const englishTitle = anyOf(`mr mrs ms miss mx khun madame? sir dr doctor prof professor emerit(?:us|a) lecturer ajarn aj
  dentist pharmacist pharm gen general brig brigadier col colonel maj major capt cpt captain lt lieut lieutenant sgt
  sergeant cpl corporal pvt private adm admiral cdr cmdr commander commodore ensign marshal acm avm ldr leader off officer`)
/** Words that are part of a title only before one of the above, because several are also names. */
const englishQualifier = anyOf(`assistant asst assist associate assoc adjunct clinical honorary hon visiting police pol
  acting act sub first 1st second 2nd senior sen snr master lance rear vice air chief group gp wing wg squadron sqn flight
  flt flying flg pilot plt petty warrant special`)
const gap = '[ .()-]+'
const leadingEnglishTitles = new RegExp(
  `^(?:(?:${englishQualifier}${gap}){0,3}${englishTitle}${gap}(?:special\\) ?)?){1,6}(?=\\p{L})`,
  'iu',
)
const trailingDegrees = /(?:(?:, ?| )(?:Ph\.? ?D|Ed\.?D|M\.?D|D\.?D\.?S|D\.?V\.?M|R\.?N)\.?){1,4}$/

/**
 * Removes English academic, medical and rank titles. It is only for comparison: stored blind indexes are built from
 * `nameWithoutTitle`, whose result must not change.
 */
const removeAllEnglishTitles = (name: string): string =>
  cleanText(name).replace(leadingEnglishTitles, '').replace(trailingDegrees, '')

const leadingThaiTitles =
  /^(?:(?:ดร|[ผร]?ศ|นพ|พญ|ทพญ?|ภ[กญ]|นสพ|สพญ)\. ?|(?:(?:ทันต|สัตว)?แพทย์|เภสัชกร|(?:ผู้ช่วย|รอง)?ศาสตราจารย์|อาจารย์)(?:หญิง)? ?)+/

/**
 * Like `nameWithoutTitle`, but also removes academic and medical titles if a full name remains. Use the result only to
 * compare names, because stored blind indexes are built from `nameWithoutTitle`.
 */
export function nameWithoutAnyTitle(name: string): string {
  const rest = nameWithoutTitle(removeAllEnglishTitles(name))
  const bare = leadingThaiTitles.test(rest) ? nameWithoutTitle(rest.replace(leadingThaiTitles, '')) : rest
  return bare.includes(' ') ? bare : nameWithoutTitle(name)
}

/** Whether two names match and at least one is a full name. A single word is not enough to identify a person. */
export function isSameFullName(name: string, other: string): boolean {
  if (!isSameName(name, other)) return false
  // A word such as Major that both names have may be a first name.
  const bare = [name, other].map(nameWithoutTitle)
  const isIdentical = new Set(bare.map(normalisePersonName)).size === 1
  return bare.some((each) => (isIdentical ? each : removeAllEnglishTitles(each)).includes(' '))
}

/** Normalises a name for comparison: lower case, without spaces, punctuation or invisible characters. */
export const normalisePersonName = (name: string): string =>
  cleanText(name)
    .toLowerCase()
    .replace(/[^\p{L}\p{M}\p{N}]/gu, '')

/**
 * Titles that people write before a name but the register does not use, and loose spellings of the register's titles.
 */
const otherTitles = [
  /^นางสาว/,
  /^(?:นาย|นาง|คุณ|ว่าที่|น\.?ส\.?|(?:mrs?|ms|dr)\.|miss)/i,
  /^(?:ดร|[ผร]?ศ|นพ|พญ|ทพญ?|ภ[กญ]|นสพ|สพญ)\./,
  /^(?:(?:ทันต|สัตว)?แพทย์|เภสัชกร|(?:ผู้ช่วย|รอง)?ศาสตราจารย์|อาจารย์|(?:[ก-ฮ]{1,2}\.){2,3})(?:หญิง)?/,
]

const maxReadings = 12

/**
 * Lists a name's comparison keys: as written, and with each leading title removed. All are kept, because a first name
 * may begin like a title.
 */
export function listNameKeys(name: string): string[] {
  const readings = [cleanText(name), removeEnglishTitle(name), removeAllEnglishTitles(name)]
  const rests = new Set(readings.map((text) => text.replace(/[\s()]/g, '')))
  for (const rest of rests)
    for (const next of [splitTitle(rest)?.rest, ...otherTitles.map((title) => rest.replace(title, ''))])
      if (next && rests.size < maxReadings) rests.add(next)
  return [...new Set([...rests].map(normalisePersonName))]
}

/** Whether two names are equal, ignoring titles, spaces and punctuation. */
export function isSameName(one: string, other: string): boolean {
  const keys = listNameKeys(one)
  return listNameKeys(other).some((key) => keys.includes(key))
}

type NamedPerson = {title: string; firstName: string; surname: string; formerNames: string | null}

/** Lists a person's current name and then their former names, without titles. */
export const listCurrentAndFormerNames = ({firstName, surname, formerNames}: NamedPerson): string[] => [
  `${firstName} ${surname}`,
  ...(formerNames?.split(' · ') ?? []),
]

const isOtherSex = (...titles: string[]) =>
  titles.some((each) => /^(?:นาย|Mr)$/.test(each)) && titles.some((each) => /^นาง|หญิง$|^(?:Mrs|Miss|Ms)$/.test(each))

/**
 * Creates a function that finds all people whose current or former name matches a given name. If several people
 * currently share the name, an exactly matching title (such as Mrs or Captain) decides between them. Otherwise the
 * title is used only to infer the person's sex, because titles change with marriage and promotion.
 */
export function createPersonNameMatcher<P extends NamedPerson>(people: readonly P[]): (written: string) => P[] {
  const borne = people.flatMap((person) =>
    listCurrentAndFormerNames(person).map((name, at) => ({person, key: normalisePersonName(name), isFormer: at > 0})),
  )
  const byKey = Map.groupBy(borne, ({key}) => key)
  return (written) => {
    const [whole = [], ...rests] = listNameKeys(written).map((key) => byKey.get(key) ?? [])
    const title = splitTitle(written)?.title ?? ''
    const titled = rests.flat().filter(({person}) => !isOtherSex(title, person.title))
    const isExact = titled.some(({person, isFormer}) => !isFormer && person.title === title)
    const meant = titled.filter(({person, isFormer}) => !isExact || isFormer || person.title === title)
    return [...new Set([...whole, ...meant].map(({person}) => person))]
  }
}

/** Whether a text names this person, with any rank before the name and any post after it. */
export function mentionsName(text: string, name: string): boolean {
  if (isSameName(text, name)) return true
  if (!nameWithoutTitle(name).includes(' ')) return false
  const words = text.split(/[\s\p{P}]+/u)
  const sought = listNameKeys(name).filter(Boolean)
  return words.some((_, at) => {
    const letters = normalisePersonName(words.slice(0, at + 1).join(''))
    return sought.some((key) => letters.endsWith(key))
  })
}
