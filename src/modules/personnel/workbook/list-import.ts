// Code shared by two spreadsheet imports: lists of positions, and the lists of officials attached to personnel orders.
import type {Message} from '#lib'
import type {TableRow} from '#lib/tables'

export const maxListImportRows = 20_000

/**
 * An error in one cell of an imported row. `column` is the heading of the cell's column. `todo` tells the user how to
 * fix the error, and is null if `problem` already does.
 */
export type RowProblem = {column: string; problem: Message; todo: Message | null}

/** The columns of an example file: the headings by field, in order, and the fields whose heading is required. */
export type ListImportColumns<F extends string> = {headings: Readonly<Record<F, string>>; required: readonly F[]}

/**
 * Merges a row's parsing problems with other problems, keeping only the first for each column, so that an unreadable
 * cell is not also reported as empty.
 */
export const mergeRowProblems = ({problems}: TableRow, others: readonly RowProblem[]): RowProblem[] =>
  [...problems.map(({column, problem, hint}) => ({column, problem, todo: hint})), ...others].filter(
    ({column}, at, all) => all.findIndex((each) => each.column === column) === at,
  )
