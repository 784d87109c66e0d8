// A member's own declaration of an interest in an agenda item (s.14, s.16), which recuses the member at once.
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

/**
 * Records a member's declaration of interest and recuses the member from the item.
 * @throws Refusal not-found; forbidden: the user has no seat at this meeting; conflict: the item has been dealt with
 */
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

/**
 * Whether a member can still retract a declaration of interest. Once the meeting has begun, the quorum has been counted
 * without the member, and only the secretary can lift the recusal.
 */
export const isRetractable = (row: MeetingTable, item: Pick<AgendaItemTable, 'state'>): boolean =>
  row.state === 'called' && item.state === 'waiting'

/**
 * Retracts a declaration of interest that the member made by mistake. Fails if the personnel records show a conflict of
 * interest.
 * @throws Refusal not-found: the declaration is not the user's own; conflict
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
