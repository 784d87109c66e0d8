import {type Deps, type Tx, translator} from '#core'
import {conflict} from '#lib'
import {copyPaperApprovalToNewRequest, withdrawPaperApproval} from '#services/approvals'
import type {Upload} from '#web'
import {lockDraftOrder} from '../order.actions.ts'
import {orders} from '../order.store.ts'
import {proposeOrder} from '../proposal.actions.ts'
import {findApprovalAwaitingCorrection, findSignerChangesBlocker} from './signer-changes.ts'

const t = translator('th')

/** Returns an order that was signed on paper to a draft, so that the usual forms can correct it. @throws Refusal conflict */
export async function reopenOrderForSignerChanges(tx: Tx, id: string): Promise<void> {
  const order = await orders.lockForUpdate(tx, id, 'draft', null)
  const obstacle = await findSignerChangesBlocker(tx.db, order)
  if (obstacle) throw conflict(obstacle)
  const reason = t('order.signerChanges.reason')
  await withdrawPaperApproval(tx, order.decisionId ?? '', reason)
  await orders.change(tx, order, {state: 'draft'}, 'recalled', {after: {day: tx.today}, reason})
}

/**
 * Validates and resubmits an order that was corrected to match the signer's handwritten changes, and records its
 * signature again.
 * @throws Refusal `conflict` or `invalid`
 */
export async function completeSignerChanges(tx: Tx, deps: Deps, id: string, scan: Upload | null): Promise<void> {
  const order = await lockDraftOrder(tx, id)
  const approval = await findApprovalAwaitingCorrection(tx.db, order)
  if (!approval) throw conflict('order.signerChanges.notBegun')
  // Route the corrected order straight to the governor. Other officials' opinions are not copied to the new request,
  // because they were about the earlier text.
  const requestId = await proposeOrder(tx, deps, id, {route: 'governor', note: null})
  const effectiveOn = {key: 'paperComparison.day', values: {day: order.effectiveOn}}
  const facts = [{label: 'order.effectiveOn', value: effectiveOn, isPublic: true}]
  await copyPaperApprovalToNewRequest(tx, deps, {withdrawnId: approval.requestId, requestId, scan, facts})
}
