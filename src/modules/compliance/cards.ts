import {cached, type Deps, type Module, type SqlCondition, type Translate} from '#core'
import {type Card, card, unrecordedCard} from '#services/briefing'
import {addDays, type Day, formatNumber} from '#thai'
import {type PageReader, withQuery} from '#web'
import {bars, columns, trend} from '#web/charts'
import {paths} from './addresses.ts'
import {breachesOfDays, breachSpans} from './cards.store.ts'
import {checkState} from './check.store.ts'
import {checkedDays} from './day-result.store.ts'
import {byWeek, knownForecast} from './forecast/forecast.page.ts'
import {usualDays} from './forecast/forecast.ts'
import {readingOf} from './reading.ts'
import {countOf, knownCounts} from './result-counts.store.ts'
import {filterOf} from './result-list.ts'
import {mayKnowResults} from './rule-subject.ts'
import {visibleCurrentResults, visibleResults} from './visible-results.store.ts'

const weeksBack = 13

const total = (rows: readonly {count: number | string}[]) => rows.reduce((sum, {count}) => sum + Number(count), 0)

export const overview: NonNullable<Module['overview']> = async (deps, reader) =>
  mayKnowResults(deps.modules, reader.ability) ? resultCards(deps, reader) : []

export async function resultCards(deps: Deps, {ability, today, lang, t}: PageReader): Promise<Card[]> {
  const {db} = deps
  const breaches = {
    id: 'breaches',
    title: t('overview.breaches.title'),
    href: withQuery(paths.results, filterOf('breached')),
  }
  const {asOf, firstOn, forecastUntil} = await checkState(db)
  if (asOf === null) return [unrecordedCard(breaches, t('compliance.overview.never'), t)]
  const until = addDays(today, usualDays)
  const coming =
    until <= (forecastUntil ?? '')
      ? byWeek(await knownForecast(deps, readingOf(deps, ability, lang), today, until), today, until)
      : null
  const current = await visibleCurrentResults(db, deps, ability)
  const counts = await knownCounts(db, deps, ability)
  const past = await pastBreaches(db, visibleResults(db, deps, ability), current, firstOn ?? asOf, asOf)
  const breached = countOf(counts, {outcome: 'breached', missed: 'no'})
  const chart = trend(t('overview.breaches.chart'), [...past, {day: asOf, count: breached}], lang)
  return [
    card({
      ...breaches,
      figure: formatNumber(breached),
      unit: t('overview.breaches.unit'),
      isBreach: breached > 0,
      chart,
      note: {label: t(chart ? 'overview.breaches.chart' : 'overview.breaches.noTrend'), href: null},
    }),
    card({
      id: 'due',
      title: t('overview.due.title'),
      href: withQuery(paths.results, filterOf('due')),
      figure: formatNumber(countOf(counts, {outcome: 'due'})),
      unit: t('overview.due.unit'),
      chart: coming && columns(t('forecast.chart'), coming, lang),
      note: {
        label: coming ? t('forecast.note', {total: total(coming), days: usualDays}) : t('forecast.title'),
        href: paths.forecast,
      },
    }),
  ]
}

/**
 * Returns the breach counts for the trend chart: one date a week since results were first stored, and before that only
 * the dates that were checked separately. No count is estimated.
 */
const pastBreaches = cached(async (db, visible: SqlCondition, current: SqlCondition, firstOn: Day, asOf: Day) => {
  const from = addDays(asOf, -7 * weeksBack)
  const checked = (await checkedDays(db)).filter(({day}) => from <= day && day < firstOn)
  const ofDays = checked.length > 0 ? await breachesOfDays(db, visible, from, firstOn) : []
  const spans = await breachSpans(db, visible, from, current)
  const weekly = Array.from({length: weeksBack}, (_, at) => addDays(from, 7 * at))
  const earlierDays = [firstOn, ...weekly.filter((day) => day > firstOn)].filter((day) => from <= day && day < asOf)
  const standingOn = (day: Day) => spans.filter((it) => it.asOf <= day && (it.endedOn === null || day < it.endedOn))
  return [
    ...checked.map(({day}) => ({day, count: total(ofDays.filter((row) => row.day === day))})),
    ...earlierDays.map((day) => ({day, count: total(standingOn(day))})),
  ]
})

type OutcomeCount = {name: string; label: string; count: number; href: string | null}

export const outcomesCard = (outcomes: readonly OutcomeCount[], t: Translate): Card =>
  card({
    id: 'outcomes',
    title: t('overview.outcomes.title'),
    href: paths.results,
    figure: formatNumber(total(outcomes)),
    unit: t('overview.outcomes.unit'),
    chart: bars(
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
