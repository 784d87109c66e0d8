import {canSome, type Deps} from '#core'
import {forbidden} from '#lib'
import {scheduleJob} from '#services/jobs'
import {listRoutes} from '#services/lists'
import {addDays, buildNormalisedSearchText, type Day} from '#thai'
import {buildPager, type Ctx, field, formGroup, parseQueryParams, type Routes, readPageOffset, withQuery} from '#web'
import {buildColumnChart} from '#web/charts'
import {complianceCrumbs, compliancePaths} from '../addresses.ts'
import {loadCheckState} from '../check.store.ts'
import {type DayRange, readDateQueryAndBuildForm, validateDateInRange} from '../day-choice.ts'
import {loadFollowUpStatusLookup} from '../follow-up/follow-up.store.ts'
import {noUnitFilterValue} from '../result.ts'
import {describeUnnamedUnit} from '../result-list.page.ts'
import {resultsPageSize} from '../result-list.ts'
import {buildResultViewContext} from '../result-view.ts'
import {buildForecastListItem, countForecastByWeek, listVisibleForecast} from './forecast.page.ts'
import {defaultForecastDays, forecastJob, maxForecastDays} from './forecast.ts'

const forecastDateRange = (today: Day): DayRange => ({
  name: 'until',
  label: 'forecast.field.until',
  usual: addDays(today, defaultForecastDays),
  first: addDays(today, 1),
  last: addDays(today, maxForecastDays),
})

const canRunCheck = ({state}: Ctx) => canSome(state.caller.ability, 'run', 'Check')

export function forecastRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {
    path: compliancePaths.forecast,
    view: 'compliance/forecast/show',
    page: (ctx) => forecastPage(ctx, deps),
  })
  formGroup(router, deps, {messages: 'forecast'})('make', {
    postTo: compliancePaths.forecast,
    load(ctx: Ctx) {
      if (!canRunCheck(ctx)) throw forbidden()
    },
    fields: {until: field.date()},
    check: ({until}) => validateDateInRange(until, forecastDateRange(deps.clock.today())),
    run: ({db, actor: {accountId}}, _, {until}) => scheduleJob(db, {kind: forecastJob, payload: {until}, accountId}),
    redirect: (id) => `/jobs/${id}`,
    flash: null,
  })
}

const unitOf = ({unitId}: {unitId: string | null}) => unitId ?? noUnitFilterValue

async function forecastPage(ctx: Ctx, deps: Deps) {
  const reading = buildResultViewContext(deps, ctx.state.caller.ability, ctx.state.lang)
  const {t, lang} = reading
  const today = deps.clock.today()
  const {day: until, form} = readDateQueryAndBuildForm(ctx, forecastDateRange(today))
  const {unit = '', q = ''} = parseQueryParams(ctx)
  const isReady = until !== null && until <= ((await loadCheckState(deps.db)).forecastUntil ?? '')
  const known = isReady ? await listVisibleForecast(deps, reading, today, until) : []
  const marks = await loadFollowUpStatusLookup(deps.db, known, today)
  const marked = known.map((row) => ({...row, ...marks({...row, outcome: 'breached'})}))
  const sought = buildNormalisedSearchText(q)
  const rows = marked.filter(
    (row) =>
      (!unit || unitOf(row) === unit) && buildNormalisedSearchText(row.label, row.assignee ?? '').includes(sought),
  )
  const at = (more: object) => withQuery(compliancePaths.forecast, {until, unit, q, ...more})
  const from = readPageOffset(ctx)
  const next = rows.length > from + resultsPageSize ? at({from: from + resultsPageSize}) : null
  const units = [...Map.groupBy(known, unitOf)]
    .map(([id, of]) => ({
      id,
      name: of[0]?.unitName ?? describeUnnamedUnit(id, t),
      count: of.length,
      href: at({unit: id, q: null}),
    }))
    .sort((one, other) => other.count - one.count)
  const title = t('forecast.title')
  const find = t('forecast.search')
  return {
    title,
    crumbs: complianceCrumbs(title, t),
    asOf: today,
    until,
    form,
    isReady,
    sentence: isReady
      ? t(rows.length > 0 ? 'forecast.sentence' : 'forecast.none', {
          until,
          total: rows.length,
          missed: rows.filter(({missed}) => missed).length,
        })
      : t(until ? 'forecast.notMade' : 'forecast.lead', {until: until ?? ''}),
    mayMake: until !== null && !isReady && canRunCheck(ctx),
    chart:
      until && rows.length > 0
        ? buildColumnChart(t('forecast.chart'), countForecastByWeek(rows, today, until), lang)
        : null,
    units,
    search: {
      action: compliancePaths.forecast,
      q,
      label: find,
      placeholder: find,
      keep: Object.entries({until, unit}).flatMap(([name, value]) => (value ? {name, value} : [])),
    },
    chips: units.filter(({id}) => id === unit).map(({name}) => ({label: name, href: at({unit: null})})),
    clear: at({unit: null, q: null}),
    items: rows
      .slice(from, from + resultsPageSize)
      .map((row) => ({...buildForecastListItem(reading, row), assignee: row.assignee})),
    total: isReady ? rows.length : null,
    next,
    pager: buildPager(from > 0 ? at({}) : null, next),
  }
}
