// Routes that correct an order that is in force. Those of a recorded order reuse the draft's forms, with a reason.

import type {Deps} from '#core'
import {conflict} from '#lib'
import {addSignatureForm} from '#services/signatures'
import {type Ctx, idParam, type Routes} from '#web'
import {
  omitPaperFieldsIfDraftedInMukda,
  orderHeadingEditFields,
  toOrderHeading,
  toOrderHeadingFormValues,
  validateOrderNumberYear,
} from '../draft/draft.fields.ts'
import {
  loadLineOfficialName,
  orderPagePathShowingLine,
  registerOrderLineForms,
  requireOrderWithLine,
} from '../line/line.routes.ts'
import {orderCorrectionReason} from '../order.fields.ts'
import {loadOrderSignerWidgets, orderForms} from '../order-forms.ts'
import {listChangedDateQuestions} from '../retirement-date.ts'
import {loadOrderSignatureEditor} from '../signer-correction.actions.ts'
import type {OrderTable} from '../tables.ts'
import {correctOrderHeading, correctOrderLine} from './correction.actions.ts'
import {isOrderCorrectable, orderCorrectionPath, orderSignerCorrectionPath} from './correction.ts'

const correctionRoutePath = orderCorrectionPath(':id')

function requireOpen(order: OrderTable): void {
  if (!isOrderCorrectable(order)) throw conflict('order.problem.notCorrectable')
}

export function orderCorrectionRoutes(router: Routes, deps: Deps): void {
  const form = orderForms(router, deps)
  form('correction', {
    path: correctionRoutePath,
    requireOpen,
    fields: {...orderHeadingEditFields, reason: orderCorrectionReason},
    adapt: (order) => ({...omitPaperFieldsIfDraftedInMukda(order), correctsOrderId: null}),
    widgets: ({unitId}, _, ctx) => loadOrderSignerWidgets(deps, unitId, ctx),
    values: toOrderHeadingFormValues,
    version: ({version}) => version,
    check: (input, {origin}) => (origin === 'own' ? [] : validateOrderNumberYear(input)),
    questions: (order, {effectiveOn}, {state}) =>
      listChangedDateQuestions(deps.db, state.caller.ability, order, effectiveOn),
    run: (tx, order, input, {version}) =>
      correctOrderHeading(tx, deps, order.id, {...toOrderHeading(order, input), reason: input.reason, version}),
    flash: 'order.said.headingChanged',
  })
  addSignatureForm(router, deps, orderSignerCorrectionPath(':id'), (reading, ctx) =>
    loadOrderSignatureEditor(reading, ctx.state.caller, idParam(ctx)),
  )
  registerOrderLineForms(router, deps, {
    base: orderCorrectionPath,
    isCorrection: true,
    requireOpen,
    write: (tx, {id, line}, input, reasoned) => correctOrderLine(tx, deps, id, line?.id ?? null, input, reasoned),
  })
  form('removal', {
    path: `${correctionRoutePath}/lines/:line/removal`,
    load: (ctx: Ctx) => requireOrderWithLine(ctx, deps),
    requireOpen,
    fields: {reason: orderCorrectionReason},
    version: ({version}) => version,
    page: async ({line}, t) => ({
      title: t('order.line.removeWhat', {name: await loadLineOfficialName(deps, line)}),
      lead: t('order.correction.removalLead'),
      verb: t('order.line.remove'),
      grave: true,
    }),
    run: (tx, {id, line}, {reason}, {version}) => correctOrderLine(tx, deps, id, line.id, null, {reason, version}),
    redirect: orderPagePathShowingLine,
    flash: 'order.said.lineRemoved',
  })
}
