// The chart of a grouped list's table. It shows the chosen measure, the columns that the list compares, or else the count.
import {type Translate, translateTerms} from '#core'
import {type ChartFigure, chartShades, type SeriesChart} from '#lib/chart'
import {formatWithCommas} from '#thai'
import type {Measure} from './arrangement.ts'
import {type ListRequest, withoutEmpty} from './list.ts'
import {isKnownGroupKey, toPlainNumber} from './list-column.ts'
import type {ListView} from './list-view.ts'
import {formatFigure, formatKeyLabel, formatMeasureLabel, formatSummaryTitle} from './summary.page.ts'
import type {Axis, Figure, Summary, Totals} from './summary.ts'

/** The limits of a chart, beyond which its labels could not be read on a slide. */
const maxSeries = chartShades.length
const maxCategories = 20
const maxPeriods = 24
const maxBarsSideBySide = 30

const lackingMark = '*'

/** Translates the stored Thai terms in a text for an English reader, as a page's template does. */
export const localiseTerms = (text: string, {lang}: Pick<ListRequest, 'lang'>): string => translateTerms(text, lang)

/** The series are the side of the table that has few enough values. If that does not decide, time is on the axis. */
function chooseAxes<Row>({down, across}: Summary<Row>): {categories: Axis<Row>; series: Axis<Row> | null} {
  if (!across) return {categories: down, series: null}
  const isShort = ({keys}: Axis<Row>) => keys.length <= maxSeries
  const isTurned =
    isShort(down) === isShort(across) ? across.dimension.periodOf && !down.dimension.periodOf : isShort(down)
  return isTurned ? {categories: across, series: down} : {categories: down, series: across}
}

type SizeOf = (key: string) => number

/** Returns the largest groups in the order of the table. */
function pickLargest(keys: string[], limit: number, sizeOf: SizeOf): string[] {
  const largest = new Set(keys.toSorted((one, other) => sizeOf(other) - sizeOf(one)).slice(0, limit))
  return keys.filter((key) => largest.has(key))
}

/** The lowest averages say as much as the highest, so this returns both ends in the order of the table. */
function pickExtremes(keys: string[], limit: number, averageOf: (key: string) => number | null): string[] {
  if (keys.length <= limit) return keys
  const ranked = keys
    .filter((key) => averageOf(key) !== null)
    .sort((one, other) => (averageOf(other) ?? 0) - (averageOf(one) ?? 0))
  const lowest = Math.floor(limit / 2)
  const picked = new Set([...ranked.slice(0, limit - lowest), ...ranked.slice(-lowest)])
  return keys.filter((key) => picked.has(key))
}

/** An axis of time must have no gaps, so this returns the run of periods that holds most, and of equal runs the latest. */
function pickPeriods(keys: string[], limit: number, sizeOf: SizeOf): string[] {
  if (keys.length <= limit) return keys
  const periods = keys.filter(isKnownGroupKey)
  const undated = keys.filter((key) => !isKnownGroupKey(key))
  const length = limit - undated.length
  const runs = periods.slice(length - 1).map((_, start) => periods.slice(start, start + length))
  const sizes = runs.map((run) => run.reduce((sum, key) => sum + sizeOf(key), 0))
  return [...(runs[sizes.lastIndexOf(Math.max(...sizes))] ?? []), ...undated]
}

function addFigures(figures: Figure[]): Figure {
  const missing = figures.reduce((sum, figure) => sum + figure.missing, 0)
  const value = Math.round(figures.reduce((sum, figure) => sum + (figure.value ?? 0), 0) * 1e6) / 1e6
  return {value: value === 0 && figures.some((figure) => figure.value === null) ? null : value, missing}
}

type ChartView<Row> = Pick<ListView<Row>, 'arrangement'> & {request: Pick<ListRequest, 't' | 'lang'>}

function toMeasuredFigure<Row>(measure: Measure<Row>, figure: Figure, t: Translate): ChartFigure {
  const {value, missing} = figure
  const text = formatFigure(measure, figure, t)
  if (value === null) return {value, text}
  return {value: toPlainNumber(measure.column, value), text: missing > 0 ? `${text}${lackingMark}` : text}
}

/** Draws the totals of the `compared` columns side by side.  */
function buildComparisonChart<Row>({request}: ChartView<Row>, {down, measures, cellAt}: Summary<Row>) {
  const {t} = request
  const compared = [...measures.entries()].filter(([, {column}]) => column.compared)

  const figuresAt = (key: string) =>
    compared.map(([index, measure]) =>
      toMeasuredFigure(measure, cellAt(key).figures[index] ?? {value: null, missing: 0}, t),
    )
  const sizeOf = (key: string) => Math.max(...figuresAt(key).map(({value}) => Math.abs(value ?? 0)))
  const isOverTime = down.dimension.periodOf !== undefined
  const limit = Math.min(maxCategories, Math.floor(maxBarsSideBySide / compared.length))
  const drawn = (isOverTime ? pickPeriods : pickLargest)(down.keys, limit, sizeOf)
  const categories = drawn.map((key) => ({
    label: localiseTerms(formatKeyLabel(down, key, t), request),
    figures: figuresAt(key),
    totalText: '',
  }))
  const series = compared.map(([, {column}]) => column.label)
  const counts = {dimension: down.dimension.label, shown: drawn.length, total: down.keys.length}
  const isLacking = categories.some(({figures}) => figures.some(({text}) => text.endsWith(lackingMark)))
  return {
    title: t('list.tableTitle', {figure: series.join(' / '), down: down.dimension.label}),
    isOverTime,
    isStacked: false,
    series,
    hasLegend: series.length > 1,
    categories,
    notes: withoutEmpty([
      drawn.length < down.keys.length && t(isOverTime ? 'chart.somePeriods' : 'chart.largestOnly', counts),
      isLacking && t('chart.lacking', {mark: lackingMark}),
    ]),
  }
}

/** Whether the chart of a table shows its compared columns. */
export const isComparison = <Row>({arrangement}: ChartView<Row>, {across, measures}: Summary<Row>): boolean =>
  !across && measures.filter(({column}) => column.compared).length > (arrangement.measure ? 1 : 0)

export const buildSummaryChart = <Row>(view: ChartView<Row>, summary: Summary<Row>): SeriesChart =>
  (isComparison(view, summary) ? buildComparisonChart : buildFigureChart)(view, summary)

function buildFigureChart<Row>(view: ChartView<Row>, summary: Summary<Row>): SeriesChart {
  const {request} = view
  const {t} = request
  const {measure} = view.arrangement
  const {categories, series} = chooseAxes(summary)
  const isOverTime = categories.dimension.periodOf !== undefined
  const labelOf = (axis: Axis<Row>, key: string) => localiseTerms(formatKeyLabel(axis, key, t), request)
  const totalsAt = (category: string | null, key: string | null = null): Totals =>
    categories === summary.down ? summary.cellAt(category, key) : summary.cellAt(key, category)
  function figureAt(category: string | null, key: string | null = null): Figure {
    const {count, figures, isUnknown} = totalsAt(category, key)
    if (isUnknown) return {value: null, missing: 1}
    return (measure && figures[0]) || {value: count, missing: 0}
  }
  const toChartFigure = (figure: Figure): ChartFigure =>
    measure
      ? toMeasuredFigure(measure, figure, t)
      : {value: figure.value, text: figure.value === null ? t('list.unknownFigure') : formatWithCommas(figure.value)}

  const sizeOf = ({value}: Figure) => (value === null ? -1 : Math.abs(value))
  function pickCategories(limit: number): string[] {
    if (isOverTime) return pickPeriods(categories.keys, Math.min(limit, maxPeriods), (key) => totalsAt(key).count)
    return measure?.isAverage
      ? pickExtremes(categories.keys, Math.min(limit, maxCategories), (key) => figureAt(key).value)
      : pickLargest(categories.keys, Math.min(limit, maxCategories), (key) => sizeOf(figureAt(key)))
  }
  const partialNote = isOverTime ? 'chart.somePeriods' : measure?.isAverage ? 'chart.extremesOnly' : 'chart.largestOnly'
  /** A stack is true only if its parts add up to the whole, and none of them is negative. */
  const addsUp = (category: string, keys: string[]) =>
    keys.reduce((sum, key) => sum + totalsAt(category, key).count, 0) === totalsAt(category).count &&
    keys.every((key) => (figureAt(category, key).value ?? 0) >= 0)
  const allKeys = series?.keys ?? []
  const isStacked =
    series !== null && !measure?.isAverage && pickCategories(maxPeriods).every((key) => addsUp(key, allKeys))
  const isJoined = isStacked && allKeys.length > maxSeries
  const keys = pickLargest(allKeys, isJoined ? maxSeries - 1 : maxSeries, (key) => sizeOf(figureAt(null, key)))
  const otherKeys = allKeys.filter((key) => !keys.includes(key))
  const drawn = pickCategories(isStacked ? maxPeriods : Math.floor(maxBarsSideBySide / Math.max(1, keys.length)))

  const rows = drawn.map((category) => {
    const figures = series ? keys.map((key) => figureAt(category, key)) : [figureAt(category)]
    if (isJoined) figures.push(addFigures(otherKeys.map((key) => figureAt(category, key))))
    return {
      label: labelOf(categories, category),
      figures: figures.map(toChartFigure),
      totalText: toChartFigure(figureAt(category)).text,
    }
  })
  const texts = rows.flatMap(({figures, totalText}) => (isStacked ? totalText : figures.map(({text}) => text)))
  const countsOf = ({dimension, keys: all}: Axis<Row>, shown: string[]) => ({
    dimension: dimension.label,
    shown: shown.length,
    total: all.length,
  })
  const notes = [
    drawn.length < categories.keys.length && t(partialNote, countsOf(categories, drawn)),
    series && otherKeys.length > 0 && t(isJoined ? 'chart.restJoined' : 'chart.largestOnly', countsOf(series, keys)),
    texts.some((text) => text.endsWith(lackingMark)) && t('chart.lacking', {mark: lackingMark}),
  ]
  return {
    title: localiseTerms(formatSummaryTitle(view, summary), request),
    isOverTime,
    isStacked,
    series: series
      ? [
          ...keys.map((key) => labelOf(series, key)),
          ...(isJoined ? [t('chart.others', {count: otherKeys.length})] : []),
        ]
      : [formatMeasureLabel(measure, t)],
    hasLegend: series !== null,
    categories: rows,
    notes: notes.filter((note) => typeof note === 'string'),
  }
}
