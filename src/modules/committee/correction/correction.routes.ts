import type {Parts} from '#core'
import {conflict} from '#lib'
import {type Ctx, formRoute, type Routes, show} from '#web'
import {readForm} from '#web/fields'
import {changeOfItem} from '../agenda/agenda-item.routes.ts'
import {readSitting} from '../meeting/meeting-file.ts'
import {changeOfMeeting, isFirstShown, keptMeetingOf, meetingReader} from '../meeting/meeting-reading.ts'
import {visibleMinutes} from '../minutes/minutes.store.ts'
import {decidedItem} from '../resolution/resolution.routes.ts'
import {ballotsOf} from '../resolution/resolution.store.ts'
import {correctRecord, correctVote} from './correction.actions.ts'
import {recordPage, voteCorrectionPage} from './correction.page.ts'
import {recordAddress, recordForm, voteAddress, voteCorrection} from './correction.ts'

export function correctionRoutes(router: Routes, parts: Parts): void {
  formRoute(router, {
    path: recordAddress(':id'),
    show: async (ctx, given) => {
      const row = await keptMeetingOf(ctx, parts)
      const reader = meetingReader(ctx, parts)
      if (isFirstShown(given)) await assertOpen(ctx, parts, row)
      show(ctx, parts, 'form', recordPage(await readSitting(parts, row, reader), given, reader), given.status)
    },
    submit: (ctx) =>
      changeOfMeeting(ctx, parts, 'corrected', (work, id) =>
        correctRecord(work, id, readForm(recordForm, ctx.state.body)),
      ),
  })
  formRoute(router, {
    path: voteAddress({meetingId: ':id', id: ':item'}),
    show: async (ctx, given) => {
      const read = await decidedItem(ctx, parts)
      if (isFirstShown(given)) await assertOpen(ctx, parts, read.sitting.row)
      const ballots = await ballotsOf(parts.db, read.resolution.id)
      const page = voteCorrectionPage({...read, ballots}, given, meetingReader(ctx, parts))
      show(ctx, parts, 'form', page, given.status)
    },
    submit: (ctx) =>
      changeOfItem(ctx, parts, 'correction.vote.said', (work, id, item) =>
        correctVote(work, id, item, readForm(voteCorrection, ctx.state.body)),
      ),
  })
}

/** @throws Refusal conflict: the meeting is not over, or its minutes are confirmed */
async function assertOpen(ctx: Ctx, parts: Parts, {id, state}: {id: string; state: string}): Promise<void> {
  if (state !== 'ended') throw conflict('minutes.problem.notEnded')
  const minutes = await visibleMinutes(parts.db, ctx.state.caller.ability, id)
  if (minutes?.state === 'confirmed') throw conflict('minutes.problem.confirmed')
}
