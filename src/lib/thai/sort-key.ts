// Builds sort keys whose byte order is Thai dictionary order, identical in every database and Node.js release.
import {cleanText} from './clean-text.ts'

/** The collation element of one character: the weights of `count` letters, a diacritic mark, or nothing. */
type Element = {letters: string; count: number; isVariant: boolean; mark: string}

/**
 * A sort key being built. It has three parts, compared in this order: base letters, diacritic marks, and letter
 * variants. It also counts the letters since the last mark and since the last variant, to encode where the next one
 * occurs.
 */
type Key = {letters: string; marks: string; variants: string; sinceMark: number; sinceVariant: number; muted: boolean}

/**
 * Separates the parts of a sort key, such as first name and surname. It sorts before every character that encodes a
 * letter, so 'Ann' comes before 'Anna'.
 */
const endOfPart = '!'
const endOfLevel = '"'
const maxKeyLength = 255

/**
 * The character that introduces a symbol in a sort key. Keys sort in ASCII order: symbols (`#`), then digits (`$`),
 * then letters (`%` to `}`). Other scripts come last, ordered by code point.
 */
const symbol = '#'
const digit = '$'
const firstLetter = 0x25
const otherScript = '~'
/**
 * The lowest character that encodes a diacritic mark in a sort key: `[`. The characters below it, `#` to `Z`, encode
 * how many unmarked letters precede a mark.
 */
const firstMark = 0x5b
const maxRunLength = firstMark - 0x24
const variantMark = '~'

const consonants = 'กขฃคฅฆงจฉชซฌญฎฏฐฑฒณดตถทธนบปผฝพฟภมยรฤลฦวศษสหฬอฮ'
const vowels = '\u0e4d\u0e30\u0e31\u0e32\u0e33\u0e34\u0e35\u0e36\u0e37\u0e38\u0e39\u0e40\u0e41\u0e42\u0e43\u0e44\u0e3a'
const latin = 'abcdefghijklmnopqrstuvwxyz'
const latinMarks = '\u0301\u0300\u0306\u0302\u030c\u030a\u0308\u030b\u0303\u0307\u0327\u0328\u0304\u0323'
const thaiMarks = '\u0e4e\u0e4c\u0e47\u0e48\u0e49\u0e4a\u0e4b'

const ignored: Element = {letters: '', count: 0, isVariant: false, mark: ''}
const letter = (letters: string, count = 1, isVariant = false): Element => ({letters, count, isVariant, mark: ''})

const elements = new Map<number, Element>()
const registerElement = (character: string, element: Element) => elements.set(character.charCodeAt(0), element)
const letterWeights = (character: string): string => elements.get(character.charCodeAt(0))?.letters ?? ''

for (const [at, character] of [...consonants, ...vowels, ...latin].entries()) {
  registerElement(character, letter(String.fromCharCode(firstLetter + at)))
}
for (const [at, character] of [...latinMarks, ...thaiMarks].entries()) {
  registerElement(character, {...ignored, mark: String.fromCharCode(firstMark + at)})
}
for (const character of latin) registerElement(character.toUpperCase(), letter(letterWeights(character), 1, true))
for (const [at, character] of [...'0123456789๐๑๒๓๔๕๖๗๘๙'].entries())
  registerElement(character, letter(`${digit}${at % 10}`))
// Four Thai characters are special. The vowel sara am (U+0E33) sorts as its two components, sara aa (า) and nikhahit
// (U+0E4D). ๅ sorts as a variant of า. The abbreviation mark ฯ and the repetition mark ๆ are ignored, like punctuation.
registerElement('\u0e33', letter(letterWeights('\u0e32') + letterWeights('\u0e4d'), 2))
registerElement('\u0e45', letter(letterWeights('\u0e32'), 1, true))
for (const character of '\u0e2f\u0e46') registerElement(character, ignored)

/**
 * Builds a sort key from several texts, such as a first name and a surname. Keys sort as if `Intl.Collator('th')`
 * compared the texts one by one. So a leading vowel counts after its consonant, tone marks only break ties, and spaces
 * and punctuation are ignored. A key is printable ASCII of at most 255 characters, enough for two texts of 60 letters.
 */
export const sortKey = (...parts: string[]): string => parts.map(partKey).join(endOfPart).slice(0, maxKeyLength)

function partKey(text: string): string {
  const written = cleanText(text).normalize('NFD')
  const key: Key = {letters: '', marks: '', variants: '', sinceMark: 0, sinceVariant: 0, muted: false}
  for (let at = 0; at < written.length; at += 1) {
    const code = written.codePointAt(at) ?? 0
    if (isLeadingVowel(code) && isConsonant(written.charCodeAt(at + 1))) {
      at += 1
      add(key, elements.get(written.charCodeAt(at)) ?? ignored)
    }
    add(key, elements.get(code) ?? foreignElement(code))
    if (code > 0xffff) at += 1
  }
  if (key.variants !== '') return key.letters + endOfLevel + key.marks + endOfLevel + key.variants
  return key.marks === '' ? key.letters : key.letters + endOfLevel + key.marks
}

const isLeadingVowel = (code: number): boolean => code >= 0x0e40 && code <= 0x0e44
const isConsonant = (code: number): boolean => code >= 0x0e01 && code <= 0x0e2e

function add(key: Key, element: Element): void {
  if (element.mark !== '') {
    addMark(key, element.mark)
    return
  }
  key.muted = element.count === 0
  key.letters += element.letters
  key.sinceMark += element.count
  if (element.isVariant) {
    key.variants += encodeRunLength(key.sinceVariant) + variantMark
    key.sinceVariant = 0
  } else key.sinceVariant += element.count
}

/** Appends a diacritic mark to the key, unless it belongs to an ignored character. */
function addMark(key: Key, mark: string): void {
  if (key.muted) return
  key.marks += encodeRunLength(key.sinceMark) + mark
  key.sinceMark = 0
  key.sinceVariant += 1
}

/**
 * Encodes, for a sort key, how many letters come before the next diacritic mark. More letters give a lower character
 * code, so a word whose mark comes later sorts first.
 */
function encodeRunLength(length: number): string {
  if (length === 0) return ''
  if (length > maxRunLength)
    return String.fromCharCode(firstMark - maxRunLength) + encodeRunLength(length - maxRunLength)
  return String.fromCharCode(firstMark - length)
}

/**
 * Builds the part of a sort key for a character that the sorting tables do not list, such as a Chinese character. It
 * sorts by its Unicode code point, encoded as three base-92 digits.
 */
function foreignElement(code: number): Element {
  const character = String.fromCodePoint(code)
  if (/[\p{P}\p{Z}\p{C}\p{M}]/u.test(character)) return ignored
  const places = [Math.floor(code / 92 / 92), Math.floor(code / 92) % 92, code % 92]
  const number = String.fromCharCode(...places.map((place) => 0x23 + place))
  return letter((/\p{S}/u.test(character) ? symbol : otherScript) + number)
}
