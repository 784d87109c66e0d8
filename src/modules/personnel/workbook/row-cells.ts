// Takes the cells of a row one by one, and collects problems and warnings.
import type {Message} from '#lib'
import {textOf} from '#lib/sheets'
import type {CellProblem, Remark, TableRow} from '#lib/tables'
import {type ColumnField, headingOf} from './columns.ts'
import type {ReadCell} from './read-cell.ts'

/** The source from which an official is read: the cells of a row, or the fields of a form. */
export type FieldCells = {
  /** Whether the source has such a field at all. */
  has(field: ColumnField): boolean
  /** Returns the field's cleaned text, or '' if it is empty or missing. */
  cell(field: ColumnField): string
  /** The value of a cell; undefined if it is bad, in which case the problem is added. */
  take<Value>(field: ColumnField, read: ReadCell<Value>): Value | undefined
  warn(field: ColumnField, problem: Message): void
}

type RowCells = FieldCells & {problems: CellProblem[]; warnings: Remark[]}

export function rowCells({place: row, values, written, problems: found}: TableRow<ColumnField>): RowCells {
  const problems = [...found]
  const warnings: Remark[] = []
  return {
    problems,
    warnings,
    has: (field) => values[field] !== undefined,
    cell: (field) => values[field] ?? '',
    take(field, read) {
      if (found.length > 0 && found.some(({column}) => column === headingOf(field))) return
      if (read.ok) return read.value
      problems.push({
        row,
        column: headingOf(field),
        value: textOf(written[field]),
        problem: read.problem,
        hint: read.hint,
      })
    },
    warn(field, problem) {
      warnings.push({row, column: headingOf(field), problem})
    },
  }
}
