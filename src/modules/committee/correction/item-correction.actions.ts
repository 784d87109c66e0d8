// Corrects an item that the meeting has dealt with. A new name recuses nobody, because the minutes say who took part.

import type {Tx} from '#core'
import {conflict, invalidField} from '#lib'
import {renewAbilities} from '#services/accounts'
import {sameText} from '#thai'
import {editableItem, namesOf, readParties} from '../agenda/agenda-item.actions.ts'
import {items, partiesOf, setParties} from '../agenda/agenda-item.store.ts'
import {recusals} from '../agenda/recusal.store.ts'
import {conflictsFound} from '../agenda/recusal-finding.ts'
import {shelveResolution} from '../register/search.store.ts'
import {resolutionOfItem} from '../resolution/resolution.store.ts'
import {assertUnconfirmed} from '../room/item-in-room.actions.ts'
import {roomOf} from '../room/room.actions.ts'
import type {ItemCorrection} from './correction.fields.ts'
import {wasDealtWith} from './correction.ts'
import {recuseLate} from './late-recusal.actions.ts'

/** @throws Refusal conflict; invalid at `parties`, or at `recusalIds`: the item is about that member */
export async function correctItem(tx: Tx, meetingId: string, id: string, input: ItemCorrection): Promise<void> {
  const {title, background, proposal, recusedId, ground, reason} = input
  const {room} = await roomOf(tx, meetingId)
  await assertUnconfirmed(tx, meetingId)
  const item = await editableItem(tx, meetingId, id, input.version)
  if (!wasDealtWith(item)) throw conflict('correction.problem.notDealtWith')
  const stored = await partiesOf(tx.db, [id])
  // untouched names keep their officials, who may have been renamed or have namesakes
  const isUntouched = sameText(stored.map(({name}) => name).join('\n'), input.parties ?? '')
  const people = isUntouched ? stored : await readParties(tx, item.unitId, input.parties)
  const concerned = isUntouched ? {} : {before: {parties: namesOf(stored)}, after: {parties: namesOf(people)}}
  await items.change(tx, item, {title, background, proposal}, 'changed', {...concerned, reason})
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
  const resolution = await resolutionOfItem(tx.db, tx.ability, id)
  if (resolution) await shelveResolution(tx.db, resolution.resolvedOn, [title, ...people.map(({name}) => name)])
  await renewAbilities(tx)
}
