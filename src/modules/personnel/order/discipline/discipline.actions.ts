import type {Deps, Tx} from '#core'
import {conflict, Refusal, truncateWithEllipsis} from '#lib'
import {
  formatDocumentNumber,
  issueRegisterNumber,
  orderRegisterCode,
  parseDocumentNumber,
  registerYear,
} from '#services/registers'
import {findCurrentEntry, insertEntryVersions, supersedeEntry} from '../../entry/entry.store.ts'
import {buildNewEntryRow} from '../../entry/entry-batch.actions.ts'
import {buildEntryEvent, toEntryEventFields} from '../../entry/entry-event.ts'
import {buildOfficialEvent} from '../../official/official.actions.ts'
import {lockOfficials} from '../../official/official-batch.store.ts'
import {diffOfficialFields} from '../../official/official-correction.ts'
import type {OfficialRow} from '../../official/official-row.ts'
import {loadUnitLetterheads} from '../../unit/unit-directory.ts'
import {applyOrderLines, buildOrderAppliedEvent} from '../effect/effect.actions.ts'
import {findOrderLinesWithLaterChanges, revertOrderLines} from '../effect/effect.undo.actions.ts'
import {listOrderLines, orderLines, orders} from '../order.store.ts'
import {formatOrderNumber, listHistoriesChangedByOrderLine} from '../order.ts'
import {hasHeldDisciplinaryOrder, prepareDisciplinaryOrder, restorePenaltyEntry} from './discipline.store.ts'
import type {DisciplinaryOrderInput} from './discipline.ts'

const kind = 'penalty'

const toSignerColumns = ([signer = '', ...post]: readonly string[]) => ({
  signedByName: signer.replace(/^\(|\)$/g, ''),
  signedByPost: truncateWithEllipsis(post.join(' '), 255),
})

/** Follows a signer who was corrected in the docket. The calling code must have checked the permission. */
export async function correctDisciplinaryOrderSigner(tx: Tx, id: string, signature: readonly string[]): Promise<void> {
  await orders.change(tx, await orders.locked(tx, id, null), toSignerColumns(signature), 'signer-corrected')
}

/** A signed disciplinary order. It contains everything that the personnel register may know about the case. */
type SignedDisciplinaryOrder = DisciplinaryOrderInput & {
  provinceId: string
  subject: string
  cites: string
  /** The lines printed under the signature. The first is the signer's name in brackets. */
  signature: readonly string[]
  /** The order's number on paper, which the caller has already entered in the number register. */
  paperNumber?: string | null
  /** The id of the earlier order that this order cancels. */
  cancels?: string | null
  /** The penalty entry to add to the personnel file. */
  note?: {penalty: string; penaltyTerms: string | null; penaltyPay: string | null; penaltySection: string}
  /**
   * The date for the penalty's entry in the personnel file. Set it if the penalty dates from an earlier order instead
   * of this one.
   */
  notedOn?: string
}

/**
 * Records a signed disciplinary order as issued, secret and applied, under its paper number or the province's next
 * number. A reinstatement from paper is held while its position is not free. The caller must check permissions.
 * @throws Refusal `conflict` if the order cannot be applied
 */
export async function recordDisciplinaryOrder(tx: Tx, deps: Pick<Deps, 'modules'>, input: SignedDisciplinaryOrder) {
  const {provinceId, subject, cites, orderedOn, cancels = null, note} = input
  const people = await lockOfficials(tx.db, [input.officialId])
  const {row, line, plan, needsPosition} = await prepareDisciplinaryOrder(tx.db, input)
  // The plan reads the personnel file, which does not show a held order yet.
  if (await hasHeldDisciplinaryOrder(tx.db, row.id)) throw conflict('order.problem.reinstatementHeld')
  if (plan.problems[0]) throw new Refusal('conflict', plan.problems[0].message)
  const id = line.orderId
  const {effectiveOn} = plan
  const holder = {subject: 'Order', subjectId: id, label: subject, on: orderedOn}
  const typed = input.paperNumber && parseDocumentNumber(input.paperNumber)
  const taken = typed
    ? {number: typed.number, year: typed.year ?? registerYear(orderedOn)}
    : await issueRegisterNumber(tx, deps, {provinceId, code: orderRegisterCode}, {manner: 'next'}, holder)
  const issuer = (await loadUnitLetterheads(tx.db, [provinceId])).get(provinceId) ?? ''
  const state = needsPosition ? 'in-force' : 'applied'
  const appliedAt = needsPosition ? null : tx.now
  const heldBy = {key: 'order.problem.postHeld', values: {number: plan.positionNumber ?? ''}}
  const heldUp = needsPosition
    ? JSON.stringify([{lineId: line.id, place: 1, officialId: row.id, problems: [heldBy]}])
    : null
  const head = {kind: input.kind, origin: 'own', orderedBy: 'governor', state, secret: 1, issued: 1} as const
  const paper = {issuer, subject, cites, orderedOn, effectiveOn, number: String(taken.number), numberYear: taken.year}
  const signed = toSignerColumns(input.signature)
  const more = {unitId: provinceId, correctsOrderId: cancels, appliedAt, heldUp, recordedBy: tx.actor.accountId}
  const {payload} = await orders.insert(tx, {...head, ...paper, ...signed, ...more}, id)
  const order = await orders.locked(tx, id, null)
  orders.tell(tx, order, 'issued', payload)
  await orderLines.add(tx, {...line, appliedAt}, 'line-added', {unitId: provinceId}, line.id)
  if (!needsPosition && listHistoriesChangedByOrderLine(line).length > 0)
    for (const {row, next} of await applyOrderLines(tx, order, [line], people))
      tx.record(buildOrderAppliedEvent(order, row, next))
  const written = formatDocumentNumber(taken)
  const cited = `คำสั่ง${issuer} ที่ ${written}`
  if (cancels !== null) await cancel(tx, cancels, row, `ยกเลิกโดย${cited}`)
  if (note) {
    const entry = {kind, validFrom: input.notedOn ?? orderedOn, validTo: null, details: {...note, penaltyOrder: cited}}
    await insertEntryVersions(tx.db, [buildNewEntryRow(tx, line.id, {officialId: row.id, ...entry})])
    tx.record({...buildEntryEvent('recorded', {entryId: line.id, kind}, row.unitId), after: toEntryEventFields(entry)})
  }
  return {id, written}
}

/**
 * Cancels a disciplinary order and removes the penalty from the personnel file. The order's rows in the status and
 * salary history are kept. The official really was out of service or paid less until the cancellation took effect.
 */
async function cancel(tx: Tx, id: string, row: OfficialRow, reason: string): Promise<void> {
  await orders.change(tx, await orders.locked(tx, id, null), {state: 'cancelled'}, 'cancelled')
  const [line] = await listOrderLines(tx.db, id)
  const entry = await findCurrentEntry(tx.db, row.id, kind, line?.id ?? '')
  if (!entry) return
  await supersedeEntry(tx.db, entry.id, {at: tx.now, name: tx.actor.name, removed: {reason}})
  tx.record({...buildEntryEvent('removed', entry, row.unitId), before: toEntryEventFields(entry), reason})
}

/**
 * Reverts a disciplinary order as if it had never been issued, and reinstates any order that it cancelled. The real
 * reason is not recorded in the register. The caller must check permissions.
 * @throws Refusal `conflict` if a later change depends on the order
 */
export async function revertDisciplinaryOrder(tx: Tx, id: string): Promise<void> {
  const order = await orders.locked(tx, id, null)
  const lines = await listOrderLines(tx.db, id)
  if (order.state !== 'applied' && order.state !== 'in-force') throw conflict('order.problem.restsOn')
  const applied = order.state === 'applied' ? lines : []
  const [problem] = (await findOrderLinesWithLaterChanges(tx.db, applied)).flatMap(({problems}) => problems)
  if (problem) throw new Refusal('conflict', problem)
  const reason = 'ถอนหรือเพิกถอนคำสั่ง'
  const people = await lockOfficials(
    tx.db,
    lines.map(({officialId}) => officialId),
  )
  for (const {row, next} of await revertOrderLines(tx, applied, reason)) {
    const {before, after} = diffOfficialFields(row, next)
    // Log the reversal in the personnel file's history only if the order changed the official's posting, salary or
    // status. That history is also read by people who may not see the penalty.
    if (lines.some((line) => listHistoriesChangedByOrderLine(line).length > 0))
      tx.record({...buildOfficialEvent('order-undone', next), before, after: {...after, orderId: id}})
  }
  for (const row of people.values()) {
    await cancel(tx, id, row, reason)
    if (order.correctsOrderId)
      await restore(tx, order.correctsOrderId, row, `ยกเลิกโดยคำสั่ง${order.issuer} ที่ ${formatOrderNumber(order)}`)
  }
}

async function restore(tx: Tx, id: string, row: OfficialRow, removedFor: string): Promise<void> {
  await orders.change(tx, await orders.locked(tx, id, null), {state: 'applied'}, 'applied')
  for (const line of await listOrderLines(tx.db, id)) {
    await restorePenaltyEntry(tx.db, line.id, removedFor)
    const entry = await findCurrentEntry(tx.db, row.id, kind, line.id)
    if (entry) tx.record({...buildEntryEvent('recorded', entry, row.unitId), after: toEntryEventFields(entry)})
  }
}
