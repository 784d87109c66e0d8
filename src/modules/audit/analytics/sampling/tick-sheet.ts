// A tick sheet: the items of a sample against the auditor's checks. It is stored in its working paper.
import {hash} from 'node:crypto'
import {readJson} from '#lib'
import type {WorkingPaperTable} from '../../fieldwork/paper/tables.ts'
import type {Measure, Plan} from './statistics.ts'

export const marks = ['pass', 'fail', 'na'] as const
export type Mark = (typeof marks)[number]

/** `marks` are in the order of the checks. `book` is typed where the sample has no amount. Satang, without sign. */
export type Tick = {marks: (Mark | null)[]; book: number | null; audited: number | null; note: string | null}

export type TickSheet = {
  /** `ownSample`, or the id of a ledger's result. */
  key: string
  title: string
  checks: string[]
  measure: Measure
  confidence: number
  tolerable: number
  /** The value of the population, where the sample does not know it. */
  bookValue: number | null
  /** By the item's number in the population. */
  ticks: Record<number, Tick>
  /** The texts that went into the paper, and the hash of the sheet at that time. */
  concluded: {result: string; conclusion: string; sha256: string} | null
  finding: {id: string; sha256: string} | null
}

/** The key of the sample that was drawn in the paper itself. */
export const ownSample = 'own'

export type Item = {
  /** In the sample, from 1. */
  place: number
  /** In the population, from 1. */
  number: number
  /** What is needed to fetch its file, under the sample's `headings`. */
  cells: string[]
  book: number | null
  /** From 0; null for an item that was taken for its size and stands only for itself. */
  stratum: number | null
  draws: number
}

/** A sample of either kind, as its tick sheet sees it. */
export type DrawnSample = {
  key: string
  title: string
  ledgerId: string | null
  kind: 'random' | 'strata' | 'monetary'
  /** How it was drawn, and what could not be drawn. */
  description: string[]
  /** The rows of its ledger about which it says nothing. */
  omitted: number
  plan: Plan | undefined
  headings: string[]
  items: Item[]
  /** The population; in one part unless it was drawn by strata. */
  strata: {count: number; amount: number | null}[]
}

export type Examination = {sample: DrawnSample; sheet: TickSheet}

type WithSheets = Pick<WorkingPaperTable, 'tickSheets'>

export const sheetsIn = ({tickSheets}: WithSheets): TickSheet[] => readJson<TickSheet[]>(tickSheets ?? '[]')

export const sheetOf = (paper: WithSheets, key: string) => sheetsIn(paper).find((sheet) => sheet.key === key)

/** The paper's column with this sheet replaced, or without it. */
export function withSheet(paper: WithSheets, key: string, sheet: TickSheet | null): WithSheets {
  const sheets = [...sheetsIn(paper).filter((each) => each.key !== key), ...(sheet ? [sheet] : [])]
  return {tickSheets: sheets.length > 0 ? JSON.stringify(sheets.sort((a, b) => (a.key < b.key ? -1 : 1))) : null}
}

/** Stands for all that a conclusion rests on, also in what a signature covers. */
export const hashOfSheet = ({title, checks, measure, confidence, tolerable, bookValue, ticks}: TickSheet): string =>
  hash('sha256', JSON.stringify([title, checks, measure, confidence, tolerable, bookValue, ticks]))

export const isConcluded = (sheet: TickSheet): boolean => sheet.concluded?.sha256 === hashOfSheet(sheet)

/** Whether the paper states a conclusion of ticks that have changed since. */
export const isOutdated = (sheet: TickSheet): boolean => sheet.concluded !== null && !isConcluded(sheet)

export const tickOf = ({ticks, checks}: TickSheet, {number}: Item): Tick =>
  ticks[number] ?? {marks: checks.map(() => null), book: null, audited: null, note: null}

export const bookOf = (sheet: TickSheet, item: Item): number | null => item.book ?? tickOf(sheet, item).book

/** Book less audited amount; null while one of them is not recorded. */
export function errorOf(sheet: TickSheet, item: Item): number | null {
  if (sheet.measure === 'attribute') return 0
  const book = bookOf(sheet, item)
  const {audited} = tickOf(sheet, item)
  return book === null || audited === null ? null : book - audited
}

export const isExamined = (sheet: TickSheet, item: Item): boolean =>
  !tickOf(sheet, item).marks.includes(null) && errorOf(sheet, item) !== null

export const fails = (sheet: TickSheet, item: Item): boolean => tickOf(sheet, item).marks.includes('fail')

export const isException = (sheet: TickSheet, item: Item): boolean =>
  fails(sheet, item) || Boolean(errorOf(sheet, item))
