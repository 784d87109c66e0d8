// Parses a search query, including quoted phrases, labelled document numbers and abbreviations.
import {arabicDigits, buildNormalisedSearchText, cleanText} from '#thai'
import type {AbbreviationMap} from './short-forms.ts'
import type {SearchKind} from './source.ts'

/**
 * One interpretation of a query. `words` holds the search keys, longest first. `spaced` holds the same words with the
 * spaces inside phrases preserved.
 */
export type QueryVariant = {words: string[]; spaced: string[]}

/**
 * A parsed search query. `readings` lists its variants, starting with the query as typed; a record matches if it
 * contains all words of any one variant. `named` is set if the query gives a record type and number, such as 'คำสั่งที่
 * 12/2570' (order no. 12/2570).
 */
export type ParsedQuery = {
  readings: [QueryVariant, ...QueryVariant[]]
  named: {kind: SearchKind; number: string} | null
}

/** Matches a quoted phrase. A single quote counts only at the edge of a word, because it is also an apostrophe. */
const quoted = /["“”„«]([^"“”„«»]*)["“”»]|(?<!\S)['‘]([^'‘’]*)['’](?!\S)/g
const strayQuote = /["“”„«»]/g

/** Maps the words that people type before a record's number to the record type. Records store only the number. */
const nouns = new Map<string, SearchKind>([
  ['เรื่อง', 'matters'],
  ['matter', 'matters'],
  ['คำสั่ง', 'orders'],
  ['order', 'orders'],
  ['งาน', 'engagements'],
  ['engagement', 'engagements'],
  ['การประชุม', 'meetings'],
  ['ประชุม', 'meetings'],
  ['meeting', 'meetings'],
  ['หนังสือรับรอง', 'letters'],
  ['หนังสือ', 'letters'],
  ['certificate', 'letters'],
  ['letter', 'letters'],
  ['ตำแหน่ง', 'posts'],
  ['post', 'posts'],
])
const noun = `(${[...nouns.keys()].join('|')})(?:จังหวัด[ก-๎]*?)?`
const marker = '(?:เลขที่|ครั้งที่|ที่|no\\.)'
const slashed = '(?:[ก-ฮ]{2,3} ?)?\\d\\S*/'
const numberLabel = new RegExp(
  `(?<!\\S)(?:(?:${noun} ?)?${marker} ?(?=${slashed}|\\d\\d)|${noun} ?(?=${slashed}))(?=(\\d+/\\d+)?)`,
  'g',
)

/**
 * Matches one search word. A circular's number, such as the '0017/ว 10' in 'มห 0017/ว 10', stays one word despite its
 * space.
 */
const word = /\S*\/ว \d\S*|\S+/g

/**
 * Returns another way a word may be written in a record: '75/70' with the full year, 'อกพ' with dots, or 'ส.ต.ง.' with
 * only the last dot.
 */
function alternativeSpelling(text: string): string {
  return text
    .replace(/^([1-9]\d*)\/(\d\d)$/, '$1/25$2')
    .replace(/^(?:([ก-ฮ]{2,5})(?:\.|$|(?=จังหวัด))|((?:[ก-ฮ]\.){2,5}))/, (all, bare?: string, dotted = '') => {
      if (!bare) return `${dotted.replaceAll('.', '')}.`
      return [...bare].join('.') + (all === text ? '' : '.')
    })
}

/**
 * Limits the variants of a query, because each alternative spelling multiplies them and each variant is a separate
 * search.
 */
const maxVariants = 8

function buildQueryVariant(texts: string[]): QueryVariant {
  const byKey = new Map(texts.map((text) => [buildNormalisedSearchText(text), text.trim()]))
  const sorted = [...byKey].filter(([key]) => key !== '').sort(([a], [b]) => b.length - a.length)
  return {words: sorted.map(([key]) => key), spaced: sorted.map(([, text]) => text)}
}

export function parseSearchQuery(query: string, shortForms: AbbreviationMap = new Map()): ParsedQuery {
  const text = arabicDigits(cleanText(query.replace(/\p{Cc}/gu, ' '))).toLowerCase()
  const phrases = [...text.matchAll(quoted)].map(([, double, single]) => double ?? single ?? '')
  const rest = cleanText(text.replace(quoted, ' ').replace(strayQuote, ' ')).replace(/ ?\/ ?/g, '/')
  const typed = [...new Set(rest.replace(numberLabel, '').match(word))]
  let others: string[][] = []
  for (const each of typed) {
    const earlier = [typed, ...others]
    for (const other of [alternativeSpelling(each), shortForms.get(each.replaceAll('.', '')) ?? each]) {
      if (other === each || others.length + earlier.length >= maxVariants) continue
      others = [...others, ...earlier.map((texts) => texts.map((it) => (it === each ? other : it)))]
    }
  }
  const [, marked, unmarked, number = ''] = [...rest.matchAll(numberLabel)][0] ?? []
  const kind = nouns.get(marked ?? unmarked ?? '')
  return {
    readings: [
      buildQueryVariant([...phrases, ...typed]),
      ...others.map((texts) => buildQueryVariant([...phrases, ...texts])),
    ],
    named: kind ? {kind, number: alternativeSpelling(number)} : null,
  }
}
