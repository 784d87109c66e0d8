// The columns of the chart of scores, in whole units of its own grid.
import type {Band} from '../../round/scheme.ts'
import {columnsOf, columnWidth, type ScoreCount} from './spread.ts'

const width = 640
const top = 28
const floor = 168
const height = 196

/** `band`: the index of the announced band a column lies in, from the highest. */
export function spreadChart(counts: readonly Pick<ScoreCount, 'from' | 'count'>[], bands: readonly Band[]) {
  const columns = columnsOf(counts)
  const [first] = columns
  if (!first) return null
  const most = Math.max(...columns.map(({count}) => count))
  const step = width / columns.length
  const xOf = (score: number) => Math.round(((score - first.from) / columnWidth) * step)
  const end = first.from + columns.length * columnWidth
  const within = bands.filter(({from}) => from > first.from && from < end)
  return {
    box: `0 0 ${width} ${height}`,
    columns: columns.map(({from, count}) => {
      const tall = Math.round((count / most) * (floor - top))
      const x = xOf(from)
      return {
        x: x + 1,
        y: floor - tall,
        width: Math.max(1, xOf(from + columnWidth) - x - 2),
        height: tall,
        band: Math.max(
          0,
          bands.findIndex((band) => from >= band.from),
        ),
      }
    }),
    marks: within.map(({grade, from}) => ({x: xOf(from), textX: xOf(from) + 4, label: grade, score: from / 100})),
    floor,
    top: 4,
    scoreY: height - 8,
    labelY: 18,
    numbers: columns.map(({from, count}) => ({from: from / 100, to: (from + columnWidth) / 100, count})),
  }
}
