// Routes that correct a recorded order that is in force. They reuse the draft's forms, with an added reason.

import type {Deps} from '#core'
import {conflict} from '#lib'
import type {Ctx, Routes} from '#web'
import {checkYear, headingFields, headingOf, headingValues, withoutPaper} from '../draft/draft.fields.ts'
import {backToLine, lineForms, nameIn, orderWithLine} from '../line/line.routes.ts'
import {orderCorrectionReason} from '../order.fields.ts'
import {offeredSigners, orderForms} from '../order-forms.ts'
import type {OrderTable} from '../tables.ts'
import {correctHeading, correctLine} from './correction.actions.ts'
import {correctionPath, isCorrectable} from './correction.ts'

const one = correctionPath(':id')

function requireOpen(order: OrderTable): void {
  if (!isCorrectable(order)) throw conflict('order.problem.notCorrectable')
}

export function orderCorrectionRoutes(router: Routes, deps: Deps): void {
  const form = orderForms(router, deps)
  form('correction', {
    path: one,
    requireOpen,
    fields: {...headingFields, reason: orderCorrectionReason},
    adapt: (order) => ({...withoutPaper(order), correctsOrderId: null}),
    widgets: ({unitId}, _, ctx) => offeredSigners(deps, unitId, ctx),
    values: headingValues,
    version: ({version}) => version,
    check: (input, {origin}) => (origin === 'own' ? [] : checkYear(input)),
    run: (tx, order, input, {version}) =>
      correctHeading(tx, deps, order.id, {...headingOf(order, input), reason: input.reason, version}),
    flash: 'order.said.headingChanged',
  })
  lineForms(router, deps, {
    base: correctionPath,
    isCorrection: true,
    requireOpen,
    write: (tx, {id, line}, input, reasoned) => correctLine(tx, deps, id, line?.id ?? null, input, reasoned),
  })
  form('removal', {
    path: `${one}/lines/:line/removal`,
    load: (ctx: Ctx) => orderWithLine(ctx, deps),
    requireOpen,
    fields: {reason: orderCorrectionReason},
    version: ({version}) => version,
    page: async ({line}, t) => ({
      title: t('order.line.removeWhat', {name: await nameIn(deps, line)}),
      lead: t('order.correction.removalLead'),
      verb: t('order.line.remove'),
      grave: true,
    }),
    run: (tx, {id, line}, {reason}, {version}) => correctLine(tx, deps, id, line.id, null, {reason, version}),
    redirect: backToLine,
    flash: 'order.said.lineRemoved',
  })
}
