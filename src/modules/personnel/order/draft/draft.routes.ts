import {z} from 'zod'
import {canSome, type Deps, type Translate} from '#core'
import {forbidden} from '#lib'
import {fullName} from '#thai'
import {type Ctx, field, formGroup, type Routes, translatorFor} from '#web'
import {leftService} from '../../official/official-status.ts'
import {notKnownYet} from '../facts/facts.fields.ts'
import {beginWith} from '../line/line.actions.ts'
import {officialToOrder} from '../line/line.store.ts'
import {requestedId} from '../line/line.ts'
import {orderProvince, ordersToCorrect} from '../order.store.ts'
import {orderKinds, orderPath, ordersPath, undoes, writtenOrder} from '../order.ts'
import {above, offeredSigners, orderForms, requireDraft} from '../order-forms.ts'
import {changeHeading, discardOrder, draftOrder, recordOrder} from './draft.actions.ts'
import {
  checkCorrected,
  checkYear,
  headFields,
  headingFields,
  headingOf,
  headingValues,
  headOf,
  kindField,
  paperFields,
  paperOf,
  withoutPaper,
} from './draft.fields.ts'

const one = orderPath(':id')
const offered = 200

/**
 * The fields for a new order. The hidden `official` is the person preselected when the order is started from another
 * page.
 */
const newFields = {kind: kindField, ...headFields, official: field.hidden(z.unknown().transform(requestedId))}

/** The pages to begin an order, to change the heading of a draft, and to discard the draft. */
export function draftRoutes(router: Routes, deps: Deps): void {
  async function widgets({id, unitId = id}: {id: string; unitId?: string}, _: Translate, ctx: Ctx) {
    const correctable = await ordersToCorrect(deps.db, ctx.state.caller.ability, offered)
    const options = correctable.map((row) => ({value: row.id, label: `${writtenOrder(row) ?? ''} ${row.subject}`}))
    return {correctsOrderId: {options}, ...(await offeredSigners(deps, unitId, ctx))}
  }
  const begin = formGroup<{id: string; name: string}>(router, deps, {
    messages: 'order',
    keyOf: (name) => `order.${name}`,
    async load({state: {caller}}) {
      const province = canSome(caller.ability, 'draft', 'Order') && (await orderProvince(deps.db, caller.ability))
      if (!province) throw forbidden()
      return province
    },
    above: (_, t) => above(t),
  })
  const newAt = (postTo: string) => ({
    path: `${postTo}/new`,
    postTo,
    widgets,
    values: async (_: object, ctx: Ctx) => ({...notKnownYet, ...(await startOf(ctx, deps))}),
    redirect: (location: string) => location,
    created: true as const,
  })
  begin('draft', {
    ...newAt(ordersPath),
    fields: newFields,
    check: checkCorrected,
    run: async (tx, {id, name}, {kind, official, ...input}) =>
      beginWith(tx, await draftOrder(tx, id, name, {kind, ...input}), official),
    flash: 'order.said.drafted',
  })
  begin('record', {
    ...newAt(`${ordersPath}/recorded`),
    fields: {...paperFields, ...newFields},
    check: (input) => [...checkCorrected(input), ...checkYear(input)],
    run: async (tx, {id}, {kind, official, ...input}) =>
      beginWith(tx, await recordOrder(tx, deps, id, {kind, ...headOf(input), ...paperOf(input)}), official),
    flash: 'order.said.recorded',
  })

  const form = orderForms(router, deps)
  form('heading', {
    path: `${one}/heading`,
    requireOpen: requireDraft,
    fields: headingFields,
    adapt: (order) => ({...withoutPaper(order), ...(!undoes(order.kind) && {correctsOrderId: null})}),
    widgets,
    merges: true,
    values: headingValues,
    version: ({version}) => version,
    check: (input, {kind, origin}) => [
      ...checkCorrected({kind, ...input}),
      ...(origin === 'own' ? [] : checkYear(input)),
    ],
    run: (tx, order, input, {version}) => changeHeading(tx, deps, order.id, {...headingOf(order, input), version}),
    flash: 'order.said.headingChanged',
  })
  form('discard', {
    path: `${one}/discard`,
    requireOpen: requireDraft,
    fields: {reason: field.textarea(2000, {label: 'order.discard.reason'})},
    version: ({version}) => version,
    page: () => ({grave: true}),
    run: (tx, {id}, {reason}, {version}) => discardOrder(tx, id, {reason, version}),
    flash: 'order.said.discarded',
  })
}

/** The first values of the form for a new order, from its address. Ignores an official whom the reader may not add to an order. */
async function startOf(ctx: Ctx, {db}: Deps) {
  const {kind: wanted, official} = ctx.query
  const kind = orderKinds.find((each) => each === wanted)
  if (!kind) return {}
  const row = typeof official === 'string' ? await officialToOrder(db, ctx.state.caller.ability, official) : null
  if (!row) return {kind}
  const does = kind === 'instate' && row.status === leftService ? 'duplicate.reinstatement' : `order.kind.${kind}`
  return {kind, subject: `${translatorFor(ctx)(does)} ${fullName(row)}`, official: row.id}
}
