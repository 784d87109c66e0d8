import {can, type Deps} from '#core'
import {forbidden, orNotFound} from '#lib'
import {listRoutes} from '#services/lists'
import {buddhistOffset, isDay, yearOf} from '#thai'
import {type Ctx, formGroup, type Routes, translatorFor} from '#web'
import {addHoliday, addHolidayYear, removeHoliday, restoreHoliday} from './holiday.actions.ts'
import {holidayChangeFields, newHolidayFields, newYearFields} from './holiday.fields.ts'
import {addingPage, holidayPage, holidaysPage, yearText} from './holiday.page.ts'
import {changesOfDay, holidaysOf, holidayYears} from './holiday.store.ts'
import {buddhistYear} from './holiday.ts'

const list = '/settings/holidays'

/** The office's holidays, which everybody may see; the administrator and the head of HR edit them. */
export function holidayRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {path: list, view: 'settings/holiday/index', page: (ctx) => loadHolidays(ctx, deps)})
  const form = formGroup<unknown>(router, deps, {messages: 'setting.holiday', load: requireChange})
  form('add', {
    path: `${list}/new`,
    postTo: list,
    fields: newHolidayFields,
    view: 'settings/holiday/form',
    model: (_, shown, ctx) => addingPage('setting.holiday.add', list, shown, translatorFor(ctx)),
    run: (tx, _, input) => addHoliday(tx, input).then(() => input.day),
    redirect: (day) => `${list}/${day}`,
    flash: (day) => ({key: 'setting.holiday.added', values: {day}}),
    created: true,
  })
  form('addYear', {
    path: `${list}/years/new`,
    postTo: `${list}/years`,
    fields: newYearFields,
    async values(_, ctx) {
      const year = requestedYear(ctx, deps)
      return {year, days: yearText(await holidaysOf(deps.db, year - buddhistOffset))}
    },
    view: 'settings/holiday/form',
    model: (_, shown, ctx) => addingPage('setting.holiday.addYear', `${list}/years`, shown, translatorFor(ctx)),
    run: async (tx, _, input) => ({year: input.year, count: await addHolidayYear(tx, input)}),
    redirect: ({year}) => `${list}?year=${year}`,
    flash: (values) => ({key: 'setting.holiday.yearAdded', values}),
    created: true,
  })
  for (const [verb, change] of [
    ['removal', removeHoliday],
    ['restoration', restoreHoliday],
  ] as const)
    form(verb, {
      path: `${list}/:day`,
      postTo: `${list}/:day/${verb}`,
      load: (ctx) => holidayOf(ctx, deps),
      fields: holidayChangeFields,
      version: ({changes}) => changes[0]?.version ?? 0,
      view: 'settings/holiday/show',
      model: ({holiday, changes}, shown, ctx) =>
        holidayPage({line: holiday, changes, may: mayChange(ctx), shown, t: translatorFor(ctx), lang: ctx.state.lang}),
      run: (tx, {holiday}, input) => change(tx, holiday.day, input),
      redirect: (_, {holiday}) => `${list}/${holiday.day}`,
      flash: `setting.holiday.${verb}.done`,
    })
}

const mayChange = (ctx: Ctx) => can(ctx.state.caller.ability, 'change', 'Holiday', {})

/** Requires the permission to change holidays, so that a form is shown only to users who may submit it. */
function requireChange(ctx: Ctx): void {
  if (!mayChange(ctx)) throw forbidden()
}

/** The Buddhist year in the query string; by default this year. */
function requestedYear(ctx: Ctx, deps: Deps): number {
  const params = buddhistYear().safeParse(ctx.query.year)
  return params.success ? params.data : yearOf(deps.clock.today()) + buddhistOffset
}

async function loadHolidays(ctx: Ctx, deps: Deps) {
  const year = requestedYear(ctx, deps)
  const holidays = await holidaysOf(deps.db, year - buddhistOffset)
  const years = (await holidayYears(deps.db)).map((each) => each + buddhistOffset)
  const {lang} = ctx.state
  return holidaysPage({year, years, lines: holidays, may: mayChange(ctx), t: translatorFor(ctx), lang})
}

async function holidayOf(ctx: Ctx, deps: Deps) {
  const day = String(ctx.params.day)
  const rows = isDay(day) ? await holidaysOf(deps.db, yearOf(day)) : []
  const holiday = orNotFound(rows.find((each) => each.day === day))
  return {holiday, changes: await changesOfDay(deps.db, day)}
}
