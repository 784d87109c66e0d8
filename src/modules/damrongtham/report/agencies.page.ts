// Matter counts by agency and topic. This is the only data about the centre's matters that internal audit can read.

import {type Ability, canSome, type Reader, type Translate, translator} from '#core'
import {sumCounts} from '#lib'
import {unitDirectory} from '#modules/personnel'
import {compareThaiText, type Day, fiscalYearEnd, fiscalYearOf, fiscalYearStart} from '#thai'
import {type PanelLoader, pageHead} from '#web'
import {matterSubject} from '../matter/matter.ts'
import {formatCountTable, listReportYears} from './report.page.ts'
import {countMattersByAgency} from './report.store.ts'
import {agencyStatisticsPath, type CentreReportPeriod} from './report.ts'

type Groups = Awaited<ReturnType<typeof countMattersByAgency>>

const sumTotals = (groups: Groups) => ({
  all: sumCounts(groups.map(({count}) => count)),
  open: sumCounts(groups.map(({state, count}) => (state === 'closed' ? 0 : count))),
  notSolved: sumCounts(groups.map(({outcome, count}) => (outcome === 'not-solved' ? count : 0))),
})

type NamedTotals = ReturnType<typeof sumTotals> & {name: string}

const byCountDescending = (one: NamedTotals, other: NamedTotals) =>
  other.all - one.all || compareThaiText(one.name, other.name)

/**
 * Counts the matters of a period by agency and topic. A matter referred to a subdivision of an office is counted under
 * that office.
 */
export async function loadAgencyMatterStatistics(
  db: Reader,
  ability: Ability,
  days: Pick<CentreReportPeriod, 'from' | 'until'>,
  t: Translate,
) {
  const [groups, units] = await Promise.all([countMattersByAgency(db, ability, days), unitDirectory(db, days.until)])
  return [...Map.groupBy(groups, ({agencyId}) => units.get(agencyId ?? '')?.officeId ?? '')]
    .map(([id, own]) => ({
      id,
      name: units.get(id)?.name ?? '',
      ...sumTotals(own),
      topics: [...Map.groupBy(own, ({topic}) => topic)]
        .map(([topic, some]) => ({name: topic ?? t('centreReport.noTopic'), ...sumTotals(some)}))
        .sort(byCountDescending),
    }))
    .sort(byCountDescending)
}

type Agencies = Awaited<ReturnType<typeof loadAgencyMatterStatistics>>

const columns = ['all', 'open', 'notSolved'] as const

const buildTotalsTable = (head: string, rows: readonly NamedTotals[], t: Translate) =>
  formatCountTable({
    head: [t(head), ...columns.map((name) => t(`centreReport.agencies.${name}`))],
    rows: rows.map((row) => [row.name, ...columns.map((name) => row[name])]),
  })

export function agencyStatisticsPage(agencies: Agencies, year: number, today: Day, t: Translate) {
  return {
    ...pageHead(t('centreReport.agencies.title')),
    lead: t('centreReport.agencies.lead', {year}),
    years: listReportYears(today, year).map((each) => ({
      label: String(each),
      href: `${agencyStatisticsPath}?year=${each}`,
      current: each === year,
    })),
    agencies,
    tables: agencies.map(({id, name, all, topics}) => ({
      name: `agency-${id}`,
      title: t('centreReport.agencies.one', {name, count: all}),
      ...buildTotalsTable('matter.field.topic', topics, t),
    })),
    empty: {why: t('centreReport.agencies.none'), todo: null, action: null},
  }
}

const maxAgenciesInPanel = 5

/**
 * Panels for the risk assessment pages. They show one agency's topics, or the agencies with the most matters, in the
 * assessed fiscal year and the year before. A year that has not begun shows the period of the current year.
 */
export const matterRiskPanels: PanelLoader = async ({db, clock}, {ability}, {subject, id, fiscalYear}, lang) => {
  if (!canSome(ability, 'count', matterSubject)) return []
  const t = translator(lang)
  const today = clock.today()
  const until = fiscalYear && fiscalYear < fiscalYearOf(today) ? fiscalYearEnd(fiscalYear) : today
  const from = fiscalYearStart(fiscalYearOf(until) - 1)
  const agencies = await loadAgencyMatterStatistics(db, ability, {from, until}, t)
  const ofOne = subject === 'AuditedAgency'
  const rows = ofOne
    ? (agencies.find((agency) => agency.id === id)?.topics ?? [])
    : agencies.slice(0, maxAgenciesInPanel)
  const model = {
    lead: t(`centreReport.agencies.${rows.length === 0 ? 'noneSince' : ofOne ? 'ofOne' : 'most'}`, {from, until}),
    table: rows.length === 0 ? null : buildTotalsTable(ofOne ? 'matter.field.topic' : 'matter.field.agencyId', rows, t),
    href: until === today ? agencyStatisticsPath : `${agencyStatisticsPath}?year=${fiscalYear}`,
  }
  return [{view: 'damrongtham/report/_risk', model}]
}
