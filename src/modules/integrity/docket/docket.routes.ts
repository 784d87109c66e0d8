import {type Parts, recordSeen} from '#core'
import {filesFor, filesForMany} from '#services/files'
import {timelineFor} from '#services/history'
import {type Ctx, panelsOf, type Routes, show, wordsFor} from '#web'
import {showDestroyedDocket} from '../disposal/destroyed.routes.ts'
import {sectionsOf} from '../sections.ts'
import {shownSteps, waysIn, withReturned} from '../step/step.page.ts'
import {docketPage} from './docket.page.ts'
import {dockets, stepRowsOf} from './docket.store.ts'
import {docketAddress, docketSubject, stepSubject} from './docket.ts'
import {openDocket} from './held.ts'
import {accusedWays} from './people/people.page.ts'

export function docketRoutes(router: Routes, parts: Parts): void {
  router.get(docketAddress(':id'), (ctx) => showDocket(ctx as Ctx, parts))
}

async function showDocket(ctx: Ctx, parts: Parts): Promise<void> {
  if (await showDestroyedDocket(ctx, parts)) return
  const opened = await openDocket(ctx, parts)
  const {docket} = opened
  const {caller, lang} = ctx.state
  const t = wordsFor(ctx)
  await recordSeen(parts, caller, async (work) => dockets.tell(work, docket, 'viewed'))
  const rows = await stepRowsOf(parts.db, docket.id)
  const ids = rows.map(({id}) => id)
  const [files, stepFiles, sections, panels, history, people] = await Promise.all([
    filesFor(parts, docketSubject, docket.id, t),
    filesForMany(parts, stepSubject, ids, t),
    sectionsOf({parts, caller, opened, lang, t}),
    panelsOf(parts, caller, {subject: docketSubject, id: docket.id}, lang),
    timelineFor(parts, caller, docketSubject, docket.id, lang, 5),
    accusedWays({parts, caller, opened, lang, t}),
  ])
  const steps = shownSteps(opened, rows, stepFiles, t)
  const beside = {
    ...withReturned(waysIn(opened, parts.clock.today(), t), steps.steps),
    ...steps,
    files,
    sections,
    panels,
    history,
    people,
  }
  show(ctx, parts, 'integrity/docket/show', docketPage(opened, beside, lang, t))
}
