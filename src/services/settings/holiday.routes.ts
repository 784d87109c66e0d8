import {can, type Deps} from '#core'
import {forbidden, orNotFound} from '#lib'
import {serveList} from '#services/lists'
import {buddhistEraYearOffset, isDay, yearOf} from '#thai'
import {type Ctx, formGroup, type Routes, translatorFor} from '#web'
import {addHoliday, addHolidayYear, removeHoliday, restoreHoliday} from './holiday.actions.ts'
import {holidayChangeFields, holidayYearFields, newHolidayFields} from './holiday.fields.ts'
import {holidayList} from './holiday.list.ts'
import {formatHolidayYear, holidayFormPage, holidayPage, holidaysPath, readHolidayYear} from './holiday.page.ts'
import {listHolidayChanges, listYearHolidays} from './holiday.store.ts'

/** The office's holidays, which everybody may see; the administrator and the head of HR edit them. */
export function holidayRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, holidayList)
  const form = formGroup<unknown>(router, deps, {messages: 'setting.holiday', load: requireChange})
  form('add', {
    path: `${holidaysPath}/new`,
    postTo: holidaysPath,
    fields: newHolidayFields,
    view: 'settings/holiday/form',
    model: (_, shown, ctx) => holidayFormPage('setting.holiday.add', holidaysPath, shown, translatorFor(ctx)),
    run: (tx, _, input) => addHoliday(tx, input).then(() => input.day),
    redirect: (day) => `${holidaysPath}/${day}`,
    flash: (day) => ({key: 'setting.holiday.added', values: {day}}),
    created: true,
  })
  form('addYear', {
    path: `${holidaysPath}/years/new`,
    postTo: `${holidaysPath}/years`,
    fields: holidayYearFields,
    async values(_, ctx) {
      const year = readHolidayYear(ctx.query, deps.clock.today())
      return {year, days: formatHolidayYear(await listYearHolidays(deps.db, year - buddhistEraYearOffset))}
    },
    view: 'settings/holiday/form',
    model: (_, shown, ctx) =>
      holidayFormPage('setting.holiday.addYear', `${holidaysPath}/years`, shown, translatorFor(ctx)),
    run: async (tx, _, input) => ({year: input.year, count: await addHolidayYear(tx, input)}),
    redirect: ({year}) => `${holidaysPath}?year=${year}`,
    flash: (values) => ({key: 'setting.holiday.yearAdded', values}),
    created: true,
  })
  for (const [verb, change] of [
    ['removal', removeHoliday],
    ['restoration', restoreHoliday],
  ] as const)
    form(verb, {
      path: `${holidaysPath}/:day`,
      postTo: `${holidaysPath}/:day/${verb}`,
      load: (ctx) => loadHoliday(ctx, deps),
      fields: holidayChangeFields,
      version: ({changes}) => changes[0]?.version ?? 0,
      view: 'settings/holiday/show',
      model: ({holiday, changes}, shown, ctx) =>
        holidayPage({line: holiday, changes, may: mayChange(ctx), shown, t: translatorFor(ctx), lang: ctx.state.lang}),
      run: (tx, {holiday}, input) => change(tx, holiday.day, input),
      redirect: (_, {holiday}) => `${holidaysPath}/${holiday.day}`,
      flash: `setting.holiday.${verb}.done`,
    })
}

const mayChange = (ctx: Ctx) => can(ctx.state.caller.ability, 'change', 'Holiday', {})

/** Requires the permission to change holidays, so that a form is shown only to users who may submit it. */
function requireChange(ctx: Ctx): void {
  if (!mayChange(ctx)) throw forbidden()
}

async function loadHoliday(ctx: Ctx, deps: Deps) {
  const day = String(ctx.params.day)
  const rows = isDay(day) ? await listYearHolidays(deps.db, yearOf(day)) : []
  const holiday = orNotFound(rows.find((each) => each.day === day))
  return {holiday, changes: await listHolidayChanges(deps.db, day)}
}
