// Corrects an agenda item that the meeting has dealt with. Adding a party recuses nobody automatically, because the
// minutes must show who actually took part.
import type {Tx} from '#core'
import {conflict, invalidField} from '#lib'
import {renewAbilities} from '#services/accounts'
import {sameText} from '#thai'
import {editableItem, namesOf, readParties} from '../agenda/agenda-item.actions.ts'
import {items, partiesOf, setParties} from '../agenda/agenda-item.store.ts'
import {laterItems} from '../agenda/papers.store.ts'
import {recusals, recusalsOf} from '../agenda/recusal.store.ts'
import {isOut, personOf} from '../agenda/recusal.ts'
import {conflictsFound, copyRecusals} from '../agenda/recusal-finding.ts'
import {retitleLater} from '../follow-up/follow-up.actions.ts'
import {meetings} from '../meeting/meeting.store.ts'
import {type Seat, seatsOn} from '../meeting/seat.store.ts'
import {shelveResolution} from '../register/search.store.ts'
import {letStay} from '../resolution/resolution.actions.ts'
import {ballots, ballotsOf, resolutionOfItem, resolutions} from '../resolution/resolution.store.ts'
import {assertUnconfirmed} from '../room/item-in-room.actions.ts'
import {roomOf} from '../room/room.actions.ts'
import {quorumIn, type Room, tookPart} from '../room/sitting.ts'
import type {AgendaItemTable} from '../tables.ts'
import type {ItemCorrection} from './correction.fields.ts'
import {wasDealtWith} from './correction.ts'

/** A recusal that took place at the meeting, but was not entered before the item was closed. */
type LateRecusal = {memberId: string; ground: string; reason: string}

/**
 * Records a recusal after the item was closed, and recounts the vote. The caller must lock the meeting and refresh the
 * cached permissions.
 * @throws Refusal invalid at `recusedId`
 */
async function recuseLate(tx: Tx, room: Room, item: AgendaItemTable, {memberId, ground, reason}: LateRecusal) {
  const seat = room.seats.find(({id, counts}) => counts && id === memberId)
  if (!seat) throw invalidField('recusedId', 'form.choiceUnknown')
  const {name} = seat
  if ((await recusalsOf(tx.db, [item.id])).some((each) => each.memberId === memberId && isOut(each)))
    throw invalidField('recusedId', 'room.problem.outAlready', {name})
  const recusal = {itemId: item.id, memberId, personId: personOf(seat), ground, note: reason}
  await recusals.add(tx, {...recusal, way: 'declared', kept: 0}, 'recused', {
    unitId: item.unitId,
    after: {name},
    reason,
  })
  await countWithout(tx, room, item, seat, reason)
  await recuseFromLaterItems(tx, item)
}

/** Copies an item's recusals to the items that it was carried over to, unless their meetings have dealt with them. */
export async function recuseFromLaterItems(tx: Tx, item: AgendaItemTable): Promise<void> {
  for (const later of await laterItems(tx.db, item.id)) {
    if (later.state !== 'waiting' && later.state !== 'open') continue
    const {committeeId, heldOn} = await meetings.locked(tx, later.meetingId, null)
    await copyRecusals(tx, item, later, await seatsOn(tx.db, committeeId, heldOn))
  }
}

/**
 * Recounts an item's vote without a recused member. A resulting loss of quorum is accepted, because it reflects what
 * happened, and the compliance rules report it.
 */
async function countWithout(tx: Tx, room: Room, item: AgendaItemTable, {id, name}: Seat, reason: string) {
  const resolution = await resolutionOfItem(tx.db, tx.ability, item.id)
  if (!resolution) return
  const all = await recusalsOf(tx.db, [item.id])
  const there = tookPart(room, item, all)
  if (there.length === 0) throw invalidField('recusedId', 'room.problem.noQuorum', {present: 0, needed: 1})
  const abstained = resolution.way === 'assent' ? 0 : there.length - resolution.votesFor - resolution.votesAgainst
  const ballot = (await ballotsOf(tx.db, resolution.id)).find(({memberId}) => memberId === id)
  if (abstained < 0 || (ballot && ballot.choice !== 'abstain'))
    throw invalidField('recusedId', 'correction.problem.voteFirst', {name})
  if (ballot) await ballots.remove(tx, ballot, 'corrected', {unitId: item.unitId, before: {name}, reason})
  const counts = {
    entitled: quorumIn(room, all).entitled,
    present: there.length,
    abstained,
    ...letStay(
      all,
      there.map((seat) => seat.id),
    ),
  }
  await resolutions.change(tx, resolution, counts, 'corrected', {reason})
}

/** Recounts the voters with a conflict of interest, after the parties, recusals or attendance were corrected. */
export async function recountConflicts(tx: Tx, room: Room, item: AgendaItemTable, reason?: string): Promise<void> {
  const resolution = await resolutionOfItem(tx.db, tx.ability, item.id)
  if (!resolution) return
  const all = await recusalsOf(tx.db, [item.id])
  const conflicts = await conflictsFound(tx, tookPart(room, item, all), await partiesOf(tx.db, [item.id]))
  const conflicted = conflicts.filter(({memberId}) => !all.some((each) => each.memberId === memberId)).length
  if (conflicted !== resolution.conflicted)
    await resolutions.change(tx, resolution, {conflicted}, 'corrected', reason ? {reason} : {})
}

/**
 * Corrects the text, parties and recusals of an item that the meeting has dealt with.
 * @throws Refusal conflict; invalid at `parties`, or at `recusalIds` if the recused member is a party to the item
 */
export async function correctItem(tx: Tx, meetingId: string, id: string, input: ItemCorrection): Promise<void> {
  const {title, background, proposal, recusedId, ground, reason} = input
  const {room} = await roomOf(tx, meetingId)
  await assertUnconfirmed(tx, meetingId)
  const item = await editableItem(tx, meetingId, id, input.version)
  if (!wasDealtWith(item)) throw conflict('correction.problem.notDealtWith')
  const stored = await partiesOf(tx.db, [id])
  // Unchanged names keep their links to officials, who may since have been renamed or may share a name with someone
  // else.
  const isUntouched = sameText(stored.map(({name}) => name).join('\n'), input.parties ?? '')
  const people = isUntouched ? stored : await readParties(tx, item.unitId, input.parties)
  const concerned = isUntouched ? {} : {before: {parties: namesOf(stored)}, after: {parties: namesOf(people)}}
  await items.change(tx, item, {title, background, proposal}, 'changed', {...concerned, reason})
  await retitleLater(tx, item, title)
  await setParties(tx.db, id, people)
  const conflicts = await conflictsFound(tx, room.seats, people)
  for (const recusalId of input.recusalIds) {
    const recusal = await recusals.locked(tx, recusalId, null, {itemId: id})
    const name = room.seats.find((seat) => seat.id === recusal.memberId)?.name ?? ''
    if (conflicts.some(({personId, ground}) => personId === recusal.personId && ground === 'party'))
      throw invalidField('recusalIds', 'room.problem.concernsHim', {name})
    await recusals.change(tx, recusal, {liftedAt: tx.now}, 'recusal-lifted', {unitId: item.unitId, after: {name}})
  }
  if (recusedId && ground) await recuseLate(tx, room, item, {memberId: recusedId, ground, reason})
  if (!isUntouched || recusedId) await recountConflicts(tx, room, item, reason)
  const resolution = await resolutionOfItem(tx.db, tx.ability, id)
  if (resolution) await shelveResolution(tx.db, resolution.resolvedOn, [title, ...people.map(({name}) => name)])
  await renewAbilities(tx)
}
