// English for the labels and titles that Mukda composes and stores in Thai, such as 'กฎบัตร ฉบับที่ 1 …'. The stored value
// never changes. It is matched against the patterns in `messages/stored-labels.json` when it is displayed.
import {once} from '#lib'
import {formatFiscalYear, formatYear, translateThaiDate} from '#thai'
import {readFromMessageFolders} from './message-folders.ts'
import {readMessageAreas, translator} from './translator.ts'

type StoredLabelFile = {
  /** Keys, or groups of keys, of messages that are stored in Thai. Their English is the English message. */
  messages?: string[]
  /** Thai labels with their English. Both may contain the placeholders below; a digit tells two of a kind apart. */
  labels?: Record<string, string>
}

const files = once(() => readFromMessageFolders<StoredLabelFile>('stored-labels.json'))

const thai = /\p{Script=Thai}/u
/** Limits a label's length, because a pattern with several placeholders is slow on long text. */
const maxLabelLength = 400

type Translation = (text: string) => string
type Placeholder = {source: string; toEnglish(value: string, translate: Translation): string | null}

function translateIfKnown(value: string, translate: Translation): string | null {
  const english = translate(value)
  return english === value || thai.test(english) ? null : english
}

const placeholders: Record<string, Placeholder> = {
  /** A number or a code. */
  n: {source: String.raw`[\dA-Z](?:[\dA-Z./-]|,(?=\d))*`, toEnglish: (value) => value},
  fy: {source: String.raw`2\d{3}`, toEnglish: (value) => formatFiscalYear(Number(value), 'en')},
  year: {source: String.raw`2\d{3}`, toEnglish: (value) => formatYear(Number(value), 'en')},
  /** A day or a month, with its year. */
  date: {source: String.raw`(?:\d\d? )?[ก-๙.]+ (?:พ\.ศ\. )?2\d{3}`, toEnglish: translateThaiDate},
  /** The number of a letter or an order, which stays Thai. */
  number: {source: String.raw`[ก-๙]{1,3} ?\d[\d.]*(?: ?\([ก-๙.]+\))?/(?:[วล] ?)?\d+`, toEnglish: (value) => value},
  /** A name or typed text. It stays Thai unless it is known. */
  text: {source: '.+?', toEnglish: (value, translate) => translate(value)},
  /** Words that must be known, so that a short pattern does not match typed text. */
  term: {source: '.+?', toEnglish: translateIfKnown},
  /** A term without spaces, which can follow a name. */
  word: {source: String.raw`\S+`, toEnglish: translateIfKnown},
}

const placeholder = /\{(([a-z]+)\d?)\}/g

function compilePattern(label: string, english: string) {
  const source = label
    .replace(/[$()*+.?[\\\]^|]/g, '\\$&')
    .replace(placeholder, (_, name, kind) => `(?<${name}>${placeholders[kind]!.source})`)
  const words = label.split(/\{\w+\}/)
  // A label may stand inside an English sentence.
  const before = label.startsWith('{text') ? '' : String.raw`\P{Script=Thai}*?`
  const after = /\{te\w+\}$/.test(label) ? '' : String.raw`\P{Script=Thai}*`
  return {words, english, regex: new RegExp(`^(?<before>${before})${source}(?<after>${after})$`, 'u')}
}

function listMessageKeys(key: string, node: unknown): string[] {
  if (typeof node === 'string') return node.includes('{{') ? [] : [key]
  if (!node) throw new Error(`stored-labels.json names no message: ${key}`)
  return Object.entries(node).flatMap(([name, child]) => listMessageKeys(`${key}.${name}`, child))
}

const catalogue = once(() => {
  const areas = readMessageAreas('th')
  const nodeOf = (key: string) =>
    key.split('.').reduce<unknown>((node, name) => (node as Record<string, unknown> | undefined)?.[name], areas)
  const fromMessages = files()
    .flatMap(({messages = []}) => messages)
    .flatMap((key) => listMessageKeys(key, nodeOf(key)))
    .map((key): [string, string] => [translator('th')(key), translator('en')(key)])
  const labels = files().flatMap((file) => Object.entries(file.labels ?? {}))
  const patterns = labels.filter(([label]) => label.includes('{')).map((pair) => compilePattern(...pair))
  return {
    fixed: new Map([...fromMessages, ...labels.filter(([label]) => !label.includes('{'))]),
    // The pattern with the most fixed words is tried first.
    patterns: patterns.sort((one, other) => other.words.join('').length - one.words.join('').length),
  }
})

/** From the first Thai letter of a text to its last. */
const thaiSpan = /\p{Script=Thai}(?:.*\p{Script=Thai})?/u

/**
 * Translates a stored label, or returns the text unchanged if it is none. `translate` is applied to the names and terms
 * inside the label.
 */
export function translateStoredLabel(text: string, translate: Translation): string {
  if (text.length > maxLabelLength) return text
  const {fixed, patterns} = catalogue()
  const start = text.search(thai)
  for (const label of [text, text.slice(start), thaiSpan.exec(text)?.[0] ?? '']) {
    const english = fixed.get(label)
    if (english) return text.replace(label, () => english)
  }
  for (const {words, regex, english} of patterns) {
    const groups = words.every((word) => text.includes(word)) && regex.exec(text)?.groups
    if (!groups) continue
    let isKnown = true
    const filled = english.replace(placeholder, (_, name, kind) => {
      const value = placeholders[kind]!.toEnglish(groups[name]!, translate)
      isKnown &&= value !== null
      return value ?? ''
    })
    if (isKnown) return `${groups.before}${filled}${groups.after}`
  }
  return text
}
