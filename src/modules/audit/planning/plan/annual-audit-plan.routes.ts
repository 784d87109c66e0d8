import {z} from 'zod'
import {can, type Deps, type Translate} from '#core'
import {conflict, idPattern, notFound, orNotFound, readJson} from '#lib'
import {withCorrection} from '#services/approvals'
import {showIssued} from '#services/documents'
import {offerSigners} from '#services/from-paper'
import {listRoutes} from '#services/lists'
import {fiscalYearOf, fullName} from '#thai'
import {type Ctx, field, formGroup, loadById, queryOf, type Routes, readerOf, show, translatorFor} from '#web'
import {agencies, agencyOptions} from '../../agencies.ts'
import {checkPublication, fromPaperPage, planPaperFields} from '../../from-paper/approval.fields.ts'
import {planCorrection, recordPlanApproval, requireItems} from '../../from-paper/plan.actions.ts'
import {noteAuditOrder} from '../../from-paper/signer.actions.ts'
import {loadOwnUnit} from '../../load-own-unit.ts'
import {ownAuditUnit} from '../../own-unit.ts'
import {auditProposal, returnedNotice} from '../../paper-refs.ts'
import {requireAuditors} from '../../set-up.ts'
import {recordNotes} from '../../signer-notes.ts'
import type {AnnualAuditPlanTable, PlanEditionTable, PlanItemTable} from '../../tables.ts'
import {visibleAuditors} from '../auditor/auditor.store.ts'
import {longTermPlansFor} from '../long-term-plan/long-term-audit-plan.store.ts'
import {auditablesOfYear, visibleAuditable} from '../universe/auditable.store.ts'
import {fiscalYear} from '../universe/auditable.ts'
import {agencyProblems, filledFrom, subjectField} from '../universe/subject-choice.ts'
import {
  addItem,
  beginEdition,
  changeItem,
  leaveOut,
  makePlan,
  proposePlan,
  publishPlan,
  removeItem,
  settleFoundation,
} from './annual-audit-plan.actions.ts'
import {
  checkEarlier,
  checkOrder,
  foundationFields,
  itemFields,
  type PlanItemValues,
} from './annual-audit-plan.fields.ts'
import {objectionsTo, planList, planPage} from './annual-audit-plan.page.ts'
import {planApproval, planSheet} from './annual-audit-plan.paper.ts'
import {editionsOfPlans, plans, visiblePlans} from './annual-audit-plan.store.ts'
import {planMatter, planPath, plansPath} from './annual-audit-plan.ts'
import {comparisonPage} from './plan-comparison.page.ts'
import {itemsOf, omissionsOf, thingsOfItems} from './plan-item.store.ts'
import {barWarnings, leaversOf, listsOf, staffProblems, staffWarnings, withHeadcount} from './plan-staff.store.ts'
import {planOf, readComparison, readPlan} from './read-plan.ts'


/** A plan with its latest edition. */
export type LoadedPlan = AnnualAuditPlanTable & {edition: PlanEditionTable}

export const loadPlan =
  (deps: Deps, action: 'draft' | 'propose') =>
  async (ctx: Ctx): Promise<LoadedPlan> => {
    const plan = await loadById(deps, plans, action)(ctx)
    const [edition] = await editionsOfPlans(deps.db, [plan.id])
    if (!edition) throw notFound()
    return {...plan, edition}
  }

export function requireDraft({edition}: LoadedPlan): void {
  if (edition.state !== 'draft') throw conflict('audit.problem.notADraft')
}

const yearOfPlan = ({fiscalYear}: LoadedPlan) => ({year: fiscalYear})

const planForms = (router: Routes, deps: Deps) =>
  formGroup(router, deps, {
    messages: 'audit',
    keyOf: (name) => `audit.planForm.${name}`,
    load: loadPlan(deps, 'draft'),
    above: (plan, t) => [
      {label: t('audit.plan.many'), href: plansPath},
      {label: t('audit.plan.ofYear', yearOfPlan(plan)), href: planPath(plan.id)},
    ],
  })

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
    values: (_, ctx) => ({year: queryOf(ctx).year}),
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
    merges: true,
    values: (plan) => withHeadcount(deps.db, plan, plan.edition),
    version: ({edition}) => edition.version,
    lead: yearOfPlan,
    check: checkEarlier,
    run: (tx, {id}, input, {version}) => settleFoundation(tx, id, {...input, version}),
    flash: 'audit.said.edited',
    // The approval's date and signer are corrected on its paper entry, not in this form.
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
    questions: (plan) => staffWarnings(deps.db, plan, plan.edition, deps.clock.today()),
    run: (tx, {id}, input, {version}) => recordPlanApproval(tx, deps, id, {...input, version}),
    flash: 'auditPaper.approval.said',
  })
  form('proposal', {
    path: `${one}/proposal`,
    load: loadPlan(deps, 'propose'),
    requireOpen: requireDraft,
    ...auditProposal(planApproval, planSheet.name, (plan: LoadedPlan, t) => t('audit.plan.ofYear', yearOfPlan(plan))),
    view: 'audit/proposal',
    async model({edition, ...plan}, {page}, ctx) {
      const t = translatorFor(ctx)
      const details = await readPlan(deps, ctx.state.caller, plan, {lang: ctx.state.lang, number: null})
      return {
        ...(await page()),
        returned: returnedNotice(details.inner?.papers ?? [], edition.state === 'draft', t),
        against: objectionsTo(
          details,
          await thingsOfItems(deps.db, details.edition.id),
          await leaversOf(
            deps.db,
            plan,
            details.items.map((it) => ({...it, ...listsOf(it)})),
          ),
          t,
        ),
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
  const drafting = latest?.state !== 'approved'
  const since = drafting ? await recordNotes(ctx, deps, 'AnnualAuditPlan', plan.id) : []
  await showIssued(ctx, deps, planSheet, plan.id, {drafting, since})
}

const thingOf = async (ctx: Ctx, {db}: Deps, id: unknown) =>
  idPattern.test(String(id)) ? visibleAuditable(db, ctx.state.caller.ability, String(id)) : undefined

/** The options shared by the forms that add and edit a plan item. */
const itemForm = (deps: Deps) => ({
  requireOpen(plan: LoadedPlan, ctx: Ctx) {
    requireDraft(plan)
    return requireAuditors(deps)(plan, ctx)
  },
  fields: itemFields,
  lead: yearOfPlan,
  async adapt(_: LoadedPlan, ctx: Ctx) {
    const {body} = ctx.state
    const filled = filledFrom(await thingOf(ctx, deps, body.auditableId), body)
    const filledField = (name: 'what' | 'agencyId') =>
      field.parsedBy(
        itemFields[name],
        z.preprocess(() => filled[name], itemFields[name].schema),
      )
    return {what: filledField('what'), agencyId: filledField('agencyId')}
  },
  async widgets({unitId, fiscalYear, item}: LoadedPlan & {item?: PlanItemTable}, t: Translate, ctx: Ctx) {
    const {ability} = ctx.state.caller
    const known = await agencies(deps.db)
    const selected = [ctx.query.thing, item?.auditableId, ctx.state.body.auditableId]
    const {signer} = await offerSigners(deps, 'audit-ordered', 'orderedOn')({unitId}, t, ctx)
    return {
      why: item?.carriedFromYear ? {label: 'carryOver.why', help: 'carryOver.help.why'} : {},
      orderedBy: {suggestions: signer?.suggestions ?? []},
      auditableId: subjectField(await auditablesOfYear(deps.db, unitId, fiscalYear), selected, known),
      agencyId: {options: agencyOptions(known, item?.agencyId ?? null)},
      auditors: {
        options: (await visibleAuditors(deps.db, ability)).map((row) => ({value: row.id, label: fullName(row)})),
      },
    }
  },
  // A departing or barred auditor only prompts for confirmation here, because a plan signed on paper may name one.
  // Departing auditors are rejected when the plan is submitted.
  questions: async (plan: LoadedPlan & {item?: {lineageId: string}}, input: PlanItemValues) => [
    ...(await staffProblems(deps.db, plan, [input])).map(({message}) => message),
    ...(await barWarnings(deps.db, plan, [{...input, lineageId: plan.item?.lineageId}], deps.clock.today())),
  ],
  check: async (input: Partial<PlanItemValues>, _: LoadedPlan, ctx: Ctx) => [
    ...checkOrder(input),
    ...agencyProblems(await thingOf(ctx, deps, input.auditableId), input.agencyId),
  ],
})

/** Registers the forms for the draft's items and for the reasons for omitting high-risk areas. */
function planItemRoutes(router: Routes, deps: Deps): void {
  const form = withCorrection(planForms(router, deps), deps, planCorrection)
  const draftable = loadPlan(deps, 'draft')
  form('item', {
    path: `${one}/items/new`,
    postTo: `${one}/items`,
    load: draftable,
    ...itemForm(deps),
    async values({unitId, fiscalYear}, ctx) {
      const thing = await thingOf(ctx, deps, ctx.query.thing)
      const isOfYear = thing?.unitId === unitId && thing.fiscalYear === fiscalYear
      const subject = isOfYear && {auditableId: thing.id, what: thing.name.slice(0, 240), agencyId: thing.agencyId}
      return {times: 1, budget: '0', ...subject}
    },
    version: () => 0,
    async run(tx, plan, input, {version}) {
      const id = await addItem(tx, plan.id, {...input, version})
      await noteAuditOrder(tx, deps, plan, input)
      return id
    },
    flash: 'audit.said.itemAdded',
  })
  form('edit', {
    path: `${one}/items/:item/edit`,
    async load(ctx: Ctx) {
      const plan = await draftable(ctx)
      const item = (await itemsOf(deps.db, plan.edition.id)).find(({id}) => id === ctx.params.item)
      if (!item) throw notFound()
      return {...plan, item}
    },
    ...itemForm(deps),
    merges: true,
    values: ({item}) => ({...item, months: readJson(item.months), auditors: readJson(item.auditors)}),
    version: ({item}) => item.version,
    async run(tx, {item, ...plan}, input, {version}) {
      await changeItem(tx, plan.id, item.id, {...input, version})
      await noteAuditOrder(tx, deps, plan, input, item)
    },
    flash: 'audit.said.edited',
  })
  form('removal', {
    postTo: `${one}/items/:item/removal`,
    load: draftable,
    run: (tx, {id}, _, {param}) => removeItem(tx, id, param('item')),
    flash: 'audit.said.itemRemoved',
  })
  form('omission', {
    path: `${one}/omissions/:thing`,
    load: draftable,
    requireOpen: requireDraft,
    fields: {
      reason: field.textarea(2000, {label: 'audit.planForm.omission.reason', help: 'audit.planForm.omission.help'}),
    },
    values: async ({edition}, {params}) =>
      (await omissionsOf(deps.db, edition.id)).find(({auditableId}) => auditableId === params.thing),
    async page(_plan, _t, ctx) {
      const thing = orNotFound(await thingOf(ctx, deps, ctx.params.thing))
      return {lead: thing.name}
    },
    run: (tx, {id}, input, {param}) => leaveOut(tx, id, param('thing'), input),
    flash: 'audit.said.explained',
  })
}
