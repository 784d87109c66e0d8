// For a table that has no preview, and is taken whole or not at all.
import {translator} from '#core'
import {invalid, type Problem, Refusal} from '#lib'
import {type Column, rowsNamed, type Table, type TableRow} from '#lib/tables'
import {atColumns, problemText} from './previewed.ts'

type Checked<T> = {data?: T | undefined; problems?: readonly Problem[]}

/**
 * The rows as `read` gives them, one after the other. It returns a row's problems or throws them as invalid. It may
 * write, since the refusal rolls its transaction back.
 * @throws Refusal invalid at `file`, with every wrong cell
 */
export async function wholeTable<T>(
  {rows, reading}: Table,
  columns: readonly Column[],
  read: (values: TableRow['values']) => Checked<T> | Promise<Checked<T>>,
): Promise<T[]> {
  const thai = translator('th')
  const keyHeading = columns.find(({key}) => key)?.heading ?? ''
  const all: T[] = []
  const problems: Problem[] = []
  for (const row of rows) {
    let checked: Checked<T>
    try {
      checked = await read(row.values)
    } catch (error) {
      if (!(error instanceof Refusal) || error.kind !== 'invalid') throw error
      checked = {problems: error.problems}
    }
    if (checked.data !== undefined) all.push(checked.data)
    for (const cell of atColumns(row, columns, checked.problems ?? [])) {
      const what = problemText({...cell, column: cell.column || keyHeading}, thai)
      const values = {place: rowsNamed([row.place], reading.sheets), what}
      problems.push({field: 'file', message: {key: 'table.problem.inRow', values}})
    }
  }
  if (problems.length > 0) throw invalid(problems)
  return all
}
