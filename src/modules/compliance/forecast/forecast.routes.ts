import {canSome, type Deps} from '#core'
import {forbidden} from '#lib'
import {planJob} from '#services/jobs'
import {listRoutes} from '#services/lists'
import {addDays, type Day, searchText} from '#thai'
import {type Ctx, field, formGroup, pagerOf, queryOf, type Routes, rowsBefore, withQuery} from '#web'
import {columns} from '#web/charts'
import {crumbsTo, paths} from '../addresses.ts'
import {checkState} from '../check.store.ts'
import {type DayRange, dayChoice, dayProblems} from '../day-choice.ts'
import {marksOf} from '../follow-up/follow-up.store.ts'
import {readingOf} from '../reading.ts'
import {pageSize} from '../result-list.ts'
import {byWeek, forecastItem, knownForecast} from './forecast.page.ts'
import {forecastJob, mostDays, usualDays} from './forecast.ts'

const rangeOn = (today: Day): DayRange => ({
  name: 'until',
  label: 'forecast.field.until',
  usual: addDays(today, usualDays),
  first: addDays(today, 1),
  last: addDays(today, mostDays),
})

const mayRun = ({state}: Ctx) => canSome(state.caller.ability, 'run', 'Check')

export function forecastRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {
    path: paths.forecast,
    view: 'compliance/forecast/show',
    page: (ctx) => forecastPage(ctx, deps),
  })
  formGroup(router, deps, {messages: 'forecast'})('make', {
    postTo: paths.forecast,
    load(ctx: Ctx) {
      if (!mayRun(ctx)) throw forbidden()
    },
    fields: {until: field.date()},
    check: ({until}) => dayProblems(until, rangeOn(deps.clock.today())),
    run: ({db, actor: {accountId}}, _, {until}) => planJob(db, {kind: forecastJob, payload: {until}, accountId}),
    redirect: (id) => `/jobs/${id}`,
    flash: null,
  })
}

async function forecastPage(ctx: Ctx, deps: Deps) {
  const reading = readingOf(deps, ctx.state.caller.ability, ctx.state.lang)
  const {t, lang} = reading
  const today = deps.clock.today()
  const {day: until, form} = dayChoice(ctx, rangeOn(today))
  const {unit = '', q = ''} = queryOf(ctx)
  const isReady = until !== null && until <= ((await checkState(deps.db)).forecastUntil ?? '')
  const known = isReady ? await knownForecast(deps, reading, today, until) : []
  const marks = await marksOf(deps.db, known, today)
  const marked = known.map((row) => ({...row, ...marks({...row, outcome: 'breached'})}))
  const sought = searchText(q)
  const rows = marked.filter(
    (row) => (!unit || row.unitId === unit) && searchText(row.label, row.assignee ?? '').includes(sought),
  )
  const at = (more: object) => withQuery(paths.forecast, {until, unit, q, ...more})
  const from = rowsBefore(ctx)
  const next = rows.length > from + pageSize ? at({from: from + pageSize}) : null
  const units = [...Map.groupBy(known, ({unitId}) => unitId)]
    .flatMap(([id, of]) =>
      id ? {id, name: of[0]?.unitName ?? '', count: of.length, href: at({unit: id, q: null})} : [],
    )
    .sort((one, other) => other.count - one.count)
  const title = t('forecast.title')
  const find = t('forecast.search')
  return {
    title,
    crumbs: crumbsTo(title, t),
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
    mayMake: until !== null && !isReady && mayRun(ctx),
    chart: until && rows.length > 0 ? columns(t('forecast.chart'), byWeek(rows, today, until), lang) : null,
    units,
    search: {
      action: paths.forecast,
      q,
      label: find,
      placeholder: find,
      keep: Object.entries({until, unit}).flatMap(([name, value]) => (value ? {name, value} : [])),
    },
    chips: units.filter(({id}) => id === unit).map(({name}) => ({label: name, href: at({unit: null})})),
    clear: at({unit: null, q: null}),
    items: rows.slice(from, from + pageSize).map((row) => ({...forecastItem(reading, row), assignee: row.assignee})),
    total: isReady ? rows.length : null,
    next,
    pager: pagerOf(from > 0 ? at({}) : null, next),
  }
}
