import {z} from 'zod'
import type {Deps, Translate} from '#core'
import {idPattern, notFound, orNotFound} from '#lib'
import {withCorrection} from '#services/approvals'
import {offerSigners} from '#services/from-paper'
import {fullName} from '#thai'
import {type Ctx, field, type Routes} from '#web'
import {agencies, agencyOptions} from '../../agencies.ts'
import {planCorrection} from '../../from-paper/plan.actions.ts'
import {noteAuditOrder} from '../../from-paper/signer.actions.ts'
import {requireAuditors} from '../../set-up.ts'
import type {PlanItemTable} from '../../tables.ts'
import {visibleAuditors} from '../auditor/auditor.store.ts'
import {auditablesOfYear, visibleAuditable} from '../universe/auditable.store.ts'
import {agencyProblems, filledFrom, subjectField} from '../universe/subject-choice.ts'
import {checkOrder, itemFields, type PlanItemValues} from './annual-audit-plan.fields.ts'
import {planPath} from './annual-audit-plan.ts'
import {type LoadedPlan, loadPlan, planForms, requireDraft, yearOfPlan} from './plan-forms.ts'
import {addItem, changeItem, leaveOut, removeItem} from './plan-item.actions.ts'
import {itemsOf, omissionsOf} from './plan-item.store.ts'

const one = planPath(':id')

const thingOf = async (ctx: Ctx, {db}: Deps, id: unknown) =>
  idPattern.test(String(id)) ? visibleAuditable(db, ctx.state.caller.ability, String(id)) : undefined

/** What the forms of a new and of an existing item share. */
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
    const known = await agencies(deps.db, ability)
    const selected = [ctx.query.thing, item?.auditableId, ctx.state.body.auditableId]
    const {signer} = await offerSigners(deps, 'audit-ordered', 'orderedOn')({unitId}, t, ctx)
    return {
      orderedBy: {suggestions: signer?.suggestions ?? []},
      auditableId: subjectField(await auditablesOfYear(deps.db, unitId, fiscalYear), selected, known),
      agencyId: {options: agencyOptions(known, item?.agencyId ?? null)},
      auditors: {
        options: (await visibleAuditors(deps.db, ability)).map((row) => ({value: row.id, label: fullName(row)})),
      },
    }
  },
  check: async (input: Partial<PlanItemValues>, _: LoadedPlan, ctx: Ctx) => [
    ...checkOrder(input),
    ...agencyProblems(await thingOf(ctx, deps, input.auditableId), input.agencyId),
  ],
})

/** The items of the draft edition, and the reasons for leaving out high risks. */
export function planItemRoutes(router: Routes, deps: Deps): void {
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
    values: ({item}) => ({...item, months: JSON.parse(item.months), auditors: JSON.parse(item.auditors)}),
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
