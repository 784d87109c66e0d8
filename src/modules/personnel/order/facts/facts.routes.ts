import {can, type Deps} from '#core'
import {forbidden, notFound} from '#lib'
import {fullName} from '#thai'
import {type Ctx, idParam, type Routes} from '#web'
import {leftOut} from '../../fields.ts'
import {lineById, officialsByIds, orders} from '../order.store.ts'
import {appoints, linePath, orderPath, resigns} from '../order.ts'
import {orderForms} from '../order-forms.ts'
import {recordLineFacts} from './facts.actions.ts'
import {answered, appointmentFacts, factFields, orderFacts, resignationFacts} from './facts.fields.ts'

const one = linePath(':line')

/** The results of rules link to a line of an order. This address leads on to the page of its order. */
export function factsRoutes(router: Routes, deps: Deps): void {
  router.get(one, async (ctx) => ctx.redirect(orderPath((await orderWithLine(ctx, deps)).id)))
  orderForms(router, deps)('fact', {
    path: `${one}/facts`,
    async load(ctx: Ctx) {
      const order = await orderWithLine(ctx, deps)
      if (!can(ctx.state.caller.ability, 'correct', 'OrderLine', order)) throw forbidden()
      return order
    },
    fields: factFields,
    // for the province's own orders it is clear whose power they use
    adapt: ({isResignation, origin}) =>
      isResignation
        ? leftOut({...orderFacts, ...appointmentFacts})
        : {...leftOut(resignationFacts), ...(origin === 'own' && {orderedBy: null})},
    values: ({line, orderedBy, delegationCited}) => ({
      ...line,
      orderedBy,
      delegationCited: answered(delegationCited),
      lowerLevel: answered(line.lowerLevel),
      consent: answered(line.consent),
      politicalOrElection: answered(line.politicalOrElection),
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
      return recordLineFacts(tx, line.id, {...facts, version})
    },
    flash: 'order.said.factsRecorded',
  })
}

/** The line with this address, if rules judge it and this reader may see its order. */
async function orderWithLine(ctx: Ctx, deps: Deps) {
  const line = await lineById(deps.db, idParam(ctx, 'line'))
  const order = line && (await orders.one(deps.db, ctx.state.caller.ability, line.orderId))
  if (!line || !order || ![...appoints, ...resigns].includes(line.action)) throw notFound()
  return {...order, line, isResignation: resigns.includes(line.action)}
}
