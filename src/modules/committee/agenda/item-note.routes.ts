import {type Deps, insertOrRefuse, type Tx} from '#core'
import {conflict, forbidden, type Keys, orNotFound} from '#lib'
import {showDocument} from '#services/documents'
import {sameText} from '#thai'
import {type PersonalReader, type Routes, readerOf} from '#web'
import {afterWord} from '../committee/committee.ts'
import {documentHead, secrecyMark} from '../meeting/agenda.paper.ts'
import type {MeetingRow} from '../meeting/meeting.store.ts'
import {meetingPath} from '../meeting/meeting.ts'
import {meetingOf} from '../meeting/meeting-reading.ts'
import {type NoteInput, noteFields} from './agenda-item.fields.ts'
import {itemPlaces, visibleItem, visibleItems} from './agenda-item.store.ts'
import {itemNumbers} from './agenda-item.ts'
import {secretTitleOf} from './download-name.ts'
import {lockedNote, notes, ownNote, ownNotes} from './item-note.store.ts'
import {readableNote, sealNote} from './item-note.ts'
import {itemForms, itemOf, itemRoute} from './item-reading.ts'
import {earlierItems, laterItems} from './papers.store.ts'

const there = () => conflict('agenda.note.changedMeanwhile')

/**
 * Saves the user's private note on an agenda item, or deletes it if the text is empty. The event is recorded on the
 * note, so that the item's history does not reveal who made notes. Autosave sends the previous text as `was` instead of
 * a version.
 * @throws Refusal not-found; conflict: the note was changed in another window
 */
async function writeNote(
  tx: Tx,
  keys: Pick<Keys, 'field'>,
  {meetingId, itemId}: {meetingId: string; itemId: string},
  {text, version, was}: NoteInput & {was?: string | undefined},
): Promise<void> {
  const {accountId} = tx.actor
  const item = orNotFound(await visibleItem(tx.db, tx.ability, meetingId, itemId))
  if (accountId === null) throw forbidden()
  const row = await lockedNote(tx.db, itemId, accountId)
  const stored = (row && readableNote(keys, row)) ?? ''
  const isUnchanged =
    was === undefined ? (row?.version ?? 0) === version : [was, text ?? ''].some((each) => sameText(each, stored))
  if (!isUnchanged) throw there()
  const textSealed = text === null ? null : sealNote(keys, text)
  // A carried-over item has the same note on each of its agendas. A note that differs predates the copying of notes,
  // and is left unchanged.
  for (const {id} of [...(await earlierItems(tx.db, item)), item, ...(await laterItems(tx.db, itemId))]) {
    const note = await lockedNote(tx.db, id, accountId)
    if (note && id !== itemId && readableNote(keys, note) !== stored) continue
    if (!note && textSealed)
      await insertOrRefuse({execute: () => notes.add(tx, {itemId: id, accountId, textSealed}, 'written')}, there)
    else if (note && textSealed) await notes.change(tx, note, {textSealed}, 'written')
    else if (note) await notes.remove(tx, note, 'written')
  }
}

/** Builds the printable sheet of a member's private notes on an agenda. */
async function notesSheet({db, keys}: Deps, row: MeetingRow, {ability, actor, t}: PersonalReader) {
  const items = await visibleItems(db, ability, row.id)
  const numbers = itemNumbers(await itemPlaces(db, row.id))
  const byItem = new Map((await ownNotes(db, row.id, actor.accountId ?? '')).map((note) => [note.itemId, note]))
  return {
    ...documentHead(row),
    title: `บันทึกส่วนตัว การประชุม${afterWord(row.committeeName)}`,
    crumbs: [],
    back: meetingPath(row.id),
    secrecy: secrecyMark(items.filter(({id}) => byItem.has(id))),
    owner: actor.name,
    notes: items.flatMap(({id, title}) => {
      const note = byItem.get(id)
      if (!note) return []
      return {title: `${numbers.get(id) ?? ''} ${title}`, text: readableNote(keys, note) ?? t('agenda.note.lost')}
    }),
  }
}

export function noteRoutes(router: Routes, deps: Deps): void {
  const form = itemForms(router, deps, 'agenda')
  form('note', {
    path: `${itemRoute}/note`,
    async load(ctx) {
      const {row, item} = await itemOf(ctx, deps)
      const {accountId} = ctx.state.caller.actor
      return {row, item, note: accountId === null ? undefined : await ownNote(deps.db, item.id, accountId)}
    },
    fields: noteFields,
    values: ({note}) => ({text: note && readableNote(deps.keys, note)}),
    version: ({note}) => note?.version ?? 0,
    run(tx, {row, item}, {text}, {version, ctx}) {
      const was = typeof ctx.state.body.was === 'string' ? ctx.state.body.was : undefined
      return writeNote(tx, deps.keys, {meetingId: row.id, itemId: item.id}, {text, version, was})
    },
  })
  router.get(`${meetingPath(':id')}/notes`, async (ctx) => {
    const row = await meetingOf(ctx, deps)
    const sheet = await notesSheet(deps, row, readerOf(ctx, deps))
    const secretTitle = secretTitleOf('บันทึกส่วนตัว', sheet.secrecy, row)
    await showDocument(ctx, deps, 'committee/agenda/notes', {...sheet, secretTitle})
  })
}
