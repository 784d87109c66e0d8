// The records behind one quarter's columns.

import type {Translate} from '#core'
import {recordLinks} from '#modules/audit'
import {daysBetween} from '#thai'
import type {PageReader} from '#web'
import {qualityPath} from '../quality-tabs.ts'
import type {Grounds, Sight} from '../readiness/collector.ts'
import {linksTo} from '../readiness/sight.page.ts'
import {hoursOf, nameOf, type QuarterRead} from './monitoring.page.ts'
import {type Measure, measureNames, measures, monitoringPath, quarterPath, trainingIn} from './monitoring.ts'
import type {Quarter} from './quarter.ts'

/** `/audit/quality/monitoring/:quarter`; `others` are the quarters shown in the charts. */
export function quarterPage({quarter, grounds}: QuarterRead, others: readonly Quarter[], {t}: PageReader) {
  const name = nameOf(quarter, t)
  const trained = trainingIn(grounds, quarter)
  const minutes = trained.reduce((sum, each) => sum + each.minutes, 0)
  return {
    title: t('monitoring.ofQuarter', {quarter: name}),
    lead: t('monitoring.days', {from: grounds.conduct.from, to: grounds.conduct.day}),
    crumbs: [
      {label: t('quality.nav'), href: qualityPath},
      {label: t('quality.tab.monitoring'), href: monitoringPath},
      {label: name, href: null},
    ],
    quarters: others.map((other) => ({
      label: t('monitoring.short', {quarter: other.quarter, year: other.fiscalYear}),
      href: quarterPath(other),
      current: other.from === quarter.from,
    })),
    measures: measureNames.map((measure) => measurePage(measure, grounds, t)),
    training: {
      value: minutes === 0 ? t('monitoring.none') : t('monitoring.hours', {hours: hoursOf(minutes)}),
      people: trained.map((each) => ({
        ...recordLinks.auditor(each, t),
        note: t('monitoring.hours', {hours: hoursOf(each.minutes)}),
      })),
    },
  }
}

function measurePage(measure: Measure, grounds: Grounds, t: Translate) {
  const sight = measures[measure](grounds)
  const {shows, against} = sight
  const of = shows.length + against.length
  const noteOf = measure === 'implemented' ? ageIn(grounds, t) : undefined
  return {
    id: measure,
    title: t(`monitoring.chart.${measure}`),
    value: of === 0 ? t('monitoring.none') : t('monitoring.of', {count: shows.length, of}),
    groups: [
      {name: t(`monitoring.rest.${measure}`), tone: 'attention', ...linksTo(sight, against, t, noteOf)},
      {name: t(`monitoring.done.${measure}`), tone: 'good', ...linksTo(sight, shows, t, noteOf)},
    ].filter(({items}) => items.length > 0),
  }
}

/** How long each finding has been open, or took to be closed. */
const ageIn =
  ({conduct: {day}}: Grounds, t: Translate) =>
  (row: Sight['shows'][number]): string | null => {
    const {issuedOn, endedOn} = row as Grounds['conduct']['open'][number]
    if (issuedOn === null) return null
    return t(endedOn === null ? 'monitoring.openFor' : 'monitoring.took', {days: daysBetween(issuedOn, endedOn ?? day)})
  }
