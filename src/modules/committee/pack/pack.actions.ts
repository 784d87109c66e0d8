// Registers the secret pages of a meeting pack as numbered copies in each item's register of confidential copies.
import {can, type Deps, type Tx, transact, translator} from '#core'
import {invalidField} from '#lib'
import type {Book, Stamps} from '#lib/pdf'
import {agendaOf} from '../agenda/agenda-item.actions.ts'
import {items, visibleItems} from '../agenda/agenda-item.store.ts'
import {itemSubject} from '../agenda/agenda-item.ts'
import {registerElectronicCopy, registerPaperCopies} from '../agenda/item-copy.actions.ts'
import {copiesOf} from '../agenda/item-copy.store.ts'
import {isCopyOut} from '../agenda/item-copy.ts'
import type {ItemCopyTable} from '../agenda/tables.ts'
import {meetings} from '../meeting/meeting.store.ts'
import {seatsOn} from '../meeting/seat.store.ts'
import {sentDocument} from '../minutes/minutes.store.ts'
import type {AgendaItemTable} from '../tables.ts'
import {itemsBarredTo, seatsOfActor} from '../ties.store.ts'
import {itemsIn, type Pack} from './pack.paper.ts'
import {confirmedBy} from './pack.ts'
import type {PackOrder} from './read-pack.ts'

const thai = translator('th')

const isSecret = ({secrecy, state}: AgendaItemTable) => secrecy !== 'open' && state !== 'withdrawn'

export const secretItemsIn = (pack: Pack, {sections}: Book): AgendaItemTable[] =>
  itemsIn(pack).filter(({id}) => sections.some(({stamp}) => stamp === id))

/**
 * Returns, for each secret item, the stamp that names the copy and its holder. A member's first download registers a
 * numbered copy. A secretary without a seat gets no number.
 */
export async function stampsOf(
  deps: Deps,
  {row, caller, member}: PackOrder,
  secret: AgendaItemTable[],
): Promise<Stamps> {
  if (secret.length === 0) return {}
  const seat = member ?? (await seatsOfActor(deps.db, caller.actor)).find((it) => it.committeeId === row.committeeId)
  const name = member?.name ?? caller.actor.name
  const isHis = (copy: ItemCopyTable) =>
    copy.memberId === seat?.id && (member ? isCopyOut(copy) : copy.electronic === 1)
  const stamps: Stamps = {}
  for (const item of secret) {
    const number =
      (await copiesOf(deps.db, item.id)).find(isHis)?.number ??
      (seat && !member && (await transact(deps, caller, (tx) => registerElectronicCopy(tx, item, {id: seat.id, name}))))
    stamps[item.id] = thai(number ? 'pack.paper.copy' : 'pack.paper.secretaryCopy', {number: number || '', name})
  }
  return stamps
}

/**
 * Registers a paper copy for a member of each secret item that they may read and hold no copy of. This includes items
 * in the earlier minutes.
 */
export async function givePaperPack(tx: Tx, meetingId: string, memberId: string): Promise<void> {
  const meeting = await agendaOf(tx, meetingId)
  const member = (await seatsOn(tx.db, meeting.committeeId, meeting.heldOn)).find(({id}) => id === memberId)
  if (!member) throw invalidField('memberId', 'agenda.copy.notToHim')
  const barred = await itemsBarredTo(tx.db, member)
  const all = await visibleItems(tx.db, tx.ability, meetingId)
  for (const earlier of all.filter(({id}) => !barred.includes(id)).map(confirmedBy)) {
    if (!earlier || !(await sentDocument(tx.db, earlier))) continue
    await meetings.locked(tx, earlier, null)
    all.push(...(await visibleItems(tx.db, tx.ability, earlier)))
  }
  for (const item of all.filter(isSecret)) {
    const hasCopy = (await copiesOf(tx.db, item.id)).some((copy) => copy.memberId === memberId && isCopyOut(copy))
    if (hasCopy || barred.includes(item.id) || !can(tx.ability, 'edit', itemSubject, item)) continue
    await registerPaperCopies(tx, item, [member], tx.today)
  }
}

/**
 * Records a pack's download in the history of the meeting and of each secret item, so that the item's secretary sees
 * every download.
 */
export async function recordDownload(tx: Tx, pack: Pack, secret: AgendaItemTable[]): Promise<void> {
  meetings.tell(tx, pack.row, 'pack-downloaded')
  for (const item of secret) items.tell(tx, item, 'pack-downloaded')
}
