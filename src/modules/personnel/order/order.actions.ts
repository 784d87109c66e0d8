import {can, type Deps, type Reader, type Tx} from '#core'
import {conflict, forbidden, invalid} from '#lib'
import {storeFile} from '#services/files'
import {planJob} from '#services/jobs'
import type {Upload} from '#web'
import {givePower} from './acting/acting.actions.ts'
import {problemsBefore} from './effect/effect.ts'
import {anyNames, linesOf, orders} from './order.store.ts'
import {applyOrdersJob, givesPower, isDiscipline, undoes, writtenOrder} from './order.ts'
import {noteOrderSigner} from './signer.actions.ts'
import type {OrderTable} from './tables.ts'

/** Loads and locks a draft. @throws Refusal not-found, forbidden; conflict when it is no longer a draft */
export async function draftOf(tx: Tx, id: string): Promise<OrderTable> {
  const order = await orders.lockForUpdate(tx, id, 'draft', null)
  if (order.state !== 'draft') throw conflict('order.problem.notADraft')
  return order
}

/**
 * Checks that an order has entries and can be issued.
 * @throws Refusal `conflict` if it has no entries, or `invalid` with all problems and their entry numbers
 */
export async function assertSound(tx: Tx, order: OrderTable): Promise<void> {
  const lines = await linesOf(tx.db, order.id)
  if (lines.length === 0 && order.kind !== 'cancel') throw conflict('order.problem.noLines')
  const found = await problemsBefore(tx.db, order, lines)
  if (found.length === 0) return
  throw invalid(
    found.flatMap(({place, problems}) =>
      problems.map(({key, values}) => ({field: '', message: {key: `${key}`, values: {...values, place}}})),
    ),
  )
}

/** Attaches the scan of a signed order. @throws Refusal not-found, forbidden; invalid for other kinds of file */
export async function attachToOrder(
  tx: Tx,
  {keys}: Pick<Deps, 'keys'>,
  id: string,
  {name, bytes}: Pick<Upload, 'name' | 'bytes'>,
  field = 'file',
) {
  const {unitId, kind, secret} = await orders.lockForUpdate(tx, id, 'draft', null)
  if (isDiscipline(kind)) throw conflict('order.problem.ofDiscipline')
  const kinds = ['pdf', 'jpg', 'png'] as const
  const owner = {subject: 'Order', subjectId: id, unitId, ...(secret === 1 && {sealWith: keys})}
  await storeFile(tx, {...owner, name, bytes, kinds, field})
}

/**
 * Puts a recorded order in force. It was decided elsewhere, so no decision is needed here.
 * @throws Refusal forbidden, conflict, invalid
 */
export async function enforceRecorded(tx: Tx, deps: Deps, id: string, {version}: {version: number}): Promise<void> {
  const order = await draftOf(tx, id)
  if (order.origin !== 'recorded') throw conflict('order.problem.notRecorded')
  if (order.version !== version) throw conflict('order.problem.changedMeanwhile')
  await assertAnotherHand(tx, order)
  await assertSound(tx, order)
  await noteOrderSigner(tx, deps, order)
  await putInForce(tx, order, {})
}

/**
 * Prevents users from changing their own file alone: a user who drafts the undoing of an order about themselves must
 * let a colleague put it in force.
 */
async function assertAnotherHand({db, actor}: Tx, {kind, correctsOrderId, recordedBy}: OrderTable): Promise<void> {
  if (!undoes(kind) || recordedBy !== actor.accountId) return
  if (await anyNames(db, [correctsOrderId ?? ''], actor.officialId ?? '')) throw forbidden('order.problem.ownTakenBack')
}

/** Whether an order changes the user's own personnel file, because it or the order that it undoes names the user. */
export const isAboutOneself = (db: Reader, {officialId}: Tx['actor'], order: OrderTable): Promise<boolean> =>
  officialId === null
    ? Promise.resolve(false)
    : anyNames(db, [order.id, ...(undoes(order.kind) ? [order.correctsOrderId ?? ''] : [])], officialId)

export async function putInForce(tx: Tx, order: OrderTable, changes: Partial<OrderTable>): Promise<void> {
  const issued = {...order, ...changes}
  const after = {number: writtenOrder(issued), effectiveOn: order.effectiveOn}
  await orders.change(tx, order, {...changes, state: 'in-force', issued: 1}, 'issued', {after})
  if (undoes(order.kind) || givesPower(order.kind)) await givePower(tx, issued)
  if (order.effectiveOn <= tx.today) await planJob(tx.db, {kind: applyOrdersJob, slot: applyOrdersJob})
}

export const mayDraft = (ability: Tx['ability'], unitId: string): boolean => can(ability, 'draft', 'Order', {unitId})
