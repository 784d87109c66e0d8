import type {Deps} from '#core'
import {field, type Routes} from '#web'
import {isNotAppointed} from '../../official/official-status.ts'
import {listOrderLines, officialsByIds, orders} from '../order.store.ts'
import {orderPath, undoesAnotherOrder} from '../order.ts'
import {loadOrderHeadingWidgets, orderForms, requireDraftOrder} from '../order-forms.ts'
import {listChangedDateQuestions} from '../retirement-date.ts'
import {changeOrderHeading, discardOrder} from './draft.actions.ts'
import {
  copyOriginalField,
  omitPaperFieldsIfDraftedInMukda,
  orderHeadingEditFields,
  toOrderHeading,
  toOrderHeadingFormValues,
  validateCorrectedOrderChoice,
  validateOrderNumberYear,
} from './draft.fields.ts'
import {newOrderRoutes} from './new-order.routes.ts'

const orderRoutePath = orderPath(':id')

/** The pages to begin an order, to change the heading of a draft, and to discard the draft. */
export function orderDraftRoutes(router: Routes, deps: Deps): void {
  newOrderRoutes(router, deps)
  const form = orderForms(router, deps)
  form('heading', {
    path: `${orderRoutePath}/heading`,
    requireOpen: requireDraftOrder,
    fields: {...orderHeadingEditFields, copyOriginal: copyOriginalField},
    adapt: (order) => ({
      ...omitPaperFieldsIfDraftedInMukda(order),
      ...(!undoesAnotherOrder(order.kind) && {correctsOrderId: null}),
    }),
    widgets: async ({unitId, kind, correctsOrderId}, _, ctx) =>
      loadOrderHeadingWidgets(
        deps,
        unitId,
        ctx,
        await orders.one(deps.db, ctx.state.caller.ability, correctsOrderId ?? ''),
        kind,
      ),
    merges: true,
    values: (order) => ({...toOrderHeadingFormValues(order), copyOriginal: 'yes'}),
    version: ({version}) => version,
    check: (input, {kind, origin}) => [
      ...validateCorrectedOrderChoice({kind, ...input}),
      ...(origin === 'own' ? [] : validateOrderNumberYear(input)),
    ],
    questions: (order, {effectiveOn}, {state}) =>
      listChangedDateQuestions(deps.db, state.caller.ability, order, effectiveOn),
    run: (tx, order, input, {version}) =>
      changeOrderHeading(tx, deps, order.id, {
        ...toOrderHeading(order, input),
        copyOriginal: input.copyOriginal,
        version,
      }),
    flash: 'order.said.headingChanged',
  })
  form('discard', {
    path: `${orderRoutePath}/discard`,
    requireOpen: requireDraftOrder,
    fields: {reason: field.textarea(2000, {label: 'order.discard.reason'})},
    version: ({version}) => version,
    async page({id}, t) {
      const ids = (await listOrderLines(deps.db, id)).map(({officialId}) => officialId)
      const hasNewcomer = [...(await officialsByIds(deps.db, ids)).values()].some(isNotAppointed)
      return {grave: true, ...(hasNewcomer && {lead: t('newcomer.discardLead')})}
    },
    run: (tx, {id}, {reason}, {version}) => discardOrder(tx, id, {reason, version}),
    flash: 'order.said.discarded',
  })
}
