import {can, type Deps} from '#core'
import {orNotFound} from '#lib'
import {showDeletedRecord} from '#services/disposal'
import {showDocument} from '#services/documents'
import {loadTimeline} from '#services/history'
import {serveList} from '#services/lists'
import {
  type Ctx,
  createRecordByIdLoader,
  field,
  formGroup,
  getPageViewerContext,
  parseQueryParams,
  type Routes,
  show,
  translatorFor,
  withdrawalForm,
} from '#web'
import {loadOfficialSummaries} from '../names.store.ts'
import {requireDevelopmentYear} from '../requested-year.ts'
import type {DevelopmentYearKey} from '../year/year.store.ts'
import {developmentYearPath} from '../year/year.ts'
import * as act from './plan.actions.ts'
import {individualPlanList} from './plan.list.ts'
import {buildIndividualPlanDocument, individualPlanCrumbs, planPage} from './plan.page.ts'
import {listPlanActivities} from './plan.store.ts'
import * as it from './plan.ts'

const planRoute = it.individualPlanPath(':id')

export function planRoutes(router: Routes, deps: Deps): void {
  const readable = createRecordByIdLoader(deps, it.individualPlans, 'read')
  const button = formGroup<it.IndividualPlan>(router, deps, {
    messages: 'individualPlan',
    flashOf: (name) => `individualPlan.said.${name}`,
    load: readable,
    back: ({id}) => it.individualPlanPath(id),
  })
  serveList(router, deps, individualPlanList)
  formGroup(router, deps, {messages: 'individualPlan'})('begin', {
    postTo: it.individualPlansPath,
    run: (tx, _, __, {ctx}) => act.beginIndividualPlan(tx, parseQueryParams(ctx).appraisal ?? null),
    redirect: it.individualPlanPath,
    flash: 'individualPlan.said.begun',
  })
  formGroup<DevelopmentYearKey>(router, deps, {
    messages: 'individualPlan',
    load: (ctx) => requireDevelopmentYear(ctx, deps, 'edit'),
    above: individualPlanCrumbs,
  })('new', {
    path: it.individualPlanPath('new'),
    fields: {names: field.textarea(40_000, {label: 'course.field.names', help: 'course.help.names', rows: 8})},
    page: ({fiscalYear}) => ({action: developmentYearPath(fiscalYear, '/plans/new')}),
    run: (tx, year, {names}) => act.beginPlansForOfficials(tx, year, names),
    redirect: ([id, other], {fiscalYear}) =>
      id && !other ? it.individualPlanPath(id) : developmentYearPath(fiscalYear, '/plans'),
  })
  router.get(planRoute, async (ctx) => {
    const {caller, lang} = ctx.state
    const plan = await it.individualPlans.one(deps.db, caller.ability, String(ctx.params.id))
    const above = {label: translatorFor(ctx)('individualPlan.one'), href: it.individualPlansPath}
    if (!plan) return showDeletedRecord(ctx, deps, it.individualPlanSubject, above)
    const [page, {events, all}] = await Promise.all([
      planPage(deps.db, plan, getPageViewerContext(ctx, deps)),
      loadTimeline(deps, caller, it.individualPlanSubject, plan.id, lang),
    ])
    show(ctx, deps, 'development/plan/show', {...page, version: plan.version, history: events, allHistory: all})
  })
  router.get(`${planRoute}/print`, async (ctx) => {
    const document = await buildIndividualPlanDocument(deps, await readable(ctx), deps.clock.today())
    await showDocument(ctx, deps, 'development/plan/print', document)
  })
  button('agreed', {
    postTo: `${planRoute}/agreement`,
    run: (tx, {id}, _, {version}) => act.agreeToIndividualPlan(tx, id, version),
  })
  button('removed', {
    postTo: `${planRoute}/activities/:activity/removal`,
    run: (tx, {id}, _, {param, version}) => act.removePlanActivity(tx, id, param('activity'), version),
  })
  planFormRoutes(router, deps)
}

function planFormRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<it.IndividualPlan & {name: string}>(router, deps, {
    messages: 'individualPlan',
    above: (plan, t) => [
      ...individualPlanCrumbs(plan, t),
      {label: t('individualPlan.title', {name: plan.name}), href: it.individualPlanPath(plan.id)},
    ],
  })
  const planTo = (action: 'write' | 'transcribe') => async (ctx: Ctx) => {
    const plan = await createRecordByIdLoader(deps, it.individualPlans, action)(ctx)
    return {...plan, name: (await loadOfficialSummaries(deps.db, [plan.officialId])).get(plan.officialId)?.name ?? ''}
  }
  async function withActivity(ctx: Ctx) {
    const plan = await planTo('write')(ctx)
    const activity = orNotFound((await listPlanActivities(deps.db, plan.id)).find(({id}) => id === ctx.params.activity))
    return {...plan, activity}
  }
  form('add', {
    path: `${planRoute}/activities/new`,
    load: planTo('write'),
    fields: act.planActivityFields,
    values: ({fiscalYear}) => act.remainingFiscalYearPeriod(fiscalYear, deps.clock.today()),
    version: ({version}) => version,
    check: act.validatePlanActivity,
    run: (tx, {id}, input, {version}) => act.savePlanActivity(tx, id, null, input, version),
  })
  form('edit', {
    path: `${planRoute}/activities/:activity`,
    load: withActivity,
    fields: act.planActivityFields,
    merges: true,
    values: ({activity}) => activity,
    version: ({version}) => version,
    check: act.validatePlanActivity,
    run: (tx, {id, activity}, input, {version}) => act.savePlanActivity(tx, id, activity.id, input, version),
  })
  form('follow', {
    path: `${planRoute}/activities/:activity/follow-up`,
    load: withActivity,
    fields: act.activityProgressFields,
    adapt(plan, {state: {caller}}) {
      const offered = can(caller.ability, 'settle', it.individualPlanSubject, plan)
        ? it.activityFollowUpStatuses
        : ['running']
      return {
        // Parse every status, even one that this user is not offered. A user who may not mark an activity as done then
        // gets a message saying who may, instead of a generic validation error.
        progress: field.withSchema(
          field.radios(offered, 'individualPlan.progress'),
          act.activityProgressFields.progress.schema,
        ),
        ...(plan.activity.method === 'course' && {hours: null}),
      }
    },
    values: ({activity}) => ({...activity, progress: activity.progress === 'done' ? 'done' : 'running'}),
    version: ({version}) => version,
    lead: ({activity}) => ({need: activity.need}),
    run: (tx, {id, activity}, input, {version}) => act.recordActivityProgress(tx, id, activity.id, input, version),
  })
  form('withdrawal', {
    path: `${planRoute}/withdrawal`,
    load: planTo('transcribe'),
    ...withdrawalForm(deps, act.individualPlanWithdrawal),
    redirect: (_, {id, state, fiscalYear}) =>
      state === 'draft' ? developmentYearPath(fiscalYear, '/plans') : it.individualPlanPath(id),
  })
  form('paper', {
    path: `${planRoute}/paper`,
    load: planTo('transcribe'),
    fields: {signedOn: field.actDay()},
    version: ({version}) => version,
    run: (tx, {id}, {signedOn}, {version}) => act.recordPlanSignedOnPaper(tx, deps, id, signedOn, version),
  })
}
