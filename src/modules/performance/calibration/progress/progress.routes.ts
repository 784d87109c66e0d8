import type {Deps} from '#core'
import {idPattern, notFound} from '#lib'
import {directoryFor} from '#modules/personnel'
import {listRoutes} from '#services/lists'
import {type Ctx, formGroup, type Routes, withQuery} from '#web'
import {roundPath} from '../../round/round.ts'
import {progressPath} from '../calibration.ts'
import {followsForms, noRoundPage, readingOf} from '../round-read.ts'
import {remindable} from '../step.ts'
import {progressPage} from './progress.page.ts'
import {countForms} from './progress.store.ts'
import {remind} from './reminder.actions.ts'
import {lastReminders} from './reminder.store.ts'

/** How far a round is. Register these routes before those of the rounds, which would take their addresses. */
export function progressRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {
    path: progressPath,
    view: 'performance/calibration/progress',
    page: (ctx) => loadProgress(ctx, deps),
  })
  formGroup(router, deps, {messages: 'calibration'})('remind', {
    postTo: `${roundPath(':id')}/reminders/:step`,
    load({params}) {
      const {id = ''} = params
      const step = remindable.find((each) => each === params.step)
      if (!idPattern.test(id) || !step) throw notFound()
      return {id, step}
    },
    run: (tx, {id, step}) => remind(tx, id, step),
    redirect: (_, {id}) => withQuery(progressPath, {round: id}),
    flash: (count) => ({key: 'calibration.remind.said', values: {count}}),
  })
}

async function loadProgress(ctx: Ctx, deps: Deps) {
  const {db} = deps
  const {ability} = ctx.state.caller
  if (!followsForms(ability)) throw notFound()
  const reading = await readingOf(ctx, deps, 'progress')
  const {round} = reading
  if (!round) return {view: 'performance/calibration/none', model: noRoundPage('progress', reading.reader)}
  const data = {
    round,
    counts: await countForms(db, ability, round.id),
    directory: await directoryFor(db, ability),
    reminded: await lastReminders(db, round.id),
  }
  return progressPage(data, reading)
}
