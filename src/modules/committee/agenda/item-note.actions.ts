import {insertOrRefuse, type Tx} from '#core'
import {conflict, forbidden, type Keys, notFound} from '#lib'
import {sameText} from '#thai'
import type {NoteInput} from './agenda-item.fields.ts'
import {visibleItem} from './agenda-item.store.ts'
import {lockedNote, notes} from './item-note.store.ts'
import {readableNote, sealNote} from './item-note.ts'

const there = () => conflict('agenda.note.changedMeanwhile')

/**
 * Saves the reader's private note; an empty text deletes it. The event belongs to the note, which no page links to, so
 * the item's history does not show who is preparing for it.
 * A page that saves while he types sends the text that it `was`, in place of the version.
 * @throws Refusal not-found; conflict: he changed the note in another window
 */
export async function writeNote(
  tx: Tx,
  keys: Pick<Keys, 'field'>,
  {meetingId, itemId}: {meetingId: string; itemId: string},
  {text, version, was}: NoteInput & {was?: string | undefined},
): Promise<void> {
  const {accountId} = tx.actor
  if (!(await visibleItem(tx.db, tx.ability, meetingId, itemId))) throw notFound()
  if (accountId === null) throw forbidden()
  const row = await lockedNote(tx.db, itemId, accountId)
  const stored = (row && readableNote(keys, row)) ?? ''
  const isUnchanged =
    was === undefined ? (row?.version ?? 0) === version : [was, text ?? ''].some((each) => sameText(each, stored))
  if (!isUnchanged) throw there()
  if (!row && text !== null)
    await insertOrRefuse(
      {execute: () => notes.add(tx, {itemId, accountId, textSealed: sealNote(keys, text)}, 'written')},
      there,
    )
  else if (row && text !== null) await notes.change(tx, row, {textSealed: sealNote(keys, text)}, 'written')
  else if (row) await notes.remove(tx, row, 'written')
}
