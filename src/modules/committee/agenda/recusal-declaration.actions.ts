// A member's own declaration of an interest in an agenda item (s.14, s.16), which recuses the member at once.
import type {Actor, Tx} from '#core'
import {conflict, forbidden, notFound} from '#lib'
import {invalidateAllAbilities} from '#services/accounts'
import {meetings, visibleMeeting} from '../meeting/meeting.store.ts'
import type {RecusalGround} from '../meeting/procedure.ts'
import {listSeatsOnDate} from '../meeting/seat.store.ts'
import type {AgendaItemTable, MeetingTable, RecusalTable} from '../tables.ts'
import {agendaItems, listAgendaItemParties} from './agenda-item.store.ts'
import {isItemOpenToMembers, listUnrecusedMembers, lockMeetingAndLoadVisibleItem} from './item-members.ts'
import {recusals} from './recusal.store.ts'
import {getSeatHolderPersonId, isRecusalActive} from './recusal.ts'
import {findInterestConflicts} from './recusal-detection.ts'

type Item = Pick<AgendaItemTable, 'id' | 'meetingId'>

/**
 * Records a member's declaration of interest and recuses the member from the item.
 * @throws Refusal not-found; forbidden: the user has no seat at this meeting; conflict: the item has been dealt with
 */
export async function declareInterest(tx: Tx, on: Item, {ground, note}: {ground: RecusalGround; note: string | null}) {
  const {row, item} = await lockMeetingAndLoadVisibleItem(tx, on)
  const {accountId} = tx.actor
  const seat = (await listUnrecusedMembers(tx.db, {row, item})).find(
    (each) => accountId && each.accountId === accountId,
  )
  if (!seat) throw forbidden()
  if (!isItemOpenToMembers({row, item})) throw conflict('declaredInterest.problem.closed')
  const recusal = {
    itemId: item.id,
    memberId: seat.id,
    personId: getSeatHolderPersonId(seat),
    ground,
    note,
    declaredBy: accountId,
  }
  const payload = {unitId: item.unitId, after: {name: seat.name}}
  await recusals.add(tx, {...recusal, way: 'declared', kept: 0}, 'recused', payload)
  await invalidateAllAbilities(tx)
}

export const isRecusalDeclaredBy = (recusal: RecusalTable, {accountId}: Actor): boolean =>
  accountId !== null && recusal.declaredBy === accountId

/**
 * Whether a member can still retract a declaration of interest. Once the meeting has begun, the quorum has been counted
 * without the member, and only the secretary can lift the recusal.
 */
export const isDeclarationRetractable = (row: MeetingTable, item: Pick<AgendaItemTable, 'state'>): boolean =>
  row.state === 'called' && item.state === 'waiting'

/**
 * Retracts a declaration of interest that the member made by mistake. Fails if the personnel records show a conflict of
 * interest.
 * @throws Refusal not-found: the declaration is not the user's own; conflict
 */
export async function retractDeclaration(tx: Tx, {id, meetingId}: Item, recusalId: string): Promise<void> {
  if (!(await visibleMeeting(tx.db, tx.ability, meetingId))) throw notFound()
  const row = await meetings.locked(tx, meetingId, null)
  const item = await agendaItems.locked(tx, id, null, {meetingId})
  const recusal = await recusals.locked(tx, recusalId, null, {itemId: id})
  if (!isRecusalDeclaredBy(recusal, tx.actor)) throw notFound()
  if (!isRecusalActive(recusal)) return
  const seats = await listSeatsOnDate(tx.db, row.committeeId, row.heldOn)
  const seat = seats.find((each) => getSeatHolderPersonId(each) === recusal.personId)
  const conflicts = seat ? await findInterestConflicts(tx, [seat], await listAgendaItemParties(tx.db, [id])) : []
  if (!seat || conflicts.length > 0 || !isDeclarationRetractable(row, item))
    throw conflict('declaredInterest.problem.askSecretary')
  const payload = {unitId: item.unitId, after: {name: seat.name}}
  await recusals.change(tx, recusal, {liftedAt: tx.now}, 'recusal-lifted', payload)
  await invalidateAllAbilities(tx)
}
