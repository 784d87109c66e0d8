// Determines the date format of each imported column. All cells of a column are assumed to share one format: for
// example, 25/7/1984 shows that the whole column puts the day first. If no cell settles the format, the user is asked.
import {type Cell, isDateCell} from '#lib/sheets'
import {addYears, type Day} from '#thai'
import {
  type ColumnDateFormat,
  classifyDateAmbiguity,
  type DateAmbiguity,
  detectDateOrder,
  parseCellDate,
} from './days.ts'
import type {Column} from './form.ts'
import {buildImportMessage, buildTranslatedAnswerChoices, type QuestionCollector} from './question-collector.ts'
import {cleanCell, isEmptyCell, normaliseForMatching} from './texts.ts'

/** A date column with its cells, one for each record. */
export type DateColumnWithCells = {column: Column; cells: readonly Cell[]}

type DateContext = {
  /**
   * Identifies this table within the workbook. It is used as a suffix on the questions asked about dates, so that each
   * table gets its own answers.
   */
  name: string
  from1904: boolean
  today: Day
  /** True if another sheet, or an ignored column, writes the month before the day. */
  monthFirstElsewhere: boolean
}

const sampleRows = 200
/**
 * The minimum share of a column's dates that must use a notation, such as two-digit years, for the notation to be
 * considered intentional. A rarer notation may be a typing error.
 */
const minUsualShare = 0.1
const majorityShare = 0.8
/**
 * If day-first dates outnumber month-first dates by this factor, the month-first dates are treated as typing errors.
 */
const typoRatio = 5

export type DateOrderEvidence = Record<'dayFirst' | 'monthFirst' | 'either', Cell[]>

export function collectDateOrderEvidence(cells: readonly Cell[]): DateOrderEvidence {
  const proofs: DateOrderEvidence = {dayFirst: [], monthFirst: [], either: []}
  for (const cell of cells) {
    const order = detectDateOrder(cell)
    if (order) proofs[order].push(cell)
  }
  return proofs
}

/**
 * Infers whether a column writes the day or the month first. Returns undefined if there is no evidence, and null if the
 * evidence conflicts.
 */
export function inferDateOrder({
  dayFirst,
  monthFirst,
}: DateOrderEvidence): 'dayFirst' | 'monthFirst' | null | undefined {
  if (monthFirst.length === 0) return dayFirst.length > 0 ? 'dayFirst' : undefined
  if (dayFirst.length === 0) return 'monthFirst'
  return dayFirst.length >= typoRatio * monthFirst.length ? 'dayFirst' : null
}

type DateColumnState = DateColumnWithCells & {proofs: DateOrderEvidence; form: ColumnDateFormat}

export function resolveDateFormats(
  dayColumns: readonly (DateColumnWithCells & {proofs: DateOrderEvidence})[],
  place: DateContext,
  asking: QuestionCollector,
) {
  const all = dayColumns.map(
    (each): DateColumnState => ({
      ...each,
      form: {order: 'dayFirst', shortYear: null, serial: null, dateCells: 'asShown', from1904: place.from1904},
    }),
  )
  function ask(of: DateColumnState, about: string, choices: string[], cells: readonly Cell[], settled: string | null) {
    const column = of.column.heading + place.name
    const values = {column, example: cleanCell(cells[0])}
    const question = {id: `${about}:${of.column.field}${place.name}`, asks: buildImportMessage(`ask.${about}`, values)}
    const answer = asking.ask(
      {...question, column: of.column.heading, choices: () => buildTranslatedAnswerChoices(...choices)},
      cells.length,
      settled,
    )
    if (answer !== null && answer !== 'dayFirst' && answer !== 'asShown')
      asking.remark(buildImportMessage('remark.days', {column, way: answer}), {column: of.column.heading})
    return answer
  }
  for (const each of all) {
    const {monthFirst, either} = each.proofs
    if (monthFirst.length + either.length > 0)
      each.form.order = ask(
        each,
        'order',
        ['dayFirst', 'monthFirst'],
        [...either, ...monthFirst],
        chooseDateOrder(each, all, place),
      )
  }
  const wasSwapped = all.some((each) => each.proofs.dayFirst.length > 0 && mayBeSwapped(each))
  for (const each of all) {
    const suits = (rows: number[], form: Partial<ColumnDateFormat>) => plausibleShare(rows, all, form, place.today)
    const odd = groupAmbiguousRows(each)
    const cellsOf = (oddity: DateAmbiguity) => odd[oddity].map((row) => each.cells[row] ?? null)
    const isUsual = (rows: number[]) =>
      rows.length >= minUsualShare * each.cells.filter((cell) => !isEmptyCell(cell) && cell !== '-').length
    if (odd.shortYear.length > 0) {
      const era = isUsual(odd.shortYear) ? likelierEra((shortYear) => suits(odd.shortYear, {shortYear})) : null
      each.form.shortYear = ask(each, 'shortYear', ['buddhist', 'christian'], cellsOf('shortYear'), era)
    }
    if (odd.serial.length > 0) {
      const areDays = isUsual(odd.serial) && suits(odd.serial, {}) >= majorityShare
      each.form.serial = ask(each, 'serial', ['days', 'noDays'], cellsOf('serial'), areDays ? 'days' : null)
    }
    const doubt = wasSwapped && mayBeSwapped(each) ? 'swapped' : detectMisreadEra(odd.dateCell, suits)
    if (doubt) each.form.dateCells = ask(each, doubt, [doubt, 'asShown'], cellsOf('dateCell'), null)
  }
  return new Map(all.map(({column, form}) => [column.field, form]))
}

/**
 * Chooses a column's order of day and month, or null if the user must be asked. A column without evidence follows the
 * table's other columns.
 */
function chooseDateOrder(
  {proofs}: DateColumnState,
  all: readonly DateColumnState[],
  {monthFirstElsewhere}: DateContext,
): string | null {
  const own = inferDateOrder(proofs)
  if (own !== undefined) return own
  const others = new Set(all.map((each) => inferDateOrder(each.proofs)).filter((order) => order !== undefined))
  if (others.size === 0) return monthFirstElsewhere ? null : 'dayFirst'
  // A computer that uses US month-first dates also writes Gregorian years. So if the only month-first date has a
  // Buddhist year, such as 3/25/2570, it may be a typo. Do not infer the date order from it.
  const [only, second] = all.flatMap((each) => each.proofs.monthFirst)
  if (
    others.has('monthFirst') &&
    second === undefined &&
    /2[45]\d\d/.test(normaliseForMatching(cleanCell(only)).slice(-4))
  )
    return null
  return others.size === 1 ? ([...others][0] ?? null) : null
}

function groupAmbiguousRows({cells}: DateColumnWithCells): Record<DateAmbiguity, number[]> {
  const rows: Record<DateAmbiguity, number[]> = {shortYear: [], serial: [], dateCell: []}
  cells.forEach((cell, row) => {
    const oddity = classifyDateAmbiguity(cell)
    if (oddity) rows[oddity].push(row)
  })
  return rows
}

function likelierEra(suits: (era: string) => number): string | null {
  const buddhist = suits('buddhist')
  const christian = suits('christian')
  if (Math.max(buddhist, christian) < majorityShare || Math.min(buddhist, christian) >= majorityShare) return null
  return buddhist > christian ? 'buddhist' : 'christian'
}

/**
 * Tests a guess about a table's date format, given as `change`. Returns the fraction of the sampled rows, from 0 to 1,
 * whose dates are all plausible when read that way.
 */
function plausibleShare(
  rows: readonly number[],
  all: readonly DateColumnState[],
  change: Partial<ColumnDateFormat>,
  today: Day,
): number {
  const forms = all.map(({form}) => ({...form, order: form.order ?? 'dayFirst', serial: 'days', ...change}))
  const earliest = addYears(today, -30)
  const latest = addYears(today, 10)
  const some = rows.slice(0, sampleRows)
  const likely = some.filter((row) => {
    const days = all
      .map(({cells}, at) => parseCellDate(cells[row] ?? null, forms[at]!))
      .map((day) => (typeof day === 'string' ? day : null))
    const beside = (field: string) => days[all.findIndex(({column}) => column.field === field)] ?? null
    return days.every((day, at) => !day || (all[at]!.column.fits?.(day, beside) ?? (day >= earliest && day <= latest)))
  })
  return likely.length / some.length
}

/**
 * Whether a spreadsheet may have swapped day and month in a column. With US settings it turns a typed `5/3/1990` into 3
 * May, and leaves `25/7/1984` as text.
 */
function mayBeSwapped({proofs, cells}: DateColumnState): boolean {
  const dates = proofs.either.length === 0 ? cells.filter(isDateCell) : []
  return dates.length > 1 && dates.every(({date}) => date.slice(8) <= '12')
}

/** Detects two-digit Buddhist years that a spreadsheet misread, as when `1/10/55` became a date in 1955. */
const detectMisreadEra = (rows: number[], suits: (rows: number[], form: Partial<ColumnDateFormat>) => number) =>
  rows.length > 1 &&
  suits(rows, {dateCells: 'asShown'}) <= 1 - majorityShare &&
  suits(rows, {dateCells: 'typedBuddhist'}) >= majorityShare
    ? 'typedBuddhist'
    : null
