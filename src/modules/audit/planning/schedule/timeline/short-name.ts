// Shortens engagement titles so that they fit in or beside a timeline bar.
import {splitWords} from '#thai'

/** Matches the generic words, such as 'audit of', with which most titles begin. */
const opening = /^(?:(?:งาน)?ตรวจสอบ|การ(?!เงิน|คลัง)|โครงการ|audit of (?:the )?|\s)+/i
const looseEnd = /(?:(?:และ|ของ|เพื่อ|ผ่าน|\s)(?:การ)?)+$/

/** Counts the characters that take up width, which excludes Thai vowels and tone marks above or below a letter. */
export const lettersIn = (text: string): number => text.replace(/\p{Mn}/gu, '').length

function beginningOf(text: string, most: number): string {
  let beginning = ''
  for (const word of splitWords(text)) {
    if (lettersIn(beginning + word) > most) break
    beginning += word
  }
  return beginning.replace(looseEnd, '') || [...(splitWords(text)[0] ?? '')].slice(0, 12).join('')
}

const subjectOf = (title: string) => title.replace(opening, '') || title

const shortened = (text: string, most: number) => (lettersIn(text) <= most ? text : `${beginningOf(text, most)}…`)

/**
 * Maps each title to a short label. Titles with the same beginning are distinguished by the first words in which they
 * differ.
 */
export function shortNames(titles: readonly string[], most: number): Map<string, string> {
  const names = new Map<string, string>()
  for (const [name, alike] of Map.groupBy(new Set(titles), (title) => shortened(subjectOf(title), most))) {
    const split = alike.map((title) => splitWords(subjectOf(title)))
    for (const [at, title] of alike.entries()) {
      const own = split[at] ?? []
      const parting = own.findIndex((word, place) => split.some((other) => other[place] !== word))
      const rest = own.slice(parting).join('').trim()
      names.set(
        title,
        parting < 1 ? name : `${beginningOf(subjectOf(title), most / 2)}…${shortened(rest, most / 2 + 2)}`,
      )
    }
  }
  return names
}
