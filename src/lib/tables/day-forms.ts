// Settles how the days of a column are written. One column has one form: what its cells prove holds for all of them,
// and what they leave open is asked once.
import {type Cell, isDateCell} from '#lib/sheets'
import {addYears, type Day} from '#thai'
import {type Asking, message, methodChoices} from './asking.ts'
import {type DayForm, dayIn, type Oddity, oddityOf, orderShown} from './days.ts'
import type {Column} from './form.ts'
import {cleanCell, isEmpty, wordKey} from './texts.ts'

/** The cells of a column of days, one for each record. */
export type DayColumn = {column: Column; cells: readonly Cell[]}

type Place = {
  /** Tells its questions from those of the workbook's other tables. */
  name: string
  from1904: boolean
  today: Day
  /** Another sheet, or a column that is not read, has the month first. */
  monthFirstElsewhere: boolean
}

const weighed = 200
/** A form that fewer of a column's days have is not the column's, and may be a slip. */
const usual = 0.1
const most = 0.8
/** Among so many more days that prove the usual order, one that does not is a slip. */
const slip = 5

export type Proofs = Record<'dayFirst' | 'monthFirst' | 'either', Cell[]>

export function proofsOf(cells: readonly Cell[]): Proofs {
  const proofs: Proofs = {dayFirst: [], monthFirst: [], either: []}
  for (const cell of cells) {
    const order = orderShown(cell)
    if (order) proofs[order].push(cell)
  }
  return proofs
}

/** Undefined where nothing is proven; null where both orders are. */
export function orderProven({dayFirst, monthFirst}: Proofs): 'dayFirst' | 'monthFirst' | null | undefined {
  if (monthFirst.length === 0) return dayFirst.length > 0 ? 'dayFirst' : undefined
  if (dayFirst.length === 0) return 'monthFirst'
  return dayFirst.length >= slip * monthFirst.length ? 'dayFirst' : null
}

type Settling = DayColumn & {proofs: Proofs; form: DayForm}

export function settleDays(dayColumns: readonly (DayColumn & {proofs: Proofs})[], place: Place, asking: Asking) {
  const all = dayColumns.map(
    (each): Settling => ({
      ...each,
      form: {order: 'dayFirst', shortYear: null, serial: null, dateCells: 'asShown', from1904: place.from1904},
    }),
  )
  function ask(of: Settling, about: string, choices: string[], cells: readonly Cell[], settled: string | null) {
    const column = of.column.heading + place.name
    const values = {column, example: cleanCell(cells[0])}
    const question = {id: `${about}:${of.column.field}${place.name}`, asks: message(`ask.${about}`, values)}
    const answer = asking.ask(
      {...question, column: of.column.heading, choices: () => methodChoices(...choices)},
      cells.length,
      settled,
    )
    if (answer !== null && answer !== 'dayFirst' && answer !== 'asShown')
      asking.remark(message('remark.days', {column, way: answer}), {column: of.column.heading})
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
        orderOf(each, all, place),
      )
  }
  const wasSwapped = all.some((each) => each.proofs.dayFirst.length > 0 && mayBeSwapped(each))
  for (const each of all) {
    const suits = (rows: number[], form: Partial<DayForm>) => fitting(rows, all, form, place.today)
    const odd = oddRows(each)
    const cellsOf = (oddity: Oddity) => odd[oddity].map((row) => each.cells[row] ?? null)
    const isUsual = (rows: number[]) =>
      rows.length >= usual * each.cells.filter((cell) => !isEmpty(cell) && cell !== '-').length
    if (odd.shortYear.length > 0) {
      const era = isUsual(odd.shortYear) ? likelierEra((shortYear) => suits(odd.shortYear, {shortYear})) : null
      each.form.shortYear = ask(each, 'shortYear', ['buddhist', 'christian'], cellsOf('shortYear'), era)
    }
    if (odd.serial.length > 0) {
      const areDays = isUsual(odd.serial) && suits(odd.serial, {}) >= most
      each.form.serial = ask(each, 'serial', ['days', 'noDays'], cellsOf('serial'), areDays ? 'days' : null)
    }
    const doubt = wasSwapped && mayBeSwapped(each) ? 'swapped' : eraDoubted(odd.dateCell, suits)
    if (doubt) each.form.dateCells = ask(each, doubt, [doubt, 'asShown'], cellsOf('dateCell'), null)
  }
  return new Map(all.map(({column, form}) => [column.field, form]))
}

/** A column that proves nothing follows the others of its table. */
function orderOf({proofs}: Settling, all: readonly Settling[], {monthFirstElsewhere}: Place): string | null {
  const own = orderProven(proofs)
  if (own !== undefined) return own
  const others = new Set(all.map((each) => orderProven(each.proofs)).filter((order) => order !== undefined))
  if (others.size === 0) return monthFirstElsewhere ? null : 'dayFirst'
  // American settings write Christian years: one Buddhist day with the month first may be a slip
  const [only, second] = all.flatMap((each) => each.proofs.monthFirst)
  if (others.has('monthFirst') && second === undefined && /2[45]\d\d/.test(wordKey(cleanCell(only)).slice(-4)))
    return null
  return others.size === 1 ? ([...others][0] ?? null) : null
}

function oddRows({cells}: DayColumn): Record<Oddity, number[]> {
  const rows: Record<Oddity, number[]> = {shortYear: [], serial: [], dateCell: []}
  cells.forEach((cell, row) => {
    const oddity = oddityOf(cell)
    if (oddity) rows[oddity].push(row)
  })
  return rows
}

function likelierEra(suits: (era: string) => number): string | null {
  const buddhist = suits('buddhist')
  const christian = suits('christian')
  if (Math.max(buddhist, christian) < most || Math.min(buddhist, christian) >= most) return null
  return buddhist > christian ? 'buddhist' : 'christian'
}

/** The share of these rows in which all days are likely, read in this way. */
function fitting(rows: readonly number[], all: readonly Settling[], change: Partial<DayForm>, today: Day): number {
  const forms = all.map(({form}) => ({...form, order: form.order ?? 'dayFirst', serial: 'days', ...change}))
  const earliest = addYears(today, -30)
  const latest = addYears(today, 10)
  const some = rows.slice(0, weighed)
  const likely = some.filter((row) => {
    const days = all
      .map(({cells}, at) => dayIn(cells[row] ?? null, forms[at]!))
      .map((day) => (typeof day === 'string' ? day : null))
    const beside = (field: string) => days[all.findIndex(({column}) => column.field === field)] ?? null
    return days.every((day, at) => !day || (all[at]!.column.fits?.(day, beside) ?? (day >= earliest && day <= latest)))
  })
  return likely.length / some.length
}

/** A spreadsheet with American settings makes 3 May of a typed `5/3/1990`, and leaves `25/7/1984` as text. */
function mayBeSwapped({proofs, cells}: Settling): boolean {
  const dates = proofs.either.length === 0 ? cells.filter(isDateCell) : []
  return dates.length > 1 && dates.every(({date}) => date.slice(8) <= '12')
}

/** Of `1/10/55` it makes a day in 1955. */
const eraDoubted = (rows: number[], suits: (rows: number[], form: Partial<DayForm>) => number) =>
  rows.length > 1 &&
  suits(rows, {dateCells: 'asShown'}) <= 1 - most &&
  suits(rows, {dateCells: 'typedBuddhist'}) >= most
    ? 'typedBuddhist'
    : null
