import {can, type Deps, type Reader, type Tx} from '#core'
import {conflict, forbidden, invalid} from '#lib'
import {storeFile} from '#services/files'
import {scheduleJob} from '#services/jobs'
import type {Upload} from '#web'
import {createOrderMandates} from './acting/acting.actions.ts'
import {holdOrderForPosition} from './effect/effect.hold.actions.ts'
import {listProblemsPreventingEntry} from './effect/effect.ts'
import {isOfficialInOrders, listOrderLines, orderById, orders} from './order.store.ts'
import {applyOrdersJob, formatOrderNumber, grantsMandate, isDisciplinaryOrderKind, undoesAnotherOrder} from './order.ts'
import {recordOrderSignature} from './signer.actions.ts'
import type {OrderTable} from './tables.ts'

/** Loads and locks a draft. @throws Refusal not-found, forbidden; conflict when it is no longer a draft */
export async function lockDraftOrder(tx: Tx, id: string): Promise<OrderTable> {
  const order = await orders.lockForUpdate(tx, id, 'draft', null)
  if (order.state !== 'draft') throw conflict('order.problem.notADraft')
  return order
}

/**
 * Checks that an order has entries and can be issued.
 * @throws Refusal `conflict` if it has no entries, or `invalid` with all problems and their entry numbers
 */
export async function assertOrderIssuable(tx: Tx, order: OrderTable): Promise<void> {
  const lines = await listOrderLines(tx.db, order.id)
  if (lines.length === 0 && order.kind !== 'cancel') throw conflict('order.problem.noLines')
  const found = await listProblemsPreventingEntry(tx.db, order, lines)
  if (found.length === 0) return
  throw invalid(
    found.flatMap(({place, problems}) =>
      problems.map(({key, values}) => ({field: '', message: {key: `${key}`, values: {...values, place}}})),
    ),
  )
}

/** Attaches the scan of a signed order. @throws Refusal not-found, forbidden; invalid for other kinds of file */
export async function attachOrderScan(
  tx: Tx,
  {keys}: Pick<Deps, 'keys'>,
  id: string,
  {name, content}: Pick<Upload, 'name' | 'content'>,
  field = 'file',
) {
  const {unitId, kind, secret} = await orders.lockForUpdate(tx, id, 'draft', null)
  if (isDisciplinaryOrderKind(kind)) throw conflict('order.problem.ofDiscipline')
  const kinds = ['pdf', 'jpg', 'png'] as const
  const owner = {subject: 'Order', subjectId: id, unitId, ...(secret === 1 && {sealWith: keys})}
  await storeFile(tx, {...owner, name, content, kinds, field})
}

/**
 * Puts into force a personnel order that was signed outside Mukda and entered from paper. Such an order needs no
 * approval request.
 * @throws Refusal forbidden, conflict or invalid.
 */
export async function putRecordedOrderInForce(
  tx: Tx,
  deps: Deps,
  id: string,
  {version}: {version: number},
): Promise<void> {
  const order = await lockDraftOrder(tx, id)
  if (order.origin !== 'recorded') throw conflict('order.problem.notRecorded')
  if (order.version !== version) throw conflict('order.problem.changedMeanwhile')
  await assertSecondPerson(tx, order)
  await assertOrderIssuable(tx, order)
  await recordOrderSignature(tx, deps, order)
  await putOrderInForce(tx, order, {})
}

/**
 * Prevents users from changing their own file alone: a user who drafts the undoing of an order about themselves must
 * let a colleague put it in force.
 */
async function assertSecondPerson({db, actor}: Tx, order: OrderTable): Promise<void> {
  if (!undoesAnotherOrder(order.kind) || order.recordedBy !== actor.accountId) return
  if (await isOfficialInOrders(db, await listEarlierOrderIds(db, order), actor.officialId ?? ''))
    throw forbidden('order.problem.ownTakenBack')
}

/** Lists the order that this one undoes and, if that is a correction, the order that then applies again. */
async function listEarlierOrderIds(db: Reader, {kind, correctsOrderId}: OrderTable): Promise<string[]> {
  const undone = undoesAnotherOrder(kind) ? await orderById(db, correctsOrderId ?? '') : undefined
  if (!undone) return []
  return undone.kind === 'correct' ? [undone.id, undone.correctsOrderId ?? ''] : [undone.id]
}

/** Whether an order changes the user's own personnel file, because it or an order that it affects names the user. */
export const isOrderAboutActor = async (db: Reader, {officialId}: Tx['actor'], order: OrderTable): Promise<boolean> =>
  officialId !== null && isOfficialInOrders(db, [order.id, ...(await listEarlierOrderIds(db, order))], officialId)

export async function putOrderInForce(tx: Tx, order: OrderTable, changes: Partial<OrderTable>): Promise<void> {
  const issued = {...order, ...changes}
  const after = {number: formatOrderNumber(issued), effectiveOn: order.effectiveOn}
  await orders.change(tx, order, {...changes, state: 'in-force', issued: 1}, 'issued', {after})
  if (undoesAnotherOrder(order.kind) || grantsMandate(order.kind)) await createOrderMandates(tx, issued)
  await holdOrderForPosition(tx, order.id)
  if (order.effectiveOn <= tx.today || order.kind === 'correct')
    await scheduleJob(tx.db, {kind: applyOrdersJob, slot: applyOrdersJob})
}

export const canDraftOrders = (ability: Tx['ability'], unitId: string): boolean =>
  can(ability, 'draft', 'Order', {unitId})
