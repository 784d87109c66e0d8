// What the tables of opening balances share. Like the table of units, each is taken whole or not at all.
import {type Ability, type Reader, translator} from '#core'
import {invalid, type Problem} from '#lib'
import type {WrittenCell} from '#lib/sheets'
import {writeWorkbook} from '#lib/sheets'
import {type Column, rowAt, type Table, type TableRow} from '#lib/tables'
import {directoryFor, unitsFor, unitVocabularies} from '#modules/personnel'
import {atColumns} from '#services/imports'
import {universeForm} from '../universe/universe-reading.ts'

export const mostOpeningRows = 500

/** The column of agencies, read as in the universe. */
export async function agencyColumn(db: Reader, ability: Ability): Promise<Column[]> {
  const units = unitsFor((await directoryFor(db, ability)).values(), () => true)
  return universeForm(unitVocabularies(units).unit).columns.filter(({field}) => field === 'agencyId')
}

/** The rows as `read` gives them. @throws Refusal invalid at `file`, with every wrong cell */
export function wholeTable<T>(
  {rows, reading}: Table,
  columns: readonly Column[],
  read: (values: TableRow['values']) => {data: T | undefined; problems: Problem[]},
): T[] {
  const t = translator('th')
  const all = rows.map((row) => ({row, ...read(row.values)}))
  const problems = all.flatMap(({row, problems: found}) =>
    atColumns(row, columns, found).map(({column, message}) => {
      const values = {row: rowAt(row.place, reading.sheets).row, column, problem: t(message.key, message.values)}
      return {field: 'file', message: {key: 'auditPaper.problem.cell', values}}
    }),
  )
  if (problems.length > 0) throw invalid(problems)
  return all.flatMap(({data}) => data ?? [])
}

/** The columns with one row to imitate. That row has no agency, so it is refused if somebody leaves it in. */
export const exampleWorkbook = (sheet: string, columns: readonly Column[], row: Record<string, WrittenCell>) =>
  writeWorkbook({
    sheet,
    headings: columns.map(({heading}) => heading),
    widths: columns.map(() => 28),
    rows: [columns.map(({field}) => row[field] ?? null)],
  })
