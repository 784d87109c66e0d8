// Writes the workbook of a table with an editable chart. A table is short, so it needs no streaming as lists do.
import * as xlsx from 'wasm-xlsxwriter'
import {formatSheetName, getNumberFormatCode, maxCellCharacters, type NumberFormat} from '#lib/sheets'
import {getSeriesShade, type SeriesChart} from './chart.ts'
import {chartColours} from './colours.ts'

type Cell = string | number | null

type Table = {
  sheet: string
  headings: readonly string[]
  numberFormats?: readonly (NumberFormat | undefined)[] | undefined
  notes?: readonly string[] | undefined
  rows: readonly (readonly Cell[])[]
}

/** A chart with the name of its sheet. Its values are as a workbook has them, so money is in baht. */
export type WorkbookChart = {sheet: string; chart: SeriesChart; numberFormat: NumberFormat}

export type WorkbookWithChart = Table & {chart: WorkbookChart}

const fontName = 'TH Sarabun New'
const createFormat = () => new xlsx.Format().setFontName(fontName).setFontSize(16)
const createChartFont = (size: number) => new xlsx.ChartFont().setName(fontName).setSize(size)

/** In pixels. The library does not fit rows to their font. */
const rowHeight = 32

function addTable(workbook: xlsx.Workbook, {sheet, headings, numberFormats, notes = [], rows}: Table, top = 0) {
  const worksheet = workbook.addWorksheet().setName(sheet)
  const plain = createFormat()
  const writeText = (row: number, column: number, text: string, format = plain) =>
    worksheet.writeStringWithFormat(top + row, column, text.slice(0, maxCellCharacters), format)
  const formats = new Map<string, xlsx.Format>()
  for (const [column, heading] of headings.entries()) {
    const align = column === 0 ? xlsx.FormatAlign.Left : xlsx.FormatAlign.Right
    writeText(0, column, heading, createFormat().setBold().setAlign(align))
    const length = rows.reduce((longest, cells) => Math.max(longest, String(cells[column]).length), heading.length)
    worksheet.setColumnWidth(column, Math.min(80, Math.max(16, length + 6)))
  }
  for (const [index, cells] of rows.entries())
    for (const [column, cell] of cells.entries()) {
      if (typeof cell === 'string') writeText(index + 1, column, cell)
      if (typeof cell !== 'number') continue
      const code = getNumberFormatCode(numberFormats?.[column] ?? 'number', cell)
      const format = formats.getOrInsertComputed(code, () => createFormat().setNumFormat(code))
      worksheet.writeNumberWithFormat(top + index + 1, column, cell, format)
    }
  for (const [index, note] of notes.entries())
    writeText(rows.length + 2 + index, 0, note.startsWith('*') ? note : `* ${note}`)
  for (let row = 0; row < top + rows.length + 2 + notes.length; row += 1) worksheet.setRowHeightPixels(row, rowHeight)
  return worksheet.setLandscape().setPrintFitToPages(1, 0)
}

function createSeriesFormat(chart: SeriesChart, index: number): xlsx.ChartFormat {
  const shade = getSeriesShade(chart, index)
  const strong = () => xlsx.Color.parse(chartColours.strong)
  const format = new xlsx.ChartFormat().setBorder(new xlsx.ChartLine().setColor(strong()))
  if (shade !== 'dotted')
    return format.setSolidFill(new xlsx.ChartSolidFill().setColor(xlsx.Color.parse(chartColours[shade])))
  const dots = new xlsx.ChartPatternFill().setPattern(xlsx.ChartPatternFillType.Dotted20Percent)
  return format.setPatternFill(dots.setForegroundColor(strong()).setBackgroundColor(xlsx.Color.white()))
}

function chooseChartType({isOverTime, isStacked}: SeriesChart): xlsx.ChartType {
  if (isOverTime) return isStacked ? xlsx.ChartType.ColumnStacked : xlsx.ChartType.Column
  return isStacked ? xlsx.ChartType.BarStacked : xlsx.ChartType.Bar
}

/** The chart has its own figures below it, because it may leave out or join groups of the table. */
function addChartSheet(workbook: xlsx.Workbook, {sheet, chart, numberFormat}: WorkbookChart, table: Table): void {
  // Excel draws the first row as the lowest bar, and the library cannot reverse the axis.
  const categories = chart.isOverTime ? chart.categories : chart.categories.toReversed()
  // Excel would draw a text as 0, so an unknown figure is an empty cell, and its label says so.
  const rows = categories.map(({label, figures, totalText}) => [
    figures.every(({value}) => value === null) ? `${label} (${totalText})` : label,
    ...figures.map(({value}) => value),
  ])
  const headings = ['', ...chart.series]
  const barCount = chart.isOverTime ? 0 : rows.length * (chart.isStacked ? 1 : chart.series.length)
  const top = Math.max(18, barCount + 5)
  const notes = [...chart.notes, ...(table.notes ?? [])]
  const numberFormats = headings.map(() => numberFormat)
  const worksheet = addTable(workbook, {sheet, headings, numberFormats, rows, notes}, top)
  const drawn = new xlsx.Chart(chooseChartType(chart))
  const rangeOf = (column: number) => xlsx.ChartRange.newFromRange(sheet, top + 1, column, top + rows.length, column)
  for (const index of chart.series.keys()) {
    const series = new xlsx.ChartSeries()
      .setName(`='${sheet}'!${String.fromCharCode(66 + index)}${top + 1}`)
      .setCategories(rangeOf(0))
      .setValues(rangeOf(index + 1))
      .setFormat(createSeriesFormat(chart, index))
    const label = new xlsx.ChartDataLabel().showValue().setFont(createChartFont(14))
    drawn.pushSeries(chart.isStacked ? series : series.setDataLabel(label))
  }
  drawn.title().setName(chart.title).setFont(createChartFont(20))
  for (const axis of [drawn.xAxis(), drawn.yAxis()]) axis.setFont(createChartFont(14))
  const hasSmallValues = rows.flat().every((cell) => typeof cell !== 'number' || Math.abs(cell) < 1000)
  if (!hasSmallValues) for (const axis of [drawn.xAxis(), drawn.yAxis()]) axis.setNumFormat('#,##0')
  if (chart.hasLegend) drawn.legend().setPosition(xlsx.ChartLegendPosition.Bottom).setFont(createChartFont(14))
  else drawn.legend().setHidden()
  drawn
    .setAltText(chart.title)
    .setWidth(960)
    .setHeight((top - 1) * rowHeight)
  worksheet.insertChart(0, 0, drawn)
}

export function writeTableAndChart({chart, ...table}: WorkbookWithChart): Uint8Array {
  using workbook = new xlsx.Workbook()
  const name = formatSheetName(table.sheet).replace(/^'+|'+$/g, ' ')
  const sheet = name.toLowerCase() === chart.sheet.toLowerCase() ? `${name} 1` : name
  addTable(workbook, {...table, sheet}).setFreezePanes(1, 0)
  addChartSheet(workbook, chart, table)
  return workbook.saveToBufferSync()
}
