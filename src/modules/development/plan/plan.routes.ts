import {type Action, can, type Deps, type Tx, transact} from '#core'
import {forbidden, notFound} from '#lib'
import {deletedOfYear, showDeleted} from '#services/disposal'
import {showDocument} from '#services/documents'
import {timelineFor} from '#services/history'
import {fiscalYearOf, fullName} from '#thai'
import {
  actionRoute,
  type Ctx,
  callerOf,
  changing,
  confirmButton,
  type FieldDefinition,
  type FormValues,
  fieldsIn,
  formPage,
  formRoute,
  listPage,
  optionsOf,
  queryOf,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {officialsOf} from '../names.store.ts'
import {requestedYear, typedPeriod, yearCrumbs, yearTabs} from '../requested-year.ts'
import {yearPath} from '../year/year.ts'
import * as act from './plan.actions.ts'
import {planBadge, planCrumbs, planPage, planPaper, type Reading} from './plan.page.ts'
import {activitiesOf, planOfYear, plansOfYear} from './plan.store.ts'
import * as it from './plan.ts'

async function openPlan(ctx: Ctx, {db}: Deps): Promise<it.Plan> {
  const plan = await it.plans.one(db, ctx.state.caller.ability, String(ctx.params.id))
  if (!plan) throw notFound()
  return plan
}

const readingOf = (ctx: Ctx, {clock}: Deps): Reading => ({
  ability: ctx.state.caller.ability,
  lang: ctx.state.lang,
  t: translatorFor(ctx),
  today: clock.today(),
})

const one = it.planPath(':id')
const change = changing(openPlan, it.planPath, 'individualPlan.said.')

const of = fieldsIn('individualPlan')
const words = (name: keyof typeof act.longest, rows: number) =>
  of(name, 'textarea', {max: act.longest[name], rows, help: true})

type Form = {
  path: string
  may: Action<'IndividualPlan'>
  shown(plan: it.Plan, activity: it.Activity | null, reading: Reading): {fields: FieldDefinition[]; values: FormValues}
  act(tx: Tx, id: string, ctx: Ctx): Promise<void>
}

const activityForm: Omit<Form, 'path'> = {
  may: 'write',
  shown: (plan, activity, {t, today}) => ({
    fields: [
      words('need', 2),
      words('way', 3),
      of('method', 'radios', {optional: true, options: optionsOf(it.methods, 'individualPlan.method', t)}),
      of('startsOn', 'date'),
      of('endsOn', 'date'),
    ],
    values: {
      ...(activity && {need: activity.need, way: activity.way, method: activity.method}),
      ...typedPeriod(activity ?? act.restOfYear(plan.fiscalYear, today)),
    },
  }),
  act: (tx, id, {params, state}) => act.writeActivity(tx, id, params.activity ?? null, state.body),
}

const forms: Record<string, Form> = {
  add: {path: '/activities/new', ...activityForm},
  edit: {path: '/activities/:activity', ...activityForm},
  follow: {
    path: '/activities/:activity/follow-up',
    may: 'write',
    shown(plan, activity, {ability, t}) {
      const found = can(ability, 'settle', it.planSubject, plan) ? it.findings : ['running']
      const hours = of('hours', 'number', {optional: true, width: 'short', help: true})
      return {
        fields: [
          of('progress', 'radios', {options: optionsOf(found, 'individualPlan.progress', t)}),
          words('result', 4),
          ...(activity?.method === 'course' ? [] : [hours]),
        ],
        values: {
          progress: activity?.progress === 'done' ? 'done' : 'running',
          result: activity?.result,
          hours: String(activity?.hours ?? ''),
        },
      }
    },
    act: (tx, id, {params, state}) => act.followActivity(tx, id, String(params.activity), state.body),
  },
  paper: {
    path: '/paper',
    may: 'transcribe',
    shown: () => ({fields: [of('signedOn', 'date')], values: {}}),
    act: (tx, id, {state}) => act.agreeOnPaper(tx, id, state.body),
  },
}

export function planRoutes(router: Routes, deps: Deps): void {
  router.get(it.plansPath, (ctx) => showList(ctx as Ctx, deps))
  actionRoute(router, it.plansPath, async (ctx) => {
    const begin = async (tx: Tx) => it.planPath(await act.beginPlan(tx, queryOf(ctx).appraisal ?? null))
    return {location: await transact(deps, callerOf(ctx), begin), flash: {key: 'individualPlan.said.begun'}}
  })
  router.get(one, async (ctx) => {
    const {caller, lang} = (ctx as Ctx).state
    const plan = await it.plans.one(deps.db, caller.ability, String(ctx.params.id))
    const above = {label: translatorFor(ctx as Ctx)('individualPlan.one'), href: it.plansPath}
    if (!plan) return showDeleted(ctx as Ctx, deps, it.planSubject, above)
    const [page, {events, all}] = await Promise.all([
      planPage(deps.db, plan, readingOf(ctx as Ctx, deps)),
      timelineFor(deps, caller, it.planSubject, plan.id, lang),
    ])
    show(ctx as Ctx, deps, 'development/plan/show', {...page, version: plan.version, history: events, allHistory: all})
  })
  router.get(`${one}/print`, async (ctx) => {
    const paper = await planPaper(deps.db, await openPlan(ctx as Ctx, deps), deps.clock.today())
    await showDocument(ctx as Ctx, deps, 'development/plan/print', paper)
  })
  actionRoute(router, `${one}/agreement`, (ctx) =>
    change(ctx, deps, 'agreed', (tx, id) => act.agreePlan(tx, id, ctx.state.body)),
  )
  actionRoute(router, `${one}/activities/:activity/removal`, (ctx) =>
    change(ctx, deps, 'removed', (tx, id) => act.removeActivity(tx, id, String(ctx.params.activity), ctx.state.body)),
  )
  for (const [name, form] of Object.entries(forms))
    formRoute(router, {
      path: one + form.path,
      async show(ctx, formState) {
        const plan = await openPlan(ctx, deps)
        const reading = readingOf(ctx, deps)
        const {ability, t} = reading
        if (!can(ability, form.may, it.planSubject, plan)) throw forbidden()
        const activity = (await activitiesOf(deps.db, plan.id)).find(({id}) => id === ctx.params.activity) ?? null
        if (ctx.params.activity && !activity) throw notFound()
        const {fields, values} = form.shown(plan, activity, reading)
        const back = it.planPath(plan.id)
        const official = (await officialsOf(deps.db, [plan.officialId])).get(plan.officialId)
        const place = {
          title: t(`individualPlan.way.${name}`),
          above: [...planCrumbs(plan, t), {label: official?.name ?? '', href: back}],
          lead: t(`individualPlan.lead.${name}`, {need: activity?.need ?? ''}),
          verb: t('individualPlan.save'),
          action: ctx.path,
          back,
          version: plan.version,
        }
        show(ctx, deps, 'form', formPage(place, fields, formState, t, values), formState.status)
      },
      submit: (ctx) => change(ctx, deps, name, (tx, id) => form.act(tx, id, ctx)),
    })
}

const perPage = 100

async function showList(ctx: Ctx, deps: Deps): Promise<void> {
  const {unitId, fiscalYear} = await requestedYear(ctx, deps)
  const {ability, t, today} = readingOf(ctx, deps)
  if (!it.mayListPlans(ability)) throw notFound()
  const {officialId} = ctx.state.caller.actor
  const from = Number(/^\d{1,6}$/.exec(queryOf(ctx).from ?? '')?.[0] ?? 0)
  const [rows, own, deleted] = await Promise.all([
    plansOfYear(deps.db, ability, fiscalYear, from, perPage + 1),
    officialId === null ? undefined : planOfYear(deps.db, officialId, fiscalYear),
    deletedOfYear(deps.db, it.planSubject, unitId, fiscalYear),
  ])
  const path = yearPath(fiscalYear, '/plans')
  const first = from > 0 ? path : null
  const next = rows.length > perPage ? `${path}&from=${from + perPage}` : null
  const begin = {action: it.plansPath, label: t('individualPlan.beginOwn'), what: t('individualPlan.beginOwnWhat')}
  const place = {
    title: t('individualPlan.one'),
    crumbs: [...yearCrumbs(fiscalYear, t), {label: t('individualPlan.one'), href: null}],
    lead: t('individualPlan.listLead', {year: fiscalYear}),
    tabs: yearTabs(fiscalYear, '/plans'),
    tabsLabel: t('development.field.fiscalYear'),
    own: own ? it.planPath(own.id) : null,
    begin: officialId !== null && !own && fiscalYear === fiscalYearOf(today) ? confirmButton(begin, t) : null,
    pager: {more: Boolean(first ?? next), first, next},
    empty:
      deleted > 0
        ? {why: t('disposal.uncounted', {count: deleted}), todo: null, action: null}
        : {why: t('individualPlan.none'), todo: t('individualPlan.noneTodo'), action: null},
  }
  const items = rows.slice(0, perPage).map((row) => ({
    href: it.planPath(row.id),
    name: fullName(row),
    under: row.unitName,
    superior: row.superiorName,
    badge: planBadge(row, t),
  }))
  type Item = (typeof items)[number]
  const columns = [
    {label: 'individualPlan.field.superiorName', of: ({superior}: Item) => superior},
    {label: 'individualPlan.field.state', of: ({badge}: Item) => badge},
  ]
  show(ctx, deps, 'development/plan/list', listPage(place, 'individualPlan.field.official', items, columns, t))
}
