import {type Deps, insertOrRejectDuplicate, type Tx} from '#core'
import {conflict, forbidden, type Keys, orNotFound} from '#lib'
import {showDocument} from '#services/documents'
import {isSameNormalisedText} from '#thai'
import {getPageViewerContext, type PageViewerContextWithActor, type Routes} from '#web'
import {prependSpaceIfAbbreviated} from '../committee/committee.ts'
import {buildMeetingHeading, highestSecrecyLabel} from '../meeting/agenda.paper.ts'
import type {MeetingRow} from '../meeting/meeting.store.ts'
import {meetingPath} from '../meeting/meeting.ts'
import {requireVisibleMeeting} from '../meeting/meeting-reading.ts'
import {type PrivateNoteInput, privateNoteFields} from './agenda-item.fields.ts'
import {findVisibleAgendaItem, listAgendaItemPositions, listVisibleAgendaItems} from './agenda-item.store.ts'
import {numberAgendaItems} from './agenda-item.ts'
import {formatSecretDocumentTitle} from './download-name.ts'
import {findOwnItemNote, listOwnMeetingNotes, lockOwnItemNote, privateItemNotes} from './item-note.store.ts'
import {decryptItemNote, encryptItemNote} from './item-note.ts'
import {agendaItemRoute, createAgendaItemFormGroup, loadRequestedAgendaItem} from './item-reading.ts'
import {listCarryOverPredecessors, listCarryOverSuccessors} from './papers.store.ts'

const noteConflict = () => conflict('agenda.note.changedMeanwhile')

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
  {text, version, was}: PrivateNoteInput & {was?: string | undefined},
): Promise<void> {
  const {accountId} = tx.actor
  const item = orNotFound(await findVisibleAgendaItem(tx.db, tx.ability, meetingId, itemId))
  if (accountId === null) throw forbidden()
  const row = await lockOwnItemNote(tx.db, itemId, accountId)
  const stored = (row && decryptItemNote(keys, row)) ?? ''
  const isUnchanged =
    was === undefined
      ? (row?.version ?? 0) === version
      : [was, text ?? ''].some((each) => isSameNormalisedText(each, stored))
  if (!isUnchanged) throw noteConflict()
  const textSealed = text === null ? null : encryptItemNote(keys, text)
  // An item that was carried over appears on several agendas, and the user's note is saved on each of them. If the note
  // on another agenda has different text, it was written before Mukda began to copy notes, and is left unchanged.
  for (const {id} of [
    ...(await listCarryOverPredecessors(tx.db, item)),
    item,
    ...(await listCarryOverSuccessors(tx.db, itemId)),
  ]) {
    const note = await lockOwnItemNote(tx.db, id, accountId)
    if (note && id !== itemId && decryptItemNote(keys, note) !== stored) continue
    if (!note && textSealed)
      await insertOrRejectDuplicate(
        {execute: () => privateItemNotes.add(tx, {itemId: id, accountId, textSealed}, 'written')},
        noteConflict,
      )
    else if (note && textSealed) await privateItemNotes.change(tx, note, {textSealed}, 'written')
    else if (note) await privateItemNotes.remove(tx, note, 'written')
  }
}

/** Builds the printable sheet of a member's private notes on an agenda. */
async function notesSheet({db, keys}: Deps, row: MeetingRow, {ability, actor, t}: PageViewerContextWithActor) {
  const items = await listVisibleAgendaItems(db, ability, row.id)
  const numbers = numberAgendaItems(await listAgendaItemPositions(db, row.id))
  const byItem = new Map(
    (await listOwnMeetingNotes(db, row.id, actor.accountId ?? '')).map((note) => [note.itemId, note]),
  )
  return {
    ...buildMeetingHeading(row),
    title: `บันทึกส่วนตัว การประชุม${prependSpaceIfAbbreviated(row.committeeName)}`,
    crumbs: [],
    back: meetingPath(row.id),
    secrecy: highestSecrecyLabel(items.filter(({id}) => byItem.has(id))),
    owner: actor.name,
    notes: items.flatMap(({id, title}) => {
      const note = byItem.get(id)
      if (!note) return []
      return {title: `${numbers.get(id) ?? ''} ${title}`, text: decryptItemNote(keys, note) ?? t('agenda.note.lost')}
    }),
  }
}

export function privateNoteRoutes(router: Routes, deps: Deps): void {
  const form = createAgendaItemFormGroup(router, deps, 'agenda')
  form('note', {
    path: `${agendaItemRoute}/note`,
    async load(ctx) {
      const {row, item} = await loadRequestedAgendaItem(ctx, deps)
      const {accountId} = ctx.state.caller.actor
      return {row, item, note: accountId === null ? undefined : await findOwnItemNote(deps.db, item.id, accountId)}
    },
    fields: privateNoteFields,
    values: ({note}) => ({text: note && decryptItemNote(deps.keys, note)}),
    version: ({note}) => note?.version ?? 0,
    run(tx, {row, item}, {text}, {version, ctx}) {
      const was = typeof ctx.state.body.was === 'string' ? ctx.state.body.was : undefined
      return writeNote(tx, deps.keys, {meetingId: row.id, itemId: item.id}, {text, version, was})
    },
  })
  router.get(`${meetingPath(':id')}/notes`, async (ctx) => {
    const row = await requireVisibleMeeting(ctx, deps)
    const sheet = await notesSheet(deps, row, getPageViewerContext(ctx, deps))
    const secretTitle = formatSecretDocumentTitle('บันทึกส่วนตัว', sheet.secrecy, row)
    await showDocument(ctx, deps, 'committee/agenda/notes', {...sheet, secretTitle})
  })
}
