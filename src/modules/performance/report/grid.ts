// The results of all indicators for one period, as the rows of one form.
import type {Message, Problem} from '#lib'
import {rowField} from '#web'
import {type Carrier, counted, type Offer, offersFor} from '../cascade/roll-up.ts'
import {formatValue} from '../decimal.ts'
import {type Basis, doubtsAbout, type Figures, figureProblems, valueFrom} from '../indicator/figures.ts'
import type {AgreementTable, IndicatorResultTable, IndicatorTable} from '../tables.ts'
import {type Progress, progressOf, reportPath} from './report.ts'

export const gridPath = (id: string, period: string | number): string => `${reportPath(id, period)}/results`

export type GridRow = Progress & {carriers: Carrier[]; offers: Offer[]}

/** `results` are those of all periods. */
export type Grid = {period: number; rows: GridRow[]; results: IndicatorResultTable[]; version: number}

/** What was typed in a row, whose `key` is the indicator's id. A field that the row lacks or that is wrong is undefined. */
export type TypedRow = {key: string; note?: string | null} & Partial<Figures & Basis>

type Stored = {indicators: IndicatorTable[]; results: IndicatorResultTable[]; carriers: Map<string, Carrier[]>}

export function gridOf({edition}: AgreementTable, period: number, {indicators, results, carriers}: Stored): Grid {
  const rows = progressOf(indicators, results, period).map((row) => {
    const own = carriers.get(row.indicator.id) ?? []
    return {...row, carriers: own, offers: offersFor(row.indicator, own)}
  })
  // Neither editions nor versions ever go down, so their sum changes with anything that the form shows.
  const version = results.reduce((sum, row) => sum + (row.period === period ? row.version : 0), edition)
  return {period, rows, results, version}
}

const paired = ({rows}: Grid, typed: readonly TypedRow[]) =>
  rows.flatMap((row) => {
    const input = typed.find(({key}) => key === row.indicator.id)
    return input ? [{row, input}] : []
  })

const hasFigures = ({value, numerator, denominator}: TypedRow): boolean =>
  [value, numerator, denominator].some((figure) => typeof figure === 'number')

function rowProblems({indicator, result, offers}: GridRow, input: TypedRow): Problem[] {
  const at = (field: string, key: string) => [{field, message: {key: `agreement.problem.${key}`}}]
  if (input.rollUp && hasFigures(input)) return at('rollUp', 'typedAndTaken')
  if (input.rollUp) return offers.some(({rollUp}) => rollUp === input.rollUp) ? [] : at('rollUp', 'notOffered')
  const isEmpty = Object.values({...input, key: null}).every((part) => part === null)
  return result && isEmpty ? at('note', 'noData') : figureProblems(indicator, input)
}

export const gridProblems = (grid: Grid, typed: readonly TypedRow[]): Problem[] =>
  paired(grid, typed).flatMap(({row, input}) =>
    rowProblems(row, input).map(({field, message}) => ({field: rowField(field, input.key), message})),
  )

/** The rows of valid input that differ from what is stored. A row that was left empty is not reported yet. */
export function changedRows(grid: Grid, typed: readonly TypedRow[]) {
  return paired(grid, typed).flatMap(({row, input}) => {
    const {numerator = null, denominator = null, note = null} = input
    const offer = row.offers.find(({rollUp}) => rollUp === input.rollUp)
    const next = {...(offer ?? {value: valueFrom(row.indicator, input), numerator, denominator, rollUp: null}), note}
    const stored = new Map(Object.entries(row.result ?? {}))
    return Object.entries(next).some(([name, part]) => part !== (stored.get(name) ?? null)) ? [{...row, next}] : []
  })
}

/** Unlikely values, and results from lower agreements that are incomplete or have changed since they were taken. */
export const gridQuestions = (grid: Grid, typed: readonly TypedRow[]): Message[] =>
  changedRows(grid, typed).flatMap(({indicator, result, carriers, next: {value, rollUp}}) => {
    const questions = doubtsAbout(indicator, grid.period, value, grid.results)
    if (rollUp === null || value === null || value === result?.value) return questions
    const values = {number: indicator.number, value: formatValue(value)}
    const count = counted(indicator, carriers).length
    if (count < carriers.length)
      questions.push({key: 'agreement.doubt.incomplete', values: {...values, count, of: carriers.length}})
    if (result?.rollUp === rollUp)
      questions.push({key: 'agreement.doubt.changed', values: {...values, before: formatValue(result.value ?? 0)}})
    return questions
  })
