// Finds the passages of a text that identify a person, for redaction. Thai has no spaces and many names are everyday
// words, so a first name or surname counts only where the context marks it as a name.
import {arabicDigits} from './digits.ts'
import {englishTitlePattern, findLatinNameMentions, isLatinWord} from './english-names.ts'
import {findOtherScriptMentions, isSameNameInOtherScript} from './other-script.ts'
import {toDomesticPhoneDigits} from './phone.ts'
import {buildPhrasePattern, listCharactersExceptSeparators, redactionMark} from './phrases.ts'
import {nameWithoutAnyTitle} from './same-name.ts'
import {addressPattern, isEverydayThaiWord, thaiTitlePattern as title} from './thai-names.ts'
import {thaiWordSegmenter} from './word-breaks.ts'

export type PersonIdentifiers = Record<'name' | 'address' | 'phone' | 'email', string | null> & {
  nationalId?: string | null
}

/**
 * A passage that identifies a person. `isCertain` is false for a partial match, such as a first name that may be a
 * namesake's or an everyday word. `isDoubtful` marks a match whose context does not show that it is a name.
 */
export type Mention = {start: number; end: number; words: string; isCertain: boolean; isDoubtful?: boolean}

/**
 * A regular expression that finds where a text mentions a person. Its first group captures the mention. If `isName` is
 * set, the match must not be part of a longer word.
 */
type MentionPattern = {source: string; isCertain: boolean; isName?: true; isDoubtful?: boolean}

const self = '(?:ดิฉัน|ฉัน|ข้าพเจ้า|กระผม|ผม|หนู|ลงชื่อ|ผู้ร้อง)'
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
const wordsOfName = (name: string) => nameWithoutAnyTitle(name.replace(looseTitle, '').replaceAll(',', ' ')).split(' ')

const isSearchable = (word: string) => listCharactersExceptSeparators(word).length > 1
const listThaiWords = (words: readonly string[]) =>
  [...new Set(words)].filter((word) => isSearchable(word) && !isLatinWord(word))

function namePatterns(words: readonly string[]): MentionPattern[] {
  return [
    ...(words.length > 1 ? wholeValuePatterns(words.join('')) : []),
    ...words.filter(isLatinWord).map((word) => certain(`${self}${gap}(?:ชื่อ)?${gap}${title}?${gap}(${word})(?![a-z])`)),
    ...listThaiWords(words).flatMap((word): MentionPattern[] => {
      const part = `(${literal(word)})`
      const isDoubtful = isEverydayThaiWord(word)
      return [
        {source: `${self}${gap}(?:ชื่อ)?${gap}${title}?${gap}${part}`, isCertain: true, isName: true},
        {source: `(?:${title}|${addressPattern})${gap}${part}`, isCertain: false, isName: true},
        {source: `${isDoubtful ? 'ของ' : '(?:ของ|ร้าน)'}${gap}${part}`, isCertain: false, isName: true, isDoubtful},
        {source: `${part}${gap}${afterName}`, isCertain: false, isName: true},
        {source: `(?<!${letter})${part}(?!${letter})`, isCertain: false, isDoubtful},
      ]
    }),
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

function listBreaksAround(text: string, start: number, end: number): number[] {
  const from = Math.max(0, start - 30)
  const around = text.slice(from, end + 30)
  return [...[...thaiWordSegmenter().segment(around)].map(({index}) => from + index), from + around.length]
}

/**
 * Whether a name found in Thai text stands as a separate word. Thai has no spaces, so a match can be accidental: the
 * name น้ำ also occurs in แม่น้ำ (river). A match that starts or ends in the middle of a word is rejected too.
 */
function isSeparateWord(text: string, start: number, found: string, name: string): boolean {
  const end = start + found.length
  const breaks = listBreaksAround(text, start, end)
  const endsWell = breaks.includes(end) || name.length > maxSyllableLength
  if (beginsWithTitle.test(found)) return endsWell
  return endsWell && breaks.includes(start) && breaks.some((at) => at > start && at < end)
}

const findMatches = (text: string, patterns: readonly MentionPattern[]): Mention[] =>
  patterns.flatMap(({source, isCertain, isName, isDoubtful = false}) =>
    [...text.matchAll(new RegExp(source, 'dgiu'))].flatMap((match) => {
      const [start, end] = match.indices?.[1] ?? [0, 0]
      const wording = text.slice(start, end)
      return isName && !isSeparateWord(text, match.index, match[0], wording)
        ? []
        : [{start, end, words: wording, isCertain, isDoubtful}]
    }),
  )

function findNameMentions(text: string, name: string): Mention[] {
  const words = wordsOfName(name)
  return [
    ...findMatches(text, namePatterns(words)),
    ...findLatinNameMentions(text, words),
    ...findOtherScriptMentions(text, words.filter(isSearchable)),
  ]
}

/**
 * Finds a Thai first name or surname that no context marks as a name. It counts if it is not an everyday word and not a
 * part of other words, as คำมี is in ทองคำมีราคา (gold is valuable).
 */
export function findUnmarkedNames(text: string, name: string | null): Mention[] {
  const patterns = listThaiWords(wordsOfName(name ?? ''))
    .filter((word) => !isEverydayThaiWord(word))
    .map((word) => ({source: `(${literal(word)})`, isCertain: false, isDoubtful: true}))
  return findMatches(text, patterns).filter(({start, end, words}) => {
    const breaks = listBreaksAround(text, start, end)
    return !/\s/.test(words) && breaks.includes(start) && breaks.includes(end)
  })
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
 * because the match may be only the beginning of a longer first name. Thai also puts a space between phrases, so this
 * guess must never decide whether a secret name is shown.
 */
function beginsWithSurname(rest: string): boolean {
  if (/^ \p{Lu}\p{Ll}/u.test(rest)) return true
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
    return findLatinNameMentions(text, [first]).filter(
      ({start, end}) => findTitleBefore(text, start) && !beginsWithSurname(text.slice(end, end + 40)),
    )
  return [...text.matchAll(new RegExp(`(?:${title}|คุณ)${gap}${literal(first)}`, 'giu'))]
    .map(({0: words, index: start}) => ({start, end: start + words.length, words, isCertain: false}))
    .filter(({start, end, words}) => isSeparateWord(text, start, words, first) && !beginsWithSurname(text.slice(end)))
}

const anyTitle = new RegExp(`${title}|${englishTitlePattern}`, 'gi')
const lastTitle = new RegExp(`(${anyTitle.source})${gap}$`, 'i')
const englishTitles: Record<string, string> = {นาย: 'mr', นาง: 'mrs', นางสาว: 'miss', 'น.ส.': 'miss'}
const normaliseTitle = (written: string) => englishTitles[written] ?? written.toLowerCase().replaceAll('.', '')
const findTitleBefore = (text: string, start: number) => lastTitle.exec(text.slice(Math.max(0, start - 16), start))?.[1]

const titledFullName = new RegExp(`(?:${title} ?[ก-์]{2,16} [ก-์]{2,24}|${englishTitlePattern} ?[a-z]+ [a-z]+)`, 'i')

/**
 * Creates a function that tells whether a mention may be of somebody in `namesakes`, a text that lists the other people
 * of the matter. That person must have the name, and could bear the title before it.
 */
function createNamesakeTest(text: string, namesakes: string): (mention: Mention) => boolean {
  const titles = (namesakes.match(anyTitle) ?? []).map(normaliseTitle)
  // An entry may go on to describe the person, and the description may name somebody else.
  const names = namesakes
    .split(/[\n,;]| และ ?| and /)
    .flatMap((entry) => wordsOfName(titledFullName.exec(entry)?.[0] ?? entry).slice(0, 2))
    .map((name) => name.toLowerCase())
  return ({start, words, isCertain}) => {
    const written = findTitleBefore(text, start)
    const fitsTitle = !written || titles.length === 0 || titles.includes(normaliseTitle(written))
    const isBorne = names.some((name) => name === words.toLowerCase() || isSameNameInOtherScript(name, words))
    return !isCertain && fitsTitle && isBorne
  }
}

const titledFirstName = new RegExp(
  `(?:${title} ?(?!อำเภอ|จ้าง|ช่าง|ทะเบียน|กเทศ|กองค์)([ก-์]{2,16})|${englishTitlePattern} ?([a-z]{2,20})) $`,
  'i',
)

/** Whether a mention stands where a surname does, after a title and a first name. */
const followsTitledFirstName = (text: string, {start}: Mention) =>
  titledFirstName.test(text.slice(Math.max(0, start - 30), start))

/**
 * Finds the mentions to redact from a person's own text. A first name or surname counts whatever follows it, unless it
 * may mean somebody in `namesakes`, or is the surname in the full name of another person.
 */
export function findMentionsToRedact(text: string, person: PersonIdentifiers, namesakes = ''): Mention[] {
  const [first = ''] = wordsOfName(person.name ?? '')
  const isNamesake = createNamesakeTest(text, namesakes)
  const mentions = [...findPersonMentions(text, person), ...findUnmarkedNames(text, person.name)]
  const ends = new Set(mentions.map(({end}) => end))
  const isFirstName = ({words}: Mention) =>
    words.toLowerCase() === first.toLowerCase() || isSameNameInOtherScript(first, words)
  const isRelative = (each: Mention) =>
    !each.isCertain && !isFirstName(each) && followsTitledFirstName(text, each) && !ends.has(each.start - 1)
  return mentions.filter((each) => !isNamesake(each) && !isRelative(each))
}

/**
 * How strongly a text points to a person. `named`: it has their details, or uses a word of their name as a name.
 * `possible`: it has the letters of such a word in any other way. `other-script`: it has neither, but could spell the
 * name in another script.
 */
export type MentionLevel = 'named' | 'possible' | 'other-script' | 'none'

/** Assesses a text that must not identify a person. A name that somebody in `namesakes` shares is only `possible`. */
export function assessMentions(text: string, person: PersonIdentifiers, namesakes = ''): MentionLevel {
  const isNamesake = createNamesakeTest(text, namesakes)
  const mentions = findPersonMentions(text, person)
  if (mentions.some((each) => (!each.isDoubtful || followsTitledFirstName(text, each)) && !isNamesake(each)))
    return 'named'
  const words = wordsOfName(person.name ?? '').filter(isSearchable)
  if (mentions.length > 0 || words.some((word) => buildPhrasePattern(word).test(text))) return 'possible'
  const isUnchecked = (script: RegExp) => script.test(text) && words.some((word) => !script.test(word))
  return [/[ก-์]{2}/, /[a-z]{2}/i].some(isUnchecked) ? 'other-script' : 'none'
}

const formsOfAddress = new RegExp(`^(?:${anyTitle.source}|${addressPattern}|\\s)+`, 'i')

/** Whether a phrase could be another person's full name: it has two words, and is more than this person's name. */
export function isOtherFullName(phrase: string, person: PersonIdentifiers): boolean {
  const own = wordsOfName(person.name ?? '').map((word) => word.toLowerCase())
  const isOwn = (word: string) => own.some((each) => each.includes(word) || isSameNameInOtherScript(each, word))
  const words = phrase.toLowerCase().replace(formsOfAddress, '').split(' ')
  return words.length > 1 && !words.every(isOwn) && !findPersonMentions(phrase, person).some(({isCertain}) => isCertain)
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
  const find = (person: PersonIdentifiers) => [
    ...findPersonMentions(text, person),
    ...findUnmarkedNames(text, person.name),
  ]
  const all = people.flatMap((person) => (person ? find(person) : []))
  return (reader) => {
    const own = reader && all.length > 0 ? find(reader) : []
    const others = all.filter(({start, end}) => !own.some((his) => his.start <= start && end <= his.end))
    return redactMentions(text, others)
  }
}
