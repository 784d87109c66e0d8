// Normalises typed and pasted text, so that texts that look the same compare as equal.
import {replacePrivateUseCharacters} from './private-use.ts'

/**
 * Normalises one line of text: composes it to NFC (never NFKC, which breaks sara am), removes invisible characters,
 * collapses white space and trims. In Thai, sara ae and sara am become single characters, and each letter's marks are
 * deduplicated and ordered, vowel before tone. Known private-use characters become standard ones. The function is
 * idempotent.
 */
export const cleanText = (text: string): string => (isCleanText(text) ? text : normaliseText(text))

/** Applies `cleanText` to each line of a text, keeping the line breaks. */
export const cleanLines = (text: string): string =>
  isCleanText(text) ? text : text.split(lineBreak).map(cleanText).join('\n').trim()

/**
 * Normalises multi-line text but keeps its tabs, including leading and trailing ones, because they separate the cells
 * of a pasted table.
 */
export function cleanTextKeepingTabs(text: string): string {
  const lines = text.split(lineBreak).map((line) => withPlainBullet(line.split('\t').map(cleanText).join('\t')))
  const hasWords = (line: string) => line.trim() !== ''
  return lines.slice(lines.findIndex(hasWords), lines.findLastIndex(hasWords) + 1).join('\n')
}

/** Replaces Word's second-level bullet, which is the letter o, with a dash. */
const withPlainBullet = (line: string): string => line.replace(/^(\t*)o(?=\t[^\t]+$)/, '$1-')

/** Whether two values are equal after normalisation. Text stored by earlier versions was normalised less strictly. */
export const isSameNormalisedText = (a: unknown, b: unknown): boolean =>
  a === b || (typeof a === 'string' && typeof b === 'string' && cleanLines(a) === cleanLines(b))

const lineBreak = /\r\n|[\n\v\f\r\u0085\u2028\u2029]/
const invisible = /[\u00ad\u200b-\u200f\u202a-\u202e\u2060-\u2069\ufeff]/g
const marksOfLetter = /[\u0e31\u0e33-\u0e3a\u0e47-\u0e4e]{2,}\u0e32?|\u0e4d\u0e32/g
const nikhahit = '\u0e4d'
const saraAa = '\u0e32'
const saraAm = '\u0e33'

function normaliseText(text: string): string {
  const next = replacePrivateUseCharacters(text)
    .replace(invisible, '')
    .replace(/[\s\u0085]+/g, ' ')
    .replaceAll('\u0e40\u0e40', '\u0e41')
    .replace(marksOfLetter, normaliseMarks)
    .normalize('NFC')
    .trim()
  // Repeat until the text stops changing. One pass can move Thai vowel and tone marks next to each other, and these
  // then need cleaning too.
  return next === text ? text : cleanText(next)
}

/**
 * The sort order of Thai marks after a letter: vowels below, vowels above, tone marks, thanthakhat, sara am. Other
 * characters have 0.
 */
const markRanks = new Uint8Array(0x80)
const order = [0x3a, 0x38, 0x39, 0x31, 0x34, 0x35, 0x36, 0x37, 0x47, 0x4d, 0x48, 0x49, 0x4a, 0x4b, 0x4c, 0x4e, 0x33]
for (const [at, code] of order.entries()) markRanks[code] = at + 1
const markRank = (code: number): number => markRanks[code - 0x0e00] ?? 0

function normaliseMarks(typed: string): string {
  const marks = new Set(typed)
  if (marks.has(nikhahit) && marks.delete(saraAa)) marks.add(saraAm)
  if (marks.has(saraAm)) marks.delete(nikhahit)
  const end = marks.delete(saraAa) ? saraAa : ''
  return [...marks].sort((a, b) => markRank(a.charCodeAt(0)) - markRank(b.charCodeAt(0))).join('') + end
}

const space = 0x20
const saraE = 0x0e40

/**
 * Whether a text is certainly normalised: only ASCII and Thai, single spaces, and marks in order. Most table cells
 * pass, and this check takes a tenth of the time of normalising.
 */
export function isCleanText(text: string): boolean {
  let before = space
  let placeBefore = 0
  for (let at = 0; at < text.length; at += 1) {
    const code = text.charCodeAt(at)
    const isThai = code > 0x0e00 && code < 0x0e5c && code !== 0x0e4d
    if (!isThai && (code < space || code > 0x7e)) return false
    if (code === before && (code === space || code === saraE)) return false
    const place = isThai ? markRank(code) : 0
    if (place !== 0 && place <= placeBefore) return false
    before = code
    placeBefore = place
  }
  return before !== space || text === ''
}
