import {z} from 'zod'
import type {Deps} from '#core'
import {type Ctx, changing, type FormState, formRoute, queryOf, type Routes, show, translatorFor} from '#web'
import {flag, readForm, ticked} from '#web/fields'
import {engagementsPath} from '../engagement/engagement.ts'
import {teamOf} from '../engagement/read-engagement.ts'
import {periodLeft} from '../programme/period.store.ts'
import {programmePath} from '../programme/procedure.ts'
import {engagementOf} from '../programme/programme-reading.ts'
import {latestWithMatrix, matricesToCopy} from './earlier.store.ts'
import {libraryOf} from './library/library.store.ts'
import {matrixPath, testsForm} from './matrix.ts'
import {copyEarlier, makeProcedures, takeFromLibrary} from './matrix-filling.actions.ts'
import {copyingPage, takingPage, testsPage} from './matrix-filling.page.ts'
import {workedOn} from './matrix-reading.ts'

const base = `${engagementsPath}/:id/matrix`
const fill = changing(engagementOf, matrixPath, 'matrix.said.')
const plan = changing(engagementOf, programmePath, 'matrix.said.')
const taking = z.object({ids: ticked(), withProcedures: flag()})

/** Fills a matrix from the library and from last time, and the programme from the matrix. */
export function matrixFillingRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: `${base}/library`,
    show: (ctx, formState) => showTaking(ctx, deps, formState),
    submit: (ctx) =>
      fill(ctx, deps, 'taken', (tx, id) => takeFromLibrary(tx, id, readForm(taking, ctx.state.body).ids)),
  })
  formRoute(router, {
    path: `${base}/earlier`,
    show: (ctx, formState) => showCopying(ctx, deps, formState),
    submit: (ctx) =>
      fill(ctx, deps, 'copied', (tx, id) =>
        copyEarlier(tx, id, {...readForm(taking, ctx.state.body), from: queryOf(ctx).from}),
      ),
  })
  formRoute(router, {
    path: `${base}/tests`,
    show: (ctx, formState) => showTests(ctx, deps, formState),
    submit: (ctx) => plan(ctx, deps, 'made', (tx, id) => makeProcedures(tx, id, readForm(testsForm, ctx.state.body))),
  })
}

async function showTaking(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {engagement, file} = await workedOn(ctx, deps, formState)
  const {inUse} = await libraryOf(deps.db, ctx.state.caller.ability, engagement.unitId)
  const page = takingPage({file, library: inUse, subject: queryOf(ctx).subject}, formState, translatorFor(ctx))
  show(ctx, deps, 'audit/matrix/taking', page, formState.status)
}

async function showCopying(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {engagement, file} = await workedOn(ctx, deps, formState)
  const earlier = await matricesToCopy(deps.db, engagement, queryOf(ctx).from)
  const others = await latestWithMatrix(deps.db, engagement)
  const period = await periodLeft(deps.db, engagement, deps.clock.today())
  show(
    ctx,
    deps,
    'audit/matrix/taking',
    copyingPage({file, earlier, others, period}, formState, translatorFor(ctx)),
    formState.status,
  )
}

async function showTests(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {engagement, file} = await workedOn(ctx, deps, formState)
  const today = deps.clock.today()
  const team = teamOf(file.small, today).map(({who, whoName}) => ({value: who ?? '', label: whoName ?? ''}))
  const params = {
    file,
    team,
    self: ctx.state.caller.actor.officialId,
    period: await periodLeft(deps.db, engagement, today),
  }
  show(ctx, deps, 'form', testsPage(params, formState, translatorFor(ctx)), formState.status)
}
