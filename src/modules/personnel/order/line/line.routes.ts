// The pages to find officials for a draft, add them, and change or remove their lines.

import {type Deps, type Tx, transact} from '#core'
import {notFound, type Problem} from '#lib'
import {approvalKinds} from '#services/approvals'
import {fullName} from '#thai'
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
import {readForm} from '#web/fields'
import {isConfirmed} from '../../official/unusual.ts'
import {actingForm} from '../acting/acting.page.ts'
import {actingLine, actsAs} from '../acting/acting.ts'
import {draftSeen, orderOf} from '../order.routes.ts'
import {actionOf, lineOf, officialsByIds} from '../order.store.ts'
import {linesShown, orderPath, ordersPath} from '../order.ts'
import {renewalForm} from '../renewal/renewal.page.ts'
import {lineOfRenewal, renewalLine} from '../renewal/renewal.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'
import {addLine, changeLine, removeLine, withinOffice} from './line.actions.ts'
import {lineForm} from './line.page.ts'
import {readFound} from './line.store.ts'
import {type LineInput, newLine, requestedId} from './line.ts'

const lines = `${ordersPath}/:id/lines`

export function orderLineRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: `${lines}/new`,
    action: lines,
    show: (ctx, formState) => showLine(ctx, deps, formState, null),
    submit: (ctx) => submitLine(ctx, deps, 'lineAdded', null),
  })
  formRoute(router, {
    path: `${lines}/:line/change`,
    show: async (ctx, formState) => showLine(ctx, deps, formState, await lineSeen(ctx, deps)),
    submit: async (ctx) => submitLine(ctx, deps, 'lineChanged', await lineSeen(ctx, deps)),
  })
  actionRoute(router, `${lines}/:line/removal`, async (ctx) => {
    const line = await lineSeen(ctx, deps)
    return written(ctx, deps, 'lineRemoved', line, (tx) => removeLine(tx, line.orderId, line.id))
  })
}

export async function lineSeen(ctx: Ctx, deps: Deps): Promise<OrderLineTable> {
  const {id} = await orderOf(ctx, deps)
  const line = await lineOf(deps.db, id, String(ctx.params.line))
  if (!line) throw notFound()
  return line
}

/** `seen`: reads the order, and refuses if it is not in the state for this form. */
export async function showLine(
  ctx: Ctx,
  deps: Deps,
  formState: FormState,
  row: OrderLineTable | null,
  seen = draftSeen,
): Promise<void> {
  const order = await seen(ctx, deps)
  const asked = ctx.query.q ?? ctx.state.body.q
  const q = typeof asked === 'string' ? asked.trim().slice(0, 100) : ''
  const named = requestedId(ctx.query.official ?? ctx.state.body.officialId)
  const official = row ? (await officialsByIds(deps.db, [row.officialId])).get(row.officialId) : undefined
  const found = {
    ...(await readFound(deps, ctx.state.caller.ability, q, named)),
    line: row && {row, name: official ? fullName(official) : ''},
  }
  const t = translatorFor(ctx)
  const matters = [...(await approvalKinds(deps.modules))].map(([value, {label}]) => ({value, label: t(label)}))
  const does = await actionOf(deps.db, order)
  const form = actsAs(does ?? '')
    ? actingForm(order, {...found, matters}, formState, t)
    : does === 'renew'
      ? renewalForm(order, found, formState, t)
      : lineForm(order, does, found, formState, t)
  show(ctx, deps, 'personnel/order/line', form, formState.status)
}

/** Each kind of order has its own form. The official of a line cannot be changed. `more`: as for `readForm`. */
export async function readLine(
  tx: Tx,
  deps: Deps,
  {order, line}: {order: OrderTable; line: OrderLineTable | null},
  sent: Ctx['state']['body'],
  more: Problem[] = [],
): Promise<LineInput> {
  const does = (await actionOf(tx.db, order)) ?? ''
  const body = line ? {...sent, officialId: line.officialId} : sent
  if (actsAs(does)) {
    const matters = [...(await approvalKinds(deps.modules)).keys()]
    return withinOffice(tx, deps, readForm(actingLine(matters), body, more))
  }
  if (does === 'renew') return lineOfRenewal(readForm(renewalLine, body, more))
  return {...readForm(newLine, body, more), confirmed: isConfirmed(body)}
}

async function submitLine(ctx: Ctx, deps: Deps, flashKey: string, line: OrderLineTable | null): Promise<Done> {
  const order = await orderOf(ctx, deps)
  return written(ctx, deps, flashKey, line, async (tx) => {
    const input = await readLine(tx, deps, {order, line}, ctx.state.body)
    return line ? changeLine(tx, order.id, line.id, input) : addLine(tx, order.id, input)
  })
}

/** Leads back to the part of a long list where the line is. */
export async function written(
  ctx: Ctx,
  deps: Deps,
  flashKey: string,
  line: OrderLineTable | null,
  act: (tx: Tx) => Promise<void>,
): Promise<Done> {
  const path = orderPath(String(ctx.params.id))
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    await act(tx)
    return line && line.place > linesShown ? `${path}?after=${line.place - 1}` : path
  })
  return {location, flash: {key: `order.said.${flashKey}`}}
}
