// Charts with a date axis. Each also provides its data as `rows`, for a table that only screen readers see.
import {scaleBand, scaleLinear} from 'd3-scale'
import {area, line} from 'd3-shape'
import {type Day, formatDay, formatNumber, type Lang, toEpochDayNumber} from '#thai'
import {percentScale} from './percent.ts'

type Point = {day: Day; count: number}

/**
 * The y-coordinate of the axis in pixels. The highest value is drawn at `topY`, and templates leave room around both
 * for labels.
 */
const axisY = 84
const topY = 20

const heightScale = (points: readonly Point[]) =>
  scaleLinear()
    .domain([0, Math.max(1, ...points.map(({count}) => count))])
    .rangeRound([axisY, topY])

function dayScale(from: Day, to: Day): (day: Day) => number {
  const scale = percentScale(toEpochDayNumber(from), toEpochDayNumber(to))
  return (day) => scale(toEpochDayNumber(day))
}

const buildTableRows = (points: readonly Point[], lang: Lang) =>
  points.map(({day, count}) => ({label: formatDay(day, lang, 'short'), value: formatNumber(count)}))

/**
 * Builds a line chart of overdue counts from points in date order. Returns null for fewer than two points, which show
 * no trend.
 */
export function buildTrendChart(title: string, points: readonly Point[], lang: Lang) {
  const [first, ...later] = points
  const last = later.at(-1)
  if (!first || !last) return null
  const xOf = dayScale(first.day, last.day)
  const yOf = heightScale(points)
  const x = ({day}: Point) => xOf(day)
  const y = ({count}: Point) => yOf(count)
  const end = (point: Point) => ({
    y: y(point),
    value: formatNumber(point.count),
    day: formatDay(point.day, lang, 'short'),
  })
  return {
    kind: 'trend' as const,
    title,
    axisY,
    line: line(x, y)(points),
    area: area(x, axisY, y)(points),
    first: end(first),
    last: end(last),
    rows: buildTableRows(points, lang),
  }
}

/** The maximum number of date labels under a column chart. */
const maxLabels = 4

/** Builds a chart with one column per period, labelled with the period's start date. */
export function buildColumnChart(title: string, points: readonly Point[], lang: Lang) {
  const days = points.map(({day}) => day)
  const every = Math.max(4, Math.ceil(points.length / maxLabels))
  // A label starts at its column's left edge, so the last columns have no room for one.
  const hasLabel = (at: number) => at === 0 || (at % every === 0 && at + every / 2 < points.length)
  const band = scaleBand(days, [0, 1000]).paddingInner(0.25).round(true)
  const y = heightScale(points)
  return {
    kind: 'columns' as const,
    title,
    axisY,
    width: band.bandwidth() / 10,
    columns: points.map(({day, count}, at) => ({
      x: (band(day) ?? 0) / 10,
      middle: ((band(day) ?? 0) + band.bandwidth() / 2) / 10,
      y: y(count),
      height: axisY - y(count),
      value: count > 0 ? formatNumber(count) : null,
      label: hasLabel(at) ? formatDay(day, lang, 'short').replace(/ \d+$/, '') : null,
    })),
    rows: buildTableRows(points, lang),
  }
}

type Moment = {day: Day; label: string}

/** Builds a timeline from a start date to a due date, with markers for events and for today. */
export function buildTimelineChart(
  title: string,
  moments: Record<'from' | 'now' | 'due', Moment>,
  events: Moment[],
  lang: Lang,
) {
  const {from, now, due} = moments
  const isLate = due.day < now.day
  const x = dayScale(from.day, isLate ? now.day : due.day)
  const placed = ({day, label}: Moment) => ({x: x(day), label, value: formatDay(day, lang, 'short')})
  return {
    kind: 'timeline' as const,
    title,
    isLate,
    from: placed(from),
    now: placed(now),
    due: placed(due),
    events: events.map(placed),
    rows: [from, ...events, now, due].map(placed).sort((one, other) => one.x - other.x),
  }
}
