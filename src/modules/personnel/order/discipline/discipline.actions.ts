import type {Deps, Work} from '#core'
import {Refusal} from '#lib'
import {orderRegister, takeNumber, writtenNumber} from '#services/registers'
import {entryHolding, insertOrdered, supersedeEntry} from '../../entry/entry.store.ts'
import {addedRow} from '../../entry/entry-batch.actions.ts'
import {entryEvent, fieldsOfEntry} from '../../entry/entry-event.ts'
import {officialsHeld} from '../../official/official-batch.store.ts'
import type {OfficialRow} from '../../official/official-row.ts'
import {unitLetterheads} from '../../unit/unit-directory.ts'
import {carryOut, changeOf} from '../effect/effect.actions.ts'
import {linesOf, orderLines, orders} from '../order.store.ts'
import {kindsWritten} from '../order.ts'
import {planned} from './discipline.store.ts'
import type {Discipline} from './discipline.ts'

const kind = 'penalty'

/** All that the register learns of a case. */
type Signed = Discipline & {
  provinceId: string
  subject: string
  cites: string
  /** The lines under the signature, the name in brackets first. */
  signature: readonly string[]
  /** The order that it cancels. */
  cancels?: string | null
  /** What the personnel file notes. */
  note?: {penalty: string; penaltyTerms: string | null; penaltyPay: string | null; penaltySection: string}
  /** The day of the note, where the penalty counts from an earlier order. */
  notedOn?: string
}

/**
 * Enters a signed order of discipline as issued, secret and applied, under the next number of the province. Whether the
 * caller may is asked before. @throws Refusal conflict: something prevents it
 */
export async function orderDiscipline(work: Work, deps: Pick<Deps, 'slices'>, given: Signed) {
  const {provinceId, subject, cites, orderedOn, cancels = null, note} = given
  const people = await officialsHeld(work.db, [given.officialId])
  const {row, line, plan} = await planned(work.db, given)
  if (plan.problems[0]) throw new Refusal('conflict', plan.problems[0].message)
  const [id, {effectiveOn}, [signer = '', ...post]] = [line.orderId, plan, given.signature]
  const holder = {subject: 'Order', subjectId: id, label: subject, on: orderedOn}
  const taken = await takeNumber(work, deps, {provinceId, code: orderRegister}, {manner: 'next'}, holder)
  const issuer = (await unitLetterheads(work.db, [provinceId])).get(provinceId) ?? ''
  const head = {kind: given.kind, origin: 'own', orderedBy: 'governor', state: 'applied', secret: 1, issued: 1} as const
  const paper = {issuer, subject, cites, orderedOn, effectiveOn, number: String(taken.number), numberYear: taken.year}
  const signed = {signedByName: signer.replace(/^\(|\)$/g, ''), signedByPost: post.join(' ').slice(0, 200)}
  const more = {unitId: provinceId, correctsOrderId: cancels, appliedAt: work.now, recordedBy: work.actor.accountId}
  const {said} = await orders.insert(work, {...head, ...paper, ...signed, ...more}, id)
  const order = await orders.locked(work, id, null)
  orders.tell(work, order, 'issued', said)
  await orderLines.add(work, {...line, appliedAt: work.now}, 'line-added', {unitId: provinceId}, line.id)
  if (kindsWritten(line).length > 0)
    for (const {row, next} of await carryOut(work, order, [line], people)) work.record(changeOf(order, row, next))
  const written = writtenNumber(taken)
  const cited = `คำสั่ง${issuer} ที่ ${written}`
  if (cancels !== null) await cancel(work, cancels, row, `ยกเลิกโดย${cited}`)
  if (note) {
    const entry = {kind, validFrom: given.notedOn ?? orderedOn, validTo: null, details: {...note, penaltyOrder: cited}}
    await insertOrdered(work.db, [addedRow(work, line.id, {officialId: row.id, ...entry})])
    work.record({...entryEvent('recorded', {entryId: line.id, kind}, row.unitId), after: fieldsOfEntry(entry)})
  }
  return {id, written}
}

/** Its dated rows stay, for he was out or paid less: the order that cancels it says from when he is not. */
async function cancel(work: Work, id: string, row: OfficialRow, reason: string): Promise<void> {
  await orders.change(work, await orders.locked(work, id, null), {state: 'cancelled'}, 'cancelled')
  const [line] = await linesOf(work.db, id)
  const entry = await entryHolding(work.db, row.id, kind, line?.id ?? '')
  if (!entry) return
  await supersedeEntry(work.db, entry.id, {at: work.now, name: work.actor.name, removed: {reason}})
  work.record({...entryEvent('removed', entry, row.unitId), before: fieldsOfEntry(entry), reason})
}
