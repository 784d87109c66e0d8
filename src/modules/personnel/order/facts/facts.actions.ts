import {type ExtraEventFields, hasChangedFields, type Tx} from '#core'
import {conflict, forbidden, invalidField, notFound} from '#lib'
import {orderLineById, orderLines, orders} from '../order.store.ts'
import {activeOrderStates} from '../order.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'
import type {OrderLineComplianceAnswers} from './facts.fields.ts'

/**
 * Records the details that compliance rules need about an official in a personnel order, such as whether the official
 * consented. This is allowed before or after issue, and does not change the order's effect.
 * @throws Refusal not-found or forbidden; conflict if the order is no longer active or has changed; invalid for a
 * future date.
 */
export async function recordOrderLineComplianceAnswers(
  tx: Tx,
  lineId: string,
  input: OrderLineComplianceAnswers,
): Promise<void> {
  const {line, order} = await lockLine(tx, lineId)
  if (!activeOrderStates.includes(order.state)) throw conflict('order.problem.bindsNobody')
  if (order.version !== input.version) throw conflict('order.problem.changedMeanwhile')
  if ((input.submittedOn ?? '') > tx.today) throw invalidField('submittedOn', 'order.problem.notYet')
  const {orderedBy, delegationCited, version: _, ...facts} = input
  const ofLine = toStoredAnswers(facts)
  const ofOrder = toStoredAnswers({orderedBy, delegationCited})
  if (!hasChangedFields(line, ofLine) && !hasChangedFields(order, ofOrder)) return
  const {before, after}: ExtraEventFields = hasChangedFields(line, ofLine)
    ? await orderLines.update(tx, line, ofLine)
    : {}
  await orders.change(tx, order, ofOrder, 'facts-recorded', {before, after: {officialId: line.officialId, ...after}})
}

async function lockLine(tx: Tx, lineId: string): Promise<{line: OrderLineTable; order: OrderTable}> {
  const line = await orderLineById(tx.db, lineId)
  if (!line || !(await orders.one(tx.db, tx.ability, line.orderId))) throw notFound()
  const order = await orders.locked(tx, line.orderId, null)
  tx.require('correct', 'OrderLine', order)
  if (line.officialId === tx.actor.officialId) throw forbidden('order.problem.oneself')
  return {line, order}
}

type FactsPayload = Record<string, string | number | boolean | null | undefined>

/**
 * Converts the answers on an order line's compliance form to database columns, omitting the questions that the form did
 * not ask.
 */
const toStoredAnswers = (payload: FactsPayload): Record<string, string | number | null> =>
  Object.fromEntries(
    Object.entries(payload).flatMap(([field, value]) =>
      value === undefined ? [] : [[field, typeof value === 'boolean' ? Number(value) : value]],
    ),
  )
