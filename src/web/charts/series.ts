// A chart of one or more series on a page (`partials/chart/series`). Names are HTML, so that they wrap and are never cut.
import {type ChartMark, getSeriesShade, placeChartBars, type SeriesChart} from '#lib/chart'

/** The width of a character of a label, in pixels. It errs on the wide side. */
const characterWidth = 7.5
const estimateWidth = (text: string) => text.replace(/\p{Mn}/gu, '').length * characterWidth

/** The least width of a chart on each kind of screen, in pixels. */
const screenWidths = [
  ['phone', 310],
  ['tablet', 560],
  ['desk', 940],
] as const

const narrowestBarAxis = 200
const columnAxisHeight = 200
const valueHeight = 20

const round = (number: number) => Math.round(number * 100) / 100
const percent = (share: number) => round(share * 100)

type Placed = ReturnType<typeof placeChartBars>

function buildRows({isStacked, hasLegend}: SeriesChart, {groups}: Placed) {
  const isNested = hasLegend && !isStacked
  return groups.map(({label, bars}) => ({
    heading: isNested ? label : null,
    bars: bars.map(({series, marks, end, text}) => ({
      label: isNested ? series : label,
      text,
      end: percent(end),
      marks: marks.map(({from, to, shade, text}) => ({
        shade,
        x: percent(from),
        width: percent(to - from),
        middle: percent((from + to) / 2),
        text: marks.length > 1 && (to - from) * narrowestBarAxis > estimateWidth(text) + 4 ? text : null,
      })),
    })),
  }))
}

/** Returns the columns with the smallest screen on which their labels fit. Smaller screens show the rows instead. */
function buildColumns({groups, zero}: Placed) {
  const bars = groups.flatMap((group) => group.bars)
  const barCount = bars.length / groups.length
  const widestValue = Math.max(...bars.map(({text}) => estimateWidth(text))) + 4
  const widestWord = Math.max(...groups.flatMap(({label}) => label.split(' ').map(estimateWidth))) + 4
  const width = groups.length * Math.max(widestWord, barCount > 1 ? (barCount * widestValue) / 0.8 : widestValue)
  const [screen] = screenWidths.find(([, available]) => width <= available) ?? []
  if (!screen) return null
  const yAt = (share: number) => round(valueHeight + (1 - share) * columnAxisHeight)
  const thickness = 0.8 / barCount
  const placeMark = ({from, to, shade, text}: ChartMark, isPart: boolean) => ({
    shade,
    y: yAt(to),
    height: round((to - from) * columnAxisHeight),
    middle: yAt((from + to) / 2),
    text: isPart && (to - from) * columnAxisHeight >= 16 ? text : null,
  })
  return {
    screen,
    height: yAt(0) + 1,
    zero: yAt(zero),
    width: percent(thickness),
    groups: groups.map(({label, bars}) => ({
      label,
      bars: bars.map(({marks, end, text}, index) => ({
        text,
        x: percent(0.1 + index * thickness),
        centre: percent(0.1 + (index + 0.5) * thickness),
        end: yAt(end),
        marks: marks.map((mark) => placeMark(mark, marks.length > 1)),
      })),
    })),
  }
}

export function buildSeriesChart(chart: SeriesChart) {
  const placed = placeChartBars(chart)
  const widestValue = Math.max(...placed.groups.flatMap(({bars}) => bars.map(({text}) => estimateWidth(text))))
  return {
    title: chart.title,
    legend: chart.hasLegend ? chart.series.map((label, index) => ({label, shade: getSeriesShade(chart, index)})) : [],
    zero: percent(placed.zero),
    /** The room that the figures need beyond the longest bar. */
    valueRoom: widestValue > 80 ? 'large' : widestValue > 32 ? 'medium' : 'small',
    rows: buildRows(chart, placed),
    columns: chart.isOverTime ? buildColumns(placed) : null,
    notes: chart.notes,
  }
}
