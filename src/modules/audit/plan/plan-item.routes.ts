import type {Parts} from '#core'
import {idPattern, notFound} from '#lib'
import {fullName} from '#thai'
import {actionRoute, type Ctx, changing, formRoute, type Given, type Routes, show, wordsFor} from '#web'
import {readForm} from '#web/fields'
import {agencies} from '../agencies.ts'
import {visibleAuditors} from '../auditor/auditor.store.ts'
import {auditablesOfYear, visibleAuditable} from '../universe/auditable.store.ts'
import {readWithSubject} from '../universe/subject-choice.routes.ts'
import {subjectField} from '../universe/subject-choice.ts'
import {editionsOfPlans} from './annual-audit-plan.store.ts'
import {omission, planAddress, planItem, plansAddress} from './annual-audit-plan.ts'
import {itemForm, omissionForm} from './plan-form.page.ts'
import {addItem, changeItem, leaveOut, removeItem} from './plan-item.actions.ts'
import {itemsOf, omissionsOf} from './plan-item.store.ts'
import {draftedPlan, planOf} from './read-plan.ts'

/** Runs a change on the record named by the address. */
const change = changing(planOf, planAddress)

const one = `${plansAddress}/:id`

/** The items of the draft edition, and the reasons for leaving out high risks. */
export function planItemRoutes(router: Routes, parts: Parts): void {
  formRoute(router, {
    path: `${one}/items/new`,
    action: `${one}/items`,
    show: (ctx, given) => showItem(ctx, parts, given),
    submit: (ctx) =>
      change(ctx, parts, 'audit.said.itemAdded', async (work, id) =>
        addItem(work, id, await readWithSubject(work, planItem, ctx.state.body)),
      ),
  })
  formRoute(router, {
    path: `${one}/items/:item/edit`,
    show: (ctx, given) => showItem(ctx, parts, given),
    submit: (ctx) =>
      change(ctx, parts, 'audit.said.edited', async (work, id) =>
        changeItem(work, id, String(ctx.params.item), await readWithSubject(work, planItem, ctx.state.body)),
      ),
  })
  actionRoute(router, `${one}/items/:item/removal`, (ctx) =>
    change(ctx, parts, 'audit.said.itemRemoved', (work, id) => removeItem(work, id, String(ctx.params.item))),
  )
  formRoute(router, {
    path: `${one}/omissions/:thing`,
    show: (ctx, given) => showOmission(ctx, parts, given),
    submit: (ctx) =>
      change(ctx, parts, 'audit.said.explained', (work, id) =>
        leaveOut(work, id, String(ctx.params.thing), readForm(omission, ctx.state.body)),
      ),
  })
}

async function showItem(ctx: Ctx, parts: Parts, given: Given): Promise<void> {
  const {db} = parts
  const {ability} = ctx.state.caller
  const plan = await draftedPlan(ctx, parts, given)
  const [edition] = await editionsOfPlans(db, [plan.id])
  const items = edition ? await itemsOf(db, edition.id) : []
  const item = ctx.params.item ? items.find(({id}) => id === ctx.params.item) : null
  if (item === undefined) throw notFound()
  const asked = String(ctx.query.thing ?? '')
  const all = await auditablesOfYear(db, plan.unitId, plan.fiscalYear)
  const known = await agencies(db, ability)
  const choices = {
    agencies: known,
    subject: subjectField(all, [asked, item?.auditableId, given.values?.auditableId], known),
    auditors: (await visibleAuditors(db, ability)).map((row) => ({value: row.id, label: fullName(row)})),
  }
  const thing = all.find(({id}) => id === asked) ?? null
  show(ctx, parts, 'form', itemForm({plan, item, thing, choices}, given, wordsFor(ctx)), given.status)
}

async function showOmission(ctx: Ctx, parts: Parts, given: Given): Promise<void> {
  const plan = await draftedPlan(ctx, parts, given)
  const id = String(ctx.params.thing)
  const thing = idPattern.test(id) ? await visibleAuditable(parts.db, ctx.state.caller.ability, id) : undefined
  const [edition] = await editionsOfPlans(parts.db, [plan.id])
  if (!thing || !edition) throw notFound()
  const before = (await omissionsOf(parts.db, edition.id)).find(({auditableId}) => auditableId === id)
  show(ctx, parts, 'form', omissionForm(plan, thing, before?.reason ?? '', given, wordsFor(ctx)), given.status)
}
