import {can, type Deps, type Reader, type Tx} from '#core'
import {conflict, forbidden, invalid, invalidField, notFound} from '#lib'
import {type Ended, propose} from '#services/approvals'
import {archiveIssued} from '#services/documents'
import {storeFile} from '#services/files'
import {planJob} from '#services/jobs'
import {orderRegister, takeNumber} from '#services/registers'
import {isSameName} from '#thai'
import type {Upload} from '#web'
import {decidedByDelegate, givePower} from './acting/acting.actions.ts'
import {problemsBefore} from './effect/effect.ts'
import type {Issue} from './order.fields.ts'
import {anyNames, approvalDay, approvingSignature, linesOf, orders} from './order.store.ts'
import {applyOrdersJob, givesPower, isDiscipline, orderMatter, undoes, writtenOrder} from './order.ts'
import {orderForm} from './paper/paper.page.ts'
import {assertNotSelfApproved, noteOrderSigner} from './signer.actions.ts'
import type {OrderTable} from './tables.ts'

/** Loads and locks a draft. @throws Refusal not-found, forbidden; conflict when it is no longer a draft */
export async function draftOf(tx: Tx, id: string): Promise<OrderTable> {
  const order = await orders.lockForUpdate(tx, id, 'draft', null)
  if (order.state !== 'draft') throw conflict('order.problem.notADraft')
  return order
}

/** @throws Refusal invalid with all problems of the order, each with the place of its line */
async function assertSound(tx: Tx, order: OrderTable): Promise<void> {
  const lines = await linesOf(tx.db, order.id)
  if (lines.length === 0 && order.kind !== 'cancel') throw conflict('order.problem.noLines')
  const found = await problemsBefore(tx.db, order)
  if (found.length === 0) return
  throw invalid(
    found.flatMap(({place, problems}) =>
      problems.map(({key, values}) => ({field: '', message: {key: `${key}`, values: {...values, place}}})),
    ),
  )
}

/** Submits a draft for decision. @throws Refusal conflict, invalid */
export async function proposeOrder(
  tx: Tx,
  deps: Deps,
  id: string,
  input: {route: string | null; note: string | null},
): Promise<string> {
  const order = await draftOf(tx, id)
  if (order.origin !== 'own') throw conflict('order.problem.notOwn')
  await assertSound(tx, order)
  await orders.update(tx, order, {state: 'proposed'})
  const decisionId = await propose(tx, deps, {matter: orderMatter, subjectId: id, ...input})
  orders.tell(tx, order, 'proposed', {after: {decisionId}})
  return decisionId
}

/** Records the decision on an order. An approved order then waits for its number. */
export async function orderEnded(tx: Tx, id: string, ended: Ended): Promise<void> {
  const order = await orders.locked(tx, id, null)
  if (order.state !== 'proposed') throw notFound()
  if (order.kind === 'delegate' && ended.state === 'approved' && (await decidedByDelegate(tx.db, ended.decisionId)))
    throw conflict('order.problem.delegateOfDelegate')
  if (ended.state === 'approved') await assertNotSelfApproved(tx, order, ended.decisionId)
  const state = ended.state === 'approved' || ended.state === 'rejected' ? ended.state : 'draft'
  await orders.change(tx, order, {state, decisionId: ended.decisionId}, ended.state, {after: {day: ended.on}})
}

/** Makes a decided order wait for its decision again. @throws Refusal conflict once it has its number, or was given up */
export async function reopenOrder(tx: Tx, id: string): Promise<void> {
  const order = await orders.locked(tx, id, null)
  if (!['draft', 'approved', 'rejected'].includes(order.state)) throw conflict('order.problem.pastReopening')
  await orders.change(tx, order, {state: 'proposed'}, 'proposed')
}

/** Numbers an approved order, which puts it in force. It is applied when its day has come. */
export async function issueOrder(tx: Tx, deps: Deps, id: string, input: Issue): Promise<void> {
  const order = await orders.lockForUpdate(tx, id, 'draft', null)
  if (order.state !== 'approved' || order.version !== input.version) throw conflict('order.problem.notApproved')
  if (input.orderedOn > tx.today) throw invalidField('orderedOn', 'order.problem.notYet')
  await assertSound(tx, order)
  const {manner, reason, orderedOn, signedByName, signedByPost} = input
  const number = Number(input.number)
  if (manner !== 'next' && (input.number === null || !Number.isInteger(number) || number < 1))
    throw invalidField('number', 'form.numberUnreadable')
  if (manner === 'back-filled' && reason === null) throw invalidField('reason', 'form.required')
  const approvedOn = await approvalDay(tx.db, order.decisionId)
  if (approvedOn !== null && orderedOn < approvedOn && reason === null)
    throw invalidField('reason', 'order.problem.datedBefore', {day: approvedOn})
  const taken = await takeNumber(
    tx,
    deps,
    {provinceId: order.unitId, code: orderRegister},
    manner === 'next' ? {manner} : {manner, number, reason},
    {subject: 'Order', subjectId: id, label: order.subject, on: orderedOn},
  )
  const signed = {number: String(taken.number), numberYear: taken.year, orderedOn, signedByName, signedByPost}
  // whoever approved it has passed the guards already
  const [approver = ''] = await approvingSignature(tx.db, order.decisionId ?? '')
  if (!isSameName(approver.slice(1, -1), signedByName)) await noteOrderSigner(tx, deps, {...order, ...signed})
  await putInForce(tx, order, signed)
  await archiveIssued(tx, deps, orderForm, id, {on: orderedOn})
}

/** Attaches the scan of a signed order. @throws Refusal not-found, forbidden; invalid for other kinds of file */
export async function attachToOrder(
  tx: Tx,
  {keys}: Pick<Deps, 'keys'>,
  id: string,
  {name, bytes}: Pick<Upload, 'name' | 'bytes'>,
) {
  const {unitId, kind, secret} = await orders.lockForUpdate(tx, id, 'draft', null)
  if (isDiscipline(kind)) throw conflict('order.problem.ofDiscipline')
  const kinds = ['pdf', 'jpg', 'png'] as const
  const owner = {subject: 'Order', subjectId: id, unitId, ...(secret === 1 && {sealWith: keys})}
  await storeFile(tx, {...owner, name, bytes, kinds, field: 'file'})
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
 * Nobody changes his own file alone: whoever drafts the undoing of an order about himself must leave it to a
 * colleague to put it in force.
 */
async function assertAnotherHand({db, actor}: Tx, {kind, correctsOrderId, recordedBy}: OrderTable): Promise<void> {
  if (!undoes(kind) || recordedBy !== actor.accountId) return
  if (await anyNames(db, [correctsOrderId ?? ''], actor.officialId ?? '')) throw forbidden('order.problem.ownTakenBack')
}

/** Whether an order changes the person's own file: he is named in it, or in the order that it undoes. */
export const isAboutOneself = (db: Reader, {officialId}: Tx['actor'], order: OrderTable): Promise<boolean> =>
  officialId === null
    ? Promise.resolve(false)
    : anyNames(db, [order.id, ...(order.correctsOrderId === null ? [] : [order.correctsOrderId])], officialId)

async function putInForce(tx: Tx, order: OrderTable, changes: Partial<OrderTable>): Promise<void> {
  const issued = {...order, ...changes}
  const after = {number: writtenOrder(issued), effectiveOn: order.effectiveOn}
  await orders.change(tx, order, {...changes, state: 'in-force', issued: 1}, 'issued', {after})
  if (undoes(order.kind) || givesPower(order.kind)) await givePower(tx, issued)
  if (order.effectiveOn <= tx.today) await planJob(tx.db, {kind: applyOrdersJob, slot: applyOrdersJob})
}

export const mayDraft = (ability: Tx['ability'], unitId: string): boolean => can(ability, 'draft', 'Order', {unitId})
