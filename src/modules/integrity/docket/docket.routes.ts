import {type Deps, recordSeen} from '#core'
import {filesFor, filesForMany} from '#services/files'
import {signerNotes} from '#services/from-paper'
import {timelineFor} from '#services/history'
import {type Ctx, panelsOf, type Routes, show, translatorFor} from '#web'
import {showDestroyedDocket} from '../disposal/destroyed.routes.ts'
import {sectionsOf} from '../sections.ts'
import {shownSteps, stepLinksIn, withReturned} from '../step/step.page.ts'
import {docketPage} from './docket.page.ts'
import {dockets, stepRowsOf} from './docket.store.ts'
import {docketPath, docketSubject, stepSubject} from './docket.ts'
import {openDocket} from './lock.ts'
import {accusedActions} from './people/people.page.ts'

export function docketRoutes(router: Routes, deps: Deps): void {
  router.get(docketPath(':id'), (ctx) => showDocket(ctx, deps))
}

async function showDocket(ctx: Ctx, deps: Deps): Promise<void> {
  if (await showDestroyedDocket(ctx, deps)) return
  const opened = await openDocket(ctx, deps)
  const {docket} = opened
  const {caller, lang} = ctx.state
  const t = translatorFor(ctx)
  await recordSeen(deps, caller, async (tx) => dockets.tell(tx, docket, 'viewed'))
  const rows = await stepRowsOf(deps.db, docket.id)
  const ids = rows.map(({id}) => id)
  const [files, stepFiles, sections, panels, history, people] = await Promise.all([
    filesFor(deps, docketSubject, docket.id, t),
    filesForMany(deps, stepSubject, ids, t),
    sectionsOf({deps, caller, opened, lang, t}),
    panelsOf(deps, caller, {subject: docketSubject, id: docket.id}, lang),
    timelineFor(deps, caller, docketSubject, docket.id, lang, 5),
    accusedActions({deps, caller, opened, lang, t}),
  ])
  const steps = shownSteps(opened, rows, stepFiles, await signerNotes(deps.db, ids, t), t)
  const beside = {
    ...withReturned(stepLinksIn(opened, deps.clock.today(), t), steps.steps),
    ...steps,
    files,
    sections,
    panels,
    history,
    people,
  }
  show(ctx, deps, 'integrity/docket/show', docketPage(opened, beside, lang, t))
}
