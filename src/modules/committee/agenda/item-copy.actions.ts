import type {Tx} from '#core'
import {conflict, invalid, newId, type Problem, pluckIds} from '#lib'
import {meetings} from '../meeting/meeting.store.ts'
import {listSeatsOnDate, type Seat} from '../meeting/seat.store.ts'
import type {AgendaItemTable} from '../tables.ts'
import {lockEditableAgendaItem, lockMeetingAgenda} from './agenda-item.actions.ts'
import type {PaperCopyCorrectionInput, PaperCopyHandoutInput, PaperCopyReturnInput} from './agenda-item.fields.ts'
import {agendaItems} from './agenda-item.store.ts'
import {itemCopyDateOrder} from './item-copy.invariants.ts'
import {insertItemCopies, itemCopies, listItemCopies, markItemCopiesReturned} from './item-copy.store.ts'
import {isCopyUnreturned, listMembersEligibleForSecretCopy} from './item-copy.ts'
import {listItemRecusals} from './recusal.store.ts'
import type {ItemCopyTable} from './tables.ts'

/**
 * Issues a numbered copy of a secret item's documents to each of these members. The meeting is locked, so that no
 * number is used twice.
 * @throws Refusal conflict: the item is not secret, or the meeting is over; invalid at `memberIds`, `givenOn`
 */
export async function issueItemCopies(
  tx: Tx,
  meetingId: string,
  itemId: string,
  input: PaperCopyHandoutInput,
): Promise<void> {
  const meeting = await lockMeetingAgenda(tx, meetingId)
  const item = await lockEditableAgendaItem(tx, meetingId, itemId, null)
  if (item.secrecy === 'open') throw conflict('agenda.copy.notSecret')
  const copies = await listItemCopies(tx.db, itemId)
  const seats = await listSeatsOnDate(tx.db, meeting.committeeId, meeting.heldOn)
  const eligible = listMembersEligibleForSecretCopy(seats, copies, await listItemRecusals(tx.db, [itemId]))
  const members = eligible.filter(({id}) => input.memberIds.includes(id))
  const problems: Problem[] = []
  if (members.length < input.memberIds.length)
    problems.push({field: 'memberIds', message: {key: 'agenda.copy.notToHim'}})
  problems.push(...itemCopyDateOrder.listProblems(tx.today, {copies: [input]}))
  if (problems.length > 0) throw invalid(problems)
  await registerPaperCopies(tx, item, members, input.givenOn)
}

/**
 * Registers a numbered printed copy for each member. The caller must lock the meeting and check that the members may
 * read the item.
 */
export async function registerPaperCopies(tx: Tx, item: AgendaItemTable, members: readonly Seat[], givenOn: string) {
  const {id: itemId, meetingId} = item
  const last = (await listItemCopies(tx.db, itemId)).at(-1)?.number ?? 0
  const rows = members.map(({id, name}, at) => ({
    id: newId(),
    itemId,
    meetingId,
    number: last + at + 1,
    memberId: id,
    memberName: name,
    givenOn,
    returnedOn: null,
    recordedAt: tx.now,
    recordedByName: tx.actor.name,
  }))
  await insertItemCopies(tx.db, rows)
  agendaItems.tell(tx, item, 'copies-given', {
    after: {day: givenOn, copies: rows.map(({number, memberName}) => `${number} ${memberName}`)},
  })
}

/**
 * Registers the copy of a secret item in a member's downloaded meeting pack, unless it is already registered. The
 * caller must check that the member may read the item.
 * @returns the copy's number
 */
export async function registerElectronicCopy(tx: Tx, item: AgendaItemTable, member: {id: string; name: string}) {
  const {id: itemId, meetingId} = item
  await meetings.locked(tx, meetingId, null)
  const copies = await listItemCopies(tx.db, itemId)
  const own = copies.find(({memberId, electronic}) => memberId === member.id && electronic)
  if (own) return own.number
  const number = (copies.at(-1)?.number ?? 0) + 1
  const copy = {id: newId(), itemId, meetingId, number, memberId: member.id, memberName: member.name}
  const dates = {givenOn: tx.today, returnedOn: null, recordedAt: tx.now, recordedByName: tx.actor.name}
  await insertItemCopies(tx.db, [{...copy, ...dates, electronic: 1}])
  agendaItems.tell(tx, item, 'copy-downloaded', {after: {day: tx.today, copies: [`${number} ${member.name}`]}})
  return number
}

/**
 * Records that members have returned their copies of a secret item's documents.
 * @throws Refusal invalid at `copyIds`: already returned; at `returnedOn`: in the future, or before the copy was issued
 */
export async function recordItemCopyReturns(
  tx: Tx,
  meetingId: string,
  itemId: string,
  input: PaperCopyReturnInput,
): Promise<void> {
  await meetings.lockForUpdate(tx, meetingId, 'edit', null)
  const item = await lockEditableAgendaItem(tx, meetingId, itemId, null)
  const returned = (await listItemCopies(tx.db, itemId)).filter(
    (copy) => isCopyUnreturned(copy) && input.copyIds.includes(copy.id),
  )
  const problems: Problem[] = []
  if (returned.length < input.copyIds.length) problems.push({field: 'copyIds', message: {key: 'agenda.copy.notOut'}})
  const copies = returned.map((copy) => ({...copy, returnedOn: input.returnedOn}))
  problems.push(...itemCopyDateOrder.listProblems(tx.today, {copies}, {copies: returned}).slice(0, 1))
  if (problems.length > 0) throw invalid(problems)
  await markItemCopiesReturned(tx.db, pluckIds(returned), input.returnedOn)
  agendaItems.tell(tx, item, 'copies-returned', {
    after: {day: input.returnedOn, copies: returned.map(({number, memberName}) => `${number} ${memberName}`)},
  })
}

/**
 * Corrects a copy's issue and return dates, or deletes a copy that was never issued.
 * @throws Refusal invalid at `givenOn` or `returnedOn`
 */
export async function correctItemCopy(tx: Tx, {id, itemId, meetingId}: ItemCopyTable, input: PaperCopyCorrectionInput) {
  const {givenOn, returnedOn, reason} = input
  await meetings.lockForUpdate(tx, meetingId, 'edit', null)
  const {unitId} = await lockEditableAgendaItem(tx, meetingId, itemId, null)
  const copy = await itemCopies.locked(tx, id, null, {itemId})
  const named = {copies: [`${copy.number} ${copy.memberName}`]}
  if (input.remove) return itemCopies.remove(tx, copy, 'copy-removed', {unitId, reason, before: named})
  await itemCopies.change(tx, copy, {givenOn, returnedOn}, 'copy-corrected', {unitId, reason, after: named})
}
