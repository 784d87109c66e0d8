import type {Deps, Translate} from '#core'
import {buildNoDataCardIfModuleUnused, buildOverviewCard, type OverviewCard} from '#services/briefing'
import {addMonths, formatNumber} from '#thai'
import type {PageViewerContext} from '#web'
import {buildBarChart} from '#web/charts'
import type {Agency} from '../../../agencies.ts'
import {earliestAuditDatesSource} from '../../../records-begin.store.ts'
import {countOverdueTorts} from '../../tort/tort.tasks.ts'
import {tortsPath} from '../../tort/tort.ts'
import {isFindingInFollowUp} from '../follow-up/follow-up.ts'
import {listUnfinishedFindings, type UnfinishedFinding} from '../step/step.store.ts'
import {listOverdueFindingSteps} from '../step/step.tasks.ts'
import type {FindingStepKind} from '../step/step.ts'
import type {FindingCounts} from './board.counts.store.ts'
import {findingsBoardPath} from './board.ts'

const overdue: [string, string] = ['what', 'overdue']

/** The age bands of open findings, in months. A finding belongs to the first band whose age it exceeds. */
const ageBands = [12, 6, 3, 0]

/** Builds the card of open findings by age. Below the figure are the overdue replies to other bodies and tort cases. */
export async function findingsCard(
  deps: Deps,
  units: readonly string[],
  reader: PageViewerContext,
): Promise<OverviewCard> {
  const {ability, today, t} = reader
  const heading = {id: 'findings', title: t('overview.findings.title'), href: findingsBoardPath([['order', 'age']])}
  const [unfinished, steps, torts] = await Promise.all([
    listUnfinishedFindings(deps.db),
    listOverdueFindingSteps(deps, ability),
    countOverdueTorts(deps, ability),
  ])
  const open = unfinished.filter((row) => isFindingInFollowUp(row) && units.includes(row.unitId))
  const lateFindings = (kind: FindingStepKind) =>
    steps.flatMap(({finding, ...step}) => (step.kind === kind && units.includes(finding.unitId) ? finding : []))
  const late = lateFindings('action')
  const unrecorded =
    open.length === 0 && (await buildNoDataCardIfModuleUnused(deps.db, earliestAuditDatesSource, heading, reader))
  if (unrecorded) return unrecorded
  const limits = ageBands.map((months) => addMonths(today, -months))
  const bandOf = ({issuedOn}: UnfinishedFinding) =>
    ageBands.find((_, at) => (issuedOn ?? today) < (limits[at] ?? '')) ?? 0
  const bars = ageBands.map((months) => ({
    label: t(`overview.findings.over.${months}`),
    count: open.filter((row) => bandOf(row) === months).length,
    late: late.filter((row) => bandOf(row) === months).length,
  }))
  const lateRow = (label: string, count: number, href: string) =>
    count > 0 ? [{label: t(label), note: t('chart.late', {count}), href, isLate: true}] : []
  return buildOverviewCard({
    ...heading,
    figure: formatNumber(open.length),
    unit: t('overview.findings.unit'),
    late: late.length > 0 ? {label: t('chart.late', {count: late.length}), href: findingsBoardPath([overdue])} : null,
    rows: [
      ...lateRow('myWork.late.reply', lateFindings('reply').length, findingsBoardPath([['what', 'reply']])),
      ...lateRow('myWork.late.tort', torts, tortsPath),
    ],
    chart: buildBarChart(heading.title, bars, t),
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
