import {can, type Deps} from '#core'
import {notFound} from '#lib'
import {withCorrection} from '#services/approvals'
import {showIssued} from '#services/documents'
import {offerSigners} from '#services/from-paper'
import {listRoutes} from '#services/lists'
import {fiscalYearOf} from '#thai'
import {type Ctx, field, formGroup, type Routes, readerOf, show, translatorFor} from '#web'
import {checkPublication, fromPaperPage, planPaperFields} from '../../from-paper/approval.fields.ts'
import {planCorrection, recordPlanApproval, requireItems} from '../../from-paper/plan.actions.ts'
import {loadOwnUnit} from '../../load-own-unit.ts'
import {ownAuditUnit} from '../../own-unit.ts'
import {auditProposal, returnedNotice} from '../../paper-refs.ts'
import {longTermPlansFor} from '../long-term-plan/long-term-audit-plan.store.ts'
import {fiscalYear} from '../universe/auditable.ts'
import {beginEdition, makePlan, proposePlan, publishPlan, settleFoundation} from './annual-audit-plan.actions.ts'
import {checkEarlier, foundationFields} from './annual-audit-plan.fields.ts'
import {planPage} from './annual-audit-plan.page.ts'
import {planApproval, planSheet} from './annual-audit-plan.paper.ts'
import {editionsOfPlans, visiblePlans} from './annual-audit-plan.store.ts'
import {planMatter, planPath, plansPath} from './annual-audit-plan.ts'
import {comparisonPage} from './plan-comparison.page.ts'
import {type LoadedPlan, loadPlan, planForms, requireDraft, yearOfPlan} from './plan-forms.ts'
import {planItemRoutes} from './plan-item.routes.ts'
import {thingsOfItems} from './plan-item.store.ts'
import {objectionsTo} from './plan-objections.page.ts'
import {planList} from './plans.page.ts'
import {planOf, readComparison, readPlan} from './read-plan.ts'

const one = `${plansPath}/:id`

export function planRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, planList(deps))
  newPlanRoutes(router, deps)
  router.get(one, (ctx) => showPlan(ctx, deps))
  router.get(`${one}/print`, (ctx) => showPrint(ctx, deps))
  router.get(`${one}/comparison`, (ctx) => showComparison(ctx, deps))
  planFormRoutes(router, deps)
  planItemRoutes(router, deps)
}

function newPlanRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {
    messages: 'audit',
    keyOf: () => 'audit.planForm.new',
    above: (_, t) => [{label: t('audit.plan.many'), href: plansPath}],
  })('new', {
    path: `${plansPath}/new`,
    postTo: plansPath,
    load: loadOwnUnit(deps, 'draft', 'AnnualAuditPlan'),
    fields: {year: field.custom({kind: 'select', label: 'audit.fiscalYear'}, fiscalYear())},
    async widgets(_, t, {state}) {
      const now = fiscalYearOf(deps.clock.today())
      const planned = new Set((await visiblePlans(deps.db, state.caller.ability)).map((plan) => plan.fiscalYear))
      const years = [now + 1, now, now - 1, now - 2, now - 3].filter((year) => !planned.has(year))
      return {year: {options: years.map((year) => ({value: String(year), label: t('audit.year', {year})}))}}
    },
    run: async (tx, _, {year}) =>
      makePlan(tx, (await ownAuditUnit(tx.db, tx.ability, 'draft', 'AnnualAuditPlan')).id, year),
    redirect: planPath,
    flash: 'audit.said.drafted',
    created: true,
  })
}

function planFormRoutes(router: Routes, deps: Deps): void {
  const form = planForms(router, deps)
  const correctable = withCorrection(form, deps, planCorrection)
  correctable('foundation', {
    path: `${one}/foundation`,
    load: loadPlan(deps, 'draft'),
    requireOpen: requireDraft,
    fields: foundationFields,
    async widgets(plan, t) {
      const options = (await longTermPlansFor(deps.db, plan.unitId, plan.fiscalYear)).map(({id, fromYear, toYear}) => ({
        value: id,
        label: t('audit.plan.longTermOf', {from: fromYear, to: toYear}),
      }))
      const isLater = plan.edition.number > 1
      return {longTermPlanId: {options}, ...(isLater && {earlierOn: null, earlierBy: null, earlierLetter: null})}
    },
    values: ({edition}) => edition,
    version: ({edition}) => edition.version,
    lead: yearOfPlan,
    check: checkEarlier,
    run: (tx, {id}, input, {version}) => settleFoundation(tx, id, {...input, version}),
    flash: 'audit.said.edited',
    // the day and the signer of the approval are corrected at its mark
    inCorrection: {adapt: () => ({earlierOn: null, earlierBy: null, earlierLetter: null})},
  })
  form('edition', {
    path: `${one}/editions/new`,
    postTo: `${one}/editions`,
    fields: {
      reason: field.textarea(4000, {label: 'audit.planForm.edition.reason', help: 'audit.planForm.edition.help'}),
    },
    lead: yearOfPlan,
    run: (tx, {id}, input) => beginEdition(tx, id, input),
    flash: 'audit.said.editionBegun',
  })
  form('publication', {
    path: `${one}/publication`,
    load: loadPlan(deps, 'propose'),
    fields: {
      publishedOn: field.actDay({label: 'audit.publishedOn'}),
      publishedLetter: field.text(120, {label: 'audit.publishedLetter', help: 'audit.publishedLetterHelp'}),
    },
    lead: yearOfPlan,
    run: (tx, {id}, input) => publishPlan(tx, id, input),
    flash: 'audit.said.published',
  })
  form('fromPaper', {
    path: `${one}/from-paper`,
    messages: 'auditPaper',
    load: loadPlan(deps, 'propose'),
    requireOpen(plan) {
      requireDraft(plan)
      return requireItems(deps.db, plan.edition)
    },
    fields: planPaperFields,
    widgets: async (plan, t, ctx) => ({
      ...(await offerSigners(deps, `${planMatter}-approved`)(plan, t, ctx)),
      ...(plan.approvedOn !== null && {riskAssessedOn: null}),
    }),
    version: ({edition}) => edition.version,
    page: fromPaperPage,
    check: checkPublication,
    run: (tx, {id}, input, {version}) => recordPlanApproval(tx, deps, id, {...input, version}),
    flash: 'auditPaper.approval.said',
  })
  form('proposal', {
    path: `${one}/proposal`,
    load: loadPlan(deps, 'propose'),
    requireOpen: requireDraft,
    ...auditProposal(planApproval.routes, (plan: LoadedPlan, t) => t('audit.plan.ofYear', yearOfPlan(plan))),
    view: 'audit/proposal',
    async model({edition, ...plan}, {page}, ctx) {
      const t = translatorFor(ctx)
      const details = await readPlan(deps, ctx.state.caller, plan, {lang: ctx.state.lang, number: null})
      return {
        ...(await page()),
        returned: returnedNotice(details.inner?.papers ?? [], edition.state === 'draft', t),
        against: objectionsTo(details, await thingsOfItems(deps.db, details.edition.id), t),
        panels: details.inner?.panels ?? [],
      }
    },
    run: (tx, {id}, input) => proposePlan(tx, deps, id, input),
    flash: 'audit.said.proposed',
  })
}

async function showPlan(ctx: Ctx, deps: Deps): Promise<void> {
  const plan = await planOf(ctx, deps)
  const number = Number(ctx.query.edition)
  const details = await readPlan(deps, ctx.state.caller, plan, {
    lang: ctx.state.lang,
    number: Number.isInteger(number) ? number : null,
  })
  show(ctx, deps, 'audit/plan/show', planPage(details, readerOf(ctx, deps)))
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
