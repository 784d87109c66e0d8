// The fields of the grid of paper leave forms. They take any text, because each row is then read and validated as a
// single form, also while it is only half typed.
import {z} from 'zod'
import {cleanText} from '#thai'
import {type Ctx, field, rowField} from '#web'
import {paperLeaveFields} from '../leave.fields.ts'

export const maxGridRows = 100
const minGridRows = 10
const spareRows = 3

export const gridColumns = {
  name: 'leave.field.officialId',
  kind: 'leave.field.kind',
  from: 'leave.field.fromDay',
  to: 'leave.field.toDay',
  decidedOn: 'leave.field.decidedOn',
  decidedByName: 'leave.field.decidedByName',
}

/** The single form's fields that have no column. A row shows those that apply to its type of leave. */
export const rowDetailFields = Object.entries(paperLeaveFields).filter(
  ([name]) => !(name in gridColumns) && !name.endsWith('AtNoon'),
)

const anyText = z.string().catch('')

const cellFields = Object.fromEntries(
  Object.entries(gridColumns).map(([name, label]) => [name, field.custom({kind: 'text', label}, anyText)]),
)

export const buildGridRowsField = (keys: string[]) => field.rows({keys, fieldsOf: () => cellFields})

export const gridFields = {
  decidedOn: field.custom({kind: 'date'}, anyText),
  decidedByName: field.custom({kind: 'text', optional: true, help: true}, anyText),
  rows: buildGridRowsField([]),
  check: field.hidden(anyText),
}

type Body = Ctx['state']['body']
export type RowCells = Record<keyof typeof gridColumns, string>

/** A longer text is no name, type or date. It is cut before it reaches the regular expressions that read it. */
const maxCellLength = 300

export const readCellText = (body: Body, name: string): string =>
  cleanText(anyText.parse(body[name]).slice(0, maxCellLength))

const countTo = (length: number) => Array.from({length}, (_, at) => String(at + 1))

/** Lists the rows in which anything is typed. A row's key is its number. */
export const listTypedRows = (body: Body) =>
  countTo(maxGridRows).flatMap((key) => {
    const cells = Object.keys(gridColumns).map((name) => [name, readCellText(body, rowField(name, key))])
    if (cells.every(([, text]) => text === '')) return []
    const details = Object.fromEntries(rowDetailFields.map(([name]) => [name, body[rowField(name, key)]]))
    return {key, cells: Object.fromEntries(cells) as RowCells, details}
  })

/** Lists the keys of the rows to show: those up to the last typed row, and some empty ones. */
export const listRowKeys = (body: Body): string[] =>
  countTo(Math.min(maxGridRows, Math.max(minGridRows, Number(listTypedRows(body).at(-1)?.key ?? 0) + spareRows)))
