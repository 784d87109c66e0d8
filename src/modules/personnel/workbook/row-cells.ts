// Takes the cells of a row one by one, and collects problems and warnings.
import type {Message} from '#lib'
import {formatCellAsText} from '#lib/sheets'
import type {CellProblem, ImportRemark, TableRow} from '#lib/tables'
import {type PersonnelColumnField, personnelColumnHeading} from './columns.ts'
import type {CellParseResult} from './read-cell.ts'

/** The source from which an official is read: the cells of a row, or the fields of a form. */
export type OfficialFieldReader = {
  /** Whether the spreadsheet or form has a column or input for this field, even an empty one. */
  has(field: PersonnelColumnField): boolean
  /** Returns the field's cleaned text, or '' if it is empty or missing. */
  cell(field: PersonnelColumnField): string
  /** Unwraps the result of parsing a cell. If the cell is invalid, records the error and returns undefined. */
  take<Value>(field: PersonnelColumnField, read: CellParseResult<Value>): Value | undefined
  warn(field: PersonnelColumnField, problem: Message): void
}

type RowCells = OfficialFieldReader & {problems: CellProblem[]; warnings: ImportRemark[]}

export function createRowCellReader({
  place: row,
  values,
  written,
  problems: found,
}: TableRow<PersonnelColumnField>): RowCells {
  const problems = [...found]
  const warnings: ImportRemark[] = []
  return {
    problems,
    warnings,
    has: (field) => values[field] !== undefined,
    cell: (field) => values[field] ?? '',
    take(field, read) {
      if (found.length > 0 && found.some(({column}) => column === personnelColumnHeading(field))) return
      if (read.ok) return read.value
      problems.push({
        row,
        column: personnelColumnHeading(field),
        value: formatCellAsText(written[field]),
        problem: read.problem,
        hint: read.hint,
      })
    },
    warn(field, problem) {
      warnings.push({row, column: personnelColumnHeading(field), problem})
    },
  }
}
