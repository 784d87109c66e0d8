// Horizontal bar charts. Each is drawn as a table with one bar per row, so it also shows the numbers.
import type {Translate} from '#core'
import {formatNumber} from '#thai'
import {percentScale} from './percent.ts'

type Shade = 'strong' | 'mid' | 'pale' | 'hollow' | 'late' | 'rest'
type Mark = {x: number; width: number; shade: Shade}

/** The data of one bar. `late` is how many of `count` are overdue. */
type BarRow = {label: string; count: number; href?: string; late?: number; shade?: Shade}

/** Up to this total count, each item is drawn as a separate block instead of a continuous bar. */
const maxBlocks = 19

/** The chart's axis extends to at least this count, so that a count of one does not fill the whole row. */
const minScaleLength = 5

export function buildBarChart(title: string, rows: readonly BarRow[], t: Translate) {
  const counts = rows.map(({count}) => count)
  const areBlocks = counts.reduce((sum, count) => sum + count, 0) <= maxBlocks
  const x = percentScale(0, Math.max(minScaleLength, ...counts))
  // If any items are overdue, the others are drawn hollow, so that they can be told apart without colour.
  const usual = rows.some(({late}) => late) ? 'hollow' : 'mid'
  const marksOf = ({count, late = 0, shade = usual}: BarRow): Mark[] =>
    areBlocks
      ? Array.from({length: count}, (_, at) => ({x: x(at), width: x(0.86), shade: at < late ? 'late' : shade}))
      : [
          {x: 0, width: x(count), shade},
          {x: 0, width: x(late), shade: 'late'},
        ]
  return {
    kind: 'bars' as const,
    title,
    rows: rows.map((row) => ({
      label: row.label,
      href: row.href ?? null,
      value: formatNumber(row.count),
      note: row.late ? t('chart.late', {count: row.late}) : null,
      marks: marksOf(row).filter(({width}) => width > 0),
      valueAt: x(row.count),
    })),
  }
}

/**
 * The data of one gauge. `width` is a percentage, or null if there is nothing to measure, in which case `value` says
 * why.
 */
type GaugeRow = {label: string; href: string | null; value: string; width: number | null}

/** Bars that each show a share of a whole. */
export const buildGaugeChart = (title: string, rows: GaugeRow[]) => ({kind: 'gauges' as const, title, rows})
