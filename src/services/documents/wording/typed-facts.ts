// Detects case details, such as names and amounts, that a user has typed literally into a document's wording instead of
// using their placeholders.
import {arabicDigits, readThaiDate} from '#thai'
import {blockToPlainLines} from '../body.ts'
import {listWithheldPassages, markRestrictedPassage, type RestrictedPassageTexts, redactPassages} from '../withheld.ts'
import {getPlaceholderValues, type Wording} from './wording.ts'

type MayRead = (passage: string) => boolean

const normaliseForSearch = (text: string): string => arabicDigits(text).replace(/[\s,]|พ\.ศ\./g, '')

const fixedText = (wording: string): string => normaliseForSearch(wording.replace(/\{[^{}]*\}/g, '|'))

const listFactTexts = (wording: Wording): string[] =>
  [...getPlaceholderValues(wording).values()].flatMap((fact) =>
    typeof fact === 'string' ? fact : fact.flatMap(blockToPlainLines),
  )

const listPrivateTexts = (wording: Wording): string[] => [...(wording.privateAmounts ?? []), ...listFactTexts(wording)]

/**
 * A value must have at least this many characters to be searched for in a document's wording. Shorter values would
 * match by chance.
 */
const minLength = 4

/** Returns the values that appear literally in `text` but not in the wording shipped with Mukda. */
export function findValuesTypedIntoWording(values: string[], text: string, {shipped}: Wording): string[] {
  const typed = fixedText(text)
  const proposed = fixedText(shipped)
  return [...new Set(values)].filter((value) => {
    const sought = normaliseForSearch(value)
    return sought.length >= minLength && typed.includes(sought) && !proposed.includes(sought)
  })
}

/**
 * Finds restricted values, such as a salary, that the user typed literally into a document's wording, where every
 * reader would see them. Only values that this user may read are checked. Otherwise the user could guess a value and
 * learn from the error that the guess was right.
 */
export function findRestrictedValuesInText(
  text: string,
  wording: Wording,
  may: MayRead,
  fill: RestrictedPassageTexts,
): string[] {
  const passages = listPrivateTexts(wording).flatMap(listWithheldPassages)
  const readable = passages.flatMap(({name, text: value}) => fill[name] ?? (may(name) ? value : []))
  return findValuesTypedIntoWording(readable, text, wording)
}

/**
 * Finds restricted amounts that a user typed directly into a document's text, and marks them as withheld. Validation
 * normally rejects such text. It cannot do so if the text was written before the amounts were recorded.
 */
export const markRestrictedAmountsInWording = (text: string, wording: Wording): string =>
  createRestrictedAmountMarker(listPrivateTexts(wording))(text)

/**
 * Creates a function that marks amounts in a text as restricted if they are marked as restricted in any of the
 * `sources`. It recognises both Arabic and Thai numerals.
 */
export function createRestrictedAmountMarker(sources: readonly string[]): (text: string) => string {
  const passages = sources.flatMap(listWithheldPassages)
  const names = new Map(passages.map(({name, text: value}) => [normaliseForSearch(value), name]))
  return (text) =>
    text.replace(/[\d๐-๙][\d๐-๙,]{2,}[\d๐-๙](\.[\d๐-๙]+)?/g, (amount) => {
      const name = names.get(normaliseForSearch(amount).replace(/\.0+$/, ''))
      return name === undefined ? amount : markRestrictedPassage(name, amount)
    })
}

const datesAndFigures = /\d{1,2} [ก-๎]+ (?:พ\.ศ\. )?\d{4}|\d{1,3}(?:,\d{3})+|\d+\/\d+/g

/**
 * Whether a phrase is likely to be specific to one case. A short phrase without digits, such as ตรวจสอบ ('audit'),
 * counts as an ordinary word.
 */
const isDistinctive = (phrase: string): boolean => phrase.length >= 12 || /\d/.test(phrase)

/**
 * Finds the details of one case, such as a date or a name, that a user typed directly into a document's wording instead
 * of using placeholders. `names` lists the people and units that the document mentions.
 */
export function findValuesNeedingPlaceholders(text: string, wording: Wording, names: string[], may: MayRead): string[] {
  const phrases = [...getPlaceholderValues(wording).values()].flatMap((fact) =>
    typeof fact === 'string' ? redactPassages(fact, may) : [],
  )
  const allText = redactPassages(listFactTexts(wording).join('\n'), may)
  const nameParts = names.filter((name) => allText.includes(name)).flatMap((name) => name.split(' '))
  const values = [...phrases.filter(isDistinctive), ...(allText.match(datesAndFigures) ?? []), ...nameParts]
  return findValuesTypedIntoWording(values, text, wording)
}

const amountPattern = /\d{1,3}(?:,\d{3})+(?:\.\d+)?|\d+(?:\.\d+)?(?= ?บาท)/g
const datePattern = /\d{1,2} ?[ก-๎.]+ ?(?:พ\.ศ\. ?)?\d{2,4}|\d{1,2}\/\d{1,2}\/\d{2,4}/g

/** Finds the amounts and dates in a text. Each key is the value, whatever its spelling. */
function findAmountsAndDates(text: string): Map<string, string> {
  const plain = arabicDigits(text)
  const amounts = (plain.match(amountPattern) ?? []).map(
    (typed) => [String(Number(typed.replaceAll(',', ''))), typed] as const,
  )
  const dates = (plain.match(datePattern) ?? []).flatMap((typed) => {
    const read = readThaiDate(typed)
    return read.ok ? [[read.day, typed] as const] : []
  })
  return new Map([...amounts, ...dates])
}

/**
 * Finds the amounts and dates that were typed into a wording and are not among the document's facts. Those of
 * `earlierText` are left out. A fact that the user may not read does not count, so that a guess is never confirmed.
 */
export function findUnknownAmountsAndDates(
  text: string,
  earlierText: string,
  wording: Wording,
  may: MayRead,
): string[] {
  const facts = redactPassages([...listPrivateTexts(wording), ...(wording.otherFacts ?? [])].join('\n'), may)
  const known = findAmountsAndDates([facts, wording.shipped, earlierText].join('\n'))
  return [...findAmountsAndDates(text)].flatMap(([value, typed]) => (known.has(value) ? [] : typed))
}
