// The forms for the items of a draft annual plan.

import {z} from 'zod'
import type {Deps, Reader, Translate} from '#core'
import {idPattern, notFound, orNotFound, readJson} from '#lib'
import {withTextCorrection} from '#services/approvals'
import {createSignerWidgets} from '#services/signatures'
import {fullName} from '#thai'
import {type Ctx, field, type Input, type Routes} from '#web'
import {agenciesById, agencyOptions, listAuditableAgencies, listRoundAgencyOptions} from '../../agencies.ts'
import {askAboutSharedTexts} from '../../fieldwork/agency/engagement-agency.ts'
import {annualPlanTextCorrection} from '../../from-paper/plan.actions.ts'
import {recordAuditOrderSigner} from '../../from-paper/signer.actions.ts'
import {createHasAuditorsCheck} from '../../set-up.ts'
import type {PlanItemTable} from '../../tables.ts'
import {visibleAuditors} from '../auditor/auditor.store.ts'
import {listYearAuditables, visibleAuditable} from '../universe/auditable.store.ts'
import {buildAuditableAreaSelect, fillFormFromAuditable, validateAuditableAgency} from '../universe/auditable-choice.ts'
import {
  addAnnualPlanItem,
  changeAnnualPlanItem,
  recordPlanOmission,
  removeAnnualPlanItem,
} from './annual-audit-plan.actions.ts'
import {annualPlanItemFields, type PlanItemValues, validateSpecialAuditOrder} from './annual-audit-plan.fields.ts'
import {
  type AnnualPlanWithEdition,
  assertAnnualPlanDraft,
  loadAnnualPlan,
  planForms,
  planRoute,
  yearOfPlan,
} from './plan-forms.ts'
import {listPlanEditionItems, listPlanOmissions} from './plan-item.store.ts'
import {listBarredAuditorWarnings, validatePlanStaffing} from './plan-staff.store.ts'
import {roundCoversArea} from './round-coverage.ts'

const findAuditable = async (ctx: Ctx, {db}: Deps, id: unknown) =>
  idPattern.test(String(id)) ? visibleAuditable(db, ctx.state.caller.ability, String(id)) : undefined

type Typed = Input<typeof annualPlanItemFields>

/** The list of further agencies is sent even while it is hidden, and may repeat the item's own agency. */
const toValues = ({isRound, otherAgencyIds, ...input}: Typed) => ({
  ...input,
  otherAgencyIds: isRound ? [...new Set(otherAgencyIds)].filter((id) => id !== input.agencyId) : [],
})

/** Asks if a further agency already has its own item for the same audit, or if a text for all agencies names one. */
async function listRoundQuestions(
  db: Reader,
  plan: AnnualPlanWithEdition & {item?: {lineageId: string}},
  {what, objective, agencyId, otherAgencyIds}: ReturnType<typeof toValues>,
) {
  const known = await agenciesById(db)
  const round = {name: what, agencyId, otherAgencyIds: JSON.stringify(otherAgencyIds)}
  const twins = (await listPlanEditionItems(db, plan.edition.id)).filter(
    (it) =>
      it.lineageId !== plan.item?.lineageId && roundCoversArea(known, round, {name: it.what, agencyId: it.agencyId}),
  )
  const agencies = twins.map(({agencyName}) => agencyName).join(', ')
  const all = [agencyId, ...otherAgencyIds].flatMap((id) => known.get(id) ?? []).map(({name}) => ({agencyName: name}))
  return [
    ...(agencies ? [{key: 'engagementAgency.question.twin', values: {agencies}}] : []),
    ...askAboutSharedTexts(all, [what, objective]),
  ]
}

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
    const {signer} = await createSignerWidgets(deps, 'audit-ordered', 'orderedOn')({unitId}, t, ctx)
    return {
      why: item?.carriedFromYear ? {label: 'carryOver.why', help: 'carryOver.help.why'} : {},
      orderedBy: {...signer, initial: undefined},
      auditableId: buildAuditableAreaSelect(await listYearAuditables(deps.db, unitId, fiscalYear), selected, known),
      agencyId: {options: agencyOptions(known, item?.agencyId ?? null)},
      otherAgencyIds: {options: listRoundAgencyOptions(known, readJson(item?.otherAgencyIds ?? '[]'))},
      auditors: {
        options: (await visibleAuditors(deps.db, ability)).map((row) => ({value: row.id, label: fullName(row)})),
      },
    }
  },
  // If an assigned auditor is leaving or is barred from the audit, only ask the user to confirm. A plan that was signed
  // on paper may name such an auditor. Submitting the plan for approval does reject auditors who are leaving.
  questions: async (plan: AnnualPlanWithEdition & {item?: {lineageId: string}}, typed: Typed) => [
    ...(await listRoundQuestions(deps.db, plan, toValues(typed))),
    ...(await validatePlanStaffing(deps.db, plan, [typed])).map(({message}) => message),
    ...(await listBarredAuditorWarnings(
      deps.db,
      plan,
      [
        {
          ...typed,
          agencies: [typed.agencyId, ...toValues(typed).otherAgencyIds].map((agencyId) => ({agencyId})),
          lineageId: plan.item?.lineageId,
        },
      ],
      deps.clock.today(),
    )),
  ],
  check: async (input: Partial<PlanItemValues>, _: AnnualPlanWithEdition, ctx: Ctx) => [
    ...validateSpecialAuditOrder(input),
    ...validateAuditableAgency(await findAuditable(ctx, deps, input.auditableId), input.agencyId),
  ],
})

/** Registers the forms for the draft's items and for the reasons for omitting high-risk areas. */
export function planItemRoutes(router: Routes, deps: Deps): void {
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
      const id = await addAnnualPlanItem(tx, plan.id, {...toValues(input), version})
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
    values: ({item}) => ({
      ...item,
      months: readJson(item.months),
      auditors: readJson(item.auditors),
      isRound: item.otherAgencyIds !== null,
      otherAgencyIds: readJson(item.otherAgencyIds ?? '[]'),
    }),
    version: ({item}) => item.version,
    async run(tx, {item, ...plan}, input, {version}) {
      await changeAnnualPlanItem(tx, plan.id, item.id, {...toValues(input), version})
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
