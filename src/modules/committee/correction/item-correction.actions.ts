// Corrects an agenda item that the meeting has already dealt with. Adding a person whom the item concerns does not
// recuse any member automatically at this stage, because the minutes must show who actually took part.

import type {Tx} from '#core'
import {conflict, invalidField} from '#lib'
import {invalidateAllAbilities} from '#services/accounts'
import {isSameNormalisedText} from '#thai'
import {joinPartyNames, lockEditableAgendaItem, resolveItemAffectedPeople} from '../agenda/agenda-item.actions.ts'
import {agendaItems, listAgendaItemParties, setAgendaItemParties} from '../agenda/agenda-item.store.ts'
import {listCarryOverSuccessors} from '../agenda/papers.store.ts'
import {listItemRecusals, recusals} from '../agenda/recusal.store.ts'
import {getSeatHolderPersonId, isRecusalActive} from '../agenda/recusal.ts'
import {copyRecusals, findInterestConflicts} from '../agenda/recusal-detection.ts'
import {copyTextsToSuccessorItems} from '../follow-up/follow-up.actions.ts'
import {meetings} from '../meeting/meeting.store.ts'
import {listSeatsOnDate, type Seat} from '../meeting/seat.store.ts'
import type {ItemTexts} from '../offer/offer.texts.ts'
import {indexResolutionTexts} from '../register/search.store.ts'
import {summarizeChallengeBallots} from '../resolution/resolution.actions.ts'
import {ballots, findAgendaItemResolution, listResolutionBallots, resolutions} from '../resolution/resolution.store.ts'
import {assertMinutesUnconfirmed} from '../room/item-in-room.actions.ts'
import {lockMeetingWithAttendance} from '../room/room.actions.ts'
import {calculateRoomQuorum, listClosedItemParticipants, type RoomAttendance} from '../room/sitting.ts'
import type {AgendaItemTable} from '../tables.ts'
import type {ItemCorrection} from './correction.fields.ts'
import {wasAgendaItemOpenedAndClosed} from './correction.ts'

/** A recusal that took place at the meeting, but was not entered before the item was closed. */
type LateRecusal = {memberId: string; ground: string; reason: string}

/**
 * Records a recusal after the item was closed, and recounts the vote. The caller must lock the meeting and refresh the
 * cached permissions.
 * @throws Refusal invalid at `recusedId`
 */
async function recuseLate(
  tx: Tx,
  room: RoomAttendance,
  item: AgendaItemTable,
  {memberId, ground, reason}: LateRecusal,
) {
  const seat = room.seats.find(({id, counts}) => counts && id === memberId)
  if (!seat) throw invalidField('recusedId', 'form.choiceUnknown')
  const {name} = seat
  if ((await listItemRecusals(tx.db, [item.id])).some((each) => each.memberId === memberId && isRecusalActive(each)))
    throw invalidField('recusedId', 'room.problem.outAlready', {name})
  const recusal = {itemId: item.id, memberId, personId: getSeatHolderPersonId(seat), ground, note: reason}
  await recusals.add(tx, {...recusal, way: 'declared', kept: 0}, 'recused', {
    unitId: item.unitId,
    after: {name},
    reason,
  })
  await recountVoteWithout(tx, room, item, seat, reason)
  await recuseFromLaterItems(tx, item)
}

/**
 * Copies an agenda item's recusals to the items that continue it at later meetings. A later item that has already been
 * dealt with is left unchanged.
 */
export async function recuseFromLaterItems(tx: Tx, item: AgendaItemTable): Promise<void> {
  for (const later of await listCarryOverSuccessors(tx.db, item.id)) {
    if (later.state !== 'waiting' && later.state !== 'open') continue
    const {committeeId, heldOn} = await meetings.locked(tx, later.meetingId, null)
    await copyRecusals(tx, item, later, await listSeatsOnDate(tx.db, committeeId, heldOn))
  }
}

/**
 * Recounts an item's vote without a recused member. A resulting loss of quorum is accepted, because it reflects what
 * happened, and the compliance rules report it.
 */
async function recountVoteWithout(
  tx: Tx,
  room: RoomAttendance,
  item: AgendaItemTable,
  {id, name}: Seat,
  reason: string,
) {
  const resolution = await findAgendaItemResolution(tx.db, tx.ability, item.id)
  if (!resolution) return
  const all = await listItemRecusals(tx.db, [item.id])
  const participants = listClosedItemParticipants(room, item, all)
  if (participants.length === 0) throw invalidField('recusedId', 'room.problem.noQuorum', {present: 0, needed: 1})
  const abstained =
    resolution.way === 'assent' ? 0 : participants.length - resolution.votesFor - resolution.votesAgainst
  const ballot = (await listResolutionBallots(tx.db, resolution.id)).find(({memberId}) => memberId === id)
  if (abstained < 0 || (ballot && ballot.choice !== 'abstain'))
    throw invalidField('recusedId', 'correction.problem.voteFirst', {name})
  if (ballot) await ballots.remove(tx, ballot, 'corrected', {unitId: item.unitId, before: {name}, reason})
  const counts = {
    entitled: calculateRoomQuorum(room, all).entitled,
    present: participants.length,
    abstained,
    ...summarizeChallengeBallots(
      all,
      participants.map((seat) => seat.id),
    ),
  }
  await resolutions.change(tx, resolution, counts, 'corrected', {reason})
}

/** Recounts the voters with a conflict of interest, after the parties, recusals or attendance were corrected. */
export async function recountVotersWithInterestConflict(
  tx: Tx,
  room: RoomAttendance,
  item: AgendaItemTable,
  reason?: string,
): Promise<void> {
  const resolution = await findAgendaItemResolution(tx.db, tx.ability, item.id)
  if (!resolution) return
  const all = await listItemRecusals(tx.db, [item.id])
  const conflicts = await findInterestConflicts(
    tx,
    listClosedItemParticipants(room, item, all),
    await listAgendaItemParties(tx.db, [item.id]),
  )
  const conflicted = conflicts.filter(({memberId}) => !all.some((each) => each.memberId === memberId)).length
  if (conflicted !== resolution.conflicted)
    await resolutions.change(tx, resolution, {conflicted}, 'corrected', reason ? {reason} : {})
}

/** Corrects the texts of an item that the meeting has dealt with, and of the later items that repeat them. */
export async function correctAgendaItemTexts(
  tx: Tx,
  item: AgendaItemTable,
  texts: ItemTexts,
  payload: Parameters<typeof agendaItems.change>[4],
): Promise<void> {
  await agendaItems.change(tx, item, texts, 'changed', payload)
  await copyTextsToSuccessorItems(tx, item, texts)
  const resolution = await findAgendaItemResolution(tx.db, tx.ability, item.id)
  if (resolution) await indexResolutionTexts(tx.db, resolution.resolvedOn, [texts.title])
}

/**
 * Corrects the text, parties and recusals of an item that the meeting has dealt with.
 * @throws Refusal conflict; invalid at `parties`, or at `recusalIds` if the recused member is a party to the item
 */
export async function correctClosedAgendaItem(
  tx: Tx,
  meetingId: string,
  id: string,
  input: ItemCorrection,
): Promise<void> {
  const {title, background, proposal, recusedId, ground, reason} = input
  const {room} = await lockMeetingWithAttendance(tx, meetingId)
  await assertMinutesUnconfirmed(tx, meetingId)
  const item = await lockEditableAgendaItem(tx, meetingId, id, input.version)
  if (!wasAgendaItemOpenedAndClosed(item)) throw conflict('correction.problem.notDealtWith')
  const stored = await listAgendaItemParties(tx.db, [id])
  // If the list of names is unchanged, the stored references to officials are reused. Looking the names up again could
  // fail, because an official may since have changed name or may share a name with someone else.
  const isUntouched = isSameNormalisedText(stored.map(({name}) => name).join('\n'), input.parties ?? '')
  const people = isUntouched ? stored : await resolveItemAffectedPeople(tx, item.unitId, input.parties)
  const concerned = isUntouched
    ? {}
    : {before: {parties: joinPartyNames(stored)}, after: {parties: joinPartyNames(people)}}
  await correctAgendaItemTexts(tx, item, {title, background, proposal}, {...concerned, reason})
  await setAgendaItemParties(tx.db, id, people)
  const conflicts = await findInterestConflicts(tx, room.seats, people)
  for (const recusalId of input.recusalIds) {
    const recusal = await recusals.locked(tx, recusalId, null, {itemId: id})
    const name = room.seats.find((seat) => seat.id === recusal.memberId)?.name ?? ''
    if (conflicts.some(({personId, ground}) => personId === recusal.personId && ground === 'party'))
      throw invalidField('recusalIds', 'room.problem.concernsHim', {name})
    await recusals.change(tx, recusal, {liftedAt: tx.now}, 'recusal-lifted', {unitId: item.unitId, after: {name}})
  }
  if (recusedId && ground) await recuseLate(tx, room, item, {memberId: recusedId, ground, reason})
  if (!isUntouched || recusedId) await recountVotersWithInterestConflict(tx, room, item, reason)
  const resolution = await findAgendaItemResolution(tx.db, tx.ability, id)
  if (resolution)
    await indexResolutionTexts(
      tx.db,
      resolution.resolvedOn,
      people.map(({name}) => name),
    )
  await invalidateAllAbilities(tx)
}
