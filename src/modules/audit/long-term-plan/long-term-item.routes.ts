import {can, type Deps, type Tx, transact} from '#core'
import {forbidden, notFound} from '#lib'
import {
  actionRoute,
  type Ctx,
  callerOf,
  type Done,
  type FormState,
  formRoute,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {agencies} from '../agencies.ts'
import type {LongTermAuditPlanTable} from '../tables.ts'
import {readWithSubject} from '../universe/subject-choice.routes.ts'
import {subjectField} from '../universe/subject-choice.ts'
import {longTermItemInput, longTermPlanPath, longTermPlansPath, yearsOf} from './long-term-audit-plan.ts'
import {longTermItemForm} from './long-term-form.page.ts'
import {addLongTermItem, changeLongTermItem, removeLongTermItem} from './long-term-item.actions.ts'
import {itemsOf} from './long-term-item.store.ts'
import {longTermDraftOf, longTermPlanOf} from './long-term-plan-of.routes.ts'
import {subjectsFor} from './long-term-subjects.store.ts'

const items = `${longTermPlansPath}/:id/items`

/** The items of a long-term plan, which can be changed while it is a draft. */
export function longTermItemRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: `${items}/new`,
    action: items,
    show: (ctx, formState) => showItem(ctx, deps, formState, null),
    submit: (ctx) =>
      change(ctx, deps, 'audit.longTerm.said.itemAdded', async (tx, plan) => {
        const {version: _, ...input} = await readWithSubject(tx, longTermItemInput(yearsOf(plan)), ctx.state.body)
        await addLongTermItem(tx, plan.id, input)
      }),
  })
  formRoute(router, {
    path: `${items}/:item/edit`,
    action: `${items}/:item`,
    show: (ctx, formState) => showItem(ctx, deps, formState, String(ctx.params.item)),
    submit: (ctx) =>
      change(ctx, deps, 'audit.said.edited', async (tx, plan) =>
        changeLongTermItem(
          tx,
          plan.id,
          String(ctx.params.item),
          await readWithSubject(tx, longTermItemInput(yearsOf(plan)), ctx.state.body),
        ),
      ),
  })
  actionRoute(router, `${items}/:item/removal`, (ctx) =>
    change(ctx, deps, 'audit.longTerm.said.itemRemoved', (tx, plan) =>
      removeLongTermItem(tx, plan.id, String(ctx.params.item)),
    ),
  )
}

async function showItem(ctx: Ctx, deps: Deps, formState: FormState, id: string | null): Promise<void> {
  const plan = await longTermDraftOf(ctx, deps, 'draft', formState)
  const item = id === null ? null : (await itemsOf(deps.db, plan.id)).find((each) => each.id === id)
  if (item === undefined) throw notFound()
  const offered = await agencies(deps.db, ctx.state.caller.ability)
  const things = await subjectsFor(deps.db, plan, item ? [item] : [])
  const subject = subjectField(things, [item?.auditableId, formState.values?.auditableId], offered)
  const page = longTermItemForm({plan, item, agencies: offered, subject}, formState, translatorFor(ctx))
  show(ctx, deps, 'audit/long-term-plan/item', page, formState.status)
}

/** Changes the plan named by the address and returns to its page. */
async function change(
  ctx: Ctx,
  deps: Deps,
  flashKey: string,
  act: (tx: Tx, plan: LongTermAuditPlanTable) => Promise<void>,
): Promise<Done> {
  const plan = await longTermPlanOf(ctx, deps)
  if (!can(ctx.state.caller.ability, 'draft', 'LongTermAuditPlan', plan)) throw forbidden()
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    await act(tx, plan)
    return longTermPlanPath(plan.id)
  })
  return {location, flash: {key: flashKey}}
}
