// What the forms of orders share: who may open them, and where they stand.
import type {Deps, Translate} from '#core'
import {conflict, forbidden, orNotFound} from '#lib'
import {signerWidget} from '#services/from-paper'
import {type Ctx, formGroup, idParam, type Routes} from '#web'
import {mayDraft} from './order.actions.ts'
import {orders} from './order.store.ts'
import {orderPath, ordersPath} from './order.ts'
import {provincePower} from './signer.actions.ts'
import type {OrderTable} from './tables.ts'

export const above = (t: Translate, order?: OrderTable) => [
  {label: t('order.title'), href: ordersPath},
  ...(order ? [{label: order.subject, href: orderPath(order.id)}] : []),
]

/** The order at this address, if this reader may see it. @throws Refusal not-found */
export async function orderOf(ctx: Ctx, deps: Deps): Promise<OrderTable> {
  return orNotFound(await orders.one(deps.db, ctx.state.caller.ability, idParam(ctx)))
}

/** The order at this address, for those who make orders. @throws Refusal not-found, forbidden */
export async function drafted(ctx: Ctx, deps: Deps): Promise<OrderTable> {
  const order = await orderOf(ctx, deps)
  if (!mayDraft(ctx.state.caller.ability, order.unitId)) throw forbidden()
  return order
}

/** @throws Refusal conflict when it is no longer a draft */
export function requireDraft(order: OrderTable): OrderTable {
  if (order.state !== 'draft') throw conflict('order.problem.notADraft')
  return order
}

/** The messages of a form are under `order.<name>`. */
export const orderForms = (router: Routes, deps: Deps) =>
  formGroup<OrderTable>(router, deps, {
    messages: 'order',
    keyOf: (name) => `order.${name}`,
    load: (ctx) => drafted(ctx, deps),
    above: (order, t) => above(t, order),
  })

/** Nobody is filled in, because most recorded orders are another authority's. */
export async function offeredSigners(deps: Deps, unitId: string, {state}: Ctx) {
  const typing = {...deps, actor: state.caller.actor}
  const {suggestions = []} = await signerWidget(typing, provincePower(typing, unitId), state.body.orderedOn)
  return {signedByName: {suggestions, help: 'order.signerHelp'}}
}
