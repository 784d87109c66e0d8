import type {Deps} from '#core'
import {conflict, notFound} from '#lib'
import {showDocument} from '#services/documents'
import {filesFor} from '#services/files'
import {type Ctx, type FormState, formRoute, type Routes, show, translatorFor} from '#web'
import {isOpen} from '../matter/matter.ts'
import {changeMatter, openMatter} from '../matter/opened.ts'
import {correctVisit, recordVisit} from './visit.actions.ts'
import {minutesSheet, visitForm} from './visit.page.ts'
import {visitsOf} from './visit.store.ts'
import {visitPath, visitSubject} from './visit.ts'

export function visitRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: visitPath(':id', 'new'),
    show: (ctx, formState) => showForm(ctx, deps, formState),
    submit: (ctx) =>
      changeMatter(ctx, deps, 'siteVisit.said.recorded', (tx, id) => recordVisit(tx, deps, id, ctx.state)),
  })
  formRoute(router, {
    path: `${visitPath(':id', ':visit')}/edit`,
    show: (ctx, formState) => showForm(ctx, deps, formState),
    submit: (ctx) =>
      changeMatter(ctx, deps, 'siteVisit.said.corrected', (tx, id) =>
        correctVisit(tx, deps, id, String(ctx.params.visit), ctx.state),
      ),
  })
  router.get(`${visitPath(':id', ':visit')}/print`, async (ctx) => {
    const matter = await openMatter(ctx, deps)
    const sheet = minutesSheet(matter, await visitOf(ctx, deps, matter.id))
    await showDocument(ctx, deps, 'damrongtham/field/minutes', sheet)
  })
}

async function visitOf(ctx: Ctx, deps: Deps, matterId: string) {
  const all = await visitsOf(deps.db, matterId)
  const visit = all.find(({id}) => id === ctx.params.visit)
  if (!visit) throw notFound()
  return {visit, nth: all.indexOf(visit) + 1, files: await filesFor(deps, visitSubject, visit.id, translatorFor(ctx))}
}

async function showForm(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const matter = await openMatter(ctx, deps, 'edit')
  const there = ctx.params.visit === undefined ? null : await visitOf(ctx, deps, matter.id)
  if (!there && !isOpen(matter) && formState.values === null) throw conflict('siteVisit.problem.ended')
  const reader = {today: deps.clock.today(), name: ctx.state.caller.actor.name, t: translatorFor(ctx)}
  show(ctx, deps, 'damrongtham/field/form', visitForm(matter, there, formState, reader), formState.status)
}
