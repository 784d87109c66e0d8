// Reads column headings that span one to three rows, and finds which declared columns each may mean.
import {columnName, isUnreadableCell, type MergedRange, type Row} from '#lib/sheets'
import type {Column, ImportTableDefinition} from './form.ts'
import {parseStatedPeriods} from './periods.ts'
import type {ImportAnswers} from './reading.ts'
import {cleanCell, normaliseForMatching, truncateAndMaskIds} from './texts.ts'

export type Heading = {
  /** The column in the sheet, from 0. */
  at: number
  /** The text of all heading rows, group heading first, or '' if there is none. */
  label: string
  /** The ID of the question about this heading's meaning. */
  id: string
  /**
   * The import columns that this spreadsheet heading could stand for, with the most exact match first. A lower `rank`
   * means a closer match.
   */
  meanings: readonly HeadingMatch[]
  /**
   * The declared columns that the heading may mean. Unlike `meanings`, this ignores any column that the user has chosen
   * for the heading.
   */
  plainMeanings: readonly HeadingMatch[]
  /** True if the column lies under the merged heading of the previous column. */
  isCovered: boolean
  /**
   * True if the heading says 'month' or 'year', so the column may complete a date that starts in the previous column.
   */
  isOfDay: boolean
  /**
   * True if this column heading means different things in different files. The user's choice of column for it is then
   * not remembered for later imports.
   */
  isVague: boolean
  /**
   * Set if the heading names a different year, period or agency from the one being imported. Holds the placeholder
   * values for the message that asks the user about the mismatch.
   */
  otherTarget?: Record<string, string>
}

export type HeadingMatch = {column: Column; rank: number}

/** The answer which means that a column or sheet is not imported. */
export const doNotImportAnswer = 'unread'
export const userChosenHeadingMatchPenalty = -1
/**
 * The penalty for a heading that matches a column only when extra words, such as a note in brackets, are ignored.
 * Matches are ranked by number, and the lowest rank wins.
 */
export const headingWithExtraWordsPenalty = 200
export const fallbackHeadingRank = 1000
/**
 * The penalty for a heading that matches a column only after a period such as '9 months' is removed from it. The lowest
 * rank wins, so any direct match is preferred.
 */
export const periodHeadingMatchPenalty = 5000
/**
 * The rank of a match with a column's first alternative heading (`also`). A match with the column's main `heading` has
 * a lower rank, and the lowest rank wins.
 */
export const alternativeHeadingMatchPenalty = 10
/** A match between a heading and a column with this rank or higher is uncertain, so the user must confirm it. */
export const ambiguousHeadingRank = 10_000

/** Matches headings of values that belong to another time or person, such as 'former' or 'spouse', and of remarks. */
export const unrelatedHeadingPattern = /เดิม|เก่า|ใหม่|คู่สมรส|บิดา|มารดา|ฉุกเฉิน|อังกฤษ|หมายเหตุ|เหตุผล|reason|remark/
const former = /เล่น|เดิม|เก่า|คู่สมรส|บิดา|มารดา|ฉุกเฉิน|อังกฤษ/
/** Subheadings that only state a unit or format, such as 'baht' or 'date'. */
const measure = /^(?:ว|วัน|วันที่|วดป|วันเดือนปี|บาท|ร้อยละ|พศ|13หลัก)$/
const notBaht = /(?:พัน|หมื่น|แสน|ล้าน)บาท|ร้อยละ|%|million|thousand/i
const restOfDay = /^(?:ด|ป|(?:เดือน|ปี|พศ|คศ|month|year).{0,8})$/
const maxHeadingLength = 200

const unnumbered = (text: string) => text.replace(/^\(?[\d๐-๙]{1,2}(?:\.[\d๐-๙]{1,2})*[.)]? ?(?=\p{L})/u, '')
const unbracketed = (text: string) => text.replace(/\([^()]*\)|（[^（）]*）|\[[^[\]]*\]| เช่น.*/g, '')

export const findColumnChosenByUser = (columns: readonly Column[], answer: string | undefined) =>
  columns.find(({field, heading}) => answer === field || answer === heading)

export type HeadingReader = ReturnType<typeof createHeadingReader>

export function createHeadingReader(
  {name, columns, target, entries = false}: ImportTableDefinition,
  answers: ImportAnswers,
) {
  const names = columns.flatMap((column) =>
    [
      ...[column.heading, ...(column.also ?? [])].map((name, at) => ({
        name,
        rank: at * alternativeHeadingMatchPenalty,
      })),
      ...(column.fallback ?? []).map((name) => ({name, rank: fallbackHeadingRank})),
    ].map(({name, rank}) => ({column, rank, name: typeof name === 'string' ? normaliseForMatching(name) : name})),
  )
  const byKey = Map.groupBy(names, (each) => each.name)
  const vague = columns.flatMap((column) =>
    column.perhaps ? {column, rank: ambiguousHeadingRank, name: column.perhaps} : [],
  )
  const patterns = [...names.filter((each) => typeof each.name !== 'string'), ...vague]
  const known = new Map<string, boolean>()
  const idOf = (key: string) => `column:${name}:${key}`

  function meaningsOf(texts: readonly string[], id: string): HeadingMatch[] {
    const answered = findColumnChosenByUser(columns, answers[id])
    if (answered) return [{column: answered, rank: userChosenHeadingMatchPenalty}]
    const literal = literalMeanings(texts)
    if (literal.length > 0 || !target) return literal
    // Retry without the period: `ผล 9 เดือน` (9-month result) matches `ผล`. Whether it is the right period is checked
    // after the table is found.
    return literalMeanings(texts.map((text) => parseStatedPeriods(text).rest).filter(Boolean))
      .filter(({column}) => column.needed)
      .map(({column, rank}) => ({column, rank: rank + periodHeadingMatchPenalty}))
  }

  function literalMeanings(texts: readonly string[]): HeadingMatch[] {
    // A heading with a qualifier in brackets, such as `หน่วยงาน (ที่ไปช่วยราชการ)`, ranks below the same heading
    // without one.
    const aside = /\((?!.*(?:บาท|หลัก|ร้อยละ|ปัจจุบัน|[พค]\.?ศ|[/%\d]))/.test(texts.join(''))
      ? headingWithExtraWordsPenalty
      : 0
    // A `วันที่` (date) subheading under a group heading, such as `การส่งใช้` (repayment), is a weaker match for a date
    // column than `วันที่` on its own.
    const asideOf = (key: string) => (key === 'วันที่' && texts.length > 1 ? headingWithExtraWordsPenalty : aside)
    return [...new Set(listHeadingKeys(texts))].filter(Boolean).flatMap((key, worse) =>
      [...(byKey.get(key) ?? []), ...patterns.filter((each) => (each.name as RegExp).test(key))]
        .filter(({column}) => column.kind !== 'money' || !notBaht.test(texts.join()))
        .map(({column, rank}) => ({column, rank: rank + worse + (worse > 0 ? asideOf(key) : 0)}))
        .sort((one, other) => one.rank - other.rank),
    )
  }

  return {
    entries,

    /**
     * Whether a text consists only of a period, such as a fiscal year or a quarter. In a two-row table header, the
     * second row may hold such text.
     */
    isPeriod: (text: string): boolean =>
      target !== undefined &&
      normaliseForMatching(text) !== '' &&
      normaliseForMatching(parseStatedPeriods(text).rest) === '',

    knows(text: string): boolean {
      if (!known.has(text))
        known.set(
          text,
          text.length < maxHeadingLength && meaningsOf([cleanCell(text)], idOf(normaliseForMatching(text))).length > 0,
        )
      return known.get(text) ?? false
    },

    /**
     * Reads one heading per column from the heading rows. `width` is the width of the data rows, which may have columns
     * without a heading.
     */
    read(rows: readonly Row[], merges: readonly MergedRange[], width = 0): Heading[] {
      const grid = buildHeadingGrid(rows, merges)
      const met = new Map<string, number>()
      return Array.from({length: Math.max(width, ...grid.map(({length}) => length))}, (_, at): Heading => {
        const texts = grid.map((cells) => cells[at] ?? '').filter(Boolean)
        const isCovered = texts.length > 0 && rows.every(({cells}) => cleanCell(cells[at]) === '')
        const label = isCovered ? '' : truncateAndMaskIds(texts.join(' '))
        const key = normaliseForMatching(label) || `@${columnName(at)}`
        met.set(key, (met.get(key) ?? 0) + 1)
        const id = idOf(met.get(key) === 1 ? key : `${key}:${met.get(key)}`)
        const isOfDay = restOfDay.test(normaliseForMatching(texts.at(-1) ?? ''))
        const isVague = vague.length > 0 && (meaningsOf(texts, '')[0]?.rank ?? 0) >= ambiguousHeadingRank
        const meanings = meaningsOf(isCovered ? [] : texts, id)
        const plainMeanings = id in answers && !isCovered ? meaningsOf(texts, '') : meanings
        return {at, label, id, isVague, meanings, plainMeanings, isCovered, isOfDay}
      })
    },
  }
}

/**
 * Lists the normalised texts to try when matching a column heading, most exact first. For a heading that spans several
 * rows, the full text comes first, followed by versions without the upper rows.
 */
function listHeadingKeys(texts: readonly string[]): string[] {
  const whole = texts.join('')
  if (former.test(whole)) return [normaliseForMatching(whole)]
  const bare = texts.map((text) => normaliseForMatching(unbracketed(unnumbered(text)))).filter(Boolean)
  const isDayOfPaper = bare[0]?.startsWith('เลขที่') && bare.at(-1) === 'วันที่'
  const named = bare.length > 1 && measure.test(bare.at(-1) ?? '') && !isDayOfPaper ? bare.slice(0, -1) : bare
  const shorter = named.map((_, from) => named.slice(from).join(''))
  const unmeasured = named.join('').replace(/\d+หลัก$|บาท$|พศ$/, '')
  // If a multi-row heading ends in `วันที่` (date), also try that word alone. The column then matches even if the
  // heading above it is not recognised.
  return [
    normaliseForMatching(whole),
    normaliseForMatching(unnumbered(whole)),
    ...shorter,
    unmeasured,
    bare.at(-1) === 'วันที่' ? 'วันที่' : '',
  ]
}

/**
 * Builds a grid of heading texts, repeating each group heading over all of its columns. Without merged cells, as in
 * CSV, a group heading extends up to the next one.
 */
function buildHeadingGrid(rows: readonly Row[], merges: readonly MergedRange[]): string[][] {
  const grid = rows.map(({cells}) =>
    cells.map((cell) => (isUnreadableCell(cell) ? '' : cleanCell(cell).slice(0, maxHeadingLength))),
  )
  for (const [line, texts] of grid.entries()) {
    const own = merges.filter(({top}) => top === rows[line]?.row)
    for (const {left, right} of own)
      for (let at = left + 1; at <= Math.min(right, maxHeadingLength); at += 1) texts[at] = texts[left] ?? ''
    const beneath = own.length === 0 ? (grid[line + 1] ?? []) : []
    for (const [at, text] of beneath.entries()) if (text && beneath[at - 1]) texts[at] ||= texts[at - 1] ?? ''
  }
  return grid
}
