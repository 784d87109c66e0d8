// Writes the rejected rows of an import to a workbook with their errors, so that the user can correct and upload them
// again.

import {langs, type Translate, translator} from '#core'
import {type ExportCellValue, writeWorkbook} from '#lib/sheets'
import {type CellProblem, formatRowPositions, type ImportedTableExtract} from '#lib/tables'
import type {Lang} from '#thai'

type Reason = Pick<CellProblem, 'column' | 'problem' | 'hint'>

/** A rejected row and its errors. `row` is the row's position in the table, which also identifies its sheet. */
export type RejectedImportRow = {row: number; problems: readonly Reason[]}

const reasonWidth = 48
const cellWidth = 18

/** An output column: either a column of the uploaded file, or the errors for such a column. */
type OutputColumn = {heading: string; width: number; cell(row: RejectedImportRow): ExportCellValue}

/**
 * Builds an `.xlsx` file of the rejected rows. Every cell is text, so that formulas and scripts never run. The original
 * headings are kept so that the corrected file can be uploaded again; the error columns are then ignored.
 */
export function buildRejectedRowsWorkbook(
  table: ImportedTableExtract,
  refused: readonly RejectedImportRow[],
  lang: Lang,
): Promise<Uint8Array> {
  const t = translator(lang)
  const columns = buildOutputColumns(table, refused, t)
  return writeWorkbook({
    sheet: t('workbook.refused.sheet'),
    headings: columns.map(({heading}) => heading),
    widths: columns.map(({width}) => width),
    wrap: true,
    rows: refused.values().map((row) => columns.map(({cell}) => cell(row))),
  })
}

/**
 * Builds the columns of the workbook of rejected rows: the uploaded file's columns and the original row number. Each
 * column that has errors is followed by an extra column with the error messages.
 */
function buildOutputColumns(
  {headings, columns, cells, sheets}: ImportedTableExtract,
  refused: readonly RejectedImportRow[],
  t: Translate,
): OutputColumn[] {
  const withReasons = new Set(refused.flatMap(({problems}) => problems.map(({column}) => column)))
  const reasons = (column: string): OutputColumn => ({
    heading: t('workbook.refused.reason', {column}),
    width: reasonWidth,
    cell: ({problems}) => formatColumnErrors(problems, column, t),
  })
  const written = headings.flatMap((heading, at): OutputColumn[] => {
    if (isGeneratedColumn(heading)) return []
    const cell: OutputColumn = {heading, width: cellWidth, cell: ({row}) => cells.get(row)?.[at] ?? null}
    const column = columns[at]
    return column && withReasons.delete(column) ? [cell, reasons(column)] : [cell]
  })
  const number: OutputColumn = {
    heading: t('workbook.refused.row'),
    width: cellWidth,
    cell: ({row}) => (sheets.length > 1 ? formatRowPositions([row], sheets) : row),
  }
  return [...written, ...[...withReasons].map(reasons), number]
}

const formatColumnErrors = (problems: readonly Reason[], column: string, t: Translate): ExportCellValue =>
  problems
    .filter((problem) => problem.column === column)
    .map(({problem, hint}) => [problem, hint].flatMap((each) => (each ? [t(each.key, each.values)] : [])).join('\n'))
    .join('\n') || null

/** Returns whether a column was added by an earlier export of rejected rows. Such columns are regenerated. */
const isGeneratedColumn = (heading: string): boolean =>
  langs.some((lang) => {
    const t = translator(lang)
    const [before = ''] = t('workbook.refused.reason', {column: '\n'}).split('\n')
    return heading === t('workbook.refused.row') || heading.startsWith(before)
  })
