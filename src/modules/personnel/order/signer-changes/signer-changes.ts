// Handles handwritten changes that the signer made on a printed order, such as a different person, position, amount or
// date. HR corrects the stored order to match the paper before the order gets its number.
import type {Ability, Deps, Reader, Translate} from '#core'
import {listRecordDecisions} from '#services/approvals'
import {findSignerChanges, readSignatureLines} from '#services/documents'
import {loadSalaryRoundHooks} from '../increase/increase.ts'
import {findApprovingStep} from '../order.store.ts'
import {orderPath} from '../order.ts'
import {orderDocumentTemplate} from '../paper/paper.page.ts'
import type {OrderTable} from '../tables.ts'

export const signerChangesPath = (id: string): string => `${orderPath(id)}/signer-changes`
export const signerChangesCompletionPath = (id: string): string => `${signerChangesPath(id)}/completion`

/** Returns the key of the message that says why an order cannot take handwritten changes, or null if it can. */
export async function findSignerChangesBlocker(db: Reader, order: OrderTable): Promise<string | null> {
  if (order.state !== 'approved') return 'order.problem.notApproved'
  if (order.salaryRoundId !== null) return 'order.signerChanges.ofSalaryRound'
  return (await findApprovingStep(db, order.decisionId ?? ''))?.onPaper ? null : 'order.signerChanges.signedOnScreen'
}

/**
 * If the signer changed a printed order by hand, its approval is withdrawn so that the draft can be edited to match.
 * This returns that withdrawn approval, or null if the order is not in this situation.
 */
export async function findApprovalAwaitingCorrection(db: Reader, {id, state, decisionId}: OrderTable) {
  const [request] = state === 'draft' && decisionId ? await listRecordDecisions(db, 'Order', id) : []
  const step = request?.state === 'recalled' ? await findApprovingStep(db, request.id) : undefined
  if (!request || !step?.onPaper) return null
  const [name = ''] = readSignatureLines(step.signature ?? '[]')
  return {requestId: request.id, name: name.slice(1, -1), day: step.signedOn ?? ''}
}

/**
 * Finds the id of the approval request that holds the text before the signer's changes. Unlike the audit trail, that
 * text includes the original salaries.
 */
export async function findRequestBeforeSignerChanges(db: Reader, {id, decisionId}: OrderTable): Promise<string | null> {
  for (const request of decisionId ? (await listRecordDecisions(db, 'Order', id)).toReversed() : [])
    if (request.state === 'recalled' && (await findApprovingStep(db, request.id))) return request.id
  return null
}

/** Builds the notice on an order's numbering form that offers to record the signer's handwritten changes first. */
export async function buildSignerChangesPrompt(db: Reader, order: OrderTable, t: Translate) {
  const offer = {tone: 'info' as const, title: t('order.signerChanges.question')}
  if (order.salaryRoundId !== null) return {...offer, text: t('order.signerChanges.roundInstructions'), items: []}
  if (await findSignerChangesBlocker(db, order)) return null
  const items = [{text: t('order.signerChanges.title'), href: signerChangesPath(order.id)}]
  return {...offer, text: null, items}
}

/**
 * Builds the notice shown on an issued salary order that the signer changed by hand. It links to the forms that amend
 * the salary increases.
 */
export async function buildSalaryAmendmentNotice(deps: Deps, ability: Ability, order: OrderTable, t: Translate) {
  if (order.salaryRoundId === null || !(await findSignerChanges(deps.db, orderDocumentTemplate.name, order.id)))
    return null
  const items = await (await loadSalaryRoundHooks(deps)).amendmentLinks(deps.db, ability, order.id)
  if (items.length === 0) return null
  return {
    tone: 'attention',
    title: t('order.signerChanges.roundChanged'),
    text: t('order.signerChanges.amendResult'),
    items,
  }
}

/** The notice and the main button on the page of an order that is being corrected. */
export async function buildSignerChangesNotice(db: Reader, order: OrderTable, t: Translate) {
  if (!(await findApprovalAwaitingCorrection(db, order))) return null
  const path = orderPath(order.id)
  return {
    tone: 'attention',
    title: t('order.signerChanges.title'),
    text: t('order.signerChanges.instructions'),
    items: [
      {text: t('order.signerChanges.changeHeading'), href: `${path}/heading`},
      {text: t('order.signerChanges.proposeAgain'), href: `${path}/proposal`},
    ],
    completion: signerChangesCompletionPath(order.id),
  }
}
