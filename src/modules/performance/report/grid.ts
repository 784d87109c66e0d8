// The form in which a user enters one reporting period's results for a performance agreement, with one row per
// indicator.

import type {Message, Problem} from '#lib'
import {rowField, type Upload} from '#web'
import {parseAgreementPeriods} from '../agreement/agreement.ts'
import {
  type CascadedResult,
  calculateRollUpByMethod,
  listCombinableResults,
  listResultsMissingFromRollUp,
  type RollUpResult,
} from '../cascade/roll-up.ts'
import {formatIndicatorNumber} from '../decimal.ts'
import {
  calculateResultValue,
  findPreviousResult,
  listImplausibleResultWarnings,
  type ResultCalculationBasis,
  type ResultFigures,
  validateResultFigures,
} from '../indicator/figures.ts'
import {isScoredAgainstAnnualTargets} from '../indicator/measurement.ts'
import type {AgreementTable, IndicatorResultTable, IndicatorTable} from '../tables.ts'
import {agreementReportPath, buildPeriodProgress, type IndicatorProgress} from './report.ts'
import {describeValuesMissingFromRollUp} from './sources.ts'

export const resultGridPath = (id: string, period: string | number): string =>
  `${agreementReportPath(id, period)}/results`

/** An indicator's row in the results grid. `mayWait` is true if its result can be reported as not due yet. */
export type ResultGridRow = IndicatorProgress & {
  carriers: CascadedResult[]
  offer: RollUpResult | undefined
  mayWait: boolean
}

/**
 * Returns true if the indicator's result must be the figure combined from lower-level agreements. That is so when the
 * agreement specifies how to combine their results and a combined figure is available.
 */
export const isRollUpMandatory = ({indicator, offer}: ResultGridRow): boolean => Boolean(indicator.rollUp && offer)

/** The results grid of one period. `results` holds the results of all periods, for comparison. */
export type ResultGrid = {period: number; rows: ResultGridRow[]; results: IndicatorResultTable[]; version: number}

/** The input of one grid row, whose `key` is the indicator's ID. An absent or invalid field is undefined. */
export type ResultGridRowInput = {
  key: string
  note?: string | null
  notDue?: boolean | null
  evidence?: Upload[]
} & Partial<ResultFigures & ResultCalculationBasis>

type StoredGridData = {
  indicators: IndicatorTable[]
  results: IndicatorResultTable[]
  carriers: Map<string, CascadedResult[]>
}

export function buildResultGrid(
  {edition, periods}: AgreementTable,
  period: number,
  {indicators, results, carriers}: StoredGridData,
): ResultGrid {
  const rows = buildPeriodProgress(indicators, results, period).map((row) => {
    const {indicator} = row
    const below = carriers.get(indicator.id) ?? []
    // Older agreements do not specify how to combine the results of lower-level agreements. For them, reuse the method
    // stored with the indicator's existing results.
    const used = results.find(({indicatorId, rollUp}) => indicatorId === indicator.id && rollUp)?.rollUp
    const mayWait =
      period < Math.max(...parseAgreementPeriods({periods})) &&
      (indicator.direction === 'yes-no' || isScoredAgainstAnnualTargets(indicator, period)) &&
      !findPreviousResult(results, indicator.id, period)
    return {
      ...row,
      carriers: below,
      offer: calculateRollUpByMethod(indicator.rollUp ?? row.result?.rollUp ?? used, indicator, below),
      mayWait,
    }
  })
  return {period, rows, results, version: calculateResultGridVersion(edition, period, results)}
}

/**
 * Adds the agreement's edition number to the version numbers of the period's results, to detect concurrent edits.
 * These numbers only increase, so any edit changes the sum.
 */
export const calculateResultGridVersion = (edition: number, period: number, results: readonly IndicatorResultTable[]) =>
  results.reduce((sum, row) => sum + (row.period === period ? row.version : 0), edition)

/**
 * Returns the rows that a submission covers: all, unless `indicators` lists IDs, separated by commas. The API names its
 * rows in this way, because saving a row as the form offers it can take a new figure from the lower agreements.
 */
export const selectResultGridRows = ({rows}: ResultGrid, indicators: unknown): ResultGridRow[] =>
  indicators ? rows.filter(({indicator}) => String(indicators).split(',').includes(indicator.id)) : rows

const pairRowsWithInput = ({rows}: ResultGrid, inputs: readonly ResultGridRowInput[]) =>
  rows.flatMap((row) => {
    const input = inputs.find(({key}) => key === row.indicator.id)
    return input ? [{row, input}] : []
  })

const hasFigures = ({value, numerator, denominator}: Partial<ResultFigures>): boolean =>
  [value, numerator, denominator].some((figure) => typeof figure === 'number')

const buildProblems = (field: string, key: string, values = {}) => [
  {field, message: {key: `agreement.problem.${key}`, values}},
]

/** Validates an indicator's result, whether it comes from the grid, its own form, a workbook or another module. */
export function validateIndicatorResult(
  {indicator, offer, mayWait}: ResultGridRow,
  input: Omit<ResultGridRowInput, 'key'>,
): Problem[] {
  const wrong = validateResultFigures(indicator, input)
  if (wrong.length > 0) return wrong
  const value = calculateResultValue(indicator, input)
  if (input.notDue && !mayWait) return buildProblems('note', 'isDue')
  if (input.notDue && value !== null) return buildProblems('notDue', 'notDueWithValue')
  if (indicator.rollUp && offer && value !== offer.value)
    return buildProblems('value', 'notAsAgreed', {value: formatIndicatorNumber(offer.value ?? 0)})
  return value === null && input.note === null ? buildProblems('note', input.notDue ? 'whenDue' : 'noData') : []
}

function validateRow(row: ResultGridRow, {key: _, evidence = [], ...input}: ResultGridRowInput): Problem[] {
  if (input.rollUp && (hasFigures(input) || input.notDue)) return buildProblems('rollUp', 'typedAndTaken')
  if (input.rollUp) return row.offer?.rollUp === input.rollUp ? [] : buildProblems('rollUp', 'notOffered')
  // A cell that could not be parsed already has its own error.
  if (Object.values(input).includes(undefined as never)) return validateResultFigures(row.indicator, input)
  const isEmpty = Object.values(input).every((part) => part === null || part === false)
  return isEmpty && evidence.length === 0 && !row.result ? [] : validateIndicatorResult(row, input)
}

export const validateResultGrid = (grid: ResultGrid, inputs: readonly ResultGridRowInput[]): Problem[] =>
  pairRowsWithInput(grid, inputs).flatMap(({row, input}) =>
    validateRow(row, input).map(({field, message}) => ({field: rowField(field, input.key), message})),
  )

/** Returns the rows of validated input that differ from the stored results. An empty row counts as not yet reported. */
export function findChangedResultRows(grid: ResultGrid, inputs: readonly ResultGridRowInput[]) {
  return pairRowsWithInput(grid, inputs).flatMap(({row, input}) => {
    const {numerator = null, denominator = null, note = null, evidence = []} = input
    const offer = input.rollUp ? row.offer : null
    const figures = offer ?? {value: calculateResultValue(row.indicator, input), numerator, denominator, rollUp: null}
    const next = {...figures, note, notDue: Boolean(input.notDue)}
    const stored = new Map<string, unknown>(Object.entries({...row.result, notDue: row.result?.score === null}))
    const isChanged = Object.entries(next).some(([name, part]) => part !== (stored.get(name) ?? null))
    return isChanged || evidence.length > 0 ? [{...row, next, evidence}] : []
  })
}

/**
 * Lists the warnings that the user must confirm before saving indicator results. Unlikely values get a warning. So does
 * a value combined from other indicators' results, if some of those are missing or if it differs from the saved value.
 */
export function listResultGridConfirmationPrompts(grid: ResultGrid, inputs: readonly ResultGridRowInput[]): Message[] {
  const changed = findChangedResultRows(grid, inputs)
  const doubts = changed.flatMap(({indicator, result, carriers, next}) => {
    const {value, rollUp} = next
    const questions = listImplausibleResultWarnings(indicator, grid.period, next, grid.results)
    if (rollUp === null || value === null || value === result?.value) return questions
    const values = {number: indicator.number, value: formatIndicatorNumber(value)}
    const count = listCombinableResults(indicator, carriers).length
    if (count < carriers.length)
      questions.push({key: 'agreement.doubt.incomplete', values: {...values, count, of: carriers.length}})
    if (result?.value != null)
      questions.push({key: 'agreement.doubt.changed', values: {...values, before: formatIndicatorNumber(result.value)}})
    return questions
  })
  // Compare every indicator's result with the results reported under lower-level agreements. Include the rows that the
  // user did not edit, because those lower-level results may have changed.
  const differences = grid.rows.flatMap(({indicator, result, carriers}) => {
    const next = changed.find((row) => row.indicator === indicator)?.next ?? result
    const others = next ? listResultsMissingFromRollUp(indicator, next, carriers).map(({value}) => value) : []
    return describeValuesMissingFromRollUp('question', indicator, next?.rollUp ?? null, others)
  })
  return [...doubts, ...differences]
}
