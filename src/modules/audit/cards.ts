import type {Module, Reader} from '#core'
import {buildNoDataCardIfModuleUnused, buildOverviewCard, type OverviewCard} from '#services/briefing'
import {fiscalYearOf, formatNumber} from '#thai'
import type {PageViewerContext} from '#web'
import {buildBarChart} from '#web/charts'
import {engagementsPath} from './fieldwork/engagement/engagement.ts'
import {
  countEngagementsByState,
  listCarriedOverEngagements,
  listUnopenedPlanItems,
} from './fieldwork/engagement/engagement-list.store.ts'
import {listUnfinishedEarlierAudits} from './fieldwork/engagement/still-open.ts'
import {findingsCard} from './follow-up/finding/board/board.cards.ts'
import {listInspectableAuditUnitIds} from './follow-up/finding/board/board.store.ts'
import {listOwnAuditUnits} from './own-unit.ts'
import {earliestAuditDatesSource} from './records-begin.store.ts'

export const auditOverviewCards: NonNullable<Module['overview']> = async (deps, reader) => {
  const {db} = deps
  const [unit] = await listOwnAuditUnits(db, reader.ability, 'read', 'Engagement')
  const inspected = await listInspectableAuditUnitIds(db, reader.ability)
  return Promise.all([
    ...(unit ? [engagementsCard(db, unit.id, reader)] : []),
    ...(inspected.length > 0 ? [findingsCard(deps, inspected, reader)] : []),
  ])
}

/**
 * Builds the overview card of this year's engagements. Like the engagement list, it also counts plan items that have no
 * engagement yet.
 */
async function engagementsCard(db: Reader, unitId: string, reader: PageViewerContext): Promise<OverviewCard> {
  const {ability, today, t} = reader
  const year = fiscalYearOf(today)
  const heading = {id: 'engagements', title: t('overview.engagements.title'), href: engagementsPath}
  const [counts, unopened] = await Promise.all([
    countEngagementsByState(db, ability, year),
    listUnopenedPlanItems(db, unitId, year),
  ])
  const carried = await listCarriedOverEngagements(db, ability, {year})
  // An engagement that was carried over into this year's plan may have been reported last year after all. Do not count
  // it as this year's work. The annual report uses the same rule.
  const continued = carried.filter(({reportSubmittedOn}) => fiscalYearOf(reportSubmittedOn ?? today) === year)
  const reportedBefore = carried.length - continued.length
  for (const {state} of continued) counts.push({state, count: 1})
  const among = (...states: string[]) =>
    counts.reduce((sum, {state, count}) => (states.includes(state) ? sum + Number(count) : sum), 0)
  const reported = among('final-report', 'follow-up', 'closed')
  const underWay = among('fieldwork', 'draft-report', 'response')
  const cancelled = among('cancelled')
  const stages = [
    {stage: 'reported', count: reported, shade: 'strong'},
    {stage: 'underWay', count: underWay, shade: 'mid'},
    {stage: 'prepared', count: among('planned', 'notified', 'programme-approved'), shade: 'pale'},
    {stage: 'unopened', count: unopened.length, shade: 'hollow'},
    ...(reportedBefore > 0 ? [{stage: 'reportedBefore', count: reportedBefore, shade: 'rest'} as const] : []),
    ...(cancelled > 0 ? [{stage: 'cancelled', count: cancelled, shade: 'rest'} as const] : []),
  ] as const
  const all = stages.reduce((sum, {count}) => sum + count, 0)
  const earlier = await listUnfinishedEarlierAudits(db, unitId, {year}, reader)
  const unrecorded =
    all === 0 && !earlier && (await buildNoDataCardIfModuleUnused(db, earliestAuditDatesSource, heading, reader))
  if (unrecorded) return unrecorded
  const rows = stages.map(({stage, ...bar}) => ({label: t(`overview.engagements.${stage}`), ...bar}))
  return buildOverviewCard({
    ...heading,
    figure: formatNumber(all),
    unit: t('overview.engagements.unit', {begun: reported + underWay}),
    late: earlier && {
      label: t('overview.engagements.earlier', {number: earlier.rows.length + earlier.more.length}),
      href: `${engagementsPath}#earlier`,
    },
    chart: buildBarChart(heading.title, rows, t),
  })
}
