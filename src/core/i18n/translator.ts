// The text of all pages: one file per area and language, found by key and filled in by i18next.
import {existsSync, readdirSync, readFileSync} from 'node:fs'
import {basename, join} from 'node:path'
import {createInstance} from 'i18next'
import {once} from '#lib'
import {formatBaht, formatDay, formatInstant, formatMonth, formatNumber, type Lang} from '#thai'
import {type CompiledMessage, compileMessage, type MessageFormatters} from './phrase.ts'

export type {Lang}
export const langs: readonly Lang[] = ['th', 'en']

type Values = Record<string, string | number>
/** Translates a key into one language. Every `{{name}}` in the message must be among the values. */
export type Translate = (key: string, values?: Values) => string

const strict = process.env.NODE_ENV === 'test'

/**
 * Lists the `messages` folders of all layers, services and modules. In each, a file such as `th/finding.json` holds the
 * keys `finding.*`.
 */
export const messageFolders = once(() => {
  const src = join(import.meta.dirname, '..', '..')
  const within = (layer: string) => readdirSync(join(src, layer)).map((name) => join(layer, name))
  return ['core', 'web', 'app', ...within('services'), ...within('modules')]
    .map((owner) => join(src, owner, 'messages'))
    .filter((folder) => existsSync(folder))
})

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

/**
 * Formats that messages may use: `{{dueOn, day}}`, `{{amount, baht}}` (satang), `{{count, number}}`, `{{count, days}}`.
 * `row{{count, plural}}` adds the English plural ending unless the count is 1.
 */
const formats = (lang: Lang): MessageFormatters => ({
  day: (value) => formatDay(String(value), lang, 'short'),
  longDay: (value) => formatDay(String(value), lang, 'long'),
  month: (value) => formatMonth(String(value), lang),
  instant: (value) => formatInstant(String(value), lang),
  baht: (value) => formatBaht(Number(value)),
  days: (value) => `${formatNumber(Number(value))} ${lang === 'th' ? 'วัน' : Number(value) === 1 ? 'day' : 'days'}`,
  number: (value) => formatNumber(Number(value)),
  plural: (value) => (Number(value) === 1 ? '' : 's'),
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
