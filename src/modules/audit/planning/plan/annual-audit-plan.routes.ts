// The list and pages of annual plans, and the form for a new plan.
import {can, type Deps} from '#core'
import {notFound} from '#lib'
import {showIssuedDocument} from '#services/documents'
import {serveList} from '#services/lists'
import {fiscalYearOf} from '#thai'
import {type Ctx, field, formGroup, getPageViewerContext, parseQueryParams, type Routes, show} from '#web'
import {loadOwnAuditUnitId} from '../../load-own-unit.ts'
import {requireOwnAuditUnit} from '../../own-unit.ts'
import {loadRecordWarningNotes} from '../../signer-notes.ts'
import {plannableYearSchema} from '../universe/auditable.ts'
import {createAnnualPlan} from './annual-audit-plan.actions.ts'
import {planList} from './annual-audit-plan.list.ts'
import {planPage} from './annual-audit-plan.page.ts'
import {annualPlanMemoTemplate} from './annual-audit-plan.paper.ts'
import {listAnnualPlanEditions, visiblePlans} from './annual-audit-plan.store.ts'
import {planPath, plansPath} from './annual-audit-plan.ts'
import {planComparisonPage} from './plan-comparison.page.ts'
import {planEditionRoutes} from './plan-edition.routes.ts'
import {planRoute} from './plan-forms.ts'
import {planItemRoutes} from './plan-item.routes.ts'
import {loadAnnualPlanPageData, loadCurrentAndPreviousPlans, loadRequestedAnnualPlan} from './read-plan.ts'

export function planRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, planList)
  newPlanRoutes(router, deps)
  router.get(planRoute, (ctx) => showPlan(ctx, deps))
  router.get(`${planRoute}/print`, (ctx) => showPrint(ctx, deps))
  router.get(`${planRoute}/comparison`, (ctx) => showComparison(ctx, deps))
  planEditionRoutes(router, deps)
  planItemRoutes(router, deps)
}

function newPlanRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {
    messages: 'audit',
    keyOf: () => 'audit.planForm.new',
    above: (_, t) => [{label: t('audit.nav'), href: plansPath}],
  })('new', {
    path: `${plansPath}/new`,
    postTo: plansPath,
    load: loadOwnAuditUnitId(deps, 'draft', 'AnnualAuditPlan'),
    fields: {year: field.custom({kind: 'select', label: 'audit.fiscalYear'}, plannableYearSchema())},
    values: (_, ctx) => ({year: parseQueryParams(ctx).year}),
    async widgets(_, t, {state}) {
      const now = fiscalYearOf(deps.clock.today())
      const planned = new Set((await visiblePlans(deps.db, state.caller.ability)).map((plan) => plan.fiscalYear))
      const years = [now + 1, now, now - 1, now - 2, now - 3].filter((year) => !planned.has(year))
      return {year: {options: years.map((year) => ({value: String(year), label: t('audit.year', {year})}))}}
    },
    run: async (tx, _, {year}) =>
      createAnnualPlan(tx, (await requireOwnAuditUnit(tx.db, tx.ability, 'draft', 'AnnualAuditPlan')).id, year),
    redirect: planPath,
    flash: 'audit.said.drafted',
    created: true,
  })
}

async function showPlan(ctx: Ctx, deps: Deps): Promise<void> {
  const plan = await loadRequestedAnnualPlan(ctx, deps)
  const number = Number(ctx.query.edition)
  const details = await loadAnnualPlanPageData(deps, ctx.state.caller, plan, {
    lang: ctx.state.lang,
    number: Number.isInteger(number) ? number : null,
  })
  show(ctx, deps, 'audit/plan/show', planPage(details, getPageViewerContext(ctx, deps)))
}

async function showComparison(ctx: Ctx, deps: Deps): Promise<void> {
  const plan = await loadRequestedAnnualPlan(ctx, deps)
  if (!can(ctx.state.caller.ability, 'inspect', 'AnnualAuditPlan', plan)) throw notFound()
  show(
    ctx,
    deps,
    'audit/plan/comparison',
    planComparisonPage(await loadCurrentAndPreviousPlans(deps, plan), getPageViewerContext(ctx, deps)),
  )
}

async function showPrint(ctx: Ctx, deps: Deps): Promise<void> {
  const plan = await loadRequestedAnnualPlan(ctx, deps)
  if (!can(ctx.state.caller.ability, 'inspect', 'AnnualAuditPlan', plan)) throw notFound()
  const [latest] = await listAnnualPlanEditions(deps.db, [plan.id])
  const drafting = latest?.state !== 'approved'
  const since = drafting ? await loadRecordWarningNotes(ctx, deps, 'AnnualAuditPlan', plan.id) : []
  await showIssuedDocument(ctx, deps, annualPlanMemoTemplate, plan.id, {drafting, since})
}
