import {z} from 'zod'
import {can, type Deps} from '#core'
import {forbidden, idPattern} from '#lib'
import {field, formGroup, type Routes} from '#web'
import {meetingPath, meetingSubject} from '../meeting/meeting.ts'
import {meetingCrumbs, meetingOf} from '../meeting/meeting-reading.ts'
import {acknowledgeChanges} from './agenda-change.ts'

export function changeRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {messages: 'pack', above: meetingCrumbs})('seen', {
    postTo: `${meetingPath(':id')}/changes/seen`,
    async load(ctx) {
      const row = await meetingOf(ctx, deps)
      if (!can(ctx.state.caller.ability, 'answer', meetingSubject, row)) throw forbidden()
      return row
    },
    fields: {upTo: field.hidden(z.string('form.required').regex(idPattern, 'form.unreadable'))},
    run: (tx, {id}, {upTo}) => acknowledgeChanges(tx, id, upTo),
  })
}
