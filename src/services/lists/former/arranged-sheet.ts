// Applies a list page's sorting, counting and selection to its export.

import {type Translate, translator} from '#core'
import {invalid} from '#lib'
import type {ExportCellValue} from '#lib/sheets'
import {formatRowGroupLabel, type ListColumn} from '../list-column.ts'
import type {SpreadsheetExport, SpreadsheetExportParams} from '../sheet.ts'
import {
  countRowsByGroup,
  type ListSource,
  listSummedColumns,
  type RowGroupTotals,
  readSortedFilteredRows,
} from './arrange-rows.ts'
import {parseListSortAndGrouping, validateArrangement} from './arrangement.ts'
import {crossTableExportQuery, crossTabulate, formatCrossTableLabel} from './cross-table.ts'

/**
 * Builds a list's export with the sorting or grouping that the user chose on the page. `build` creates the sheet from
 * the sorted rows; if passed null, it must load the rows itself. If the user asked for counts by group, the export
 * contains those counts instead of the rows, but keeps the file name and audit event from `build`.
 */
export async function buildSortedOrGroupedExport<Row>(
  source: ListSource<Row>,
  {query, lang}: SpreadsheetExportParams,
  build: (rows: Row[] | null) => SpreadsheetExport | Promise<SpreadsheetExport>,
): Promise<SpreadsheetExport> {
  const problems = validateArrangement(query, source.columns)
  if (problems.length > 0) throw invalid(problems)
  const arrangement = parseListSortAndGrouping(query, source.columns)
  const {countBy} = arrangement
  const rows = await readSortedFilteredRows(source, arrangement)
  if (rows === null) return build(null)
  if (countBy.length === 0) return {...(await build(rows)), count: rows.length}
  const t = translator(lang)
  const summed = listSummedColumns(source)
  const {name, sheet, notes, eventOf} = await build([])
  const table = query.layout === crossTableExportQuery.layout ? crossTabulate(source, rows, countBy) : null
  if (table) return {name, sheet, notes, eventOf, ...buildCrossTableSheet(table, summed, t)}
  const total = countRowsByGroup(rows, countBy, summed, source.recordIdOf)
  const totalLabels = countBy.map((_, index) => (index === 0 ? t('list.total') : null))
  const lines = [...countLines(total, countBy, summed, t), [...totalLabels, ...figureCells(total, summed)]]
  return {
    name,
    sheet,
    notes,
    eventOf,
    headings: [...countBy.map(({label}) => label), t('list.count'), ...summed.map(({label}) => label)],
    widths: countBy.map(() => 40),
    rows: lines,
    count: lines.length,
  }
}

/** Lays out the table of counts, and below it one table for each summed column. */
function buildCrossTableSheet<Row>(
  {down, across, downKeys, acrossKeys, cellAt}: NonNullable<ReturnType<typeof crossTabulate<Row>>>,
  summed: readonly ListColumn<Row>[],
  t: Translate,
) {
  const labels = acrossKeys.map((key) => formatCrossTableLabel(across, key, t))
  const linesOf = (figure: number): ExportCellValue[][] =>
    downKeys.map((downKey) => [
      formatCrossTableLabel(down, downKey, t),
      ...acrossKeys.map((acrossKey) => {
        const cell = cellAt(downKey, acrossKey)
        return (cell && figureCells(cell, summed)[figure]) ?? 0
      }),
    ])
  const rows = [...linesOf(0), ...summed.flatMap(({label}, index) => [[], [label, ...labels], ...linesOf(index + 1)])]
  return {headings: [`${down.label} / ${across.label}`, ...labels], widths: [40], rows, count: rows.length}
}

/** Splits rows into batches, for an export that loads further data for each batch. */
export function* splitRowsIntoBatches<Row>(rows: readonly Row[], size: number) {
  for (let start = 0; start < rows.length; start += size) yield rows.slice(start, start + size)
}

const figureCells = <Row>({count, sums}: RowGroupTotals, summed: readonly ListColumn<Row>[]): number[] => [
  count,
  ...sums.map((sum, index) => (summed[index]?.kind === 'money' ? sum / 100 : sum)),
]

/**
 * Builds the exported counts with one row for each combination of grouped values. There are no subtotal rows, so that
 * Excel can filter and pivot the sheet.
 */
function countLines<Row>(
  group: RowGroupTotals,
  [column, ...further]: readonly ListColumn<Row>[],
  summed: readonly ListColumn<Row>[],
  t: Translate,
): ExportCellValue[][] {
  if (!column) return [figureCells(group, summed)]
  return group.groups.flatMap((each) =>
    countLines(each, further, summed, t).map((cells) => [formatRowGroupLabel(column, each.key, t), ...cells]),
  )
}
