import {canSome, type Module, type Reader} from '#core'
import {buildNoDataCardIfModuleUnused, buildOverviewCard} from '#services/briefing'
import {formatNumber} from '#thai'
import type {PageViewerContext} from '#web'
import {buildBarChart} from '#web/charts'
import {referralSubject} from '../link/link.ts'
import {countOverdueReferralsByAgency, overdueReferralsPath} from '../link/tasks.ts'
import {matterListPath} from '../list/list.ts'
import {matterSubject, openMatterStates} from '../matter/matter.ts'
import {centreRecordKeepingStartSource} from '../records-begin.store.ts'
import {openMatterCountsQuery} from './desk.store.ts'

const maxAgencies = 5

export const centreOverviewCards: NonNullable<Module['overview']> = async ({db}, reader) => {
  if (!canSome(reader.ability, 'know', matterSubject)) return []
  return (await buildCentreDashboardCards(db, await openMatterCountsQuery(db, reader.ability).execute(), reader)).slice(
    0,
    1,
  )
}

/**
 * Builds the centre's dashboard cards. The first counts open matters by status. A second lists the agencies whose
 * answers are overdue, if there are any.
 */
export async function buildCentreDashboardCards(
  db: Reader,
  counts: {state: string; count: number}[],
  reader: PageViewerContext,
) {
  const {ability, today, t} = reader
  const heading = {id: 'matters', title: t('overview.matters.title'), href: matterListPath({state: 'open'})}
  const unrecorded =
    counts.length === 0 && (await buildNoDataCardIfModuleUnused(db, centreRecordKeepingStartSource, heading, reader))
  if (unrecorded) return [unrecorded]
  const overdue = canSome(ability, 'read', referralSubject)
    ? await countOverdueReferralsByAgency(db, ability, today)
    : []
  const agencies = overdue.map(({agency, count}) => ({label: agency, count, late: count}))
  const late = total(agencies)
  const states = openMatterStates.map((state) => ({
    label: t(`matter.state.${state}`),
    href: matterListPath({state}),
    count: Number(counts.find((each) => each.state === state)?.count ?? 0),
  }))
  const matters = buildOverviewCard({
    ...heading,
    figure: formatNumber(total(states)),
    unit: t('overview.matters.unit'),
    late: late > 0 ? {label: t('overview.matters.late', {count: late}), href: overdueReferralsPath} : null,
    chart: buildBarChart(t('overview.matters.chart'), states, t),
  })
  if (late === 0) return [matters]
  const title = t('overview.lateAnswers.title')
  const unit = t('overview.lateAnswers.unit', {count: agencies.length})
  const chart = buildBarChart(title, agencies.slice(0, maxAgencies), t)
  return [
    matters,
    buildOverviewCard({id: 'late-answers', title, href: overdueReferralsPath, figure: formatNumber(late), unit, chart}),
  ]
}

const total = (rows: readonly {count: number}[]) => rows.reduce((sum, {count}) => sum + count, 0)
