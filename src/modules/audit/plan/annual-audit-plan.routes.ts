import {type Action, can, canSome, type Deps, transact} from '#core'
import {conflict, forbidden, notFound} from '#lib'
import {decisionPath, proposal} from '#services/approvals'
import {showIssued} from '#services/documents'
import {fiscalYearOf} from '#thai'
import {
  type Ctx,
  callerOf,
  changing,
  type Done,
  type FormState,
  formPage,
  formRoute,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {readForm} from '#web/fields'
import {publicationFields} from '../charter/audit-charter.page.ts'
import {longTermPlansFor} from '../long-term-plan/long-term-audit-plan.store.ts'
import {ownAuditUnit} from '../own-unit.ts'
import {proposalForm, returnedNotice} from '../paper-refs.ts'
import {readerOf} from '../reader.ts'
import type {AnnualAuditPlanTable} from '../tables.ts'
import {beginEdition, makePlan, proposePlan, publishPlan, settleFoundation} from './annual-audit-plan.actions.ts'
import {planPage} from './annual-audit-plan.page.ts'
import {planPaper, planSheet} from './annual-audit-plan.paper.ts'
import {editionsOfPlans, visiblePlans} from './annual-audit-plan.store.ts'
import {newEdition, newPlan, planFoundation, planPath, planPublication, plansPath} from './annual-audit-plan.ts'
import {comparisonPage} from './plan-comparison.page.ts'
import {editionForm, foundationForm, planYearForm} from './plan-form.page.ts'
import {planItemRoutes} from './plan-item.routes.ts'
import {thingsOfItems} from './plan-item.store.ts'
import {objectionsTo} from './plan-objections.page.ts'
import {plansPage} from './plans.page.ts'
import {draftedPlan, planOf, readComparison, readPlan} from './read-plan.ts'

/** Runs a change on the record named by the address. */
const change = changing(planOf, planPath)

const one = `${plansPath}/:id`

export function planRoutes(router: Routes, deps: Deps): void {
  router.get(plansPath, (ctx) => showPlans(ctx as Ctx, deps))
  formRoute(router, {
    path: `${plansPath}/new`,
    action: plansPath,
    show: (ctx, formState) => showNew(ctx, deps, formState),
    submit: (ctx) => submitNew(ctx, deps),
  })
  router.get(one, (ctx) => showPlan(ctx as Ctx, deps))
  router.get(`${one}/print`, (ctx) => showPrint(ctx as Ctx, deps))
  router.get(`${one}/comparison`, (ctx) => showComparison(ctx as Ctx, deps))
  formRoute(router, {
    path: `${one}/foundation`,
    show: (ctx, formState) => showFoundation(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, 'audit.said.edited', (tx, id) =>
        settleFoundation(tx, id, readForm(planFoundation, ctx.state.body)),
      ),
  })
  formRoute(router, {
    path: `${one}/editions/new`,
    action: `${one}/editions`,
    show: (ctx, formState) => showOwnForm(ctx, deps, 'draft', formState, editionForm),
    submit: (ctx) =>
      change(ctx, deps, 'audit.said.editionBegun', (tx, id) =>
        beginEdition(tx, id, readForm(newEdition, ctx.state.body)),
      ),
  })
  formRoute(router, {
    path: `${one}/publication`,
    show: (ctx, formState) => showOwnForm(ctx, deps, 'propose', formState, publicationForm),
    submit: (ctx) =>
      change(ctx, deps, 'audit.said.published', (tx, id) =>
        publishPlan(tx, id, readForm(planPublication, ctx.state.body)),
      ),
  })
  formRoute(router, {
    path: `${one}/proposal`,
    show: (ctx, formState) => showProposal(ctx, deps, formState),
    submit: (ctx) => submitProposal(ctx, deps),
  })
  planItemRoutes(router, deps)
}

async function showPlans(ctx: Ctx, deps: Deps): Promise<void> {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'AnnualAuditPlan')) throw notFound()
  const plans = await visiblePlans(deps.db, ability)
  const editions = await editionsOfPlans(
    deps.db,
    plans.map(({id}) => id),
  )
  show(ctx, deps, 'list', plansPage(plans, editions, readerOf(ctx, deps)))
}

async function showPlan(ctx: Ctx, deps: Deps): Promise<void> {
  const plan = await planOf(ctx, deps)
  const number = Number(ctx.query.edition)
  const read = await readPlan(deps, ctx.state.caller, plan, {
    lang: ctx.state.lang,
    number: Number.isInteger(number) ? number : null,
  })
  show(ctx, deps, 'audit/plan/show', planPage(read, readerOf(ctx, deps)))
}

async function showComparison(ctx: Ctx, deps: Deps): Promise<void> {
  const plan = await planOf(ctx, deps)
  if (!can(ctx.state.caller.ability, 'inspect', 'AnnualAuditPlan', plan)) throw notFound()
  show(ctx, deps, 'audit/plan/comparison', comparisonPage(await readComparison(deps, plan), readerOf(ctx, deps)))
}

async function showPrint(ctx: Ctx, deps: Deps): Promise<void> {
  const plan = await planOf(ctx, deps)
  if (!can(ctx.state.caller.ability, 'inspect', 'AnnualAuditPlan', plan)) throw notFound()
  const [latest] = await editionsOfPlans(deps.db, [plan.id])
  await showIssued(ctx, deps, planSheet, plan.id, {drafting: latest?.state !== 'approved'})
}

async function showNew(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  if (!canSome(ctx.state.caller.ability, 'draft', 'AnnualAuditPlan')) throw forbidden()
  const now = fiscalYearOf(deps.clock.today())
  const there = new Set((await visiblePlans(deps.db, ctx.state.caller.ability)).map(({fiscalYear}) => fiscalYear))
  const years = [now + 1, now, now - 1, now - 2, now - 3].filter((year) => !there.has(year))
  show(ctx, deps, 'form', planYearForm(years, formState, translatorFor(ctx)), formState.status)
}

async function submitNew(ctx: Ctx, deps: Deps): Promise<Done> {
  const unit = await ownAuditUnit(deps.db, ctx.state.caller.ability, 'draft', 'AnnualAuditPlan')
  const location = await transact(deps, callerOf(ctx), async (tx) =>
    planPath(await makePlan(tx, unit.id, readForm(newPlan, ctx.state.body).year)),
  )
  return {location, flash: {key: 'audit.said.drafted'}, created: true}
}

async function showFoundation(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const plan = await draftedPlan(ctx, deps, formState)
  const [edition] = await editionsOfPlans(deps.db, [plan.id])
  if (!edition) throw notFound()
  const t = translatorFor(ctx)
  const longTerm = (await longTermPlansFor(deps.db, plan.unitId, plan.fiscalYear)).map(({id, fromYear, toYear}) => ({
    value: id,
    label: t('audit.plan.longTermOf', {from: fromYear, to: toYear}),
  }))
  show(ctx, deps, 'form', foundationForm({plan, edition, longTerm}, formState, t), formState.status)
}

type OwnForm = (
  plan: AnnualAuditPlanTable,
  formState: FormState,
  t: ReturnType<typeof translatorFor>,
) => ReturnType<typeof formPage>

/** Forms are shown only to those who may submit them. */
async function showOwnForm(
  ctx: Ctx,
  deps: Deps,
  action: Action<'AnnualAuditPlan'>,
  formState: FormState,
  form: OwnForm,
): Promise<void> {
  const plan = await planOf(ctx, deps)
  if (!can(ctx.state.caller.ability, action, 'AnnualAuditPlan', plan)) throw forbidden()
  show(ctx, deps, 'form', form(plan, formState, translatorFor(ctx)), formState.status)
}

const above = (plan: AnnualAuditPlanTable, t: ReturnType<typeof translatorFor>) => [
  {label: t('audit.plan.many'), href: plansPath},
  {label: t('audit.plan.ofYear', {year: plan.fiscalYear}), href: planPath(plan.id)},
]

async function showProposal(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {caller, lang} = ctx.state
  const plan = await planOf(ctx, deps)
  if (!can(caller.ability, 'propose', 'AnnualAuditPlan', plan)) throw forbidden()
  const read = await readPlan(deps, caller, plan, {lang, number: null})
  const isDraft = read.edition.state === 'draft'
  if (formState.values === null && !isDraft) throw conflict('audit.problem.notADraft')
  const t = translatorFor(ctx)
  const name = t('audit.plan.ofYear', {year: plan.fiscalYear})
  const page = {
    ...proposalForm({name, back: planPath(plan.id), above: above(plan, t), routes: planPaper.routes}, formState, t),
    returned: returnedNotice(read.inner?.papers ?? [], isDraft, t),
    against: objectionsTo(read, await thingsOfItems(deps.db, read.edition.id), t),
    panels: read.inner?.panels ?? [],
  }
  show(ctx, deps, 'audit/proposal', page, formState.status)
}

const publicationForm: OwnForm = (plan, formState, t) => {
  const back = planPath(plan.id)
  const labels = {
    title: t('audit.planForm.publication.title'),
    lead: t('audit.planForm.publication.lead', {year: plan.fiscalYear}),
    verb: t('audit.planForm.publication.submit'),
  }
  return formPage(
    {...labels, above: above(plan, t), action: `${back}/publication`, back},
    publicationFields,
    formState,
    t,
  )
}

async function submitProposal(ctx: Ctx, deps: Deps): Promise<Done> {
  const {id} = await planOf(ctx, deps)
  const location = await transact(deps, callerOf(ctx), async (tx) =>
    decisionPath(await proposePlan(tx, deps, id, readForm(proposal, ctx.state.body))),
  )
  return {location, flash: {key: 'audit.said.proposed'}}
}
