import {z} from 'zod'
import {canSome, type Deps, type Translate} from '#core'
import {forbidden} from '#lib'
import {fullName} from '#thai'
import {type Ctx, field, formGroup, type Routes, translatorFor} from '#web'
import {leftServiceStatus} from '../../official/official-status.ts'
import {emptyOrderComplianceAnswers} from '../facts/facts.fields.ts'
import {addFirstOfficialToOrder} from '../line/line.actions.ts'
import {findOfficialForOrder} from '../line/line.store.ts'
import {parseRequestedOfficialId} from '../line/line.ts'
import {findProvinceForDraftingOrders, listCorrectableOrders} from '../order.store.ts'
import {formatOrderNumber, orderKinds, orderPath, ordersPath, undoesAnotherOrder} from '../order.ts'
import {loadOrderSignerSuggestions, orderCrumbs, orderForms, requireDraftOrder} from '../order-forms.ts'
import {changeOrderHeading, discardOrder, draftOrder, draftOrderFromExternalOriginal} from './draft.actions.ts'
import {
  omitPaperFieldsIfDraftedInMukda,
  orderHeadingEditFields,
  orderHeadingFields,
  orderKindField,
  pickOrderHeadingValues,
  recordedOrderFields,
  toOrderHeading,
  toOrderHeadingFormValues,
  toRecordedOrderColumns,
  validateCorrectedOrderChoice,
  validateOrderNumberYear,
} from './draft.fields.ts'

const orderRoutePath = orderPath(':id')
const maxOrderOptions = 200

/**
 * The fields for a new order. The hidden `official` is the person preselected when the order is started from another
 * page.
 */
const newFields = {
  kind: orderKindField,
  ...orderHeadingFields,
  official: field.hidden(z.unknown().transform(parseRequestedOfficialId)),
}

/** The pages to begin an order, to change the heading of a draft, and to discard the draft. */
export function orderDraftRoutes(router: Routes, deps: Deps): void {
  async function widgets({id, unitId = id}: {id: string; unitId?: string}, _: Translate, ctx: Ctx) {
    const correctable = await listCorrectableOrders(deps.db, ctx.state.caller.ability, maxOrderOptions)
    const options = correctable.map((row) => ({value: row.id, label: `${formatOrderNumber(row) ?? ''} ${row.subject}`}))
    return {correctsOrderId: {options}, ...(await loadOrderSignerSuggestions(deps, unitId, ctx))}
  }
  const begin = formGroup<{id: string; name: string}>(router, deps, {
    messages: 'order',
    keyOf: (name) => `order.${name}`,
    async load({state: {caller}}) {
      const province =
        canSome(caller.ability, 'draft', 'Order') && (await findProvinceForDraftingOrders(deps.db, caller.ability))
      if (!province) throw forbidden()
      return province
    },
    above: (_, t) => orderCrumbs(t),
  })
  const newAt = (postTo: string) => ({
    path: `${postTo}/new`,
    postTo,
    widgets,
    values: async (_: object, ctx: Ctx) => ({...emptyOrderComplianceAnswers, ...(await loadInitialValues(ctx, deps))}),
    redirect: (location: string) => location,
    created: true as const,
  })
  begin('draft', {
    ...newAt(ordersPath),
    fields: newFields,
    check: validateCorrectedOrderChoice,
    run: async (tx, {id, name}, {kind, official, ...input}) =>
      addFirstOfficialToOrder(tx, await draftOrder(tx, id, name, {kind, ...input}), official),
    flash: 'order.said.drafted',
  })
  begin('record', {
    ...newAt(`${ordersPath}/recorded`),
    fields: {...recordedOrderFields, ...newFields},
    check: (input) => [...validateCorrectedOrderChoice(input), ...validateOrderNumberYear(input)],
    run: async (tx, {id}, {kind, official, ...input}) =>
      addFirstOfficialToOrder(
        tx,
        await draftOrderFromExternalOriginal(tx, deps, id, {
          kind,
          ...pickOrderHeadingValues(input),
          ...toRecordedOrderColumns(input),
        }),
        official,
      ),
    flash: 'order.said.recorded',
  })

  const form = orderForms(router, deps)
  form('heading', {
    path: `${orderRoutePath}/heading`,
    requireOpen: requireDraftOrder,
    fields: orderHeadingEditFields,
    adapt: (order) => ({
      ...omitPaperFieldsIfDraftedInMukda(order),
      ...(!undoesAnotherOrder(order.kind) && {correctsOrderId: null}),
    }),
    widgets,
    merges: true,
    values: toOrderHeadingFormValues,
    version: ({version}) => version,
    check: (input, {kind, origin}) => [
      ...validateCorrectedOrderChoice({kind, ...input}),
      ...(origin === 'own' ? [] : validateOrderNumberYear(input)),
    ],
    run: (tx, order, input, {version}) =>
      changeOrderHeading(tx, deps, order.id, {...toOrderHeading(order, input), version}),
    flash: 'order.said.headingChanged',
  })
  form('discard', {
    path: `${orderRoutePath}/discard`,
    requireOpen: requireDraftOrder,
    fields: {reason: field.textarea(2000, {label: 'order.discard.reason'})},
    version: ({version}) => version,
    page: () => ({grave: true}),
    run: (tx, {id}, {reason}, {version}) => discardOrder(tx, id, {reason, version}),
    flash: 'order.said.discarded',
  })
}

/** The first values of the form for a new order, from its address. Ignores an official whom the reader may not add to an order. */
async function loadInitialValues(ctx: Ctx, {db}: Deps) {
  const {kind: wanted, official} = ctx.query
  const kind = orderKinds.find((each) => each === wanted)
  if (!kind) return {}
  const row = typeof official === 'string' ? await findOfficialForOrder(db, ctx.state.caller.ability, official) : null
  if (!row) return {kind}
  const does = kind === 'instate' && row.status === leftServiceStatus ? 'duplicate.reinstatement' : `order.kind.${kind}`
  return {kind, subject: `${translatorFor(ctx)(does)} ${fullName(row)}`, official: row.id}
}
