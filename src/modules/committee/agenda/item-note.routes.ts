import type {Deps} from '#core'
import {type Ctx, type FormState, formPage, formRoute, type Routes, show} from '#web'
import {readForm} from '#web/fields'
import {meetingPath} from '../meeting/meeting.ts'
import {meetingCrumbs, meetingReader} from '../meeting/meeting-reading.ts'
import {changeOfItem, itemOf} from './agenda-item.routes.ts'
import {itemPath} from './agenda-item.ts'
import {writeNote} from './item-note.actions.ts'
import {ownNote} from './item-note.store.ts'
import {noteForm, readableNote} from './item-note.ts'

export function noteRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: `${meetingPath(':id')}/items/:item/note`,
    show: (ctx, formState) => showNote(ctx, deps, formState),
    submit: (ctx) =>
      changeOfItem(ctx, deps, 'agenda.note.said', (tx, meetingId, itemId) =>
        writeNote(tx, deps.keys, {meetingId, itemId}, readForm(noteForm, ctx.state.body)),
      ),
  })
}

async function showNote(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {row, item} = await itemOf(ctx, deps)
  const {accountId, t} = meetingReader(ctx, deps)
  const note = accountId === null ? undefined : await ownNote(deps.db, item.id, accountId)
  const path = itemPath(item)
  const page = formPage(
    {
      title: t('agenda.note.title'),
      lead: t('agenda.note.lead'),
      verb: t('agenda.note.submit'),
      above: [...meetingCrumbs(row, t), {label: item.title, href: path}],
      action: `${path}/note`,
      back: path,
      version: note?.version ?? 0,
    },
    [{name: 'text', kind: 'textarea', label: 'agenda.note.text', optional: true, max: 20_000, rows: 10}],
    formState,
    t,
    {text: (note && readableNote(deps.keys, note)) ?? ''},
  )
  show(ctx, deps, 'form', page, formState.status)
}
