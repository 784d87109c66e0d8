// The results of all indicators for one period, as the rows of one form.

import type {Message, Problem} from '#lib'
import {rowField, type Upload} from '#web'
import {periodsOf} from '../agreement/agreement.ts'
import {type Carrier, counted, type Offer, offerBy, unaccounted} from '../cascade/roll-up.ts'
import {formatValue} from '../decimal.ts'
import {type Basis, doubtsAbout, type Figures, figureProblems, resultBefore, valueFrom} from '../indicator/figures.ts'
import {usesYearTargets} from '../indicator/measurement.ts'
import type {AgreementTable, IndicatorResultTable, IndicatorTable} from '../tables.ts'
import {type Progress, progressOf, reportPath} from './report.ts'
import {difference} from './sources.ts'

export const gridPath = (id: string, period: string | number): string => `${reportPath(id, period)}/results`

/** An indicator's row in the results grid. `mayWait` is true if its result can be reported as not due yet. */
export type GridRow = Progress & {carriers: Carrier[]; offer: Offer | undefined; mayWait: boolean}

/** Returns true if the agreed roll-up method yields a value, in which case no other value may be entered. */
export const isBound = ({indicator, offer}: GridRow): boolean => Boolean(indicator.rollUp && offer)

/** The results grid of one period. `results` holds the results of all periods, for comparison. */
export type Grid = {period: number; rows: GridRow[]; results: IndicatorResultTable[]; version: number}

/** The input of one grid row, whose `key` is the indicator's ID. An absent or invalid field is undefined. */
export type TypedRow = {key: string; note?: string | null; notDue?: boolean | null; evidence?: Upload[]} & Partial<
  Figures & Basis
>

type Stored = {indicators: IndicatorTable[]; results: IndicatorResultTable[]; carriers: Map<string, Carrier[]>}

export function gridOf(
  {edition, periods}: AgreementTable,
  period: number,
  {indicators, results, carriers}: Stored,
): Grid {
  const rows = progressOf(indicators, results, period).map((row) => {
    const {indicator} = row
    const below = carriers.get(indicator.id) ?? []
    // Older agreements have no roll-up method among their terms, so they keep the method that their results already
    // used.
    const used = results.find(({indicatorId, rollUp}) => indicatorId === indicator.id && rollUp)?.rollUp
    const mayWait =
      period < Math.max(...periodsOf({periods})) &&
      (indicator.direction === 'yes-no' || usesYearTargets(indicator, period)) &&
      !resultBefore(results, indicator.id, period)
    return {
      ...row,
      carriers: below,
      offer: offerBy(indicator.rollUp ?? row.result?.rollUp ?? used, indicator, below),
      mayWait,
    }
  })
  // The grid's version is the agreement's edition plus the results' versions. None of them ever decreases, so any
  // change alters the sum.
  const version = results.reduce((sum, row) => sum + (row.period === period ? row.version : 0), edition)
  return {period, rows, results, version}
}

const paired = ({rows}: Grid, typed: readonly TypedRow[]) =>
  rows.flatMap((row) => {
    const input = typed.find(({key}) => key === row.indicator.id)
    return input ? [{row, input}] : []
  })

const hasFigures = ({value, numerator, denominator}: Partial<Figures>): boolean =>
  [value, numerator, denominator].some((figure) => typeof figure === 'number')

const at = (field: string, key: string, values = {}) => [{field, message: {key: `agreement.problem.${key}`, values}}]

/** Validates an indicator's result, whether it comes from the grid, its own form, a workbook or another module. */
export function resultProblems({indicator, offer, mayWait}: GridRow, input: Omit<TypedRow, 'key'>): Problem[] {
  const wrong = figureProblems(indicator, input)
  if (wrong.length > 0) return wrong
  const value = valueFrom(indicator, input)
  if (input.notDue && !mayWait) return at('note', 'isDue')
  if (input.notDue && value !== null) return at('notDue', 'notDueWithValue')
  if (indicator.rollUp && offer && value !== offer.value)
    return at('value', 'notAsAgreed', {value: formatValue(offer.value ?? 0)})
  return value === null && input.note === null ? at('note', input.notDue ? 'whenDue' : 'noData') : []
}

function rowProblems(row: GridRow, {key: _, evidence = [], ...input}: TypedRow): Problem[] {
  if (input.rollUp && (hasFigures(input) || input.notDue)) return at('rollUp', 'typedAndTaken')
  if (input.rollUp) return row.offer?.rollUp === input.rollUp ? [] : at('rollUp', 'notOffered')
  // A cell that could not be parsed already has its own error.
  if (Object.values(input).includes(undefined as never)) return figureProblems(row.indicator, input)
  const isEmpty = Object.values(input).every((part) => part === null || part === false)
  return isEmpty && evidence.length === 0 && !row.result ? [] : resultProblems(row, input)
}

export const gridProblems = (grid: Grid, typed: readonly TypedRow[]): Problem[] =>
  paired(grid, typed).flatMap(({row, input}) =>
    rowProblems(row, input).map(({field, message}) => ({field: rowField(field, input.key), message})),
  )

/** Returns the rows of validated input that differ from the stored results. An empty row counts as not yet reported. */
export function changedRows(grid: Grid, typed: readonly TypedRow[]) {
  return paired(grid, typed).flatMap(({row, input}) => {
    const {numerator = null, denominator = null, note = null, evidence = []} = input
    const offer = input.rollUp ? row.offer : null
    const figures = offer ?? {value: valueFrom(row.indicator, input), numerator, denominator, rollUp: null}
    const next = {...figures, note, notDue: Boolean(input.notDue)}
    const stored = new Map<string, unknown>(Object.entries({...row.result, notDue: row.result?.score === null}))
    const isChanged = Object.entries(next).some(([name, part]) => part !== (stored.get(name) ?? null))
    return isChanged || evidence.length > 0 ? [{...row, next, evidence}] : []
  })
}

/**
 * Lists confirmation prompts for unlikely values, and for rolled-up results that are incomplete or have changed since
 * they were saved.
 */
export function gridQuestions(grid: Grid, typed: readonly TypedRow[]): Message[] {
  const changed = changedRows(grid, typed)
  const doubts = changed.flatMap(({indicator, result, carriers, next}) => {
    const {value, rollUp} = next
    const questions = doubtsAbout(indicator, grid.period, next, grid.results)
    if (rollUp === null || value === null || value === result?.value) return questions
    const values = {number: indicator.number, value: formatValue(value)}
    const count = counted(indicator, carriers).length
    if (count < carriers.length)
      questions.push({key: 'agreement.doubt.incomplete', values: {...values, count, of: carriers.length}})
    if (result?.value != null)
      questions.push({key: 'agreement.doubt.changed', values: {...values, before: formatValue(result.value)}})
    return questions
  })
  // Check unchanged rows too, because the lower agreements' results may have changed instead.
  const differences = grid.rows.flatMap(({indicator, result, carriers}) => {
    const next = changed.find((row) => row.indicator === indicator)?.next ?? result
    const others = next ? unaccounted(indicator, next, carriers).map(({value}) => value) : []
    return difference('question', indicator, next?.rollUp ?? null, others)
  })
  return [...doubts, ...differences]
}
