// Actions that submit a personnel order for approval, record the decision and issue the order. The orders of one salary
// round can also go through these steps together, as a batch called a folder.

import {type Deps, type Reader, type Tx, translator} from '#core'
import {conflict, invalidField, type Message, notFound} from '#lib'
import {
  type ApprovalResult,
  type ApprovalSubmissionInput,
  assertNoDifferences,
  decisionPath,
  listRecordDecisions,
  listRequestDifferences,
  recordDifferencesFromSignedDocument,
  replaceOutdatedRequest,
  submitForApproval,
} from '#services/approvals'
import {archiveSignedDocument, type SignedOriginalScanInput} from '#services/documents'
import {issueRegisterNumber, orderRegisterCode} from '#services/registers'
import {fullName, isSameName} from '#thai'
import {isApprovedByDelegate} from './acting/acting.actions.ts'
import {listCitationChanges} from './draft/draft.resolutions.ts'
import {isResolutionChangedSinceSubmission, listCommitteeRemarksForSigner} from './draft/draft.review.ts'
import {followCitedResolutions} from './draft/draft.sources.ts'
import {validateOrderBeforeIssue} from './effect/effect.ts'
import {listOrdersInBatch, listOrdersSharingApproval} from './folder.store.ts'
import {isSalaryAmendment, loadSalaryRoundHooks, parseSalaryIncreaseTerms} from './increase/increase.ts'
import {buildCurrentOrderLineTerms, serializeOrderLineWordingInputs} from './line-terms.ts'
import {assertOrderIssuable, attachOrderScan, lockDraftOrder, putOrderInForce} from './order.actions.ts'
import type {OrderIssueInput} from './order.fields.ts'
import {
  findApprovingStep,
  findRequestApprovalDate,
  listOrderLines,
  loadApproverSignature,
  officialsByIds,
  orderById,
  orders,
} from './order.store.ts'
import {
  describeOrderProblem,
  grantsMandate,
  isOrderOutForSignature,
  orderApprovalKindName,
  orderPath,
  undoesAnotherOrder,
} from './order.ts'
import {orderDocumentTemplate} from './paper/paper.page.ts'
import {assertNotSelfApproved, recordOrderSignature} from './signer.actions.ts'
import type {OrderTable} from './tables.ts'
import {freezeValuesBeforeOrder} from './values-before.store.ts'

/**
 * Submits a draft order for approval. With `together`, also submits the other drafts of its salary round.
 * @throws Refusal `conflict` or `invalid`
 */
export async function proposeOrder(
  tx: Tx,
  deps: Deps,
  id: string,
  input: ApprovalSubmissionInput & {together?: boolean},
) {
  const order = await lockDraftOrder(tx, id)
  if (order.origin !== 'own') throw conflict('order.problem.notOwn')
  const others = input.together ? await listOrdersInBatch(tx.db, order) : []
  return proposeFolder(tx, deps, [id, ...others.map((each) => each.id)], input)
}

/**
 * Submits orders in one approval request, which is attached to the first order.
 * @returns the request's id
 */
async function proposeFolder(
  tx: Tx,
  deps: Deps,
  ids: string[],
  {route, note, proposedOn}: ApprovalSubmissionInput,
): Promise<string> {
  const [subjectId = ''] = ids
  for (const former of await listOrdersSharingApproval(tx.db, await lockDraftOrder(tx, subjectId)))
    if (!ids.includes(former.id)) await orders.update(tx, former, {folderId: null})
  const drafts: OrderTable[] = []
  for (const id of new Set(ids)) {
    const order = await lockDraftOrder(tx, id)
    await assertOrderIssuable(tx, order)
    if (order.salaryRoundId === null) {
      const lines = await listOrderLines(tx.db, id)
      const terms = await buildCurrentOrderLineTerms(deps, tx.db, order, lines)
      await freezeValuesBeforeOrder(tx.db, lines, order, (line) => ({
        ...terms.get(line.id),
        source: serializeOrderLineWordingInputs(line),
      }))
    }
    const warned = await withRoundWarnings(tx, deps, order)
    await orders.update(tx, order, {...warned, state: 'proposed', folderId: order.terms ? subjectId : null})
    drafts.push(order)
  }
  const decisionId = await submitForApproval(tx, deps, {
    matter: orderApprovalKindName,
    subjectId,
    route,
    note,
    proposedOn,
  })
  for (const order of drafts) orders.tell(tx, order, 'proposed', {after: {decisionId}})
  return decisionId
}

/**
 * Copies the salary round's current warnings into the order's `terms`, so that the memorandum that submits the order
 * can print them.
 */
async function withRoundWarnings({db}: Tx, deps: Deps, order: OrderTable): Promise<{terms?: string}> {
  if (!order.terms || !order.salaryRoundId || isSalaryAmendment(order)) return {}
  const messages = await (await loadSalaryRoundHooks(deps)).questions(db, order.salaryRoundId)
  const warnings = [...(await listCommitteeRemarksForSigner(db, order)), ...messages]
    .map(({key, values}) => translator('th')(key, values))
    .join(' ')
  return {terms: JSON.stringify({...parseSalaryIncreaseTerms(order), warnings})}
}

async function lockFolder(tx: Tx, id: string): Promise<OrderTable[]> {
  const locked: OrderTable[] = []
  for (const each of await listOrdersSharingApproval(tx.db, await orders.locked(tx, id, null)))
    locked.push(await orders.locked(tx, each.id, null))
  return locked
}

/** Records the decision on an order. An approved order then waits for its number. */
export async function recordOrderDecision(tx: Tx, id: string, ended: ApprovalResult): Promise<void> {
  const state = ended.state === 'approved' || ended.state === 'rejected' ? ended.state : 'draft'
  for (const order of await lockFolder(tx, id)) {
    if (order.state !== 'proposed') throw notFound()
    if (order.kind === 'delegate' && state === 'approved' && (await isApprovedByDelegate(tx.db, ended.decisionId)))
      throw conflict('decision.problem.delegateOfDelegate')
    if (state === 'approved' && order.id === id) await assertNotSelfApproved(tx, order, ended.decisionId)
    await orders.change(tx, order, {state, decisionId: ended.decisionId}, ended.state, {after: {day: ended.on}})
  }
}

/**
 * Reverts the approval decision on a personnel order, so that the order awaits approval again.
 * @throws Refusal conflict if the order has already been numbered or discarded.
 */
export async function reopenOrder(tx: Tx, id: string): Promise<void> {
  const folder = await lockFolder(tx, id)
  const problem = await findOrderReopeningProblem(tx.db, id)
  if (problem) throw conflict(problem)
  for (const order of folder) await orders.change(tx, order, {state: 'proposed'}, 'proposed')
}

/** Returns a message key if an order of the request has been numbered, or has changed in another way since the decision. */
export async function findOrderReopeningProblem(db: Reader, id: string): Promise<string | null> {
  const [request] = await listRecordDecisions(db, 'Order', id)
  const asDecided = request?.state === 'returned' ? 'draft' : request?.state
  const first = await orderById(db, id)
  const folder = first ? await listOrdersSharingApproval(db, first) : []
  const isOpen = first && folder.every(({state, folderId}) => state === asDecided && (folderId ?? id) === id)
  return isOpen ? null : 'order.problem.pastReopening'
}

/**
 * Finds the approval request of a personnel order that awaits approval or numbering. Returns undefined for any other
 * order.
 */
export const findPendingOrderRequest = async (db: Reader, order: OrderTable) =>
  isOrderOutForSignature(order) ? (await listRecordDecisions(db, 'Order', order.folderId ?? order.id))[0] : undefined

/**
 * Lists the reasons why a submitted order no longer matches the current records. A manually drafted order passed
 * validation when it was submitted. Any validation error that it has now must therefore come from a later change.
 */
export async function listOutdatedOrderReasons(deps: Deps, db: Reader, id: string): Promise<Message[]> {
  const order = await orderById(db, id)
  if (!order) return []
  const folder = (await listOrdersSharingApproval(db, order)).filter(isOrderOutForSignature)
  const reworded = folder.some(isResolutionChangedSinceSubmission) ? [{key: 'order.committee.reworded'}] : []
  if (order.salaryRoundId !== null)
    return [...(await (await loadSalaryRoundHooks(deps)).outdated(deps, db, folder)), ...reworded]
  const found = await validateOrderBeforeIssue(db, order)
  const original = order.correctsOrderId === null ? undefined : await orderById(db, order.correctsOrderId)
  // An earlier release let an open order undo a secret one, whose people the readers of this request may not see.
  const namedIds = original?.secret === 1 && order.secret === 0 ? [] : found.map(({officialId}) => officialId)
  const people = await officialsByIds(db, namedIds)
  return [
    ...found.flatMap(({place, officialId, problems}) => {
      const row = people.get(officialId)
      return problems.map((problem) => describeOrderProblem(problem, place, row && fullName(row)))
    }),
    ...(await listCitationChanges(deps, db, order)),
    ...reworded,
  ]
}

/**
 * Checks whether a personnel order still matches the current records, and returns a message for each difference. Orders
 * in the same batch are checked too. Any difference blocks the order's next step.
 */
export async function listOrderMismatchesWithRecords(deps: Deps, db: Reader, order: OrderTable): Promise<Message[]> {
  if (order.state === 'draft' && order.salaryRoundId !== null)
    return (await loadSalaryRoundHooks(deps)).outdated(deps, db, await listOrdersInBatch(db, order))
  const request = await findPendingOrderRequest(db, order)
  return request ? listRequestDifferences(deps, db, request) : []
}

/**
 * Returns true if an order was approved on paper and must be issued exactly as signed, even if the records have changed
 * since. Orders that grant acting or delegated authority, or that undo another order, are excluded: they must be
 * validated again, because issuing them changes who may sign.
 */
export const mustIssueOrderAsSigned = async (db: Reader, {state, kind, decisionId}: OrderTable): Promise<boolean> =>
  state === 'approved' &&
  !grantsMandate(kind) &&
  !undoesAnotherOrder(kind) &&
  (await findApprovingStep(db, decisionId ?? ''))?.onPaper === 1

/**
 * Updates an outdated order to match the current records.
 * @returns the path to redirect to
 * @throws Refusal `not-found`, `forbidden` or `conflict`
 */
export async function refreshOutdatedOrder(tx: Tx, deps: Deps, id: string): Promise<string> {
  const order = await orders.lockForUpdate(tx, id, 'draft', null)
  if (await mustIssueOrderAsSigned(tx.db, order)) throw conflict('decision.difference.signed.text')
  const request = await findPendingOrderRequest(tx.db, order)
  if (request) return replaceOutdatedRequest(tx, deps, request.id, order.state === 'proposed' ? 'open' : 'approved')
  if ((await listOrderMismatchesWithRecords(deps, tx.db, order)).length === 0)
    throw conflict('decision.problem.upToDate')
  const {orderIds, href} = await (await loadSalaryRoundHooks(deps)).redraft(
    tx,
    deps,
    await listOrdersInBatch(tx.db, order),
  )
  return href ?? orderPath(orderIds.includes(id) ? id : (orderIds.at(-1) ?? id))
}

/**
 * Recalls an order and submits it again. If it has problems, or HR must read a corrected resolution, it stays a draft
 * and the path of the page for that is returned.
 */
export async function resubmitOrder(tx: Tx, deps: Deps, id: string, route: ApprovalSubmissionInput): Promise<string> {
  const drafts: OrderTable[] = []
  for (const order of (await lockFolder(tx, id)).filter(isOrderOutForSignature)) {
    await orders.change(tx, order, {state: 'draft'}, 'recalled', {after: {day: tx.today}})
    drafts.push({...order, state: 'draft'})
  }
  const [first] = drafts
  if (!first) throw conflict('order.problem.pastReopening')
  await followCitedResolutions(tx, deps)
  const reworded = drafts.find(isResolutionChangedSinceSubmission)
  if (reworded) return orderPath(reworded.id)
  const {orderIds, href} = first.salaryRoundId
    ? await (await loadSalaryRoundHooks(deps)).redraft(tx, deps, drafts)
    : {orderIds: [id], href: (await validateOrderBeforeIssue(tx.db, first)).length > 0 ? orderPath(id) : null}
  return href ?? decisionPath(await proposeFolder(tx, deps, orderIds, route))
}

/**
 * The input for issuing an order. `together` also issues the other orders in the same approval request, with
 * consecutive numbers. `asSigned` issues the order as it was signed on paper, even if the records have changed since.
 */
type Input = OrderIssueInput & SignedOriginalScanInput & {together?: boolean; asSigned?: boolean}

/**
 * Issues an approved order by giving it a document number. The personnel files change once the order's effective date
 * arrives.
 */
export async function issueOrder(tx: Tx, deps: Deps, id: string, input: Input): Promise<void> {
  const order = await orders.lockForUpdate(tx, id, 'draft', null)
  if (order.state !== 'approved' || order.version !== input.version) throw conflict('order.problem.notApproved')
  const {manner, reason, orderedOn} = input
  if (orderedOn > tx.today) throw invalidField('orderedOn', 'order.problem.notYet')
  // Salary round orders and orders signed on paper skip validation here; any problems block them when they are applied.
  if (order.salaryRoundId === null && !(await mustIssueOrderAsSigned(tx.db, order)))
    await assertOrderIssuable(tx, order)
  const number = Number(input.number)
  if (manner !== 'next' && (input.number === null || !Number.isInteger(number) || number < 1 || number > 999_999))
    throw invalidField('number', 'form.numberUnreadable')
  if (manner === 'back-filled' && reason === null) throw invalidField('reason', 'form.required')
  const approvedOn = await findRequestApprovalDate(tx.db, order.decisionId)
  if (approvedOn !== null && orderedOn < approvedOn && reason === null)
    throw invalidField('reason', 'order.problem.datedBefore', {day: approvedOn})
  const request = await findPendingOrderRequest(tx.db, order)
  if (request) {
    if (input.asSigned || (await findApprovingStep(tx.db, request.id))?.onPaper)
      await recordDifferencesFromSignedDocument(tx, deps, request)
    else assertNoDifferences(await listRequestDifferences(deps, tx.db, request))
  }
  const {scan, signerChanges} = input
  const issued = input.together ? await listOrdersInBatch(tx.db, order) : [order]
  // Reject a scan when several orders are issued together. Access to a scan depends on which officials its order names,
  // so each scan must belong to a single order.
  if (issued.length > 1 && (scan || signerChanges))
    throw invalidField(scan ? 'scan' : 'signerChanges', 'order.problem.originalOfOne')
  if (scan) await attachOrderScan(tx, deps, id, scan, 'scan')
  for (const [at, each] of issued.entries())
    await numberOrder(tx, deps, await orders.locked(tx, each.id, each.version), input, number + at)
}

async function numberOrder(tx: Tx, deps: Deps, order: OrderTable, input: Input, number: number): Promise<void> {
  const {manner, reason, orderedOn, signedByName, signedByPost, signerChanges} = input
  for (const id of parseSalaryIncreaseTerms(order)?.waitsFor ?? []) {
    const {state, subject = ''} = (await orderById(tx.db, id)) ?? {}
    if (state !== 'in-force' && state !== 'applied') throw invalidField('', 'order.problem.waitsFor', {subject})
  }
  const taken = await issueRegisterNumber(
    tx,
    deps,
    {provinceId: order.unitId, code: orderRegisterCode},
    manner === 'next' ? {manner} : {manner, number, reason},
    {subject: 'Order', subjectId: order.id, label: order.subject, on: orderedOn},
  )
  const signed = {number: String(taken.number), numberYear: taken.year, orderedOn, signedByName, signedByPost}
  // The approver's authority was already checked when the order was approved. Check and record this signature only if
  // someone else signed the order.
  const [approver = ''] = await loadApproverSignature(tx.db, order.decisionId ?? '')
  if (!isSameName(approver.slice(1, -1), signedByName)) await recordOrderSignature(tx, deps, {...order, ...signed})
  await putOrderInForce(tx, order, signed)
  const record = {subject: 'Order', subjectId: order.id, unitId: order.unitId}
  await archiveSignedDocument(
    tx,
    deps,
    orderDocumentTemplate,
    {subjectId: order.id, record, on: orderedOn},
    {signerChanges},
  )
}
