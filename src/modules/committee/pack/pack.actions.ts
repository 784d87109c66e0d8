// The secret pages of a pack are a numbered copy in their item's register.
import {can, type Deps, type Tx, transact, translator} from '#core'
import {invalidField} from '#lib'
import type {Stamps} from '#lib/pdf'
import {agendaOf} from '../agenda/agenda-item.actions.ts'
import {items, visibleItems} from '../agenda/agenda-item.store.ts'
import {itemSubject} from '../agenda/agenda-item.ts'
import {giveCopies, registerElectronicCopy} from '../agenda/item-copy.actions.ts'
import {copiesOf, copiesOfMeeting} from '../agenda/item-copy.store.ts'
import {isCopyOut} from '../agenda/item-copy.ts'
import type {ItemCopyTable} from '../agenda/tables.ts'
import {meetings} from '../meeting/meeting.store.ts'
import {seatsOn} from '../meeting/seat.store.ts'
import type {AgendaItemTable} from '../tables.ts'
import {itemsBarredTo, seatsOfActor} from '../ties.store.ts'
import type {Pack} from './pack.paper.ts'
import type {PackOrder} from './read-pack.ts'

const thai = translator('th')

const isSecret = ({secrecy, state}: AgendaItemTable) => secrecy !== 'open' && state !== 'withdrawn'

const secretItemsIn = (pack: Pack): AgendaItemTable[] =>
  pack.items.flatMap(({item, leftOut}) => (isSecret(item) && !leftOut ? item : []))

/** For each secret item, whose copy it is. A member's first download enters his copy; a secretary without a seat has none. */
export async function stampsOf(deps: Deps, {row, caller, member}: PackOrder, pack: Pack): Promise<Stamps> {
  const secret = secretItemsIn(pack)
  if (secret.length === 0) return {}
  const seat = member ?? (await seatsOfActor(deps.db, caller.actor)).find((it) => it.committeeId === row.committeeId)
  const name = member?.name ?? caller.actor.name
  const isHis = (copy: ItemCopyTable) =>
    copy.memberId === seat?.id && (member ? isCopyOut(copy) : copy.electronic === 1)
  const copies = (await copiesOfMeeting(deps.db, row.id)).filter(isHis)
  const stamps: Stamps = {}
  for (const item of secret) {
    const number =
      copies.find(({itemId}) => itemId === item.id)?.number ??
      (seat && !member && (await transact(deps, caller, (tx) => registerElectronicCopy(tx, item, {id: seat.id, name}))))
    stamps[item.id] = thai(number ? 'pack.paper.copy' : 'pack.paper.secretaryCopy', {number: number || '', name})
  }
  return stamps
}

/** Enters a paper copy of each secret item that this member may read and has no copy of. */
export async function givePaperPack(tx: Tx, meetingId: string, memberId: string): Promise<void> {
  const meeting = await agendaOf(tx, meetingId)
  const member = (await seatsOn(tx.db, meeting.committeeId, meeting.heldOn)).find(({id}) => id === memberId)
  if (!member) throw invalidField('memberId', 'agenda.copy.notToHim')
  const barred = await itemsBarredTo(tx.db, member)
  for (const item of (await visibleItems(tx.db, tx.ability, meetingId)).filter(isSecret)) {
    const hasCopy = (await copiesOf(tx.db, item.id)).some((copy) => copy.memberId === memberId && isCopyOut(copy))
    if (hasCopy || barred.includes(item.id) || !can(tx.ability, 'edit', itemSubject, item)) continue
    await giveCopies(tx, meetingId, item.id, {memberIds: [memberId], givenOn: tx.today})
  }
}

/** Whoever keeps a secret item sees each time that it was taken. */
export async function recordDownload(tx: Tx, pack: Pack): Promise<void> {
  meetings.tell(tx, pack.row, 'pack-downloaded')
  for (const item of secretItemsIn(pack)) items.tell(tx, item, 'pack-downloaded')
}
