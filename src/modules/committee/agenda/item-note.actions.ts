import {unlessThere, type Work} from '#core'
import {conflict, forbidden, type Keys, notFound} from '#lib'
import {visibleItem} from './agenda-item.store.ts'
import {lockedNote, notes} from './item-note.store.ts'
import {type NoteInput, sealNote} from './item-note.ts'

const there = () => conflict('agenda.note.changedMeanwhile')

/**
 * Saves the reader's private note; an empty text deletes it. The event belongs to the note, which no page links to, so
 * the item's history does not show who is preparing for it.
 * @throws Refusal not-found; conflict: he changed the note in another window
 */
export async function writeNote(
  work: Work,
  keys: Pick<Keys, 'field'>,
  {meetingId, itemId}: {meetingId: string; itemId: string},
  {text, version}: NoteInput,
): Promise<void> {
  const {accountId} = work.actor
  if (!(await visibleItem(work.db, work.ability, meetingId, itemId))) throw notFound()
  if (accountId === null) throw forbidden()
  const row = await lockedNote(work.db, itemId, accountId)
  if ((row?.version ?? 0) !== version) throw there()
  if (!row && text !== null)
    await unlessThere(
      {execute: () => notes.add(work, {itemId, accountId, textSealed: sealNote(keys, text)}, 'written')},
      there,
    )
  else if (row && text !== null) await notes.change(work, row, {textSealed: sealNote(keys, text)}, 'written')
  else if (row) await notes.remove(work, row, 'written')
}
