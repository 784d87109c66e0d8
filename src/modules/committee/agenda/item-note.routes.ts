import type {Deps} from '#core'
import {showDocument} from '#services/documents'
import {type Routes, readerOf} from '#web'
import {meetingPath} from '../meeting/meeting.ts'
import {meetingOf} from '../meeting/meeting-reading.ts'
import {noteFields} from './agenda-item.fields.ts'
import {writeNote} from './item-note.actions.ts'
import {ownNote} from './item-note.store.ts'
import {readableNote} from './item-note.ts'
import {itemForms, itemOf, itemRoute} from './item-reading.ts'
import {notesSheet} from './notes.paper.ts'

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
    const sheet = await notesSheet(deps, await meetingOf(ctx, deps), readerOf(ctx, deps))
    await showDocument(ctx, deps, 'committee/agenda/notes', sheet)
  })
}
