import type {Translate} from '#core'
import {ageOf, ages} from '#modules/audit'
import {type Day, daysBetween} from '#thai'
import type {PageReader} from '#web'
import {qualityTabs} from '../quality-tabs.ts'
import type {Grounds} from '../readiness/collector.ts'
import {measureNames, measures, quarterPath, trainingIn} from './monitoring.ts'
import type {Quarter} from './quarter.ts'

export type QuarterRead = {quarter: Quarter; grounds: Grounds}

/** `/audit/quality/monitoring`, with the earliest quarter first. */
export function monitoringPage(read: readonly QuarterRead[], {ability, t, today}: PageReader) {
  const latest = read.at(-1)
  return {
    title: t('monitoring.title'),
    lead: t('monitoring.lead', {day: today}),
    ...qualityTabs('monitoring', ability, t),
    charts: [
      ...measureNames.map((measure) => ({
        id: measure,
        title: t(`monitoring.chart.${measure}`),
        key: {done: t(`monitoring.done.${measure}`), rest: t(`monitoring.rest.${measure}`)},
        columns: columnsOf(measure, read, t, ({grounds}) => {
          const {shows, against} = measures[measure](grounds)
          const done = shows.length
          const all = shows.length + against.length
          return {done, all, value: all === 0 ? null : t('monitoring.share', {count: done, of: all})}
        }),
      })),
      {
        id: 'training',
        title: t('monitoring.chart.training'),
        key: null,
        columns: columnsOf('training', read, t, ({quarter, grounds}) => {
          const minutes = trainingIn(grounds, quarter).reduce((sum, each) => sum + each.minutes, 0)
          return {done: minutes, all: minutes, value: minutes === 0 ? null : hoursOf(minutes)}
        }),
      },
    ],
    age: latest ? {rows: ageBars(latest.grounds, today, t), href: `${quarterPath(latest.quarter)}#implemented`} : null,
  }
}

export const hoursOf = (minutes: number): string => String(Math.round(minutes / 6) / 10)

export const nameOf = ({quarter, fiscalYear: year}: Quarter, t: Translate) => t('monitoring.quarter', {quarter, year})

type Amount = {done: number; all: number; value: string | null}

/** One column for each quarter. Heights are hundredths of the highest column. */
function columnsOf(id: string, read: readonly QuarterRead[], t: Translate, amountOf: (of: QuarterRead) => Amount) {
  const amounts = read.map(amountOf)
  const most = Math.max(1, ...amounts.map(({all}) => all))
  const height = (amount: number) => String(Math.round((amount * 100) / most))
  return read.map(({quarter}, at) => {
    const {done, all, value} = amounts[at] ?? {done: 0, all: 0, value: null}
    const begins = at === 0 || quarter.quarter === 1
    return {
      href: `${quarterPath(quarter)}#${id}`,
      name: nameOf(quarter, t),
      quarter: String(quarter.quarter),
      year: begins ? String(quarter.fiscalYear) : null,
      value,
      all: height(all),
      done: height(done),
    }
  })
}

/** Open findings by age. Widths are relative to the longest bar. */
function ageBars({conduct: {open}}: Grounds, today: Day, t: Translate) {
  const aged = Map.groupBy(open, ({issuedOn}) => ageOf(daysBetween(issuedOn ?? today, today)))
  const counts = ages.map((age) => ({age, count: aged.get(age)?.length ?? 0}))
  const most = Math.max(1, ...counts.map(({count}) => count))
  return counts.map(({age, count}) => ({
    label: t(`annualReport.age.${age}`),
    href: null,
    value: t('monitoring.findings', {count}),
    width: String(Math.round((count * 100) / most)),
  }))
}
