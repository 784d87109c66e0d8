import {fiscalYearOf} from '#thai'
import type {PageViewerContext} from '#web'
import {engagementsPath} from '../../fieldwork/engagement/engagement.ts'
import {fieldworkTabs} from '../../fieldwork/engagement/work-tabs.ts'
import {planPath} from '../plan/annual-audit-plan.ts'
import {buildFiscalYearTabs} from '../universe/universe.page.ts'
import {minutesToPersonDays, type QuarterWorkTotals, workingHoursPerDay} from './quarters.ts'
import {schedulePath, scheduleYearPath} from './slot.ts'

export type QuarterlyProgressPageData = {
  year: number
  years: readonly number[]
  planId: string | null
  quarters: readonly QuarterWorkTotals[]
}

/** Planned and actual work by quarter, as a table and as bars. */
export function quarterlyProgressPage(
  {year, years, planId, quarters}: QuarterlyProgressPageData,
  {ability, today, t}: PageViewerContext,
) {
  const title = t('schedule.comparison.title')
  const total = quarters.reduce(
    (sum, each) => ({
      plannedItems: sum.plannedItems + each.plannedItems,
      plannedDays: sum.plannedDays + each.plannedDays,
      started: sum.started + each.started,
      finished: sum.finished + each.finished,
      minutes: sum.minutes + each.minutes,
    }),
    {plannedItems: 0, plannedDays: 0, started: 0, finished: 0, minutes: 0},
  )
  const row = (label: string, {minutes, ...each}: typeof total) => ({
    label,
    ...each,
    hours: Math.round(minutes / 6) / 10,
    days: minutesToPersonDays(minutes),
  })
  const known = [...new Set([fiscalYearOf(today), ...years])].sort((a, b) => b - a)
  return {
    title,
    lead: t('schedule.comparison.lead', {year}),
    ...fieldworkTabs('schedule', ability, t),
    crumbs: [
      {label: t('schedule.title'), href: scheduleYearPath(year)},
      {label: title, href: null},
    ],
    years: buildFiscalYearTabs(`${schedulePath}/comparison`, year, known),
    items: quarters.map((each) => row(t('schedule.comparison.quarter', {quarter: each.quarter}), each)),
    sum: row(t('schedule.comparison.sum'), total),
    next: null,
    total: quarters.length,
    chart: buildQuarterChart(quarters, t),
    note: t('schedule.comparison.note', {hours: workingHoursPerDay}),
    plan: planId === null ? null : planPath(planId),
    engagements: `${engagementsPath}?year=${year}`,
    schedule: scheduleYearPath(year),
  }
}

const width = 640
const barHeight = 16
const gap = 24
const labelWidth = 96
const valueWidth = 64

/** Two bars for each quarter: person-days planned and worked. */
function buildQuarterChart(quarters: readonly QuarterWorkTotals[], t: PageViewerContext['t']) {
  const pairs = quarters.map(({quarter, plannedDays, minutes}) => ({
    label: t('schedule.comparison.quarter', {quarter}),
    values: [plannedDays, minutesToPersonDays(minutes)] as const,
  }))
  const maxValue = Math.max(1, ...pairs.flatMap(({values}) => values))
  const lengthOf = (value: number) => Math.round(((width - labelWidth - valueWidth) * value) / maxValue)
  const step = barHeight * 2 + gap
  return {
    title: t('schedule.comparison.chart'),
    box: `0 0 ${width} ${step * pairs.length}`,
    pairs: pairs.map(({label, values}, at) => ({
      label,
      y: at * step + barHeight + 5,
      bars: values.map((value, which) => ({
        kind: which === 0 ? 'planned' : 'worked',
        x: labelWidth,
        y: at * step + which * barHeight,
        width: lengthOf(value),
        height: barHeight - 2,
        textX: labelWidth + lengthOf(value) + 6,
        textY: at * step + which * barHeight + barHeight - 4,
        value: String(value),
      })),
    })),
  }
}
