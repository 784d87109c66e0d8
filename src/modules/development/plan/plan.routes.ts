import {can, type Deps, type Reader} from '#core'
import {notFound, orNotFound} from '#lib'
import {directoryOn, postsHeldOn} from '#modules/personnel'
import {deletedOfYear, showDeleted} from '#services/disposal'
import {showDocument} from '#services/documents'
import {timelineFor} from '#services/history'
import {listRoutes} from '#services/lists'
import {type Day, fiscalYearOf, fullName} from '#thai'
import {
  type Ctx,
  confirmButton,
  earlierWork,
  field,
  formGroup,
  listPage,
  loadById,
  pageHead,
  pagerOf,
  queryOf,
  type Routes,
  readerOf,
  show,
  translatorFor,
  withdrawalForm,
} from '#web'
import {officialsOf} from '../names.store.ts'
import {requestedYear, yearCrumbs, yearTabs} from '../requested-year.ts'
import type {Year} from '../year/year.store.ts'
import {reportingDay, yearPath, yearSubject} from '../year/year.ts'
import * as act from './plan.actions.ts'
import {planBadge, planCrumbs, planDocument, planPage} from './plan.page.ts'
import {activitiesOf, planOfYear, plansOfYear, plansOpenBefore} from './plan.store.ts'
import * as it from './plan.ts'

const one = it.planPath(':id')

export function planRoutes(router: Routes, deps: Deps): void {
  const readable = loadById(deps, it.plans, 'read')
  const button = formGroup<it.Plan>(router, deps, {
    messages: 'individualPlan',
    flashOf: (name) => `individualPlan.said.${name}`,
    load: readable,
    back: ({id}) => it.planPath(id),
  })
  listRoutes(router, deps, {path: it.plansPath, view: 'development/plan/list', page: (ctx) => loadList(ctx, deps)})
  formGroup(router, deps, {messages: 'individualPlan'})('begin', {
    postTo: it.plansPath,
    run: (tx, _, __, {ctx}) => act.beginPlan(tx, queryOf(ctx).appraisal ?? null),
    redirect: it.planPath,
    flash: 'individualPlan.said.begun',
  })
  formGroup<Year>(router, deps, {
    messages: 'individualPlan',
    load: (ctx) => requestedYear(ctx, deps, 'edit'),
    above: planCrumbs,
  })('new', {
    path: it.planPath('new'),
    fields: {names: field.textarea(40_000, {label: 'course.field.names', help: 'course.help.names', rows: 8})},
    page: ({fiscalYear}) => ({action: yearPath(fiscalYear, '/plans/new')}),
    run: (tx, year, {names}) => act.beginPlansOf(tx, year, names),
    redirect: ([id, other], {fiscalYear}) => (id && !other ? it.planPath(id) : yearPath(fiscalYear, '/plans')),
  })
  router.get(one, async (ctx) => {
    const {caller, lang} = ctx.state
    const plan = await it.plans.one(deps.db, caller.ability, String(ctx.params.id))
    const above = {label: translatorFor(ctx)('individualPlan.one'), href: it.plansPath}
    if (!plan) return showDeleted(ctx, deps, it.planSubject, above)
    const [page, {events, all}] = await Promise.all([
      planPage(deps.db, plan, readerOf(ctx, deps)),
      timelineFor(deps, caller, it.planSubject, plan.id, lang),
    ])
    show(ctx, deps, 'development/plan/show', {...page, version: plan.version, history: events, allHistory: all})
  })
  router.get(`${one}/print`, async (ctx) => {
    const document = await planDocument(deps, await readable(ctx), deps.clock.today())
    await showDocument(ctx, deps, 'development/plan/print', document)
  })
  button('agreed', {postTo: `${one}/agreement`, run: (tx, {id}, _, {version}) => act.agreePlan(tx, id, version)})
  button('removed', {
    postTo: `${one}/activities/:activity/removal`,
    run: (tx, {id}, _, {param, version}) => act.removeActivity(tx, id, param('activity'), version),
  })
  planFormRoutes(router, deps)
}

function planFormRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<it.Plan & {name: string}>(router, deps, {
    messages: 'individualPlan',
    above: (plan, t) => [...planCrumbs(plan, t), {label: plan.name, href: it.planPath(plan.id)}],
  })
  const planTo = (action: 'write' | 'transcribe') => async (ctx: Ctx) => {
    const plan = await loadById(deps, it.plans, action)(ctx)
    return {...plan, name: (await officialsOf(deps.db, [plan.officialId])).get(plan.officialId)?.name ?? ''}
  }
  async function withActivity(ctx: Ctx) {
    const plan = await planTo('write')(ctx)
    const activity = orNotFound((await activitiesOf(deps.db, plan.id)).find(({id}) => id === ctx.params.activity))
    return {...plan, activity}
  }
  form('add', {
    path: `${one}/activities/new`,
    load: planTo('write'),
    fields: act.activityFields,
    values: ({fiscalYear}) => act.restOfYear(fiscalYear, deps.clock.today()),
    version: ({version}) => version,
    check: act.checkActivity,
    run: (tx, {id}, input, {version}) => act.writeActivity(tx, id, null, input, version),
  })
  form('edit', {
    path: `${one}/activities/:activity`,
    load: withActivity,
    fields: act.activityFields,
    merges: true,
    values: ({activity}) => activity,
    version: ({version}) => version,
    check: act.checkActivity,
    run: (tx, {id, activity}, input, {version}) => act.writeActivity(tx, id, activity.id, input, version),
  })
  form('follow', {
    path: `${one}/activities/:activity/follow-up`,
    load: withActivity,
    fields: act.followFields,
    adapt(plan, {state: {caller, body}}) {
      const offered = can(caller.ability, 'settle', it.planSubject, plan) ? it.findings : ['running']
      return {
        // The schema accepts every status, including those not offered, so that the action can explain who may complete
        // an activity.
        progress: field.parsedBy(field.radios(offered, 'individualPlan.progress'), act.followFields.progress.schema),
        // The hours field is hidden for a course, but is still accepted from an API client that sends it.
        ...(plan.activity.method === 'course' && !body.hours && {hours: null}),
      }
    },
    values: ({activity}) => ({...activity, progress: activity.progress === 'done' ? 'done' : 'running'}),
    version: ({version}) => version,
    lead: ({activity}) => ({need: activity.need}),
    run: (tx, {id, activity}, input, {version}) => act.followActivity(tx, id, activity.id, input, version),
  })
  form('withdrawal', {
    path: `${one}/withdrawal`,
    load: planTo('transcribe'),
    ...withdrawalForm(deps, act.planWithdrawal),
    redirect: (_, {id, state, fiscalYear}) => (state === 'draft' ? yearPath(fiscalYear, '/plans') : it.planPath(id)),
  })
  form('paper', {
    path: `${one}/paper`,
    load: planTo('transcribe'),
    fields: {signedOn: field.actDay()},
    version: ({version}) => version,
    run: (tx, {id}, {signedOn}, {version}) => act.agreeOnPaper(tx, deps, id, signedOn, version),
  })
}

const perPage = 100

/**
 * Reads the names of the officials' units on a date. The plan's own `unitId` cannot be used, because it changes when
 * the official moves.
 */
async function readUnitNames(db: Reader, plans: it.Plan[], day: Day) {
  const units = await directoryOn(db, day)
  const posts = await postsHeldOn(
    db,
    plans.map(({officialId}) => officialId),
    day,
  )
  return new Map(posts.map(({officialId, agencyId}) => [officialId, units.get(agencyId)?.name]))
}

async function loadList(ctx: Ctx, deps: Deps) {
  const {unitId, fiscalYear} = await requestedYear(ctx, deps)
  const {ability, t, today} = readerOf(ctx, deps)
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
    ...pageHead(t('individualPlan.one'), ...yearCrumbs(fiscalYear, t)),
    lead: t('individualPlan.listLead', {year: fiscalYear}),
    tabs: yearTabs(fiscalYear, '/plans'),
    tabsLabel: t('development.field.fiscalYear'),
    tabsAreYears: true,
    own: own ? it.planPath(own.id) : null,
    begin: officialId !== null && !own && fiscalYear === fiscalYearOf(today) ? confirmButton(begin, t) : null,
    forOthers: can(ability, 'edit', yearSubject, {unitId}) ? yearPath(fiscalYear, '/plans/new') : null,
    pager: pagerOf(first, next),
    earlier: await earlierWork(fiscalYear, {today, t}, async () =>
      (await plansOpenBefore(deps.db, ability, fiscalYear)).map((row) => ({
        label: fullName(row),
        note: `${t('list.ofYear', {year: row.fiscalYear})} · ${planBadge(row, t).label}`,
        href: it.planPath(row.id),
      })),
    ),
    empty:
      deleted > 0
        ? {why: t('disposal.uncounted', {count: deleted}), todo: null, action: null}
        : {why: t('individualPlan.none'), todo: t('individualPlan.noneTodo'), action: null},
  }
  const unitNames = await readUnitNames(deps.db, rows, reportingDay(fiscalYear, today))
  const items = rows.slice(0, perPage).map((row) => ({
    href: it.planPath(row.id),
    name: fullName(row),
    under: unitNames.get(row.officialId) ?? '',
    superior: row.superiorName,
    badge: planBadge(row, t),
  }))
  type Item = (typeof items)[number]
  const columns = [
    {label: 'individualPlan.field.superiorName', of: ({superior}: Item) => superior},
    {label: 'individualPlan.field.state', of: ({badge}: Item) => badge},
  ]
  return listPage(place, 'individualPlan.field.official', items, columns, t)
}
