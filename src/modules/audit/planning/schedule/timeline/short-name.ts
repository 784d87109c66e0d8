// Shortens engagement titles so that they fit in or beside a timeline bar.
import {splitWords} from '#thai'

/** Matches the generic words, such as 'audit of', with which most titles begin. */
const genericPrefix = /^(?:(?:งาน)?ตรวจสอบ|การ(?!เงิน|คลัง)|โครงการ|audit of (?:the )?|\s)+/i
const trailingConnectives = /(?:(?:และ|ของ|เพื่อ|ผ่าน|\s)(?:การ)?)+$/

/** Counts the characters that take up width, which excludes Thai vowels and tone marks above or below a letter. */
export const countNonCombiningCharacters = (text: string): number => text.replace(/\p{Mn}/gu, '').length

function truncateAtWord(text: string, maxLetters: number): string {
  let beginning = ''
  for (const word of splitWords(text)) {
    if (countNonCombiningCharacters(beginning + word) > maxLetters) break
    beginning += word
  }
  return beginning.replace(trailingConnectives, '') || [...(splitWords(text)[0] ?? '')].slice(0, 12).join('')
}

const stripGenericPrefix = (title: string) => title.replace(genericPrefix, '') || title

const truncateWithEllipsis = (text: string, maxLetters: number) =>
  countNonCombiningCharacters(text) <= maxLetters ? text : `${truncateAtWord(text, maxLetters)}…`

/**
 * Maps each title to a short label. Titles with the same beginning are distinguished by the first words in which they
 * differ.
 */
export function shortenAuditTitles(titles: readonly string[], maxLetters: number): Map<string, string> {
  const names = new Map<string, string>()
  for (const [name, alike] of Map.groupBy(new Set(titles), (title) =>
    truncateWithEllipsis(stripGenericPrefix(title), maxLetters),
  )) {
    const split = alike.map((title) => splitWords(stripGenericPrefix(title)))
    for (const [at, title] of alike.entries()) {
      const own = split[at] ?? []
      const parting = own.findIndex((word, place) => split.some((other) => other[place] !== word))
      const rest = own.slice(parting).join('').trim()
      names.set(
        title,
        parting < 1
          ? name
          : `${truncateAtWord(stripGenericPrefix(title), maxLetters / 2)}…${truncateWithEllipsis(rest, maxLetters / 2 + 2)}`,
      )
    }
  }
  return names
}
