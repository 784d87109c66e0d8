// Corrects the signer of an issued order, directly or by following the request that approved it.
import type {Deps} from '#core'
import {hasChangedFields, type Tx} from '#core'
import {conflict, invalidField} from '#lib'
import type {SignerCorrection} from '#services/approvals'
import {loadLastEditionModel, replaceArchivedSignature} from '#services/documents'
import {withdrawSignatures} from '#services/signatures'
import {isSameName} from '#thai'
import {isApprovedByDelegate} from './acting/acting.actions.ts'
import {isOrderSignerCorrectable} from './correction/correction.ts'
import {listOrdersSharingApproval} from './folder.store.ts'
import {loadOrderApprover, orders} from './order.store.ts'
import {listOrderSigners} from './order-forms.ts'
import {orderDocumentTemplate} from './paper/paper.page.ts'
import {splitSignerPost} from './paper/paper.text.ts'
import {recordOrderSignature, toOrderSignerColumns} from './signer.actions.ts'
import type {OrderTable} from './tables.ts'

/**
 * Gives the issued orders of a request their corrected signer. An order that was stated to be signed by a third person
 * keeps that signer.
 * @throws Refusal conflict if a delegate would have delegated further
 */
export async function correctOrderSigner(tx: Tx, id: string, correction: SignerCorrection): Promise<void> {
  const {decisionId, from, to, reason} = correction
  for (const each of await listOrdersSharingApproval(tx.db, await orders.locked(tx, id, null))) {
    const order = await orders.locked(tx, each.id, null)
    if (order.decisionId !== decisionId) continue
    if (order.kind === 'delegate' && (await isApprovedByDelegate(tx.db, decisionId)))
      throw conflict('order.problem.delegateOfDelegate')
    const {signedByName} = order
    if (!signedByName || ![from, to].some(({name}) => isSameName(name ?? '', signedByName))) continue
    const signed = toOrderSignerColumns(to)
    if (signed.signedByName === signedByName && signed.signedByPost === order.signedByPost) continue
    await orders.change(tx, order, signed, 'signer-corrected', {reason})
    // The request's signature now stands for the order too.
    await withdrawSignatures(tx, {subjectId: order.id})
    await archiveOrderWithSigner(tx, order, signed)
  }
}

type StatedSigner = {signedByName: string; signedByPost: string; reason: string}

/** The form shows the former signer's position. If that is left as it is, a listed signer gets their own. */
async function withSignerPost(tx: Tx, deps: Deps, order: OrderTable, stated: Omit<StatedSigner, 'reason'>) {
  if (stated.signedByPost !== order.signedByPost || stated.signedByName === order.signedByName) return stated
  const signers = await listOrderSigners(deps, tx.db, order, order.orderedOn ?? tx.today)
  const listed = signers.find(({name}) => isSameName(name, stated.signedByName))
  return listed ? {...stated, signedByPost: toOrderSignerColumns(listed).signedByPost} : stated
}

/**
 * Corrects who signed an order that Mukda numbered. Its approval stays as it is.
 * @throws Refusal not-found, forbidden, conflict, invalid
 */
export const orderSignerCorrection = orders.correction({
  action: 'draft',
  guard(_, order) {
    if (!isOrderSignerCorrectable(order)) throw conflict('order.problem.notCorrectable')
  },
  async apply(tx, order, {reason, ...stated}: StatedSigner, {deps}) {
    const signed = await withSignerPost(tx, deps, order, stated)
    if (!hasChangedFields(order, signed)) throw invalidField('', 'official.form.nothingChanged')
    await orders.change(tx, order, signed, 'signer-corrected', {reason})
    // The approver's authority was checked with the approval, whose signature then stands for the order too.
    const approver = await loadOrderApprover(tx.db, order.decisionId)
    if (isSameName(approver.signedByName, signed.signedByName)) await withdrawSignatures(tx, {subjectId: order.id})
    else await recordOrderSignature(tx, deps, {...order, ...signed})
    await archiveOrderWithSigner(tx, order, signed)
  },
})

async function archiveOrderWithSigner(
  tx: Tx,
  {id, signedByName, signedByPost}: OrderTable,
  {signedByName: signer, signedByPost: post}: ReturnType<typeof toOrderSignerColumns>,
): Promise<void> {
  const kind = orderDocumentTemplate.name
  const archived = await loadLastEditionModel<{postLines?: string[]}>(tx.db, kind, id)
  const postLines = splitSignerPost(post)
  const from = {name: signedByName, lines: [`(${signedByName})`, ...(archived?.postLines ?? [signedByPost ?? ''])]}
  const to = {name: signer, lines: [`(${signer})`, ...postLines]}
  await replaceArchivedSignature(tx, {kind, subjectId: id}, {from, to}, {signer, post, postLines})
}
