// The text of all pages: one file per area and language, found by key and filled in by i18next.
import {readdirSync, readFileSync} from 'node:fs'
import {basename, join} from 'node:path'
import {createInstance} from 'i18next'
import {once} from '#lib'
import {
  formatBaht,
  formatDay,
  formatFiscalYear,
  formatInstant,
  formatMonth,
  formatNumber,
  formatYear,
  type Lang,
} from '#thai'
import {nameImportColumn, nameImportColumns} from './import-names.ts'
import {messageFolders} from './message-folders.ts'
import {type CompiledMessage, compileMessage, type MessageFormatters} from './phrase.ts'

export const langs: readonly Lang[] = ['th', 'en']

type Values = Record<string, string | number>
/** Translates a key into one language. Every `{{name}}` in the message must be among the values. */
export type Translate = (key: string, values?: Values) => string

const strict = process.env.NODE_ENV === 'test'

/** The paths of all message files of a language. */
export const messageFiles = (lang: Lang): string[] =>
  messageFolders().flatMap((folder) =>
    readdirSync(join(folder, lang))
      .filter((name) => name.endsWith('.json'))
      .map((name) => join(folder, lang, name)),
  )

function readArea(file: string): unknown {
  try {
    return JSON.parse(readFileSync(file, 'utf8'))
  } catch (error) {
    throw new Error(`${file}: ${(error as Error).message}`)
  }
}

/** Returns a language's messages, grouped by area (one file each). A file is read when its first message is needed. */
export function readMessageAreas(lang: Lang): Record<string, unknown> {
  const areas = {}
  for (const file of messageFiles(lang).sort((one, other) => (basename(one) < basename(other) ? -1 : 1))) {
    const read = once(() => readArea(file))
    // Each translation file becomes a lazily loaded property named after the file. If two folders contain files with
    // the same name, `defineProperty` throws.
    Object.defineProperty(areas, basename(file, '.json'), {get: read, enumerable: true})
  }
  return areas
}

/** A missing message throws in tests. In production its key is shown and logged. */
function reportMissingMessage(what: string): string {
  if (strict) throw new Error(`No message: ${what}`)
  process.emitWarning(`No message: ${what}`)
  return what
}

const byCount = (one: string, other: string) => (count: unknown) => (Number(count) === 1 ? one : other)

/**
 * Formats that make an English word agree with a count: `row{{count, plural}}`, `entr{{count, ies}}`,
 * `{{count, people}}`, `{{count, is}}`, `need{{count, verb}}`.
 */
const englishWordForms: MessageFormatters = {
  plural: byCount('', 's'),
  es: byCount('', 'es'),
  ies: byCount('y', 'ies'),
  people: byCount('person', 'people'),
  is: byCount('is', 'are'),
  was: byCount('was', 'were'),
  has: byCount('has', 'have'),
  verb: byCount('s', ''),
}

/**
 * Formats that messages may use: `{{dueOn, day}}`, `{{amount, baht}}` (satang), `{{count, number}}`, `{{count, days}}`.
 * A Buddhist Era year is written in English as `FY 2027 (2570)` by `fy`, `FY 2027` by `shortFy`, `2027` by
 * `calendarYear` and `2027 (2570)` by `bothYears`. `importName` and `importNames` add English to an import's Thai
 * headings and accepted words.
 */
const formats = (lang: Lang): MessageFormatters => ({
  day: (value) => formatDay(String(value), lang, 'short'),
  longDay: (value) => formatDay(String(value), lang, 'long'),
  month: (value) => formatMonth(String(value), lang),
  instant: (value) => formatInstant(String(value), lang),
  fy: (value) => formatFiscalYear(Number(value), lang),
  shortFy: (value) => formatFiscalYear(Number(value), lang, 'short'),
  calendarYear: (value) => formatYear(Number(value), lang),
  bothYears: (value) => formatYear(Number(value), lang, 'long'),
  baht: (value) => formatBaht(Number(value)),
  days: (value) => `${formatNumber(Number(value))} ${lang === 'th' ? 'วัน' : Number(value) === 1 ? 'day' : 'days'}`,
  number: (value) => formatNumber(Number(value)),
  importName: (value) => nameImportColumn(String(value), lang),
  importNames: (value) => nameImportColumns(String(value), lang),
  ...englishWordForms,
})

function load(lang: Lang): Translate {
  const i18n = createInstance({
    lng: lang,
    fallbackLng: false,
    initAsync: false,
    nsSeparator: false,
    resources: {[lang]: {translation: readMessageAreas(lang)}},
    returnObjects: false,
    parseMissingKeyHandler: (key) => reportMissingMessage(`${lang} ${key}`),
    missingInterpolationHandler: (_text, match) => reportMissingMessage(`${lang} value ${String(match[1])}`),
    interpolation: {escapeValue: false},
  })
  void i18n.init()
  const known = formats(lang)
  for (const [name, format] of Object.entries(known)) i18n.services.formatter?.add(name, format)
  const plain = new Map<string, string>()
  const phrases = new Map<string, CompiledMessage | null>()
  const phraseFor = (key: string): CompiledMessage | null => {
    const text: unknown = i18n.getResource(lang, 'translation', key)
    const plural = i18n.exists(`${key}_other`)
    const unnamed = (name: string) => reportMissingMessage(`${lang} value ${name}`)
    return typeof text === 'string' && !plural ? compileMessage(text, known, unnamed) : null
  }
  return (key, values) => {
    if (values) {
      let phrase = phrases.get(key)
      if (phrase === undefined) {
        phrase = phraseFor(key)
        phrases.set(key, phrase)
      }
      return phrase ? phrase(values) : i18n.t(key, values)
    }
    const message = plain.get(key)
    if (message !== undefined) return message
    const text = i18n.t(key)
    plain.set(key, text)
    return text
  }
}

const translators = new Map<Lang, Translate>()

/** Returns the translate function for a language, creating it on first use. */
export function translator(lang: Lang): Translate {
  const known = translators.get(lang)
  if (known) return known
  const made = load(lang)
  translators.set(lang, made)
  return made
}
