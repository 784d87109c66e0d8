import {type Ability, canSome, inWork, type Parts, type Reader, type Translate} from '#core'
import {forbidden} from '#lib'
import {fullName} from '#thai'
import {type Ctx, callerOf, changing, type Done, formRoute, type Given, type Routes, show, wordsFor} from '#web'
import {readForm} from '#web/fields'
import {beginWith} from '../line/line.actions.ts'
import {officialToOrder} from '../line/line.store.ts'
import {idAsked} from '../line/line.ts'
import {draftSeen, orderOf} from '../order.routes.ts'
import {orderProvince, ordersToCorrect} from '../order.store.ts'
import {orderAddress, orderKinds, ordersAddress} from '../order.ts'
import {changeHeading, discardOrder, draftOrder, recordOrder} from './draft.actions.ts'
import {discardForm, draftForm, headingForm, recordForm, type Start} from './draft.page.ts'
import {headingOf, newOrder, orderDiscard, recordedOrder} from './draft.ts'

const one = `${ordersAddress}/:id`
const offered = 200
const change = changing(orderOf, orderAddress, 'order.said.')

/** The pages to begin an order, to change the heading of a draft, and to discard the draft. */
export function draftRoutes(router: Routes, parts: Parts): void {
  for (const [part, form] of [
    ['', draftForm],
    ['/recorded', recordForm],
  ] as const)
    formRoute(router, {
      path: `${ordersAddress}${part}/new`,
      action: `${ordersAddress}${part}`,
      show: (ctx, given) => showNew(ctx, parts, form, given),
      submit: (ctx) => submitNew(ctx, parts, part !== ''),
    })
  formRoute(router, {
    path: `${one}/heading`,
    show: (ctx, given) => showHeading(ctx, parts, given),
    async submit(ctx) {
      const {kind, origin} = await orderOf(ctx, parts)
      const given = readForm(headingOf(kind, origin), ctx.state.body)
      return change(ctx, parts, 'headingChanged', (work, id) => changeHeading(work, parts, id, given))
    },
  })
  formRoute(router, {
    path: `${one}/discard`,
    show: async (ctx, given) =>
      show(ctx, parts, 'form', discardForm(await draftSeen(ctx, parts), given, wordsFor(ctx)), given.status),
    submit: (ctx) =>
      change(ctx, parts, 'discarded', (work, id) => discardOrder(work, id, readForm(orderDiscard, ctx.state.body))),
  })
}

async function showHeading(ctx: Ctx, parts: Parts, given: Given): Promise<void> {
  const order = await draftSeen(ctx, parts)
  const correctable = await ordersToCorrect(parts.db, ctx.state.caller.ability, offered)
  show(ctx, parts, 'form', headingForm(order, correctable, given, wordsFor(ctx)), given.status)
}

async function showNew(ctx: Ctx, parts: Parts, form: typeof draftForm, given: Given): Promise<void> {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'draft', 'Order')) throw forbidden()
  const t = wordsFor(ctx)
  const start = await startOf(parts.db, ability, given.values ?? ctx.query, t)
  show(ctx, parts, 'form', form(await ordersToCorrect(parts.db, ability, offered), start, given, t), given.status)
}

async function submitNew(ctx: Ctx, parts: Parts, isRecorded: boolean): Promise<Done> {
  const province = await orderProvince(parts.db, ctx.state.caller.ability)
  if (!province) throw forbidden()
  const {body} = ctx.state
  const location = await inWork(parts, callerOf(ctx), async (work) => {
    const id = isRecorded
      ? await recordOrder(work, parts, province.id, readForm(recordedOrder, body))
      : await draftOrder(work, province.id, province.name, readForm(newOrder, body))
    return beginWith(work, id, idAsked(body.official))
  })
  return {location, said: {key: `order.said.${isRecorded ? 'recorded' : 'drafted'}`}, created: true}
}

/** The first values of the form for a new order, from its address. Ignores an official whom the reader may not add to an order. */
async function startOf(
  db: Reader,
  ability: Ability,
  asked: Readonly<Record<string, unknown>>,
  t: Translate,
): Promise<Start> {
  const kind = orderKinds.find((each) => each === asked.kind)
  const row = typeof asked.official === 'string' ? await officialToOrder(db, ability, asked.official) : null
  if (!kind) return {values: {}, hidden: []}
  const subject = row ? `${t(`order.kind.${kind}`)} ${fullName(row)}` : ''
  return {values: {kind, subject}, hidden: row ? [{name: 'official', value: row.id}] : []}
}
