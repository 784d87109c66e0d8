// Reads the rows of an import: one page of the preview, or all refused rows.

import type {Reader} from '#core'
import type {Keys} from '#lib'
import {plainNumber} from '#thai'
import {type RowQuestion, rowsOf} from './import.store.ts'
import {importOutcomes} from './import.ts'
import {type ColumnSet, columnSet, openRow, type RowContent, warned} from './import-row.ts'
import type {ImportRowTable, ImportTable} from './tables.ts'

/** The tabs of a preview. `written`: new and changed rows together; `warned`: rows with a remark. */
export const views = ['written', ...importOutcomes, 'warned', 'all'] as const
export type View = (typeof views)[number]

/** `sought`: the row number that was typed. */
export type RowFilter = {view: View; column: string; after: number; sought: string}

export type RowsRead = {filter: RowFilter; rows: OpenedRow[]; more: boolean}
export type OpenedRow = Pick<ImportRowTable, 'sheetRow' | 'outcome' | 'officialId'> & {content: RowContent}

type RowDeps = {db: Reader; keys: Pick<Keys, 'file'>}
type Query = Record<string, unknown>

const pageSize = 50

/** One page of rows in the order of the sheet, for the query of the address. */
export async function readRows({db, keys}: RowDeps, row: ImportTable, query: Query): Promise<RowsRead> {
  const {id} = row
  const filter = readFilter(row, query)
  const touched = filter.view === 'warned' ? warned : columnsOf(filter)
  const found = await walk(db, id, filter, {touched, after: filter.after, limit: pageSize + 1})
  const rows = found.slice(0, pageSize).map((row) => open(keys, row))
  return {filter, rows, more: found.length > pageSize}
}

/** Only the tabs of changed and of refused rows can be filtered by column. */
const columnsOf = ({view, column}: RowFilter): ColumnSet =>
  view === 'changed' || view === 'refused' ? columnSet(column) : 0

/** The index is sorted by outcome, so several outcomes are read one by one and merged in the order of the sheet. */
async function walk(db: Reader, id: string, {view}: RowFilter, question: Omit<RowQuestion, 'outcomes'>) {
  if (view === 'all') return rowsOf(db, id, {...question, outcomes: []})
  if (view !== 'warned' && view !== 'written') return rowsOf(db, id, {...question, outcomes: [view]})
  const walks: ImportRowTable[][] = []
  for (const outcome of view === 'written' ? writtenOutcomes : importOutcomes)
    walks.push(await rowsOf(db, id, {...question, outcomes: [outcome]}))
  return walks
    .flat()
    .sort((one, other) => one.sheetRow - other.sheetRow)
    .slice(0, question.limit)
}

const writtenOutcomes = ['created', 'changed'] as const

/** The tab a preview opens on: what would be written, or else what is refused. */
function firstView({created, changed, refused}: ImportTable): View {
  if (created > 0 && changed > 0) return 'written'
  if (created + changed > 0) return created > 0 ? 'created' : 'changed'
  return refused > 0 ? 'refused' : 'all'
}

function readFilter(row: ImportTable, query: Query): RowFilter {
  const text = (name: string) => (typeof query[name] === 'string' ? query[name] : '')
  const number = (input: string) => (/^\d{1,9}$/.test(input) ? Number(input) : 0)
  const sought = number(plainNumber(text('q')))
  return {
    // a row that is looked for by its number may have any outcome
    view: views.find((view) => view === text('view')) ?? (sought > 0 ? 'all' : firstView(row)),
    column: columnSet(text('column')) === 0 ? '' : text('column'),
    sought: sought > 0 ? String(sought) : '',
    after: sought > 0 ? sought - 1 : number(text('after')),
  }
}

const open = (
  keys: Pick<Keys, 'file'>,
  {importId, sheetRow, outcome, officialId, content}: ImportRowTable,
): OpenedRow => ({
  sheetRow,
  outcome,
  officialId,
  content: openRow(keys, importId, sheetRow, content),
})

const rowsAtOnce = 1000

/** All refused rows with their problems. */
export async function refusedRows({db, keys}: RowDeps, {id}: Pick<ImportTable, 'id'>) {
  const rows: OpenedRow[] = []
  for (let after = 0; ; ) {
    const some = await rowsOf(db, id, {outcomes: ['refused'], touched: 0, after, limit: rowsAtOnce})
    const last = some.at(-1)
    if (!last) break
    after = last.sheetRow
    rows.push(...some.map((row) => open(keys, row)))
  }
  return rows.map(({sheetRow, content}) => ({row: sheetRow, problems: content.problems ?? []}))
}
