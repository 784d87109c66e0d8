import type {Deps} from '#core'
import type {Routes} from '#web'
import {noteFields} from './agenda-item.fields.ts'
import {writeNote} from './item-note.actions.ts'
import {ownNote} from './item-note.store.ts'
import {readableNote} from './item-note.ts'
import {itemForms, itemOf, itemRoute} from './item-reading.ts'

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
    run: (tx, {row, item}, {text}, {version}) =>
      writeNote(tx, deps.keys, {meetingId: row.id, itemId: item.id}, {text, version}),
  })
}
