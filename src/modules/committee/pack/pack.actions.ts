// Registers the secret pages of a meeting pack as numbered copies in each item's register of confidential copies.
import {can, type Deps, type Tx, transact, translator} from '#core'
import {invalidField} from '#lib'
import type {CombinedPdfDefinition, PdfStampTexts} from '#lib/pdf'
import {lockMeetingAgenda} from '../agenda/agenda-item.actions.ts'
import {agendaItems, listVisibleAgendaItems} from '../agenda/agenda-item.store.ts'
import {agendaItemSubject} from '../agenda/agenda-item.ts'
import {registerElectronicCopy, registerPaperCopies} from '../agenda/item-copy.actions.ts'
import {listItemCopies} from '../agenda/item-copy.store.ts'
import {isCopyUnreturned} from '../agenda/item-copy.ts'
import type {ItemCopyTable} from '../agenda/tables.ts'
import {meetings} from '../meeting/meeting.store.ts'
import {listSeatsOnDate} from '../meeting/seat.store.ts'
import {findSentMinutesText} from '../minutes/minutes.store.ts'
import type {AgendaItemTable} from '../tables.ts'
import {listActorCommitteeSeats, listItemIdsHiddenFromMember} from '../ties.store.ts'
import {listIncludedPackItems, type MeetingPack} from './pack.paper.ts'
import {findMeetingIdOfMinutesToConfirm} from './pack.ts'
import type {PackRequest} from './read-pack.ts'

const thai = translator('th')

const isSecret = ({secrecy, state}: AgendaItemTable) => secrecy !== 'open' && state !== 'withdrawn'

export const listSecretPackItems = (pack: MeetingPack, {sections}: CombinedPdfDefinition): AgendaItemTable[] =>
  listIncludedPackItems(pack).filter(({id}) => sections.some(({stamp}) => stamp === id))

/**
 * Returns the text to stamp on the pages of each secret item in a meeting pack: the copy number and the recipient's
 * name. A member's first download registers a numbered copy. A secretary who is not on the committee gets a stamp
 * without a number.
 */
export async function issueSecretCopyWatermarks(
  deps: Deps,
  {row, caller, member}: PackRequest,
  secret: AgendaItemTable[],
): Promise<PdfStampTexts> {
  if (secret.length === 0) return {}
  const seat =
    member ?? (await listActorCommitteeSeats(deps.db, caller.actor)).find((it) => it.committeeId === row.committeeId)
  const name = member?.name ?? caller.actor.name
  const isOwnCopy = (copy: ItemCopyTable) =>
    copy.memberId === seat?.id && (member ? isCopyUnreturned(copy) : copy.electronic === 1)
  const stamps: PdfStampTexts = {}
  for (const item of secret) {
    const number =
      (await listItemCopies(deps.db, item.id)).find(isOwnCopy)?.number ??
      (seat && !member && (await transact(deps, caller, (tx) => registerElectronicCopy(tx, item, {id: seat.id, name}))))
    stamps[item.id] = thai(number ? 'pack.paper.copy' : 'pack.paper.secretaryCopy', {number: number || '', name})
  }
  return stamps
}

/**
 * Records that a member receives a printed meeting pack. A numbered copy is registered for each secret item that the
 * member may read and has no copy of yet, including secret items in the enclosed minutes of earlier meetings.
 */
export async function registerPrintedSecretCopies(tx: Tx, meetingId: string, memberId: string): Promise<void> {
  const meeting = await lockMeetingAgenda(tx, meetingId)
  const member = (await listSeatsOnDate(tx.db, meeting.committeeId, meeting.heldOn)).find(({id}) => id === memberId)
  if (!member) throw invalidField('memberId', 'agenda.copy.notToHim')
  const barred = await listItemIdsHiddenFromMember(tx.db, member, tx.today)
  const all = await listVisibleAgendaItems(tx.db, tx.ability, meetingId)
  for (const earlier of all.filter(({id}) => !barred.includes(id)).map(findMeetingIdOfMinutesToConfirm)) {
    if (!earlier || !(await findSentMinutesText(tx.db, earlier))) continue
    await meetings.locked(tx, earlier, null)
    all.push(...(await listVisibleAgendaItems(tx.db, tx.ability, earlier)))
  }
  for (const item of all.filter(isSecret)) {
    const hasCopy = (await listItemCopies(tx.db, item.id)).some(
      (copy) => copy.memberId === memberId && isCopyUnreturned(copy),
    )
    if (hasCopy || barred.includes(item.id) || !can(tx.ability, 'edit', agendaItemSubject, item)) continue
    await registerPaperCopies(tx, item, [member], tx.today)
  }
}

/**
 * Records a pack's download in the history of the meeting and of each secret item, so that the item's secretary sees
 * every download.
 */
export async function recordPackDownload(tx: Tx, pack: MeetingPack, secret: AgendaItemTable[]): Promise<void> {
  meetings.tell(tx, pack.row, 'pack-downloaded')
  for (const item of secret) agendaItems.tell(tx, item, 'pack-downloaded')
}
