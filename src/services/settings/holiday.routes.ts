import {can, type Deps, type Tx, transact} from '#core'
import {forbidden, type Message, notFound} from '#lib'
import {buddhistOffset, type Day, isDay, yearOf} from '#thai'
import {type Ctx, callerOf, type Done, type FormState, formRoute, type Routes, show, translatorFor} from '#web'
import {readForm} from '#web/fields'
import {addHoliday, addHolidayYear, removeHoliday, restoreHoliday} from './holiday.actions.ts'
import {holidayPage, holidaysPage, newHolidayPage, newYearPage} from './holiday.page.ts'
import {changesOfDay, holidaysOf, holidayYears} from './holiday.store.ts'
import {buddhistYear, holidayChange, newHoliday, newYear} from './holiday.ts'

const list = '/settings/holidays'

/** The office's holidays, which everybody may see; the administrator and the head of HR edit them. */
export function holidayRoutes(router: Routes, deps: Deps): void {
  router.get(list, (ctx) => listHolidays(ctx as Ctx, deps))
  formRoute(router, {
    path: `${list}/new`,
    action: list,
    show: async (ctx, formState) => {
      requireChange(ctx)
      show(
        ctx,
        deps,
        'settings/holiday/form',
        {...newHolidayPage(formState, translatorFor(ctx)), action: list},
        formState.status,
      )
    },
    submit: (ctx) => submitDay(ctx, deps),
  })
  formRoute(router, {
    path: `${list}/years/new`,
    action: `${list}/years`,
    show: (ctx, formState) => {
      requireChange(ctx)
      return showYearForm(ctx, deps, formState)
    },
    submit: (ctx) => submitYear(ctx, deps),
  })
  for (const [verb, act] of [
    ['removal', removeHoliday],
    ['restoration', restoreHoliday],
  ] as const)
    formRoute(router, {
      path: `${list}/:day`,
      action: `${list}/:day/${verb}`,
      show: (ctx, formState) => showHoliday(ctx, deps, formState),
      submit: (ctx) => submitChange(ctx, deps, act, {key: `setting.holiday.${verb}.done`}),
    })
}

const mayChange = (ctx: Ctx) => can(ctx.state.caller.ability, 'change', 'Holiday', {})

/** A form is shown only to who may send it. */
function requireChange(ctx: Ctx): void {
  if (!mayChange(ctx)) throw forbidden()
}

/** The Buddhist year in the query string; by default this year. */
function requestedYear(ctx: Ctx, deps: Deps): number {
  const params = buddhistYear().safeParse(ctx.query.year)
  return params.success ? params.data : yearOf(deps.clock.today()) + buddhistOffset
}

async function listHolidays(ctx: Ctx, deps: Deps): Promise<void> {
  const year = requestedYear(ctx, deps)
  const lines = await holidaysOf(deps.db, year - buddhistOffset)
  const years = (await holidayYears(deps.db)).map((each) => each + buddhistOffset)
  const {lang} = ctx.state
  show(
    ctx,
    deps,
    'settings/holiday/index',
    holidaysPage({year, years, lines, may: mayChange(ctx), t: translatorFor(ctx), lang}),
  )
}

async function submitDay(ctx: Ctx, deps: Deps): Promise<Done> {
  const input = readForm(newHoliday, ctx.state.body)
  const location = `${list}/${input.day}`
  await transact(deps, callerOf(ctx), async (tx) => {
    await addHoliday(tx, input)
    return location
  })
  return {location, flash: {key: 'setting.holiday.added', values: {day: input.day}}, created: true}
}

async function showYearForm(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const year = requestedYear(ctx, deps)
  const rows = await holidaysOf(deps.db, year - buddhistOffset)
  const model = {...newYearPage(formState, year, rows, translatorFor(ctx)), action: `${list}/years`}
  show(ctx, deps, 'settings/holiday/form', model, formState.status)
}

async function submitYear(ctx: Ctx, deps: Deps): Promise<Done> {
  const input = readForm(newYear, ctx.state.body)
  const location = `${list}?year=${input.year}`
  let count = 0
  await transact(deps, callerOf(ctx), async (tx) => {
    count = await addHolidayYear(tx, input)
    return location
  })
  return {location, flash: {key: 'setting.holiday.yearAdded', values: {year: input.year, count}}, created: true}
}

async function requestedLine(ctx: Ctx, deps: Deps) {
  const day = String(ctx.params.day)
  const rows = isDay(day) ? await holidaysOf(deps.db, yearOf(day)) : []
  const row = rows.find((each) => each.day === day)
  if (!row) throw notFound()
  return row
}

async function showHoliday(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const line = await requestedLine(ctx, deps)
  const changes = await changesOfDay(deps.db, line.day)
  const {lang} = ctx.state
  const model = holidayPage({line, changes, may: mayChange(ctx), formState, t: translatorFor(ctx), lang})
  show(ctx, deps, 'settings/holiday/show', model, formState.status)
}

type Act = (tx: Tx, day: Day, change: {reason: string; version: number}) => Promise<void>

async function submitChange(ctx: Ctx, deps: Deps, act: Act, flash: Message): Promise<Done> {
  const {day} = await requestedLine(ctx, deps)
  const change = readForm(holidayChange, ctx.state.body)
  const location = `${list}/${day}`
  await transact(deps, callerOf(ctx), async (tx) => {
    await act(tx, day, change)
    return location
  })
  return {location, flash}
}
