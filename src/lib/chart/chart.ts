// A chart of bars in one or more series, and the places of its bars. Page, picture and workbook all draw this model.

/** A value of null has no bar, and its text says why. */
export type ChartFigure = {value: number | null; text: string}

type ChartCategory = {
  label: string
  /** One figure for each series. */
  figures: ChartFigure[]
  /** The text at the end of a stack. */
  totalText: string
}

export type SeriesChart = {
  title: string
  /** Time runs from left to right in columns. Anything else has horizontal bars. */
  isOverTime: boolean
  isStacked: boolean
  /** The names of the series. A chart by one dimension has one series, and no legend. */
  series: string[]
  hasLegend: boolean
  categories: ChartCategory[]
  /** What the chart leaves out or joins. */
  notes: string[]
}

/** The fills of the series, which can be told apart in grey. */
export const chartShades = ['strong', 'mid', 'pale', 'hollow', 'dotted'] as const
export type ChartShade = (typeof chartShades)[number]

export const getSeriesShade = ({hasLegend}: SeriesChart, index: number): ChartShade =>
  (hasLegend && chartShades[index]) || 'mid'

/** `from` and `to` are shares of the axis, from 0 to 1. */
export type ChartMark = {from: number; to: number; shade: ChartShade; text: string}

/** One bar, or one stack. `text` belongs at `end`, which is never on the negative side of the axis. */
type PlacedBar = {series: string; marks: ChartMark[]; end: number; text: string}

/** Places the bars on an axis that always includes zero. */
export function placeChartBars(chart: SeriesChart) {
  const ends = chart.categories.flatMap(({figures}) => {
    const values = figures.map(({value}) => value ?? 0)
    return chart.isStacked ? values.reduce((sum, value) => sum + value, 0) : values
  })
  const lowest = Math.min(0, ...ends)
  const length = Math.max(0, ...ends) - lowest || 1
  const shareAt = (value: number) => (value - lowest) / length

  function placeStack(figures: ChartFigure[], firstSeries: number, text: string): PlacedBar {
    let reached = 0
    const marks = figures.flatMap(({value, text}, index) => {
      if (!value) return []
      const start = reached
      reached += value
      const shade = getSeriesShade(chart, firstSeries + index)
      return {from: shareAt(Math.min(start, reached)), to: shareAt(Math.max(start, reached)), shade, text}
    })
    return {series: chart.series[firstSeries] ?? '', marks, end: shareAt(Math.max(0, reached)), text}
  }

  return {
    zero: shareAt(0),
    groups: chart.categories.map(({label, figures, totalText}) => ({
      label,
      bars: chart.isStacked
        ? [placeStack(figures, 0, totalText)]
        : figures.map((figure, index) => placeStack([figure], index, figure.text)),
    })),
  }
}

/** A chart with the words that it needs when it stands alone, as on a slide. */
export type ChartSlide = {heading: string; subheading: string; chart: SeriesChart; notes: string[]; date: string}
