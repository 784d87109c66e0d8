import {can, type Deps} from '#core'
import {forbidden, notFound} from '#lib'
import {fullName} from '#thai'
import {type Ctx, idParam, type Routes} from '#web'
import {omitFormFields} from '../../fields.ts'
import {officialsByIds, orderLineById, orders} from '../order.store.ts'
import {appointmentOrderActions, orderLinePath, orderPath, resignationOrderActions} from '../order.ts'
import {orderForms} from '../order-forms.ts'
import {recordOrderLineComplianceAnswers} from './facts.actions.ts'
import {
  appointmentFactFields,
  orderFactFields,
  orderLineFactFields,
  resignationFactFields,
  toYesNoFormValue,
} from './facts.fields.ts'

const lineRoutePath = orderLinePath(':line')

/**
 * Routes for an order entry: a redirect to its order, which compliance results link to, and the form for the facts
 * required by law.
 */
export function orderLineFactRoutes(router: Routes, deps: Deps): void {
  router.get(lineRoutePath, async (ctx) => ctx.redirect(orderPath((await orderWithLine(ctx, deps)).id)))
  orderForms(router, deps)('fact', {
    path: `${lineRoutePath}/facts`,
    async load(ctx: Ctx) {
      const order = await orderWithLine(ctx, deps)
      if (!can(ctx.state.caller.ability, 'correct', 'OrderLine', order)) throw forbidden()
      return order
    },
    fields: orderLineFactFields,
    // `orderedBy` is not asked for the province's own orders, whose authority is always known.
    adapt: ({isResignation, origin}) =>
      isResignation
        ? omitFormFields({...orderFactFields, ...appointmentFactFields})
        : {...omitFormFields(resignationFactFields), ...(origin === 'own' && {orderedBy: null})},
    values: ({line, orderedBy, delegationCited}) => ({
      ...line,
      orderedBy,
      delegationCited: toYesNoFormValue(delegationCited),
      lowerLevel: toYesNoFormValue(line.lowerLevel),
      consent: toYesNoFormValue(line.consent),
      politicalOrElection: toYesNoFormValue(line.politicalOrElection),
    }),
    version: ({version}) => version,
    async page({line: {officialId}, isResignation}, t) {
      const official = (await officialsByIds(deps.db, [officialId])).get(officialId)
      const name = official ? fullName(official) : ''
      return {lead: t(`order.fact.lead.${isResignation ? 'resignation' : 'appointment'}`, {name})}
    },
    run(tx, {line, isResignation, origin}, input, {version}) {
      const {submittedOn, heldDays, politicalOrElection, consent, lowerLevel, administration, delegationCited} = input
      const facts = isResignation
        ? {submittedOn, heldDays, politicalOrElection}
        : {
            consent,
            lowerLevel,
            administration,
            delegationCited,
            orderedBy: origin === 'own' ? undefined : input.orderedBy,
          }
      return recordOrderLineComplianceAnswers(tx, line.id, {...facts, version})
    },
    flash: 'order.said.factsRecorded',
  })
}

/**
 * Loads the appointment or resignation entry named in the URL, with its order. Throws `not-found` for other entries or
 * if the user may not see the order.
 */
async function orderWithLine(ctx: Ctx, deps: Deps) {
  const line = await orderLineById(deps.db, idParam(ctx, 'line'))
  const order = line && (await orders.one(deps.db, ctx.state.caller.ability, line.orderId))
  if (!line || !order || ![...appointmentOrderActions, ...resignationOrderActions].includes(line.action))
    throw notFound()
  return {...order, line, isResignation: resignationOrderActions.includes(line.action)}
}
