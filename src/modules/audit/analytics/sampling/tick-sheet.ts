// A tick sheet records the result of each of the auditor's checks for each item of a sample. It is stored in its
// working paper.
import {hash} from 'node:crypto'
import {readJson} from '#lib'
import type {WorkingPaperTable} from '../../fieldwork/paper/tables.ts'
import type {SamplingMeasure, SamplingPlan} from './statistics.ts'

export const tickMarks = ['pass', 'fail', 'na'] as const
export type TickMark = (typeof tickMarks)[number]

/**
 * The test results for one sampled item. `marks` follow the order of the sheet's checks. `book` is the book value,
 * entered only if the sample has no amount. Amounts are unsigned satang.
 */
export type SampleItemResult = {
  marks: (TickMark | null)[]
  book: number | null
  audited: number | null
  note: string | null
}

export type TickSheet = {
  /** Identifies the sample: `workingPaperSampleKey`, or the id of the ledger test result that drew the sample. */
  key: string
  title: string
  checks: string[]
  measure: SamplingMeasure
  confidence: number
  tolerable: number
  /** The book value of the population, entered by the auditor if the sample has no amounts. */
  bookValue: number | null
  /** The test results, keyed by the item's number in the population. */
  ticks: Record<number, SampleItemResult>
  /** The texts written into the working paper when the sheet was concluded, and the sheet's hash at that time. */
  concluded: {result: string; conclusion: string; sha256: string} | null
  finding: {id: string} | null
}

/** The key of a sample that was drawn in the working paper itself, not from a ledger. */
export const workingPaperSampleKey = 'own'

export type TickSheetItem = {
  /** The item's position in the sample, starting at 1. */
  place: number
  /** The item's position in the population, starting at 1. */
  number: number
  /** The details that the auditor needs to locate the item's documents, in the order of the sample's `headings`. */
  cells: string[]
  book: number | null
  /**
   * The zero-based index of the item's stratum. Null for an item that was selected for its large amount and represents
   * no other items.
   */
  stratum: number | null
  draws: number
}

/** A sample drawn in a working paper or from a ledger, in the common shape that tick sheets use. */
export type DrawnSample = {
  key: string
  title: string
  ledgerId: string | null
  kind: 'random' | 'strata' | 'monetary'
  /** Lines that describe the sampling method and what was excluded from the draw. */
  description: string[]
  /** The number of ledger rows that the sample does not represent. */
  omitted: number
  plan: SamplingPlan | undefined
  headings: string[]
  items: TickSheetItem[]
  /** The size and value of each stratum of the population. An unstratified sample has a single entry. */
  strata: {count: number; amount: number | null}[]
}

export type SampleExamination = {sample: DrawnSample; sheet: TickSheet}

type WithSheets = Pick<WorkingPaperTable, 'tickSheets'>

export const parseTickSheets = ({tickSheets}: WithSheets): TickSheet[] => readJson<TickSheet[]>(tickSheets ?? '[]')

export const findTickSheet = (paper: WithSheets, key: string) =>
  parseTickSheets(paper).find((sheet) => sheet.key === key)

/**
 * Returns the working paper's `tickSheets` column with the sheet under `key` replaced, or removed if `sheet` is null.
 */
export function replaceTickSheet(paper: WithSheets, key: string, sheet: TickSheet | null): WithSheets {
  const sheets = [...parseTickSheets(paper).filter((each) => each.key !== key), ...(sheet ? [sheet] : [])]
  return {tickSheets: sheets.length > 0 ? JSON.stringify(sheets.sort((a, b) => (a.key < b.key ? -1 : 1))) : null}
}

/**
 * Hashes the inputs and results of a tick sheet, the checklist on which sampled items are tested. A different hash
 * shows that the sheet's conclusion is outdated. A sign-off of the working paper also covers the sheet through this
 * hash.
 */
export const hashTickSheet = ({title, checks, measure, confidence, tolerable, bookValue, ticks}: TickSheet): string =>
  hash('sha256', JSON.stringify([title, checks, measure, confidence, tolerable, bookValue, ticks]))

export const isTickSheetConcluded = (sheet: TickSheet): boolean => sheet.concluded?.sha256 === hashTickSheet(sheet)

/** Whether the tick sheet has changed since its conclusion was written into the working paper. */
export const isSheetConclusionOutdated = (sheet: TickSheet): boolean =>
  sheet.concluded !== null && !isTickSheetConcluded(sheet)

export const getSampleItemResult = ({ticks, checks}: TickSheet, {number}: TickSheetItem): SampleItemResult =>
  ticks[number] ?? {marks: checks.map(() => null), book: null, audited: null, note: null}

export const getItemBookValue = (sheet: TickSheet, item: TickSheetItem): number | null =>
  item.book ?? getSampleItemResult(sheet, item).book

/**
 * Calculates an item's error: the book amount minus the audited amount. Returns null while either amount is missing.
 */
export function calculateItemError(sheet: TickSheet, item: TickSheetItem): number | null {
  if (sheet.measure === 'attribute') return 0
  const book = getItemBookValue(sheet, item)
  const {audited} = getSampleItemResult(sheet, item)
  return book === null || audited === null ? null : book - audited
}

export const isItemExamined = (sheet: TickSheet, item: TickSheetItem): boolean =>
  !getSampleItemResult(sheet, item).marks.includes(null) && calculateItemError(sheet, item) !== null

export const hasFailedCheck = (sheet: TickSheet, item: TickSheetItem): boolean =>
  getSampleItemResult(sheet, item).marks.includes('fail')

export const isSampleException = (sheet: TickSheet, item: TickSheetItem): boolean =>
  hasFailedCheck(sheet, item) || Boolean(calculateItemError(sheet, item))
