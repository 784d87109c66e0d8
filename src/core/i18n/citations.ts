// Unofficial English for citations of legal instruments, which rule files and records hold in Thai.
import {readFileSync} from 'node:fs'
import {once} from '#lib'
import type {Lang} from '#thai'

const titlesFile = new URL('../../../rules/sources/english-titles.json', import.meta.url)

/** Pairs of an instrument's Thai and English titles. The longest comes first, because one title can contain another. */
const titles = once(() =>
  Object.entries<string>(JSON.parse(readFileSync(titlesFile, 'utf8'))).sort(
    ([one], [other]) => other.length - one.length,
  ),
)

/**
 * Thai words used in references to legal clauses, with their English translations. A longer word is listed before any
 * shorter word that it contains, so that the longer word is replaced first.
 */
const clauseWords = Object.entries({
  'มาตรฐาน รหัส': 'standard',
  มาตรฐาน: 'standard',
  มาตรา: 'section',
  ข้อ: 'clause',
  แบบที่: 'form',
  วรรคหนึ่ง: 'paragraph 1',
  วรรคสอง: 'paragraph 2',
  วรรคสาม: 'paragraph 3',
  วรรคสี่: 'paragraph 4',
  วรรคห้า: 'paragraph 5',
  วรรคหก: 'paragraph 6',
  วรรค: 'paragraph',
  ของฉบับแรก: 'of the former',
  ของฉบับหลัง: 'of the latter',
  แก้ไขโดยฉบับที่: 'as amended by No.',
  'พ.ศ.': 'B.E.',
  และ: 'and',
  ถึง: 'to',
  '(ก)': '(a)',
  '(ข)': '(b)',
})

const thai = /\p{Script=Thai}/u
/** A word such as 'section' that is followed by several numbers. */
const beforeSeveralNumbers = /\b(section|clause|standard)(?= [\d./]+(?:–|, | and | to )\d)/g

function translate(text: string, pairs: readonly [string, string][], after = ''): string {
  return pairs.reduce((result, [original, english]) => result.replaceAll(original, ` ${english}${after} `), text)
}

/**
 * Returns a citation (instruments, a clause, or both) for a reader of `lang`. An English title is marked as unofficial.
 * A citation that cannot be translated completely, such as one that an office typed, is returned unchanged.
 */
export function translateCitation(lang: Lang, citation: string): string {
  if (lang === 'th' || !thai.test(citation)) return citation
  const withTitles = translate(citation, titles(), ',')
  const english = translate(withTitles, clauseWords)
    .replace(/\s+/g, ' ')
    .replace(/^ |,? $|(?<=\() /g, '')
    .replace(/ (?=paragraph)|(?<=former) (?=section)/g, ', ')
    .replace(beforeSeveralNumbers, '$1s')
  if (thai.test(english)) return citation
  return withTitles === citation ? english : `${english} (unofficial translation)`
}
