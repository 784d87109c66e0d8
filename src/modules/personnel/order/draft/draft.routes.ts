import {type Ability, canSome, type Deps, type Reader, type Translate, transact} from '#core'
import {forbidden} from '#lib'
import {fullName} from '#thai'
import {
  type Ctx,
  callerOf,
  changing,
  type Done,
  type FormState,
  formRoute,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {readForm} from '#web/fields'
import {beginWith} from '../line/line.actions.ts'
import {officialToOrder} from '../line/line.store.ts'
import {requestedId} from '../line/line.ts'
import {draftSeen, orderOf} from '../order.routes.ts'
import {orderProvince, ordersToCorrect} from '../order.store.ts'
import {orderKinds, orderPath, ordersPath} from '../order.ts'
import {changeHeading, discardOrder, draftOrder, recordOrder} from './draft.actions.ts'
import {discardForm, draftForm, headingForm, recordForm, type Start} from './draft.page.ts'
import {headingOf, newOrder, orderDiscard, recordedOrder} from './draft.ts'

const one = `${ordersPath}/:id`
const offered = 200
const change = changing(orderOf, orderPath, 'order.said.')

/** The pages to begin an order, to change the heading of a draft, and to discard the draft. */
export function draftRoutes(router: Routes, deps: Deps): void {
  for (const [part, form] of [
    ['', draftForm],
    ['/recorded', recordForm],
  ] as const)
    formRoute(router, {
      path: `${ordersPath}${part}/new`,
      action: `${ordersPath}${part}`,
      show: (ctx, formState) => showNew(ctx, deps, form, formState),
      submit: (ctx) => submitNew(ctx, deps, part !== ''),
    })
  formRoute(router, {
    path: `${one}/heading`,
    show: (ctx, formState) => showHeading(ctx, deps, formState),
    async submit(ctx) {
      const {kind, origin} = await orderOf(ctx, deps)
      const input = readForm(headingOf(kind, origin), ctx.state.body)
      return change(ctx, deps, 'headingChanged', (tx, id) => changeHeading(tx, deps, id, input))
    },
  })
  formRoute(router, {
    path: `${one}/discard`,
    show: async (ctx, formState) =>
      show(ctx, deps, 'form', discardForm(await draftSeen(ctx, deps), formState, translatorFor(ctx)), formState.status),
    submit: (ctx) =>
      change(ctx, deps, 'discarded', (tx, id) => discardOrder(tx, id, readForm(orderDiscard, ctx.state.body))),
  })
}

async function showHeading(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const order = await draftSeen(ctx, deps)
  const correctable = await ordersToCorrect(deps.db, ctx.state.caller.ability, offered)
  show(ctx, deps, 'form', headingForm(order, correctable, formState, translatorFor(ctx)), formState.status)
}

async function showNew(ctx: Ctx, deps: Deps, form: typeof draftForm, formState: FormState): Promise<void> {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'draft', 'Order')) throw forbidden()
  const t = translatorFor(ctx)
  const start = await startOf(deps.db, ability, formState.values ?? ctx.query, t)
  show(ctx, deps, 'form', form(await ordersToCorrect(deps.db, ability, offered), start, formState, t), formState.status)
}

async function submitNew(ctx: Ctx, deps: Deps, isRecorded: boolean): Promise<Done> {
  const province = await orderProvince(deps.db, ctx.state.caller.ability)
  if (!province) throw forbidden()
  const {body} = ctx.state
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    const id = isRecorded
      ? await recordOrder(tx, deps, province.id, readForm(recordedOrder, body))
      : await draftOrder(tx, province.id, province.name, readForm(newOrder, body))
    return beginWith(tx, id, requestedId(body.official))
  })
  return {location, flash: {key: `order.said.${isRecorded ? 'recorded' : 'drafted'}`}, created: true}
}

/** The first values of the form for a new order, from its address. Ignores an official whom the reader may not add to an order. */
async function startOf(
  db: Reader,
  ability: Ability,
  params: Readonly<Record<string, unknown>>,
  t: Translate,
): Promise<Start> {
  const kind = orderKinds.find((each) => each === params.kind)
  const row = typeof params.official === 'string' ? await officialToOrder(db, ability, params.official) : null
  if (!kind) return {values: {}, hidden: []}
  const subject = row ? `${t(`order.kind.${kind}`)} ${fullName(row)}` : ''
  return {values: {kind, subject}, hidden: row ? [{name: 'official', value: row.id}] : []}
}
