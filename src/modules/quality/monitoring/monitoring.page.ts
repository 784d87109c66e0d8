import type {Translate} from '#core'
import {findingAgeBand, findingAgeBands, qualityEvidenceLinkBuilders} from '#modules/audit'
import {type Day, daysBetween} from '#thai'
import type {PageViewerContext} from '#web'
import {qualityPath, qualityTabs} from '../quality-tabs.ts'
import {buildConformanceRecordLinks} from '../readiness/collected-records.page.ts'
import type {ConformanceCheckInput, ConformanceCheckResult} from '../readiness/collector.ts'
import {
  type MonitoringMeasure,
  monitoringMeasureNames,
  monitoringMeasures,
  monitoringPath,
  quarterPath,
  trainingMinutesByAuditor,
} from './monitoring.ts'
import type {Quarter} from './quarter.ts'

export type MonitoredQuarter = {quarter: Quarter; grounds: ConformanceCheckInput}

/** Builds the page `/audit/quality/monitoring`, with the earliest quarter first. */
export function monitoringPage(read: readonly MonitoredQuarter[], {ability, t, today}: PageViewerContext) {
  const latest = read.at(-1)
  return {
    title: t('monitoring.title'),
    lead: `${t('monitoring.lead', {day: today})} ${t('monitoring.scope')}`,
    ...qualityTabs('monitoring', ability, t),
    charts: [
      ...monitoringMeasureNames.map((measure) => ({
        id: measure,
        title: t(`monitoring.chart.${measure}`),
        key: {done: t(`monitoring.done.${measure}`), rest: t(`monitoring.rest.${measure}`)},
        columns: buildChartColumns(measure, read, t, ({grounds}) => {
          const {shows, against} = monitoringMeasures[measure](grounds)
          const done = shows.length
          const all = shows.length + against.length
          return {done, all, value: all === 0 ? null : t('monitoring.share', {count: done, of: all})}
        }),
      })),
      {
        id: 'training',
        title: t('monitoring.chart.training'),
        key: null,
        columns: buildChartColumns('training', read, t, ({quarter, grounds}) => {
          const minutes = trainingMinutesByAuditor(grounds, quarter).reduce((sum, each) => sum + each.minutes, 0)
          return {done: minutes, all: minutes, value: minutes === 0 ? null : formatHours(minutes)}
        }),
      },
    ],
    age: latest ? {rows: ageBars(latest.grounds, today, t), href: `${quarterPath(latest.quarter)}#implemented`} : null,
  }
}

const formatHours = (minutes: number): string => String(Math.round(minutes / 6) / 10)

const quarterName = ({quarter, fiscalYear: year}: Quarter, t: Translate) => t('monitoring.quarter', {quarter, year})

type Amount = {done: number; all: number; value: string | null}

/** Builds one chart column for each quarter. Heights are percentages of the tallest column. */
function buildChartColumns(
  id: string,
  read: readonly MonitoredQuarter[],
  t: Translate,
  amountOf: (of: MonitoredQuarter) => Amount,
) {
  const amounts = read.map(amountOf)
  const maxValue = Math.max(1, ...amounts.map(({all}) => all))
  const height = (amount: number) => String(Math.round((amount * 100) / maxValue))
  return read.map(({quarter}, at) => {
    const {done, all, value} = amounts[at] ?? {done: 0, all: 0, value: null}
    const begins = at === 0 || quarter.quarter === 1
    return {
      href: `${quarterPath(quarter)}#${id}`,
      name: quarterName(quarter, t),
      quarter: String(quarter.quarter),
      year: begins ? String(quarter.fiscalYear) : null,
      value,
      all: height(all),
      done: height(done),
    }
  })
}

/** Open findings by age. Widths are relative to the longest bar. */
function ageBars({conduct: {open}}: ConformanceCheckInput, today: Day, t: Translate) {
  const aged = Map.groupBy(open, ({issuedOn}) => findingAgeBand(daysBetween(issuedOn ?? today, today)))
  const counts = findingAgeBands.map((age) => ({age, count: aged.get(age)?.length ?? 0}))
  const maxValue = Math.max(1, ...counts.map(({count}) => count))
  return counts.map(({age, count}) => ({
    label: t(`annualReport.age.${age}`),
    href: null,
    value: t('monitoring.findings', {count}),
    width: String(Math.round((count * 100) / maxValue)),
  }))
}

/**
 * Builds the page `/audit/quality/monitoring/:quarter`, which lists the records behind one quarter's figures. `others`
 * are the quarters shown in the charts.
 */
export function quarterPage({quarter, grounds}: MonitoredQuarter, others: readonly Quarter[], {t}: PageViewerContext) {
  const name = quarterName(quarter, t)
  const trained = trainingMinutesByAuditor(grounds, quarter)
  const minutes = trained.reduce((sum, each) => sum + each.minutes, 0)
  return {
    title: t('monitoring.ofQuarter', {quarter: name}),
    lead: `${t('monitoring.days', {from: grounds.conduct.from, to: grounds.conduct.day})} · ${t('monitoring.scope')}`,
    crumbs: [
      {label: t('quality.nav'), href: qualityPath},
      {label: t('monitoring.title'), href: monitoringPath},
      {label: name, href: null},
    ],
    quarters: others.map((other) => ({
      label: t('monitoring.short', {quarter: other.quarter, year: other.fiscalYear}),
      href: quarterPath(other),
      current: other.from === quarter.from,
    })),
    measures: monitoringMeasureNames.map((measure) => measurePage(measure, grounds, t)),
    training: {
      value: minutes === 0 ? t('monitoring.none') : t('monitoring.hours', {hours: formatHours(minutes)}),
      people: trained.map((each) => ({
        ...qualityEvidenceLinkBuilders.auditor(each, t),
        note: t('monitoring.hours', {hours: formatHours(each.minutes)}),
      })),
    },
  }
}

function measurePage(measure: MonitoringMeasure, grounds: ConformanceCheckInput, t: Translate) {
  const sight = monitoringMeasures[measure](grounds)
  const {shows, against} = sight
  const of = shows.length + against.length
  const noteOf = measure === 'implemented' ? describeFindingAge(grounds, t) : undefined
  return {
    id: measure,
    title: t(`monitoring.chart.${measure}`),
    value: of === 0 ? t('monitoring.none') : t('monitoring.of', {count: shows.length, of}),
    groups: [
      {
        name: t(`monitoring.rest.${measure}`),
        tone: 'attention',
        ...buildConformanceRecordLinks(sight, against, t, noteOf),
      },
      {name: t(`monitoring.done.${measure}`), tone: 'good', ...buildConformanceRecordLinks(sight, shows, t, noteOf)},
    ].filter(({items}) => items.length > 0),
  }
}

/** Creates a function that describes, in days, how long a finding has been open or how long it took to close. */
const describeFindingAge =
  ({conduct: {day}}: ConformanceCheckInput, t: Translate) =>
  (row: ConformanceCheckResult['shows'][number]): string | null => {
    const {issuedOn, endedOn} = row as ConformanceCheckInput['conduct']['open'][number]
    if (issuedOn === null) return null
    return t(endedOn === null ? 'monitoring.openFor' : 'monitoring.took', {days: daysBetween(issuedOn, endedOn ?? day)})
  }
