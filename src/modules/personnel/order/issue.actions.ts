import type {Deps, Tx} from '#core'
import {conflict, invalidField} from '#lib'
import {acceptAsSigned, assertNoDifferences, differencesOf} from '#services/approvals'
import {archiveIssued} from '#services/documents'
import {orderRegister, takeNumber} from '#services/registers'
import {isSameName} from '#thai'
import {ordersInStep} from './folder.store.ts'
import {termsOf} from './increase/increase.ts'
import {assertSound, putInForce} from './order.actions.ts'
import type {Issue} from './order.fields.ts'
import {approvalDay, approvingSignature, approvingStep, orderById, orders} from './order.store.ts'
import {orderForm} from './paper/paper.page.ts'
import {requestOf, standsAsSigned} from './proposal.actions.ts'
import {noteOrderSigner} from './signer.actions.ts'
import type {OrderTable} from './tables.ts'

/** `together`: with the others of its folder, numbered in a row. `asSigned`: it is signed in ink, whatever has changed since. */
type Input = Issue & {together?: boolean; asSigned?: boolean}

/** Numbers an approved order, which puts it in force. It is applied when its day has come. */
export async function issueOrder(tx: Tx, deps: Deps, id: string, input: Input): Promise<void> {
  const order = await orders.lockForUpdate(tx, id, 'draft', null)
  if (order.state !== 'approved' || order.version !== input.version) throw conflict('order.problem.notApproved')
  const {manner, reason, orderedOn} = input
  if (orderedOn > tx.today) throw invalidField('orderedOn', 'order.problem.notYet')
  // what the files cannot take is held up when it is applied
  if (order.salaryRoundId === null && !(await standsAsSigned(tx.db, order))) await assertSound(tx, order)
  const number = Number(input.number)
  if (manner !== 'next' && (input.number === null || !Number.isInteger(number) || number < 1))
    throw invalidField('number', 'form.numberUnreadable')
  if (manner === 'back-filled' && reason === null) throw invalidField('reason', 'form.required')
  const approvedOn = await approvalDay(tx.db, order.decisionId)
  if (approvedOn !== null && orderedOn < approvedOn && reason === null)
    throw invalidField('reason', 'order.problem.datedBefore', {day: approvedOn})
  const request = await requestOf(tx.db, order)
  if (request) {
    if (input.asSigned || (await approvingStep(tx.db, request.id))?.onPaper) await acceptAsSigned(tx, deps, request)
    else assertNoDifferences(await differencesOf(deps, tx.db, request))
  }
  for (const [at, each] of (input.together ? await ordersInStep(tx.db, order) : [order]).entries())
    await numberOrder(tx, deps, await orders.locked(tx, each.id, each.version), input, number + at)
}

async function numberOrder(tx: Tx, deps: Deps, order: OrderTable, input: Input, number: number): Promise<void> {
  const {manner, reason, orderedOn, signedByName, signedByPost} = input
  for (const id of termsOf(order)?.waitsFor ?? []) {
    const {state, subject = ''} = (await orderById(tx.db, id)) ?? {}
    if (state !== 'in-force' && state !== 'applied') throw invalidField('', 'order.problem.waitsFor', {subject})
  }
  const taken = await takeNumber(
    tx,
    deps,
    {provinceId: order.unitId, code: orderRegister},
    manner === 'next' ? {manner} : {manner, number, reason},
    {subject: 'Order', subjectId: order.id, label: order.subject, on: orderedOn},
  )
  const signed = {number: String(taken.number), numberYear: taken.year, orderedOn, signedByName, signedByPost}
  // whoever approved it has passed the guards already
  const [approver = ''] = await approvingSignature(tx.db, order.decisionId ?? '')
  if (!isSameName(approver.slice(1, -1), signedByName)) await noteOrderSigner(tx, deps, {...order, ...signed})
  await putInForce(tx, order, signed)
  await archiveIssued(tx, deps, orderForm, order.id, {on: orderedOn})
}
