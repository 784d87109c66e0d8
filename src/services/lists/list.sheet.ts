// The workbook of a list: its rows, or its table as the page shows it.
import {yieldToEventLoop} from '#core'
import {forbidden, invalid} from '#lib'
import type {ExportCellValue, NumberFormat} from '#lib/sheets'
import {buildSheetCell} from './cells.ts'
import {buildSummaryChart} from './chart.ts'
import {describeConditions} from './conditions.ts'
import {canExportList, type List, type ListRequest, withoutEmpty} from './list.ts'
import {type ListColumn, toPlainNumber} from './list-column.ts'
import {buildListExportEvent} from './list-export.store.ts'
import {
  type ArrangedRows,
  buildListRequest,
  type ListView,
  needsAllRows,
  openListView,
  pickColumns,
  readArrangedRows,
  readPages,
  requireListAllowed,
  rowBatchSize,
} from './list-view.ts'
import {findReportTitle} from './saved-view.ts'
import {hasSecretRows, markSecretTitle} from './secrets.ts'
import type {SpreadsheetExport, SpreadsheetExportLoader} from './sheet.ts'
import {
  formatKeyLabel,
  formatMeasureLabel,
  formatSummaryTitle,
  listShownMeasures,
  listSummaryNotes,
} from './summary.page.ts'
import {type Summary, summarise, type Totals} from './summary.ts'

const chooseNumberFormat = <Row>(column?: ListColumn<Row>): NumberFormat =>
  column?.kind === 'money' ? 'money' : 'number'

async function buildSummaryContent<Row>(view: ListView<Row>, summary: Summary<Row>, arranged: ArrangedRows<Row>) {
  const {t} = view.request
  const {down, across} = summary
  const measures = listShownMeasures(view, summary)
  const listFigures = ({figures, isUnknown}: Totals): ExportCellValue[] =>
    measures.map(({column}, index) => {
      const {value = null, missing = 0} = figures[index] ?? {}
      return value === null ? (missing > 0 || isUnknown ? t('list.unknownFigure') : null) : toPlainNumber(column, value)
    })
  const countOf = ({count, isUnknown}: Totals) => (isUnknown ? t('list.unknownFigure') : count)
  const lacking = [...measures.entries()].filter(([index]) => summary.cellAt(null).figures[index]?.missing)
  function listCells(key: string | null): ExportCellValue[] {
    const totals = summary.cellAt(key)
    const missing = lacking.map(([index]) => totals.figures[index]?.missing ?? 0)
    if (!across) return [countOf(totals), ...listFigures(totals), ...missing]
    const cells = [...across.keys, null].map((acrossKey) => summary.cellAt(key, acrossKey))
    return [...cells.flatMap((cell) => (measures.length > 0 ? listFigures(cell) : countOf(cell))), ...missing]
  }
  const figureHeadings = across
    ? [...across.keys, null].map((key) => formatKeyLabel(across, key, t))
    : [null, ...measures].map((measure) => formatMeasureLabel(measure, t))

  const rows = [...down.keys, null].map((key) => [formatKeyLabel(down, key, t), ...listCells(key)])
  const numberFormat = chooseNumberFormat(view.arrangement.measure?.column)
  const figureFormats = across
    ? figureHeadings.map(() => numberFormat)
    : [undefined, ...measures.map(({column}) => chooseNumberFormat(column))]
  const chart = buildSummaryChart(view, summary)
  return {
    headings: [
      across ? `${down.dimension.label} / ${across.dimension.label}` : down.dimension.label,
      ...figureHeadings,
      ...lacking.map(([, {column}]) => t('list.lackingHeading', {column: column.label})),
    ],
    widths: [40],
    numberFormats: [undefined, ...figureFormats],
    chart:
      chart.categories.length > 0 && chart.series.length > 0 ? {sheet: t('chart.sheet'), chart, numberFormat} : null,
    rows,
    count: rows.length,
    notes: [
      withoutEmpty([await findReportTitle(view), view.title, formatSummaryTitle(view, summary)]).join(' · '),
      ...(await describeConditions(view)),
      ...listSummaryNotes(view, summary, arranged),
      ...(view.source.notes ?? []),
      t('chart.madeOn', {day: view.request.today}),
    ],
  }
}

function listExportedColumns<Row>({source, arrangement, shown}: ListView<Row>) {
  return arrangement.columns ? shown : [...new Set([...pickColumns(source.columns, source.exported), ...shown])]
}

function* splitIntoBatches<Row>(rows: readonly Row[]) {
  for (let start = 0; start < rows.length; start += rowBatchSize) yield rows.slice(start, start + rowBatchSize)
}

/**
 * Builds the export of a list as the request arranges it.
 * @throws Refusal not-found, forbidden, invalid
 */
export async function buildListSheet<Row>(
  list: List<Row>,
  request: ListRequest,
  path = list.path,
  parent?: unknown,
): Promise<SpreadsheetExport> {
  if (!canExportList(list, request)) throw forbidden()
  const opened = await openListView(list, request, path, parent)
  if (opened.problems.length > 0) throw invalid(opened.problems)
  const {source, arrangement, title} = opened
  const {t, today, deps} = request
  const columns = arrangement.countBy.length > 0 ? [] : listExportedColumns(opened)
  const names = columns.map(({name}) => name)
  const mustFindSecrets = source.isSecretRow && source.readAll
  const arranged = needsAllRows(opened) || mustFindSecrets ? await readArrangedRows(opened, columns) : null
  const summary = arranged && summarise(source, arranged.rows, arrangement, today)
  const disclosed: Row[] = []
  async function* listRows() {
    const batches = source.readPage && !arranged ? readPages(source.readPage) : splitIntoBatches(arranged?.rows ?? [])
    for await (const batch of batches) {
      const rows = batch.length > 0 && source.withDetails ? await source.withDetails(batch, names) : batch
      if (source.exportEvents) disclosed.push(...rows)
      for (const row of rows) yield columns.map((column) => buildSheetCell(column, row, t))
      await yieldToEventLoop()
    }
  }
  const columnNames = [...new Set([...names, ...(arranged?.columnNames ?? [])])]
  const {exportEvents} = source
  const report = await findReportTitle(opened)
  const isSecret = hasSecretRows(source, arranged?.rows ?? [])
  const content = summary
    ? await buildSummaryContent(opened, summary, arranged)
    : {
        headings: columns.map(({label}) => label),
        widths: columns.map(({kind, width}) => (kind ? 18 : width === 'nowrap' ? 20 : 40)),
        // A number with a `format` of its own may be a year, which must have no separator.
        numberFormats: columns.map((it) => (it.format && it.kind !== 'money' ? undefined : chooseNumberFormat(it))),
        rows: listRows(),
        count: arranged?.rows.length ?? null,
        notes: [...(report ? [title] : []), ...(await describeConditions(opened)), ...(source.notes ?? [])],
        keepsStoredValues: source.keepsStoredValues ?? false,
      }
  return {
    ...content,
    name: `${markSecretTitle(report?.replace(/[\\/]/g, '-') ?? title, isSecret, t)} ${today}`,
    sheet: (!summary && source.sheetName) || title,
    notes: [...(isSecret ? [t('list.secret.note')] : []), ...content.notes],
    eventOf: exportEvents
      ? () => exportEvents({rows: summary ? arranged.rows : disclosed, columnNames})
      : (source.exportEventOf ?? (await buildListExportEvent(deps.db, 'list.exported', {list: t(list.title)}))),
  }
}

/** Builds the loader with which a job or `exportRoutes` exports a list. */
export const createListSheetLoader =
  (list: List): SpreadsheetExportLoader =>
  async (deps, caller, params) => {
    requireListAllowed(list, caller)
    return buildListSheet(list, buildListRequest(deps, caller, {...params, purpose: 'export'}))
  }
