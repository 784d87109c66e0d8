// The loaders, permission checks and breadcrumbs shared by the forms of orders.

import type {Deps, Reader, Translate} from '#core'
import {conflict, forbidden, orNotFound} from '#lib'
import {listSigners, signerWidget} from '#services/signatures'
import {type Day, isSameName} from '#thai'
import {type Ctx, formGroup, idParam, type Routes} from '#web'
import {findUndoingProblem} from './correction/correction.ts'
import {canDraftOrders} from './order.actions.ts'
import {listCorrectableOrders, loadOrderApprover, orders} from './order.store.ts'
import {formatOrderNumber, type OrderKind, orderPath, ordersPath} from './order.ts'
import {buildProvincialOrderSigningPolicy, describeOrderToSign} from './signer.actions.ts'
import type {OrderTable} from './tables.ts'

export const orderCrumbs = (t: Translate, order?: OrderTable) => [
  {label: t('order.title'), href: ordersPath},
  ...(order ? [{label: order.subject, href: orderPath(order.id)}] : []),
]

/**
 * Loads the order named in the URL.
 * @throws Refusal `not-found` if the user may not see it
 */
export async function requireVisibleOrder(ctx: Ctx, deps: Deps): Promise<OrderTable> {
  return orNotFound(await orders.one(deps.db, ctx.state.caller.ability, idParam(ctx)))
}

/**
 * Loads the order named in the URL, for a user who may draft orders.
 * @throws Refusal `not-found` or `forbidden`
 */
export async function requireEditableOrder(ctx: Ctx, deps: Deps): Promise<OrderTable> {
  const order = await requireVisibleOrder(ctx, deps)
  if (!canDraftOrders(ctx.state.caller.ability, order.unitId)) throw forbidden()
  return order
}

/**
 * Returns the order if it is still a draft.
 * @throws Refusal `conflict` otherwise
 */
export function requireDraftOrder(order: OrderTable): OrderTable {
  if (order.state !== 'draft') throw conflict('order.problem.notADraft')
  return order
}

/** Creates the form group for an order. Each form's messages are under `order.<name>`. */
export const orderForms = (router: Routes, deps: Deps) =>
  formGroup<OrderTable>(router, deps, {
    messages: 'order',
    keyOf: (name) => `order.${name}`,
    load: (ctx) => requireEditableOrder(ctx, deps),
    above: (order, t) => orderCrumbs(t, order),
  })

/** Builds the signer field's widget. Nobody is preselected, because most recorded orders come from another authority. */
export async function loadOrderSignerWidgets(deps: Deps, unitId: string, {state}: Ctx) {
  const typing = {...deps, actor: state.caller.actor}
  const signer = await signerWidget(typing, buildProvincialOrderSigningPolicy(typing, unitId), state.body.orderedOn)
  return {signedByName: {...signer, initial: undefined, help: 'order.signerHelp'}}
}

/** Lists who can be named as the signer of an approved order: its approver, and then those who may sign it on `day`. */
export async function listOrderSigners(deps: Deps, db: Reader, order: OrderTable, day: Day) {
  const {signedByName: name, signedByPost: post} = await loadOrderApprover(db, order.decisionId)
  const others = await listSigners(deps, db, await describeOrderToSign(db, order), day)
  return [{name, lines: [`(${name})`, post]}, ...others.filter((each) => !isSameName(each.name, name))]
}

const maxOrderOptions = 200

/**
 * Builds the choices of an order's heading: the orders that it can correct, and the suggested signers.
 * @param chosen the order that is already chosen, which is offered even if it is not among the latest
 * @param kind the order's kind, unless the form asks for it
 */
export async function loadOrderHeadingWidgets(
  deps: Deps,
  unitId: string,
  ctx: Ctx,
  chosen: OrderTable | undefined,
  kind?: OrderKind,
) {
  const correctable = await listCorrectableOrders(deps.db, ctx.state.caller.ability, maxOrderOptions)
  if (chosen && !correctable.some(({id}) => id === chosen.id)) correctable.push(chosen)
  const kinds = (['correct', 'cancel'] as const).filter((each) => each === (kind ?? each))
  const options = correctable.flatMap((row) => {
    const is = kinds.filter((each) => !findUndoingProblem(each, row))
    const label = `${formatOrderNumber(row) ?? ''} ${row.subject}`
    return is.length > 0 || row.id === chosen?.id ? {value: row.id, label, onlyIf: {field: 'kind', is}} : []
  })
  return {correctsOrderId: {options}, ...(await loadOrderSignerWidgets(deps, unitId, ctx))}
}
