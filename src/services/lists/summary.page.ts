// The table of a grouped list (`lists/_summary`). Every figure opens the rows that it was calculated from.
import type {Translate} from '#core'
import {formatWithCommas} from '#thai'
import {formatMeasureName, listMeasures, type Measure, selectGroup} from './arrangement.ts'
import {formatGroupHeading, formatSum} from './list-column.ts'
import type {ArrangedRows, ListView} from './list-view.ts'
import {
  type Axis,
  calculateTotals,
  describeGaps,
  type Figure,
  listTableMeasures,
  type Summary,
  type Totals,
} from './summary.ts'

export const formatMeasureLabel = <Row>(measure: Measure<Row> | null, t: Translate): string =>
  measure
    ? t(measure.isAverage && !measure.column.isShare ? 'list.averageOf' : 'list.sumOf', {column: measure.column.label})
    : t('list.count')

/** A null key stands for the row or column of totals. */
export const formatKeyLabel = <Row>({dimension}: Axis<Row>, key: string | null, t: Translate): string =>
  key === null ? t('list.total') : formatGroupHeading(dimension, key, t)

export function formatFigure<Row>({column}: Measure<Row>, {value, missing}: Figure, t: Translate): string {
  if (value !== null) return formatSum(column, value)
  return missing > 0 ? t('list.unknownFigure') : '–'
}

export function formatSummaryTitle<Row>(
  {arrangement, request: {t}}: Pick<ListView<Row>, 'arrangement'> & {request: {t: Translate}},
  {down, across}: Summary<Row>,
) {
  const names = {figure: formatMeasureLabel(arrangement.measure, t), down: down.dimension.label}
  return across ? t('list.crossTitle', {...names, across: across.dimension.label}) : t('list.tableTitle', names)
}

/** A table by two dimensions has room for one figure: the chosen measure, or else the count. */
export const listShownMeasures = <Row>({arrangement}: ListView<Row>, {measures, across}: Summary<Row>) =>
  across && !arrangement.measure ? [] : measures

/** Says what the figures leave out. */
export function listSummaryNotes<Row>(view: ListView<Row>, summary: Summary<Row>, {rows, leftOut}: ArrangedRows<Row>) {
  const {t} = view.request
  const {count, figures} = summary.cellAt(null)
  const inGroups = (axis: Axis<Row>, index: number) =>
    axis.keys.reduce((sum, key) => sum + (index === 0 ? summary.totalsAt(key) : summary.totalsAt(null, key)).count, 0)
  const {uncounted} = view.source
  const included = uncounted && !view.arrangement.uncounted ? rows.filter(uncounted.test).length : 0
  const measures = listShownMeasures(view, summary)
  // The further sums of a table are mostly parts of its first, and would repeat the same gaps.
  const explained = new Set([...measures.slice(0, 1), ...view.arrangement.countBy].map(({column}) => column))
  return [
    ...[...explained].flatMap((column) => describeGaps(rows, column, view.source)),
    ...measures.flatMap((measure, index) => {
      const missing = figures[index]?.missing
      return missing ? t('list.lacksValues', {figure: formatMeasureLabel(measure, t), count: missing}) : []
    }),
    ...(summary.axes.some((axis, index) => inGroups(axis, index) > count) ? [t('list.countedOnce')] : []),
    ...(leftOut > 0 ? [t('list.uncounted.note', {count: leftOut, what: uncounted?.label ?? ''})] : []),
    ...(included > 0 ? [t('list.uncounted.included', {count: included, what: uncounted?.label ?? ''})] : []),
  ]
}

/** The menu that changes the figure of a table, if the list has quantities. */
export function buildMeasureMenu<Row>({source, arrangement: {measure}, linkTo, request: {t}}: ListView<Row>) {
  const measures = listMeasures(source.columns)
  const nameOf = (each: Measure<Row> | null) => each && formatMeasureName(each)
  const items = [null, ...measures].map((each) => ({
    label: formatMeasureLabel(each, t),
    href: linkTo({measure: each}),
    current: nameOf(each) === nameOf(measure),
  }))
  return measures.length > 0 ? {label: t('list.figure', {figure: formatMeasureLabel(measure, t)}), items} : null
}

/** A page shows at most this part of a table. The totals and the workbook cover all of it. */
const maxLines = 500
const maxColumns = 40

export const listCutNotes = <Row>({down, across}: Summary<Row>, t: Translate): string[] =>
  down.keys.length > maxLines || (across?.keys.length ?? 0) > maxColumns
    ? [t('list.tableCut', {lines: maxLines, columns: maxColumns})]
    : []

/** Rounding never turns a small share into 0%, or a large one into 100%. */
function formatShare(count: number, all: number): string | null {
  if (all === 0) return null
  const percent = Math.round((count / all) * 100)
  if (percent === 0 && count > 0) return '<1%'
  return percent === 100 && count < all ? '>99%' : `${percent}%`
}

export function buildSummaryTable<Row>(view: ListView<Row>, summary: Summary<Row>, arranged: ArrangedRows<Row>) {
  const {arrangement, linkTo} = view
  const {t} = view.request
  const {down, across} = summary
  const measures = listShownMeasures(view, summary)
  const uncounted = arranged.leftOut > 0 ? 'without' : arrangement.uncounted

  function linkToRows(downKey: string | null, acrossKey: string | null, {count}: Totals) {
    const inLine = selectGroup(arrangement.selections, down.dimension, downKey)
    const selections = across ? selectGroup(inLine, across.dimension, acrossKey) : inLine
    return count > 0 ? linkTo({countBy: [], selections, uncounted}) : null
  }

  /** Builds the cell of a measure, or of the count if there is no measure at this index. */
  function buildCell(label: string, totals: Totals, index: number, href: string | null) {
    const measure = measures[index]
    const figure = totals.figures[index]
    if (totals.isUnknown) return {label, href, value: null, text: t('list.unknownFigure'), lacks: null}
    if (!measure || !figure) {
      const {count} = totals
      const share = across || arrangement.measure ? null : formatShare(count, summary.cellAt(null).count)
      return {label, href, value: count, text: formatWithCommas(count), lacks: null, share}
    }
    const lacks = figure.missing > 0 && figure.value !== null ? t('list.lacks', {count: figure.missing}) : null
    return {label, href, value: figure.value, text: formatFigure(measure, figure, t), lacks}
  }

  const acrossKeys = across?.keys.slice(0, maxColumns) ?? []
  const headings = across
    ? [...acrossKeys, null].map((key) => formatKeyLabel(across, key, t))
    : [null, ...measures].map((measure) => formatMeasureLabel(measure, t))

  function buildLine(key: string | null) {
    const totals = summary.cellAt(key)
    const href = linkToRows(key, null, totals)
    const cells = headings.map((heading, index) => {
      if (!across) return buildCell(heading, totals, index - 1, href)
      const acrossKey = acrossKeys[index] ?? null
      const own = summary.cellAt(key, acrossKey)
      return buildCell(heading, own, 0, linkToRows(key, acrossKey, own))
    })
    return {key, label: formatKeyLabel(down, key, t), href, count: totals.count, cells}
  }

  const lines = down.keys.slice(0, maxLines).map(buildLine)
  const total = buildLine(null)
  const overall = total.cells.at(across ? -1 : arrangement.measure ? 1 : 0)
  return {
    title: formatSummaryTitle(view, summary),
    // The last row of a long table is not on the first screen.
    overall:
      lines.length > 10 && overall
        ? t(
            arrangement.measure?.isAverage && !arrangement.measure.column.isShare
              ? 'chart.overallAverage'
              : 'chart.total',
            {figure: overall.text},
          )
        : null,
    heading: down.dimension.label,
    isCross: across !== null,
    headings,
    lines,
    total,
  }
}

/** The totals above the rows of a list: the chosen measure, and the sums of the shown columns that have one. */
export function listRowTotals<Row>(view: ListView<Row>, {counted, leftOut}: ArrangedRows<Row>): string[] {
  const {source, arrangement, shown} = view
  const {t} = view.request
  const measures = listTableMeasures(source, arrangement).filter(({column}) => shown.includes(column))
  if (measures.length === 0 || counted.length === 0) return []
  const totals = calculateTotals(counted, measures, source).figures.flatMap((figure, index) => {
    const measure = measures[index]
    const lacks = figure.missing > 0 ? ` (${t('list.lacks', {count: figure.missing})})` : ''
    return measure ? `${formatMeasureLabel(measure, t)} ${formatFigure(measure, figure, t)}${lacks}` : []
  })
  const isListed = leftOut > 0 && arrangement.uncounted !== 'without'
  return isListed
    ? [...totals, t('list.uncounted.note', {count: leftOut, what: source.uncounted?.label ?? ''})]
    : totals
}
