// The export of a list that has no sheet of its own. The workbook follows from the columns and rows of the list's
// source, so it withholds exactly what sorting and counting withhold.
import {type Deps, type NewEvent, translateGlossaryTermsToEnglish} from '#core'
import type {ExportCellValue} from '#lib/sheets'
import {type Ctx, getPageViewerContext, type PageViewerContext, parseQueryParams, withQuery} from '#web'
import {hiddenValue, type ListColumn} from '../list-column.ts'
import {buildListExportEvent} from '../list-export.store.ts'
import type {SpreadsheetExport} from '../sheet.ts'
import type {ListSource} from './arrange-rows.ts'
import {buildSortedOrGroupedExport} from './arranged-sheet.ts'
import {parseListSortAndGrouping} from './arrangement.ts'

type ListExport<Row> = {
  /** The message key of the list's title, which names the file and its sheet. */
  title: string
  source: ListSource<Row>
  /**
   * The type of the event that the trail records for the province. If even the number of rows is a secret, pass a
   * function that builds an event for each row instead, which only the readers of that record will see.
   */
  event: string | ((row: Row) => NewEvent)
}

/** Builds the workbook of a list, with the order, selection or counts that the request asks for. */
export async function buildListExport<Row>(
  ctx: Ctx,
  deps: Deps,
  {title, source, event}: ListExport<Row>,
): Promise<SpreadsheetExport> {
  const reader = getPageViewerContext(ctx, deps)
  const {lang, t, today} = reader
  const {columns} = source
  const query = parseQueryParams(ctx)
  const isCounted = parseListSortAndGrouping(query, columns).countBy.length > 0
  let read: readonly Row[] = []
  const withAllColumns: ListSource<Row> = {
    ...source,
    filtersInMemory: true,
    async readAll(needed) {
      read = await source.readAll(isCounted ? needed : columns.map(({name}) => name))
      return read
    },
  }
  return buildSortedOrGroupedExport(withAllColumns, {query, lang}, async (arranged) => {
    const rows = arranged ?? []
    const disclosed = isCounted ? read : rows
    return {
      name: `${t(title)} ${today}`,
      sheet: t(title),
      headings: columns.map(({label}) => label),
      widths: columns.map(({kind}) => (kind ? undefined : 36)),
      rows: rows.map((row) => columns.map((column) => toCell(column, row, reader))),
      count: rows.length,
      eventOf: typeof event === 'string' ? await buildListExportEvent(deps.db, event) : () => disclosed.map(event),
    }
  })
}

function toCell<Row>(column: ListColumn<Row>, row: Row, {lang, t}: PageViewerContext): ExportCellValue {
  const value = column.value(row)
  if (value === hiddenValue) return t('list.hiddenValue')
  if (value === null || value === '') return null
  if (column.text) return column.text(row)
  if (typeof value === 'symbol') return null
  if (typeof value === 'number') return column.kind === 'money' ? value / 100 : value
  if (column.kind === 'day') return {date: value}
  const text = column.valueLabel?.(value) ?? value
  // A column that cannot be counted holds names and titles, which stay as they were typed.
  return lang === 'en' && !column.sortOnly ? translateGlossaryTermsToEnglish(text) : text
}

const pagingParameters = ['after', 'before', 'skip']

/** Builds the model of `partials/list/export` for all pages of the requested list, or null if the page has no rows. */
export function buildListExportLink(ctx: Ctx, rows: readonly unknown[]) {
  if (rows.length === 0) return null
  const filters = Object.entries(parseQueryParams(ctx)).filter(([name]) => !pagingParameters.includes(name))
  return {href: withQuery(`${ctx.path.replace(/\/$/, '')}/export.xlsx`, filters), count: null}
}
