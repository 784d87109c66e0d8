import type {Ability, Deps, Module, Translate} from '#core'
import {buildNoDataCard, buildOverviewCard, type OverviewCard} from '#services/briefing'
import {addDays, type Day, formatNumber} from '#thai'
import {type PageViewerContext, withQuery} from '#web'
import {buildBarChart, buildColumnChart, buildTrendChart} from '#web/charts'
import {compliancePaths} from './addresses.ts'
import {countBreachesByCheckDate, countBreachesByDateRange} from './cards.store.ts'
import {loadCheckState} from './check.store.ts'
import {listAsOfCheckDates} from './day-result.store.ts'
import {countForecastByWeek, listVisibleForecast} from './forecast/forecast.page.ts'
import {defaultForecastDays} from './forecast/forecast.ts'
import {sumBreachesOnce} from './result.ts'
import {sumResultCounts} from './result-counts.store.ts'
import {outcomeFilterParams} from './result-list.ts'
import {buildResultViewContext} from './result-view.ts'
import {canSeeAnyResults, listRepeatingRuleIds} from './rule-subject.ts'
import {
  countVisibleUrgentResults,
  type LinkedResultCounts,
  openOnlyFilter,
  subtractRepeatedRounds,
} from './urgent-counts.store.ts'
import {buildRecordLookupCondition} from './visible-results.store.ts'

const weeksBack = 13

const total = (rows: readonly {count: number}[]) => rows.reduce((sum, {count}) => sum + count, 0)

export const complianceOverviewCards: NonNullable<Module['overview']> = async (deps, reader) =>
  canSeeAnyResults(deps.modules, reader.ability) ? loadComplianceResultCards(deps, reader) : []

export async function loadComplianceResultCards(
  deps: Deps,
  {ability, today, lang, t}: PageViewerContext,
): Promise<OverviewCard[]> {
  const {db} = deps
  const breaches = {
    id: 'breaches',
    title: t('overview.breaches.title'),
    href: withQuery(compliancePaths.results, outcomeFilterParams('breached')),
  }
  const {asOf, firstOn, forecastUntil} = await loadCheckState(db)
  if (asOf === null) return [buildNoDataCard(breaches, t('compliance.overview.never'), t)]
  const until = addDays(today, defaultForecastDays)
  const coming =
    until <= (forecastUntil ?? '')
      ? countForecastByWeek(
          await listVisibleForecast(deps, buildResultViewContext(deps, ability, lang), today, until),
          today,
          until,
        )
      : null
  const all = await countVisibleUrgentResults(db, deps, ability, {outcomes: ['breached', 'due'], progress: 'open'})
  const {counts, filter} = await subtractRepeatedRounds(
    db,
    deps,
    ability,
    {counts: all, filter: openOnlyFilter},
    'open',
  )
  const past = await countPastBreaches(deps, ability, firstOn ?? asOf, asOf)
  const breached = sumResultCounts(counts, {outcome: 'breached', missed: 'no'})
  const chart = buildTrendChart(t('overview.breaches.chart'), [...past, {day: asOf, count: breached}], lang)
  return [
    buildOverviewCard({
      ...breaches,
      href: withQuery(compliancePaths.results, [...outcomeFilterParams('breached'), ...filter]),
      figure: formatNumber(breached),
      unit: t('overview.breaches.unit'),
      isBreach: breached > 0,
      chart,
      note: {label: t(chart ? 'overview.breaches.chart' : 'overview.breaches.noTrend'), href: null},
    }),
    buildOverviewCard({
      id: 'due',
      title: t('overview.due.title'),
      href: withQuery(compliancePaths.results, outcomeFilterParams('due')),
      figure: formatNumber(sumResultCounts(counts, {outcome: 'due'})),
      unit: t('overview.due.unit'),
      chart: coming && buildColumnChart(t('forecast.chart'), coming, lang),
      note: {
        label: coming ? t('forecast.note', {total: total(coming), days: defaultForecastDays}) : t('forecast.title'),
        href: compliancePaths.forecast,
      },
    }),
  ]
}

/**
 * Returns the number of unresolved breaches on past dates, for the trend chart. There is one point per week since
 * results were first stored (`firstOn`). An earlier date gets a point only if a separate check was run for it. No count
 * is estimated.
 */
async function countPastBreaches(deps: Deps, ability: Ability, firstOn: Day, asOf: Day) {
  const {db} = deps
  const from = addDays(asOf, -7 * weeksBack)
  const checked = (await listAsOfCheckDates(db)).filter(({day}) => from <= day && day < firstOn)
  const repeatingRules = listRepeatingRuleIds(deps.modules)
  const ofDays =
    checked.length > 0
      ? await countBreachesByCheckDate(db, buildRecordLookupCondition(db, deps, ability), repeatingRules, from, firstOn)
      : []
  const spans = await countBreachesByDateRange(db, deps, ability, from, 'open')
  const weekly = Array.from({length: weeksBack}, (_, at) => addDays(from, 7 * at))
  const earlierDays = [firstOn, ...weekly.filter((day) => day > firstOn)].filter((day) => from <= day && day < asOf)
  const openOn = (day: Day) => spans.filter((it) => it.asOf <= day && (it.endedOn === null || day < it.endedOn))
  return [
    ...checked.map(({day}) => ({day, count: sumBreachesOnce(ofDays.filter((row) => row.day === day))})),
    ...earlierDays.map((day) => ({day, count: sumBreachesOnce(openOn(day))})),
  ]
}

type OutcomeCount = {name: string; label: string; count: number; href: string | null}

export const buildOutcomeCountsCard = (
  outcomes: readonly OutcomeCount[],
  filter: LinkedResultCounts['filter'],
  t: Translate,
): OverviewCard =>
  buildOverviewCard({
    id: 'outcomes',
    title: t('overview.outcomes.title'),
    href: withQuery(compliancePaths.results, filter),
    figure: formatNumber(total(outcomes)),
    unit: t('overview.outcomes.unit'),
    chart: buildBarChart(
      t('overview.outcomes.title'),
      outcomes.map(({name, label, count, href}) => ({
        label,
        count,
        ...(href && {href}),
        shade: name === 'breached' ? 'late' : 'mid',
      })),
      t,
    ),
  })
