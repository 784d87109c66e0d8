import type {Deps} from '#core'
import {idPattern, notFound} from '#lib'
import {fullName} from '#thai'
import {actionRoute, type Ctx, changing, type FormState, formRoute, type Routes, show, translatorFor} from '#web'
import {readForm} from '#web/fields'
import {agencies} from '../agencies.ts'
import {visibleAuditors} from '../auditor/auditor.store.ts'
import {auditablesOfYear, visibleAuditable} from '../universe/auditable.store.ts'
import {readWithSubject} from '../universe/subject-choice.routes.ts'
import {subjectField} from '../universe/subject-choice.ts'
import {editionsOfPlans} from './annual-audit-plan.store.ts'
import {omission, planItem, planPath, plansPath} from './annual-audit-plan.ts'
import {itemForm, omissionForm} from './plan-form.page.ts'
import {addItem, changeItem, leaveOut, removeItem} from './plan-item.actions.ts'
import {itemsOf, omissionsOf} from './plan-item.store.ts'
import {draftedPlan, planOf} from './read-plan.ts'

/** Runs a change on the record named by the address. */
const change = changing(planOf, planPath)

const one = `${plansPath}/:id`

/** The items of the draft edition, and the reasons for leaving out high risks. */
export function planItemRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: `${one}/items/new`,
    action: `${one}/items`,
    show: (ctx, formState) => showItem(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, 'audit.said.itemAdded', async (tx, id) =>
        addItem(tx, id, await readWithSubject(tx, planItem, ctx.state.body)),
      ),
  })
  formRoute(router, {
    path: `${one}/items/:item/edit`,
    show: (ctx, formState) => showItem(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, 'audit.said.edited', async (tx, id) =>
        changeItem(tx, id, String(ctx.params.item), await readWithSubject(tx, planItem, ctx.state.body)),
      ),
  })
  actionRoute(router, `${one}/items/:item/removal`, (ctx) =>
    change(ctx, deps, 'audit.said.itemRemoved', (tx, id) => removeItem(tx, id, String(ctx.params.item))),
  )
  formRoute(router, {
    path: `${one}/omissions/:thing`,
    show: (ctx, formState) => showOmission(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, 'audit.said.explained', (tx, id) =>
        leaveOut(tx, id, String(ctx.params.thing), readForm(omission, ctx.state.body)),
      ),
  })
}

async function showItem(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {db} = deps
  const {ability} = ctx.state.caller
  const plan = await draftedPlan(ctx, deps, formState)
  const [edition] = await editionsOfPlans(db, [plan.id])
  const items = edition ? await itemsOf(db, edition.id) : []
  const item = ctx.params.item ? items.find(({id}) => id === ctx.params.item) : null
  if (item === undefined) throw notFound()
  const asked = String(ctx.query.thing ?? '')
  const all = await auditablesOfYear(db, plan.unitId, plan.fiscalYear)
  const known = await agencies(db, ability)
  const choices = {
    agencies: known,
    subject: subjectField(all, [asked, item?.auditableId, formState.values?.auditableId], known),
    auditors: (await visibleAuditors(db, ability)).map((row) => ({value: row.id, label: fullName(row)})),
  }
  const thing = all.find(({id}) => id === asked) ?? null
  show(ctx, deps, 'form', itemForm({plan, item, thing, choices}, formState, translatorFor(ctx)), formState.status)
}

async function showOmission(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const plan = await draftedPlan(ctx, deps, formState)
  const id = String(ctx.params.thing)
  const thing = idPattern.test(id) ? await visibleAuditable(deps.db, ctx.state.caller.ability, id) : undefined
  const [edition] = await editionsOfPlans(deps.db, [plan.id])
  if (!thing || !edition) throw notFound()
  const before = (await omissionsOf(deps.db, edition.id)).find(({auditableId}) => auditableId === id)
  show(
    ctx,
    deps,
    'form',
    omissionForm(plan, thing, before?.reason ?? '', formState, translatorFor(ctx)),
    formState.status,
  )
}
