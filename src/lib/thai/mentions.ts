// Finds the passages of a text that identify a person, for redaction. Thai has no spaces and many names are everyday
// words, so a first name or surname counts only where the context marks it as a name.
import {arabicDigits} from './digits.ts'
import {englishTitlePattern, findLatinNameMentions, isLatinWord} from './english-names.ts'
import {toDomesticPhoneDigits} from './phone.ts'
import {buildPhrasePattern, listCharactersExceptSeparators, redactionMark} from './phrases.ts'
import {nameWithoutTitle} from './same-name.ts'
import {thaiWordSegmenter} from './word-breaks.ts'

export type PersonIdentifiers = Record<'name' | 'address' | 'phone' | 'email', string | null> & {
  nationalId?: string | null
}

/**
 * A passage that identifies a person. `isCertain` is false for a partial match, such as a first name that may be a
 * namesake's or an everyday word. `isAlone` marks a first name or surname that is not part of another person's full name.
 */
export type Mention = {start: number; end: number; words: string; isCertain: boolean; isAlone?: boolean}

/**
 * A regular expression that finds where a text mentions a person. Its first group captures the mention. If `isName` is
 * set, the match must not be part of a longer word.
 */
type MentionPattern = {source: string; isCertain: boolean; isName?: true}

const title = '(?:นางสาว|นาง|นาย|น\\.ส\\.)'
const self = '(?:ดิฉัน|ฉัน|ข้าพเจ้า|กระผม|ผม|หนู|ลงชื่อ|ผู้ร้อง)'
const beforeName = '(?:คุณ|ชื่อ|นามสกุล|สกุล|ตระกูล|ครอบครัว|ของ|ลุง|ป้า|ตา|ยาย|ปู่|ย่า|น้า|อา|พ่อ|แม่|พี่|น้อง|ครู|หมอ|ผู้ใหญ่|กำนัน)'
const afterName = '(?:แจ้ง|บอก|เล่า|กล่าว|ร้องเรียน|ร้องทุกข์|ขอให้|โทร|อายุ|เป็นผู้|อยู่บ้าน)'
/** Optional white space. It is bounded, so that untrusted text with many blank lines cannot slow the search. */
const gap = '\\s{0,3}'
const letter = '[\\p{L}\\p{M}]'

/**
 * The minimum length of a value that is matched without context. Anything shorter could be an ordinary word or number.
 */
const minStandaloneLength = 6
/**
 * A name longer than this is accepted without a word boundary after it, because it is unlikely to be the start of
 * another word.
 */
const maxSyllableLength = 4

const literal = (text: string) => buildPhrasePattern(text).source
const certain = (source: string): MentionPattern => ({source, isCertain: true})
const wholeValuePatterns = (text: string | null | undefined): MentionPattern[] =>
  listCharactersExceptSeparators(text ?? '').length >= minStandaloneLength ? [certain(`(${literal(text ?? '')})`)] : []

const looseTitle = new RegExp(`^\\s*(?:คุณ\\s+|${englishTitlePattern}\\s*(?=\\S))`, 'i')
const wordsOfName = (name: string) => nameWithoutTitle(name.replace(looseTitle, '').replaceAll(',', ' ')).split(' ')

function namePatterns(name: string): MentionPattern[] {
  const words = wordsOfName(name)
  const parts = [...new Set(words)]
    .filter((word) => listCharactersExceptSeparators(word).length > 1 && !isLatinWord(word))
    .map((word) => `(${literal(word)})`)
  return [
    ...(words.length > 1 ? wholeValuePatterns(words.join('')) : []),
    ...words.filter(isLatinWord).map((word) => certain(`${self}${gap}(?:ชื่อ)?${gap}${title}?${gap}(${word})(?![a-z])`)),
    ...parts.flatMap((part): MentionPattern[] => [
      {source: `${self}${gap}(?:ชื่อ)?${gap}${title}?${gap}${part}`, isCertain: true, isName: true},
      {source: `(?:${title}|${beforeName})${gap}${part}`, isCertain: false, isName: true},
      {source: `${part}${gap}${afterName}`, isCertain: false, isName: true},
      {source: `(?<!${letter})${part}(?!${letter})`, isCertain: false},
    ]),
  ]
}

/** Builds a pattern for each number in a phone field, which matches with or without the leading zero or +66. */
function phonePatterns(phone: string): MentionPattern[] {
  const digits = arabicDigits(phone).replace(/[\s().-]/g, '')
  const numbers = [toDomesticPhoneDigits(phone), ...(digits.match(/[689]\d{8}|(?<=0|\+66)[2-57]\d{7}/g) ?? [])]
  const between = '[\\s().\\u2013/-]{0,3}'
  const spaced = (number: string) => [...number].map(literal).join(between)
  return [...new Set(numbers.map((number) => number.replace(/\D/g, '').replace(/^0/, '')))]
    .filter((number) => number.length >= minStandaloneLength)
    .map((number) => certain(`((?:(?:\\+?${spaced('66')}|${spaced('0')})${between})?${spaced(number)})`))
}

/**
 * Builds the patterns that find a person's address in a text, for redaction. The village name alone is not matched,
 * because a complaint must be able to say where the problem is. A statement that the person lives in that village is
 * matched.
 */
function addressPatterns(typed: string): MentionPattern[] {
  const address = arabicDigits(typed)
  const [, house, next] = /(?:^|เลขที่)\s*(\d+(?:\/\d+)?)[\s,]*(\S*)/.exec(address) ?? []
  const moo = /(?:หมู่(?:ที่)?|ม\.)\s*(\d+)/.exec(address)?.[1]
  const village = /(?:บ้าน|บ\.)(?!เลขที่)\s*([ก-์]{2,}?)(?=$|[^ก-์]|ตำบล|ต\.|หมู่|ม\.)/.exec(address)?.[1]
  const number = `(?<![\\d๐-๙/])${literal(house ?? '')}(?![\\d๐-๙/])`
  const street = moo ? `(?:หมู่(?:ที่)?|ม\\.)${gap}${literal(moo)}(?![\\d๐-๙])` : next && literal(next)
  const lives = `(?:อยู่|อาศัย|พัก)${gap}(?:ที่|ใน)?${gap}(?:หมู่)?(?:บ้าน|บ\\.)${gap}(${literal(village ?? '')})`
  return [
    ...(house ? [...wholeValuePatterns(address), certain(`(?:บ้าน|อยู่)${gap}เลขที่${gap}(${number})`)] : []),
    ...(house && street ? [certain(`(${number}[\\s,]*${street})`)] : []),
    ...(village ? [certain(`${self}.{0,40}?${lives}`), {source: lives, isCertain: false}] : []),
  ]
}

const beginsWithTitle = new RegExp(`^${title}`)

/**
 * Whether a name found in Thai text stands as a separate word. Thai has no spaces, so a match can be accidental: the
 * name น้ำ also occurs in แม่น้ำ (river). A match that starts or ends in the middle of a word is rejected too.
 */
function isSeparateWord(text: string, start: number, found: string, name: string): boolean {
  const from = Math.max(0, start - 30)
  const around = text.slice(from, start + found.length + 30)
  const breaks = [...[...thaiWordSegmenter().segment(around)].map(({index}) => from + index), from + around.length]
  const end = start + found.length
  const endsWell = breaks.includes(end) || name.length > maxSyllableLength
  if (beginsWithTitle.test(found)) return endsWell
  return endsWell && breaks.includes(start) && breaks.some((at) => at > start && at < end)
}

const findMatches = (text: string, patterns: readonly MentionPattern[]): Mention[] =>
  patterns.flatMap(({source, isCertain, isName}) =>
    [...text.matchAll(new RegExp(source, 'dgiu'))].flatMap((match) => {
      const [start, end] = match.indices?.[1] ?? [0, 0]
      const wording = text.slice(start, end)
      return isName && !isSeparateWord(text, match.index, match[0], wording)
        ? []
        : [{start, end, words: wording, isCertain}]
    }),
  )

const endsWithTitledFirstName = new RegExp(`${title} ?[ก-์]{2,16} $`)

function findNameMentions(text: string, name: string): Mention[] {
  const words = wordsOfName(name)
  const isAlone = ({start, end, words: word}: Mention) =>
    word === words[0]
      ? !beginsWithSurname(text.slice(end, end + 40))
      : !endsWithTitledFirstName.test(text.slice(Math.max(0, start - 30), start))
  return [
    ...findMatches(text, namePatterns(name)).map((mention) => ({...mention, isAlone: isAlone(mention)})),
    ...findLatinNameMentions(text, words),
  ]
}

export const findPersonMentions = (
  text: string,
  {name, address, phone, email, nationalId}: PersonIdentifiers,
): Mention[] => [
  ...findNameMentions(text, name ?? ''),
  ...findMatches(text, [
    ...phonePatterns(phone ?? ''),
    ...addressPatterns(address ?? ''),
    ...wholeValuePatterns(email),
    ...wholeValuePatterns(nationalId),
  ]),
]

/**
 * Finds a person's first name wherever it is a whole word. It may be an everyday word, so a user must review the
 * matches.
 */
export function findFirstNameOnlyMentions(text: string, name: string): Mention[] {
  const [first = ''] = wordsOfName(name)
  if (listCharactersExceptSeparators(first).length < 2) return []
  const matches = [...text.matchAll(new RegExp(literal(first), 'giu'))]
  const breaks = new Set([...thaiWordSegmenter().segment(matches.length > 0 ? text : '')].map(({index}) => index))
  return matches
    .map(({0: text, index: start}) => ({start, end: start + text.length, words: text, isCertain: false}))
    .filter(({start, end}) => breaks.has(start) && (breaks.has(end) || end === text.length))
}

/**
 * Words that often follow a first name in a sentence but almost never begin a surname. They show that the first name is
 * used without a surname.
 */
const continuation = new RegExp(
  `^(?:${afterName}|ได้|ที่|ซึ่ง|และ|หรือ|โดย|เพื่อ|ตาม|ใน|ภายใน|เมื่อ|ให้|ว่า|ด้วย|แล้ว|จึง|จะ|ไม่|เป็น|ผู้|ทราบ|ทาง|ก่อน|หาก|กับ|เพราะ|เนื่องจาก|ต่อไป|ทั้งนี้|ทันที|เรื่อง|เกี่ยวกับ|เจ้าของ|ราษฎร|หมายเลข|เบอร์|บ้านเลขที่|โปรด)`,
)

/**
 * Whether `rest`, the text after a matched first name, starts with a surname. A few letters may come before the space,
 * because the match may be only the beginning of a longer first name.
 */
function beginsWithSurname(rest: string): boolean {
  const words = /^([ก-์]{0,8}) ([ก-์]{2,24})(?![ก-์])/.exec(rest)?.slice(1)
  return words?.every((word) => !continuation.test(word)) ?? false
}

/**
 * Finds a person's first name after a title, unless a surname follows. The person's full name is found by
 * `findPersonMentions`.
 */
export function findTitledFirstNames(text: string, name: string): Mention[] {
  const [first = ''] = wordsOfName(name)
  if (listCharactersExceptSeparators(first).length < 2) return []
  if (isLatinWord(first))
    return findLatinNameMentions(text, [first]).filter(({start, isAlone}) => isAlone && findTitleBefore(text, start))
  return [...text.matchAll(new RegExp(`(?:${title}|คุณ)${gap}${literal(first)}`, 'giu'))]
    .map(({0: words, index: start}) => ({start, end: start + words.length, words, isCertain: false}))
    .filter(({start, end, words}) => isSeparateWord(text, start, words, first) && !beginsWithSurname(text.slice(end)))
}

const anyTitle = new RegExp(`${title}|${englishTitlePattern}`, 'gi')
const lastTitle = new RegExp(`(${anyTitle.source})${gap}$`, 'i')
const normaliseTitle = (written: string) => written.toLowerCase().replaceAll('.', '')
const findTitleBefore = (text: string, start: number) => lastTitle.exec(text.slice(Math.max(0, start - 16), start))?.[1]

/**
 * Finds the mentions that cannot be of another person. A first name or surname on its own counts, unless somebody in
 * `namesakes`, a text that names the other people of the matter, has that name and could bear the title before it.
 */
export function findUnambiguousPersonMentions(text: string, person: PersonIdentifiers, namesakes = ''): Mention[] {
  const titles = (namesakes.match(anyTitle) ?? []).map(normaliseTitle)
  const names = namesakes.toLowerCase().split(/\s/).flatMap(wordsOfName)
  function isShared({start, words}: Mention): boolean {
    const written = findTitleBefore(text, start)
    const fitsTitle = !written || titles.length === 0 || titles.includes(normaliseTitle(written))
    return fitsTitle && names.includes(words.toLowerCase())
  }
  return findPersonMentions(text, person).filter((each) => each.isCertain || (each.isAlone && !isShared(each)))
}

/** Replaces each mention with `mark`. Overlapping mentions share one mark. */
export function redactMentions(text: string, mentions: readonly Mention[], mark = redactionMark): string {
  let result = ''
  let at = 0
  for (const {start, end} of mentions.toSorted((one, other) => one.start - other.start)) {
    if (start >= at) result += text.slice(at, start) + mark
    at = Math.max(at, end)
  }
  return result + text.slice(at)
}

/**
 * Returns a function that redacts a shared text for one reader, hiding the mentions of all `people` except that reader.
 */
export function createOtherPeopleRedactor(
  text: string,
  people: readonly (PersonIdentifiers | null)[],
): (reader: PersonIdentifiers | null) => string {
  const all = people.flatMap((person) => (person ? findPersonMentions(text, person) : []))
  return (reader) => {
    const own = reader && all.length > 0 ? findPersonMentions(text, reader) : []
    const others = all.filter(({start, end}) => !own.some((his) => his.start <= start && end <= his.end))
    return redactMentions(text, others)
  }
}
