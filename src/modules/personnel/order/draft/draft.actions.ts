// Begins an order, changes its heading, or discards it, while it is a draft.

import type {Deps, Tx} from '#core'
import {conflict, forbidden, invalidField} from '#lib'
import {withdrawReturnedRequest} from '#services/approvals'
import {recordExternalDocumentNumber, releaseExternalDocumentNumber} from '#services/registers'
import {findUndoingProblem} from '../correction/correction.ts'
import {assertNotSalaryRoundOrder} from '../increase/increase.ts'
import {copyOrderLine} from '../line/line.copy.ts'
import {toStoredYesNo} from '../line/line.ts'
import {withdrawNewcomers, withdrawOrderLine} from '../newcomer/newcomer.withdrawal.actions.ts'
import {isOrderAboutActor, lockDraftOrder} from '../order.actions.ts'
import {insertOrderLines, listOrderLines, orders} from '../order.store.ts'
import {type OrderKind, undoesAnotherOrder} from '../order.ts'
import {encryptOrderScans} from '../secret-scans.ts'
import {assertValidOrderSigner} from '../signer.actions.ts'
import type {OrderTable} from '../tables.ts'
import type {NewOrder, OrderHeading, RecordedOrder} from './draft.fields.ts'
import {proposeOrderHeading} from './draft.proposal.ts'
import {clearAcceptedText} from './draft.review.ts'

type Head = NewOrder & Partial<RecordedOrder>

/** `personnelType` is that of the order's people, if they are known. */
type NewOwnOrder = Omit<NewOrder, 'subject'> & {subject: string | null; personnelType?: string | undefined}

/**
 * Creates a draft of the province's own order. A blank subject or authority takes that of `proposeOrderHeading`.
 * @throws Refusal forbidden; invalid at `correctsOrderId`
 */
export async function draftOrder(
  tx: Tx,
  provinceId: string,
  issuer: string,
  {personnelType, ...input}: NewOwnOrder,
): Promise<string> {
  const original = await requireUndoneOrder(tx, input)
  const proposed = await proposeOrderHeading(tx.db, provinceId, {kind: input.kind, personnelType, original})
  const cites = input.cites || proposed.cites
  const isProposed = cites === proposed.cites && proposed.delegationCited !== null
  const heading = {
    ...input,
    subject: input.subject || proposed.subject,
    cites,
    delegationCited: input.delegationCited ?? (isProposed ? proposed.delegationCited === 1 : null),
  }
  return createDraft(tx, provinceId, {origin: 'own', issuer, orderedBy: 'governor'}, heading)
}

/**
 * Creates a draft from an order that a ministry or department issued on paper. The user then adds the affected
 * officials and puts the order in force.
 * @throws Refusal forbidden; invalid if the order's number is already recorded or its date is in the future
 */
export async function draftOrderFromExternalOriginal(
  tx: Tx,
  deps: Deps,
  provinceId: string,
  input: RecordedOrder,
): Promise<string> {
  if (input.orderedOn > tx.today) throw invalidField('orderedOn', 'order.problem.notYet')
  const {issuer, number, numberYear: year, subject: label, orderedOn: on} = input
  const from: OrderSource = {origin: 'recorded', issuer, orderedBy: input.orderedBy ?? null}
  const id = await createDraft(tx, provinceId, from, input)
  await assertValidOrderSigner(tx, deps, id)
  await recordExternalDocumentNumber(
    tx,
    deps,
    {provinceId, issuer, year, number},
    {subject: 'Order', subjectId: id, label, on},
  )
  return id
}

type OrderSource = Pick<OrderTable, 'origin' | 'issuer' | 'orderedBy'>

async function createDraft(tx: Tx, unitId: string, from: OrderSource, {copyOriginal, ...input}: Head): Promise<string> {
  const undone = await requireUndoneOrder(tx, input)
  const copied = copyOriginal && input.kind === 'correct' ? undone : null
  const columns = toOrderHeadingColumns(input.kind, inheritSecrecy(input, undone))
  const id = await orders.add(
    tx,
    'draft',
    {
      ...input,
      ...from,
      unitId,
      ...columns,
      ...(copied && inheritHeading(copied, {...input, ...columns})),
      issued: 0,
      state: 'draft',
      recordedBy: tx.actor.accountId,
    },
    'drafted',
  )
  if (copied) await copyReplacedLines(tx, id, copied)
  return id
}

/** An order that corrects or cancels a secret order is secret too, because it names the same people. */
const inheritSecrecy = (heading: Omit<NewOrder, 'kind'>, undone: OrderTable | null) =>
  undone?.secret === 1 ? {...heading, secret: true} : heading

type InheritedHeading = Pick<OrderTable, 'cites' | 'delegationCited'>

/** A correction cites the original's authority unless it gives its own. */
const inheritHeading = (original: OrderTable, own: InheritedHeading): InheritedHeading => ({
  cites: own.cites ?? original.cites,
  delegationCited: own.delegationCited ?? (own.cites === null ? original.delegationCited : null),
})

/** Gives a draft correction the entries of the order that it replaces, in place of any that it had. */
async function copyReplacedLines(tx: Tx, id: string, original: OrderTable): Promise<void> {
  const order = await lockDraftOrder(tx, id)
  for (const line of (await listOrderLines(tx.db, id)).toReversed()) await withdrawOrderLine(tx, order, line)
  const copies = (await listOrderLines(tx.db, original.id)).map((line) => copyOrderLine(line, id))
  await insertOrderLines(tx.db, copies)
  orders.tell(tx, order, 'lines-added', {after: {lines: copies.length}})
}

/**
 * Converts an order's header fields to their database form. Flags become numbers, and `correctsOrderId` is kept only
 * for an order that corrects or cancels another.
 */
export const toOrderHeadingColumns = (
  kind: OrderKind,
  {secret, delegationCited, correctsOrderId}: Omit<NewOrder, 'kind'>,
) => ({
  secret: secret ? 1 : 0,
  delegationCited: toStoredYesNo(delegationCited),
  correctsOrderId: undoesAnotherOrder(kind) ? correctsOrderId : null,
})

/**
 * Checks that the chosen order can be corrected or cancelled.
 * @returns that order, or null if the new order is of another kind
 */
async function requireUndoneOrder(
  tx: Tx,
  {kind, correctsOrderId}: Pick<OrderTable, 'kind' | 'correctsOrderId'>,
): Promise<OrderTable | null> {
  if (!undoesAnotherOrder(kind)) return null
  const original = await orders.one(tx.db, tx.ability, correctsOrderId ?? '')
  const problem = original && findUndoingProblem(kind, original)
  if (!original || problem) throw invalidField('correctsOrderId', problem ?? 'form.choiceUnknown')
  return original
}

/**
 * Loads and locks the draft if it is still as the person saw it.
 * @throws Refusal not-found, forbidden; conflict when it is no longer a draft or was changed meanwhile
 */
async function lockUnchangedDraft(tx: Tx, id: string, version: number): Promise<OrderTable> {
  const order = await lockDraftOrder(tx, id)
  if (order.version !== version) throw conflict('order.problem.changedMeanwhile')
  return order
}

const numberHolder = ({id, subject, orderedOn}: OrderTable, today: string) => ({
  subject: 'Order',
  subjectId: id,
  label: subject,
  on: orderedOn ?? today,
})

/**
 * Changes the heading of a draft order.
 * @throws Refusal as `lockUnchangedDraft`; `invalid` if the order to correct does not exist or the number is taken
 */
export async function changeOrderHeading(tx: Tx, deps: Deps, id: string, input: OrderHeading): Promise<void> {
  const {version, copyOriginal, ...heading} = input
  const {correctsOrderId} = heading
  const order = await lockUnchangedDraft(tx, id, version)
  const undone = await requireUndoneOrder(tx, {kind: order.kind, correctsOrderId})
  if (heading.effectiveOn !== order.effectiveOn) assertNotSalaryRoundOrder(order)
  const turnsToAnother = undoesAnotherOrder(order.kind) && correctsOrderId !== order.correctsOrderId
  if (turnsToAnother && (await isOrderAboutActor(tx.db, tx.actor, order))) throw forbidden('order.problem.oneself')
  if (heading.orderedOn && heading.orderedOn > tx.today) throw invalidField('orderedOn', 'order.problem.notYet')
  const copied = turnsToAnother && copyOriginal && order.kind === 'correct' ? undone : null
  const columns = toOrderHeadingColumns(order.kind, inheritSecrecy(heading, undone))
  const changes = {
    ...heading,
    ...columns,
    ...(copied && inheritHeading(copied, {...heading, ...columns})),
    ...(order.salaryRoundId !== null && {correctsOrderId: order.correctsOrderId}),
    // A draft can correct or cancel an earlier order. A user who points it at a different order becomes the draft's
    // author. If that order is about the user personally, a colleague must then take over the draft.
    ...(turnsToAnother ? {recordedBy: tx.actor.accountId, recordedByName: tx.actor.name} : {}),
  }
  if (order.origin === 'recorded') await updateRecordedOrderNumber(tx, deps, order, {...order, ...changes})
  await orders.change(tx, order, changes, 'heading-changed')
  if (copied) await copyReplacedLines(tx, id, copied)
  await assertValidOrderSigner(tx, deps, id)
  if (changes.secret) await encryptOrderScans(tx, deps.keys, order)
}

/**
 * Updates the register of document numbers after the details of an order entered from paper were edited. It releases
 * the order's old number and records the one in `next`.
 */
export async function updateRecordedOrderNumber(
  tx: Tx,
  deps: Deps,
  order: OrderTable,
  next: OrderTable,
): Promise<void> {
  const {unitId: provinceId, issuer, number, numberYear: year} = next
  if (number === null || year === null) return
  await releaseExternalDocumentNumber(tx, 'Order', order.id)
  await recordExternalDocumentNumber(tx, deps, {provinceId, issuer, year, number}, numberHolder(next, tx.today))
}

/**
 * Discards a draft order and releases its number. The draft remains readable, with the reason, but without the
 * newcomers whose files existed only for it.
 * @throws Refusal as `lockUnchangedDraft`; `forbidden` if the order is about the user
 */
export async function discardOrder(
  tx: Tx,
  id: string,
  {version, reason}: {version: number; reason: string},
): Promise<void> {
  const order = await lockUnchangedDraft(tx, id, version)
  if (await isOrderAboutActor(tx.db, tx.actor, order)) throw forbidden('order.problem.ownDiscarded')
  if (order.origin === 'recorded') await releaseExternalDocumentNumber(tx, 'Order', id)
  await withdrawReturnedRequest(tx, 'Order', id)
  await withdrawNewcomers(tx, order)
  await orders.change(tx, order, {state: 'discarded'}, 'discarded', {reason})
}

type ResolutionCitation = {id: string; words: string}

/**
 * Cites a committee's resolution in a draft order, or removes the citation if `cited` is null. HR thereby accepts the
 * resolution's present text.
 * @throws Refusal `not-found` or `forbidden`; `conflict` if the order has changed or is no longer a draft
 */
export async function setOrderResolutionCitation(
  tx: Tx,
  orderId: string,
  {version, cited}: {version: number; cited: ResolutionCitation | null},
): Promise<void> {
  const order = await lockDraftOrder(tx, orderId)
  if (order.version !== version) throw conflict('order.problem.changedMeanwhile')
  const changes = {resolutionId: cited?.id ?? null, resolutionCited: cited?.words ?? null}
  const choice = changes.resolutionId !== order.resolutionId && {isCitationChosen: 1}
  await orders.change(tx, order, {...changes, ...choice, committeeReview: clearAcceptedText(order)}, 'resolution-cited')
}
