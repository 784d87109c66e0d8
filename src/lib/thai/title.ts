// Titles and ranks before names: a fixed list with one stored form for each. A title that is not on it is refused, not
// guessed.
import type {Message} from '#lib'
import {cleanText} from './clean-text.ts'
import {militaryAndPoliceRanks} from './ranks.ts'

export type ParsedPersonTitle = {ok: true; title: string} | {ok: false; problem: Message}

/** A title as it is stored, and other ways to write it. */
type Title = {title: string; aliases: readonly string[]}

const civil: readonly Title[] = [
  {title: 'นาย', aliases: []},
  {title: 'นาง', aliases: []},
  {title: 'นางสาว', aliases: ['น.ส.']},
  {title: 'ม.ร.ว.', aliases: ['หม่อมราชวงศ์']},
  {title: 'ม.ล.', aliases: ['หม่อมหลวง']},
]
/** These titles are for names in Latin letters, and a space separates them from the name. */
export const englishTitles: readonly string[] = ['Mr', 'Mrs', 'Miss', 'Ms']
const english: readonly Title[] = englishTitles.map((title) => ({title, aliases: [title.toUpperCase()]}))
const military: readonly Title[] = militaryAndPoliceRanks.map(({title, abbreviation}) => ({
  title,
  aliases: abbreviation ? [abbreviation] : [],
}))
const acting = 'ว่าที่'
const female = 'หญิง'

/** Lists a rank's four forms: plain, female (หญิง), acting (ว่าที่), and acting female. */
const inEveryForm = (rank: Title): Title[] =>
  [
    ['', ''],
    ['', female],
    [acting, ''],
    [acting, female],
  ].map(([before, after]) => ({
    title: before + rank.title + after,
    aliases: rank.aliases.map((alias) => before + alias + after),
  }))

const closedList: readonly Title[] = [...civil, ...military.flatMap(inEveryForm), ...english]

/**
 * All personal titles in their standard spelling: Thai civilian titles such as นาย (Mr), then ranks, then English
 * titles.
 */
export const personTitles: readonly string[] = closedList.map(({title}) => title)

const bare = (text: string): string => text.replace(/[ .()]/g, '')

/**
 * Maps each spelling of a personal title or rank to the standard titles that it can mean. An abbreviation may have
 * several. Dots, spaces and brackets are removed from the keys.
 */
const titlesBySpelling = new Map<string, string[]>()
for (const {title, aliases} of closedList) {
  for (const form of [title, ...aliases])
    titlesBySpelling.set(bare(form), [...(titlesBySpelling.get(bare(form)) ?? []), title])
}

/** The stored form of a title written in full or abbreviated, with or without dots, spaces and brackets. */
export function readTitle(text: string): ParsedPersonTitle {
  const title = cleanText(text)
  if (title === '') return {ok: false, problem: {key: 'person.title.missing'}}
  const [found, ...others] = titlesBySpelling.get(bare(title)) ?? []
  if (found === undefined) return {ok: false, problem: {key: 'person.title.unknown', values: {title, ...listed}}}
  if (others.length === 0) return {ok: true, title: found}
  return {ok: false, problem: {key: 'person.title.ambiguous', values: {title, choices: [found, ...others].join(', ')}}}
}

const listed = {
  choices: civil.map(({title}) => title).join(', '),
  examples: ['ร้อยตรี', 'ว่าที่ร้อยตรีหญิง', 'จ่าสิบเอก', 'พันตำรวจโท'].join(', '),
}

/**
 * Matches a Thai title at the start of a name, in full or abbreviated with its final dot, if a letter that can begin a
 * name follows.
 */
const thaiTitlePrefix = new RegExp(
  `^(?:${acting} ?)?(?:${titleAlternatives()})(?: ?${female}| ?\\(${female}\\))? ?(?=(?![\\u0e2f-\\u0e3a\\u0e45-\\u0e4e])\\p{L})`,
  'u',
)

/** Matches an English title at the start of a name. A space or full stop must follow, so that `Missy` stays a name. */
const englishTitlePrefix = new RegExp(
  `^(?:${english.flatMap(({title, aliases}) => [title, ...aliases]).join('|')})(?:\\. ?| )(?=\\p{L})`,
  'u',
)

/** Returns a name without the English title before it. */
export const removeEnglishTitle = (name: string): string => cleanText(name).replace(englishTitlePrefix, '')

function titleAlternatives(): string {
  const forms = [...civil, ...military].flatMap(({title, aliases}) => [title, ...aliases])
  return forms
    .sort((one, other) => other.length - one.length)
    .map((form) => form.replace(/\.(?=.)/g, '\\.? ?').replace(/\.$/, '\\.'))
    .join('|')
}

/**
 * Splits a leading title, such as นาง (Mrs), from a first name. Returns null if there is no title. Some names only
 * appear to start with a title (`นางนวล`), so a caller that knows the person's title should compare it with the result.
 */
export function splitTitle(firstName: string): {title: string; rest: string} | null {
  const name = cleanText(firstName)
  const found = thaiTitlePrefix.exec(name) ?? englishTitlePrefix.exec(name)
  if (!found || readTitle(name).ok) return null
  const read = readTitle(found[0])
  return read.ok ? {title: read.title, rest: name.slice(found[0].length)} : null
}
