// A member says himself that he has an interest in an item (s.14, s.16), which recuses him at once.
import type {Actor, Tx} from '#core'
import {conflict, forbidden, notFound} from '#lib'
import {renewAbilities} from '#services/accounts'
import {meetings, visibleMeeting} from '../meeting/meeting.store.ts'
import type {Ground} from '../meeting/procedure.ts'
import {seatsOn} from '../meeting/seat.store.ts'
import type {AgendaItemTable, MeetingTable, RecusalTable} from '../tables.ts'
import {items, partiesOf} from './agenda-item.store.ts'
import {isAhead, membersFor, readableItem} from './item-members.ts'
import {recusals} from './recusal.store.ts'
import {isOut, personOf} from './recusal.ts'
import {conflictsFound} from './recusal-finding.ts'

type Item = Pick<AgendaItemTable, 'id' | 'meetingId'>

/** @throws Refusal not-found; forbidden: he has no seat at this meeting; conflict: the item was dealt with */
export async function declareInterest(tx: Tx, on: Item, {ground, note}: {ground: Ground; note: string | null}) {
  const {row, item} = await readableItem(tx, on)
  const {accountId} = tx.actor
  const seat = (await membersFor(tx.db, {row, item})).find((each) => accountId && each.accountId === accountId)
  if (!seat) throw forbidden()
  if (!isAhead({row, item})) throw conflict('declaredInterest.problem.closed')
  const recusal = {itemId: item.id, memberId: seat.id, personId: personOf(seat), ground, note, declaredBy: accountId}
  const payload = {unitId: item.unitId, after: {name: seat.name}}
  await recusals.add(tx, {...recusal, way: 'declared', kept: 0}, 'recused', payload)
  await renewAbilities(tx)
}

export const isDeclaredBy = (recusal: RecusalTable, {accountId}: Actor): boolean =>
  accountId !== null && recusal.declaredBy === accountId

/** Once the meeting has begun, its quorum has been counted without him, and only the secretary readmits him. */
export const isRetractable = (row: MeetingTable, item: Pick<AgendaItemTable, 'state'>): boolean =>
  row.state === 'called' && item.state === 'waiting'

/**
 * Takes back a declaration that the member made by mistake. It does not readmit him against the records.
 * @throws Refusal not-found: not his own; conflict
 */
export async function retractDeclaration(tx: Tx, {id, meetingId}: Item, recusalId: string): Promise<void> {
  if (!(await visibleMeeting(tx.db, tx.ability, meetingId))) throw notFound()
  const row = await meetings.locked(tx, meetingId, null)
  const item = await items.locked(tx, id, null, {meetingId})
  const recusal = await recusals.locked(tx, recusalId, null, {itemId: id})
  if (!isDeclaredBy(recusal, tx.actor)) throw notFound()
  if (!isOut(recusal)) return
  const seats = await seatsOn(tx.db, row.committeeId, row.heldOn)
  const seat = seats.find((each) => personOf(each) === recusal.personId)
  const conflicts = seat ? await conflictsFound(tx, [seat], await partiesOf(tx.db, [id])) : []
  if (!seat || conflicts.length > 0 || !isRetractable(row, item))
    throw conflict('declaredInterest.problem.askSecretary')
  const payload = {unitId: item.unitId, after: {name: seat.name}}
  await recusals.change(tx, recusal, {liftedAt: tx.now}, 'recusal-lifted', payload)
  await renewAbilities(tx)
}
