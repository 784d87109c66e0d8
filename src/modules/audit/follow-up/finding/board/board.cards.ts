import type {Reader, Translate} from '#core'
import {buildNoDataCardIfModuleUnused, buildOverviewCard, type OverviewCard} from '#services/briefing'
import {formatNumber} from '#thai'
import type {PageViewerContext} from '#web'
import {buildBarChart} from '#web/charts'
import type {Agency} from '../../../agencies.ts'
import {earliestAuditDatesSource} from '../../../records-begin.store.ts'
import {countOpenFindingsByAge, type FindingCounts} from './board.counts.store.ts'
import {findingsBoardPath} from './board.ts'

const overdue: [string, string] = ['what', 'overdue']

export async function findingsCard(
  db: Reader,
  units: readonly string[],
  reader: PageViewerContext,
): Promise<OverviewCard> {
  const {today, t} = reader
  const heading = {id: 'findings', title: t('overview.findings.title'), href: findingsBoardPath([['order', 'age']])}
  const ages = await countOpenFindingsByAge(db, units, today)
  const open = ages.reduce((sum, {count}) => sum + count, 0)
  const late = ages.reduce((sum, {late}) => sum + late, 0)
  const unrecorded = open === 0 && (await buildNoDataCardIfModuleUnused(db, earliestAuditDatesSource, heading, reader))
  if (unrecorded) return unrecorded
  const rows = ages.map(({months, ...counts}) => ({label: t(`overview.findings.over.${months}`), ...counts}))
  return buildOverviewCard({
    ...heading,
    figure: formatNumber(open),
    unit: t('overview.findings.unit'),
    late: late > 0 ? {label: t('chart.late', {count: late}), href: findingsBoardPath([overdue])} : null,
    chart: buildBarChart(heading.title, rows, t),
  })
}

const maxAgencies = 4

/** Builds the overview card of the agencies with the most overdue findings. Returns no card if nothing is overdue. */
export function buildOverdueAgenciesCards(
  counts: FindingCounts,
  agencies: ReadonlyMap<string, Agency>,
  t: Translate,
): OverviewCard[] {
  if (counts.overdue === 0) return []
  const title = t('overview.lateFindings.title')
  const rows = counts.overdueOf.slice(0, maxAgencies).map(({agencyId, count}) => ({
    label: agencies.get(agencyId)?.name ?? '',
    href: findingsBoardPath([overdue, ['agency', agencyId]]),
    count,
    late: count,
  }))
  const unit = t('overview.lateFindings.unit', {count: counts.overdueOf.length})
  const figure = formatNumber(counts.overdue)
  return [
    buildOverviewCard({
      id: 'late-findings',
      title,
      href: findingsBoardPath([overdue]),
      figure,
      unit,
      chart: buildBarChart(title, rows, t),
    }),
  ]
}
