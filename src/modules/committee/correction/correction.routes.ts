import type {Deps} from '#core'
import {conflict} from '#lib'
import {type Ctx, formRoute, type Routes, show} from '#web'
import {readForm} from '#web/fields'
import {changeOfItem} from '../agenda/agenda-item.routes.ts'
import {readSitting} from '../meeting/meeting-file.ts'
import {changeOfMeeting, editableMeetingOf, isFirstShown, meetingReader} from '../meeting/meeting-reading.ts'
import {visibleMinutes} from '../minutes/minutes.store.ts'
import {decidedItem} from '../resolution/resolution.routes.ts'
import {ballotsOf} from '../resolution/resolution.store.ts'
import {correctRecord, correctVote} from './correction.actions.ts'
import {recordPage, voteCorrectionPage} from './correction.page.ts'
import {recordForm, recordPath, voteCorrection, votePath} from './correction.ts'

export function correctionRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: recordPath(':id'),
    show: async (ctx, formState) => {
      const row = await editableMeetingOf(ctx, deps)
      const reader = meetingReader(ctx, deps)
      if (isFirstShown(formState)) await assertOpen(ctx, deps, row)
      show(ctx, deps, 'form', recordPage(await readSitting(deps, row, reader), formState, reader), formState.status)
    },
    submit: (ctx) =>
      changeOfMeeting(ctx, deps, 'corrected', (tx, id) => correctRecord(tx, id, readForm(recordForm, ctx.state.body))),
  })
  formRoute(router, {
    path: votePath({meetingId: ':id', id: ':item'}),
    show: async (ctx, formState) => {
      const read = await decidedItem(ctx, deps)
      if (isFirstShown(formState)) await assertOpen(ctx, deps, read.sitting.row)
      const ballots = await ballotsOf(deps.db, read.resolution.id)
      const page = voteCorrectionPage({...read, ballots}, formState, meetingReader(ctx, deps))
      show(ctx, deps, 'form', page, formState.status)
    },
    submit: (ctx) =>
      changeOfItem(ctx, deps, 'correction.vote.said', (tx, id, item) =>
        correctVote(tx, id, item, readForm(voteCorrection, ctx.state.body)),
      ),
  })
}

/** @throws Refusal conflict: the meeting is not over, or its minutes are confirmed */
async function assertOpen(ctx: Ctx, deps: Deps, {id, state}: {id: string; state: string}): Promise<void> {
  if (state !== 'ended') throw conflict('minutes.problem.notEnded')
  const minutes = await visibleMinutes(deps.db, ctx.state.caller.ability, id)
  if (minutes?.state === 'confirmed') throw conflict('minutes.problem.confirmed')
}
