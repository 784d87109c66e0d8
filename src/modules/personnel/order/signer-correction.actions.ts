// Corrects the signer of an issued order, directly or by following the request that approved it.
import {type Caller, type Deps, hasChangedFields, type Tx} from '#core'
import {conflict, forbidden, invalidField, orNotFound} from '#lib'
import type {SignerCorrection} from '#services/approvals'
import {loadLastEditionModel, replaceArchivedSignature, type SignatureBlock} from '#services/documents'
import {
  buildSignerWidget,
  describeUnlistedSigner,
  listPaperSignatures,
  loadOfficeNames,
  readStatedCapacity,
  type SignatureEditor,
  type SignatureHandler,
  type SignatureInput,
  signatureById,
  signerField,
  withdrawSignatures,
} from '#services/signatures'
import {isSameName} from '#thai'
import {isApprovedByDelegate} from './acting/acting.actions.ts'
import {isOrderSignerCorrectable} from './correction/correction.ts'
import {listOrdersSharingApproval} from './folder.store.ts'
import {canDraftOrders} from './order.actions.ts'
import {findApprovingStep, orderById, orders} from './order.store.ts'
import {formatOrderNumber, orderPath} from './order.ts'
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
      throw conflict('decision.problem.delegateOfDelegate')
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

/**
 * Loads the editor of the signer of an order that Mukda numbered. Its approval stays as it is. The order has a signature
 * of its own only if somebody other than its approver signed it.
 * @throws Refusal not-found, forbidden, conflict
 */
export async function loadOrderSignatureEditor(deps: Deps, {ability}: Caller, id: string): Promise<SignatureEditor> {
  const {db} = deps
  const order = orNotFound(await orders.one(db, ability, id))
  if (!canDraftOrders(ability, order.unitId)) throw forbidden()
  if (!isOrderSignerCorrectable(order)) throw conflict('order.problem.notCorrectable')
  const day = order.orderedOn ?? deps.clock.today()
  const signers = await listOrderSigners(deps, db, order, day)
  const approval = await findApprovingStep(db, order.decisionId ?? '')
  const capacity = readStatedCapacity(['', ...splitSignerPost(order.signedByPost ?? '')])

  /**
   * Builds the lines under the corrected signature. A listed signer's position comes from the list. If only the name of
   * an unlisted signer changes, the order keeps its recorded position.
   */
  async function toSignature(input: SignatureInput): Promise<SignatureBlock> {
    const isRestated = input.signerCapacity !== capacity.signerCapacity || input.signerPost !== capacity.signerPost
    const listed = signers.find(({name}) => isSameName(name, input.signer ?? ''))
    if (listed && !(isRestated && input.signer === order.signedByName)) return listed
    if (!isRestated && !signers.some(({name}) => name === order.signedByName))
      return {name: input.signer, lines: [`(${input.signer})`, order.signedByPost ?? '']}
    const names = await loadOfficeNames(deps, db, order.unitId, day)
    return {name: input.signer, lines: describeUnlistedSigner(input, 'governor', names).lines}
  }

  return {
    signature: (await listPaperSignatures(db, [id])).at(-1) ?? (await signatureById(db, approval?.signatureId ?? '')),
    target: {act: 'order-signed', subject: 'Order', subjectId: id, partId: null, unitId: order.unitId},
    version: order.version,
    href: orderPath(id),
    describe: async (t) => ({
      name: order.subject,
      about: t('order.signerCorrection.about', {number: formatOrderNumber(order) ?? ''}),
    }),
    values: {signer: order.signedByName, ...capacity},
    fields: {signer: signerField},
    buildSignerWidget: async () => buildSignerWidget(signers, true),
    async save(tx, _, input) {
      const locked = await orders.locked(tx, id, order.version)
      const signed = toOrderSignerColumns(await toSignature(input))
      if (!hasChangedFields(locked, signed)) throw invalidField('signer', 'paperRecord.problem.sameSigner')
      await orders.change(tx, locked, signed, 'signer-corrected', {reason: input.reason ?? ''})
      // The approver's authority was checked with the approval, whose signature then stands for the order too.
      if (isSameName(approval?.signedByName ?? '', signed.signedByName ?? ''))
        await withdrawSignatures(tx, {subjectId: id})
      else await recordOrderSignature(tx, deps, {...locked, ...signed}, 'signer')
      await archiveOrderWithSigner(tx, locked, signed)
    },
  }
}

export const orderSignatureHandler: SignatureHandler = {
  label: 'order.signedAct',
  subject: 'Order',
  async titleOf({db}, {subjectId}, t) {
    const order = await orderById(db, subjectId)
    return order && `${order.issuer} ${formatOrderNumber(order)} ${t(`order.kind.${order.kind}`)}`
  },
  loadEditor: (deps, caller, {subjectId}) => loadOrderSignatureEditor(deps, caller, subjectId),
}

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
