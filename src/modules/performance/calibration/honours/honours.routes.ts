import {can, canSome, type Deps, transact} from '#core'
import {conflict, forbidden, notFound} from '#lib'
import {directoryFor} from '#modules/personnel'
import {showIssued} from '#services/documents'
import {type Ctx, callerOf, type FormState, formRoute, type Routes, show} from '#web'
import {readForm} from '#web/fields'
import {readerOf} from '../../reader.ts'
import {roundSubject} from '../../round/round.ts'
import {honoursPath, pathWith} from '../calibration.ts'
import {followedRound, noRoundPage, readingOf} from '../round-read.ts'
import {publishHonours} from './honours.actions.ts'
import {honoursPage, pageSize, publicationPage} from './honours.page.ts'
import {honoursList} from './honours.paper.ts'
import {honouredCounts, honouredNames, honoursOf, placeOfName} from './honours.store.ts'
import {honoursPaper, publicationPath, publishedGrades} from './honours.ts'

/** The published names. Register these routes before those of the rounds, which would take their addresses. */
export function honoursRoutes(router: Routes, deps: Deps): void {
  router.get(honoursPath, (ctx) => showHonours(ctx as Ctx, deps))
  router.get(honoursPaper(':id'), (ctx) => printHonours(ctx as Ctx, deps))
  formRoute(router, {
    path: publicationPath(':id'),
    show: (ctx, formState) => showPublication(ctx, deps, formState),
    submit: async (ctx) => {
      const {id} = await followedRound(ctx, deps)
      await transact(deps, callerOf(ctx), (tx) =>
        publishHonours(tx, deps, id, (form) => readForm(form, ctx.state.body)),
      )
      return {location: pathWith(honoursPath, {round: id}), flash: {key: 'calibration.said.honours'}}
    },
  })
}

async function showHonours(ctx: Ctx, deps: Deps): Promise<void> {
  const {db} = deps
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', roundSubject)) throw notFound()
  const reading = await readingOf(ctx, deps, 'results')
  const {round, asked: params} = reading
  if (!round) return show(ctx, deps, 'performance/calibration/none', noRoundPage('honours', reading.reader))
  const honours = (await honoursOf(db, round.id)) ?? null
  const grade = publishedGrades.find((each) => each === params.grade) ?? publishedGrades[0]
  const keeps = can(ability, 'edit', roundSubject, round)
  const after = params.after === null ? null : await placeOfName(db, round.id, params.after)
  const read = {
    round,
    honours,
    grade,
    counts: honours || keeps ? await honouredCounts(db, round.id) : new Map<string, number>(),
    rows: honours ? await honouredNames(db, {roundId: round.id, grade, after: after ?? null, limit: pageSize + 1}) : [],
    directory: await directoryFor(db, ability),
  }
  show(ctx, deps, 'performance/calibration/honours', honoursPage(read, reading))
}

async function showPublication(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const round = await followedRound(ctx, deps)
  if (!can(ctx.state.caller.ability, 'edit', roundSubject, round)) throw forbidden()
  if (round.toldOn === null) throw conflict('calibration.problem.notTold')
  const honours = (await honoursOf(deps.db, round.id)) ?? null
  show(ctx, deps, 'form', publicationPage(round, honours, formState, readerOf(ctx, deps)), formState.status)
}

async function printHonours(ctx: Ctx, deps: Deps): Promise<void> {
  const {id} = await followedRound(ctx, deps)
  await showIssued(ctx, deps, honoursList, id)
}
