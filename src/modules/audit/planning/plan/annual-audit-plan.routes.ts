import {z} from 'zod'
import {can, type Deps, type Translate} from '#core'
import {conflict, idPattern, notFound, orNotFound, readJson} from '#lib'
import {withTextCorrection} from '#services/approvals'
import {showIssuedDocument} from '#services/documents'
import {createSignerSuggestions} from '#services/from-paper'
import {listRoutes} from '#services/lists'
import {fiscalYearOf, fullName} from '#thai'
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
} from '#web'
import {agencyOptions, listAuditableAgencies} from '../../agencies.ts'
import {
  paperApprovalPageText,
  planApprovedOnPaperFields,
  validatePublicationDetails,
} from '../../from-paper/approval.fields.ts'
import {annualPlanTextCorrection, assertPlanHasItems, recordPlanApproval} from '../../from-paper/plan.actions.ts'
import {recordAuditOrderSigner} from '../../from-paper/signer.actions.ts'
import {loadOwnAuditUnitId} from '../../load-own-unit.ts'
import {requireOwnAuditUnit} from '../../own-unit.ts'
import {buildAuditApprovalRequestForm, buildReturnedDraftNotice} from '../../paper-refs.ts'
import {createHasAuditorsCheck} from '../../set-up.ts'
import {loadRecordWarningNotes} from '../../signer-notes.ts'
import type {AnnualAuditPlanTable, PlanEditionTable, PlanItemTable} from '../../tables.ts'
import {visibleAuditors} from '../auditor/auditor.store.ts'
import {listLongTermPlansCoveringYear} from '../long-term-plan/long-term-audit-plan.store.ts'
import {listYearAuditables, visibleAuditable} from '../universe/auditable.store.ts'
import {plannableYearSchema} from '../universe/auditable.ts'
import {buildAuditableAreaSelect, fillFormFromAuditable, validateAuditableAgency} from '../universe/auditable-choice.ts'
import {
  addAnnualPlanItem,
  changeAnnualPlanItem,
  createAnnualPlan,
  draftNextPlanEdition,
  publishPlan,
  recordPlanOmission,
  removeAnnualPlanItem,
  savePlanBasisAndCapacity,
  submitAnnualPlanForApproval,
} from './annual-audit-plan.actions.ts'
import {
  annualPlanItemFields,
  type PlanItemValues,
  planBasisAndCapacityFields,
  validateEarlierApproval,
  validateSpecialAuditOrder,
} from './annual-audit-plan.fields.ts'
import {buildPlanWarningNotice, planList, planPage} from './annual-audit-plan.page.ts'
import {annualPlanApprovalKind, annualPlanMemoTemplate} from './annual-audit-plan.paper.ts'
import {annualAuditPlans, listAnnualPlanEditions, visiblePlans} from './annual-audit-plan.store.ts'
import {annualPlanApprovalKindName, planPath, plansPath} from './annual-audit-plan.ts'
import {planComparisonPage} from './plan-comparison.page.ts'
import {listPlanEditionItems, listPlanOmissions, loadPlanItemAreas} from './plan-item.store.ts'
import {
  listBarredAuditorWarnings,
  listDepartingAuditors,
  listPlanStaffWarnings,
  parsePlanItemMonthsAndAuditors,
  validatePlanStaffing,
  withCurrentAuditorCount,
} from './plan-staff.store.ts'
import {loadAnnualPlanPageData, loadCurrentAndPreviousPlans, loadRequestedAnnualPlan} from './read-plan.ts'

/** A plan with its latest edition. */
export type AnnualPlanWithEdition = AnnualAuditPlanTable & {edition: PlanEditionTable}

export const loadAnnualPlan =
  (deps: Deps, action: 'draft' | 'propose') =>
  async (ctx: Ctx): Promise<AnnualPlanWithEdition> => {
    const plan = await createRecordByIdLoader(deps, annualAuditPlans, action)(ctx)
    const [edition] = await listAnnualPlanEditions(deps.db, [plan.id])
    if (!edition) throw notFound()
    return {...plan, edition}
  }

export function assertAnnualPlanDraft({edition}: AnnualPlanWithEdition): void {
  if (edition.state !== 'draft') throw conflict('audit.problem.notADraft')
}

const yearOfPlan = ({fiscalYear}: AnnualPlanWithEdition) => ({year: fiscalYear})

const planForms = (router: Routes, deps: Deps) =>
  formGroup(router, deps, {
    messages: 'audit',
    keyOf: (name) => `audit.planForm.${name}`,
    load: loadAnnualPlan(deps, 'draft'),
    above: (plan, t) => [
      {label: t('audit.plan.many'), href: plansPath},
      {label: t('audit.plan.ofYear', yearOfPlan(plan)), href: planPath(plan.id)},
    ],
  })

const planRoute = `${plansPath}/:id`

export function planRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, planList(deps))
  newPlanRoutes(router, deps)
  router.get(planRoute, (ctx) => showPlan(ctx, deps))
  router.get(`${planRoute}/print`, (ctx) => showPrint(ctx, deps))
  router.get(`${planRoute}/comparison`, (ctx) => showComparison(ctx, deps))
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

function planFormRoutes(router: Routes, deps: Deps): void {
  const form = planForms(router, deps)
  const correctable = withTextCorrection(form, deps, annualPlanTextCorrection)
  correctable('foundation', {
    path: `${planRoute}/foundation`,
    load: loadAnnualPlan(deps, 'draft'),
    requireOpen: assertAnnualPlanDraft,
    fields: planBasisAndCapacityFields,
    async widgets(plan, t) {
      const options = (await listLongTermPlansCoveringYear(deps.db, plan.unitId, plan.fiscalYear)).map(
        ({id, fromYear, toYear}) => ({
          value: id,
          label: t('audit.plan.longTermOf', {from: fromYear, to: toYear}),
        }),
      )
      const isLater = plan.edition.number > 1
      return {longTermPlanId: {options}, ...(isLater && {earlierOn: null, earlierBy: null, earlierLetter: null})}
    },
    merges: true,
    values: (plan) => withCurrentAuditorCount(deps.db, plan, plan.edition),
    version: ({edition}) => edition.version,
    lead: yearOfPlan,
    check: validateEarlierApproval,
    run: (tx, {id}, input, {version}) => savePlanBasisAndCapacity(tx, id, {...input, version}),
    flash: 'audit.said.edited',
    // The correction form hides the approval fields. The date and signer of an approval given on paper are corrected on
    // the separate record of that approval.
    inCorrection: {adapt: () => ({earlierOn: null, earlierBy: null, earlierLetter: null})},
  })
  form('edition', {
    path: `${planRoute}/editions/new`,
    postTo: `${planRoute}/editions`,
    fields: {
      reason: field.textarea(4000, {label: 'audit.planForm.edition.reason', help: 'audit.planForm.edition.help'}),
    },
    lead: yearOfPlan,
    run: (tx, {id}, input) => draftNextPlanEdition(tx, id, input),
    flash: 'audit.said.editionBegun',
  })
  form('publication', {
    path: `${planRoute}/publication`,
    load: loadAnnualPlan(deps, 'propose'),
    fields: {
      publishedOn: field.actDay({label: 'audit.publishedOn'}),
      publishedLetter: field.text(120, {label: 'audit.publishedLetter', help: 'audit.publishedLetterHelp'}),
    },
    lead: yearOfPlan,
    run: (tx, {id}, input) => publishPlan(tx, id, input),
    flash: 'audit.said.published',
  })
  form('fromPaper', {
    path: `${planRoute}/from-paper`,
    messages: 'auditPaper',
    load: loadAnnualPlan(deps, 'propose'),
    requireOpen(plan) {
      assertAnnualPlanDraft(plan)
      return assertPlanHasItems(deps.db, plan.edition)
    },
    fields: planApprovedOnPaperFields,
    widgets: async (plan, t, ctx) => ({
      ...(await createSignerSuggestions(deps, `${annualPlanApprovalKindName}-approved`)(plan, t, ctx)),
      ...(plan.approvedOn !== null && {riskAssessedOn: null}),
    }),
    version: ({edition}) => edition.version,
    page: paperApprovalPageText,
    check: validatePublicationDetails,
    questions: (plan) => listPlanStaffWarnings(deps.db, plan, plan.edition, deps.clock.today()),
    run: (tx, {id}, input, {version}) => recordPlanApproval(tx, deps, id, {...input, version}),
    flash: 'auditPaper.approval.said',
  })
  form('proposal', {
    path: `${planRoute}/proposal`,
    load: loadAnnualPlan(deps, 'propose'),
    requireOpen: assertAnnualPlanDraft,
    ...buildAuditApprovalRequestForm(
      annualPlanApprovalKind,
      annualPlanMemoTemplate.name,
      (plan: AnnualPlanWithEdition, t) => t('audit.plan.ofYear', yearOfPlan(plan)),
    ),
    view: 'audit/proposal',
    async model({edition, ...plan}, {page}, ctx) {
      const t = translatorFor(ctx)
      const details = await loadAnnualPlanPageData(deps, ctx.state.caller, plan, {lang: ctx.state.lang, number: null})
      return {
        ...(await page()),
        returned: buildReturnedDraftNotice(details.inner?.papers ?? [], edition.state === 'draft', t),
        against: buildPlanWarningNotice(
          details,
          await loadPlanItemAreas(deps.db, details.edition.id),
          await listDepartingAuditors(
            deps.db,
            plan,
            details.items.map((it) => ({...it, ...parsePlanItemMonthsAndAuditors(it)})),
          ),
          t,
        ),
        panels: details.inner?.panels ?? [],
      }
    },
    run: (tx, {id}, input) => submitAnnualPlanForApproval(tx, deps, id, input),
    flash: 'audit.said.proposed',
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

const findAuditable = async (ctx: Ctx, {db}: Deps, id: unknown) =>
  idPattern.test(String(id)) ? visibleAuditable(db, ctx.state.caller.ability, String(id)) : undefined

/** The options shared by the forms that add and edit a plan item. */
const itemForm = (deps: Deps) => ({
  requireOpen(plan: AnnualPlanWithEdition, ctx: Ctx) {
    assertAnnualPlanDraft(plan)
    return createHasAuditorsCheck(deps)(plan, ctx)
  },
  fields: annualPlanItemFields,
  lead: yearOfPlan,
  async adapt(_: AnnualPlanWithEdition, ctx: Ctx) {
    const {body} = ctx.state
    const filled = fillFormFromAuditable(await findAuditable(ctx, deps, body.auditableId), body)
    const filledField = (name: 'what' | 'agencyId') =>
      field.withSchema(
        annualPlanItemFields[name],
        z.preprocess(() => filled[name], annualPlanItemFields[name].schema),
      )
    return {what: filledField('what'), agencyId: filledField('agencyId')}
  },
  async widgets({unitId, fiscalYear, item}: AnnualPlanWithEdition & {item?: PlanItemTable}, t: Translate, ctx: Ctx) {
    const {ability} = ctx.state.caller
    const known = await listAuditableAgencies(deps.db)
    const selected = [ctx.query.thing, item?.auditableId, ctx.state.body.auditableId]
    const {signer} = await createSignerSuggestions(deps, 'audit-ordered', 'orderedOn')({unitId}, t, ctx)
    return {
      why: item?.carriedFromYear ? {label: 'carryOver.why', help: 'carryOver.help.why'} : {},
      orderedBy: {suggestions: signer?.suggestions ?? []},
      auditableId: buildAuditableAreaSelect(await listYearAuditables(deps.db, unitId, fiscalYear), selected, known),
      agencyId: {options: agencyOptions(known, item?.agencyId ?? null)},
      auditors: {
        options: (await visibleAuditors(deps.db, ability)).map((row) => ({value: row.id, label: fullName(row)})),
      },
    }
  },
  // If an assigned auditor is leaving or is barred from the audit, only ask the user to confirm. A plan that was signed
  // on paper may name such an auditor. Submitting the plan for approval does reject auditors who are leaving.
  questions: async (plan: AnnualPlanWithEdition & {item?: {lineageId: string}}, input: PlanItemValues) => [
    ...(await validatePlanStaffing(deps.db, plan, [input])).map(({message}) => message),
    ...(await listBarredAuditorWarnings(
      deps.db,
      plan,
      [{...input, lineageId: plan.item?.lineageId}],
      deps.clock.today(),
    )),
  ],
  check: async (input: Partial<PlanItemValues>, _: AnnualPlanWithEdition, ctx: Ctx) => [
    ...validateSpecialAuditOrder(input),
    ...validateAuditableAgency(await findAuditable(ctx, deps, input.auditableId), input.agencyId),
  ],
})

/** Registers the forms for the draft's items and for the reasons for omitting high-risk areas. */
function planItemRoutes(router: Routes, deps: Deps): void {
  const form = withTextCorrection(planForms(router, deps), deps, annualPlanTextCorrection)
  const draftable = loadAnnualPlan(deps, 'draft')
  form('item', {
    path: `${planRoute}/items/new`,
    postTo: `${planRoute}/items`,
    load: draftable,
    ...itemForm(deps),
    async values({unitId, fiscalYear}, ctx) {
      const auditable = await findAuditable(ctx, deps, ctx.query.thing)
      const isOfYear = auditable?.unitId === unitId && auditable.fiscalYear === fiscalYear
      const subject = isOfYear && {
        auditableId: auditable.id,
        what: auditable.name.slice(0, 240),
        agencyId: auditable.agencyId,
      }
      return {times: 1, budget: '0', ...subject}
    },
    version: () => 0,
    async run(tx, plan, input, {version}) {
      const id = await addAnnualPlanItem(tx, plan.id, {...input, version})
      await recordAuditOrderSigner(tx, deps, plan, input)
      return id
    },
    flash: 'audit.said.itemAdded',
  })
  form('edit', {
    path: `${planRoute}/items/:item/edit`,
    async load(ctx: Ctx) {
      const plan = await draftable(ctx)
      const item = (await listPlanEditionItems(deps.db, plan.edition.id)).find(({id}) => id === ctx.params.item)
      if (!item) throw notFound()
      return {...plan, item}
    },
    ...itemForm(deps),
    merges: true,
    values: ({item}) => ({...item, months: readJson(item.months), auditors: readJson(item.auditors)}),
    version: ({item}) => item.version,
    async run(tx, {item, ...plan}, input, {version}) {
      await changeAnnualPlanItem(tx, plan.id, item.id, {...input, version})
      await recordAuditOrderSigner(tx, deps, plan, input, item)
    },
    flash: 'audit.said.edited',
  })
  form('removal', {
    postTo: `${planRoute}/items/:item/removal`,
    load: draftable,
    run: (tx, {id}, _, {param}) => removeAnnualPlanItem(tx, id, param('item')),
    flash: 'audit.said.itemRemoved',
  })
  form('omission', {
    path: `${planRoute}/omissions/:thing`,
    load: draftable,
    requireOpen: assertAnnualPlanDraft,
    fields: {
      reason: field.textarea(2000, {label: 'audit.planForm.omission.reason', help: 'audit.planForm.omission.help'}),
    },
    values: async ({edition}, {params}) =>
      (await listPlanOmissions(deps.db, edition.id)).find(({auditableId}) => auditableId === params.thing),
    async page(_plan, _t, ctx) {
      const auditable = orNotFound(await findAuditable(ctx, deps, ctx.params.thing))
      return {lead: auditable.name}
    },
    run: (tx, {id}, input, {param}) => recordPlanOmission(tx, id, param('thing'), input),
    flash: 'audit.said.explained',
  })
}
