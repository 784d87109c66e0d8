import {can, canSome, inWork, type Parts} from '#core'
import {conflict, forbidden, notFound} from '#lib'
import {directoryFor} from '#modules/personnel'
import {showIssued} from '#services/documents'
import {type Ctx, callerOf, formRoute, type Given, type Routes, show} from '#web'
import {readForm} from '#web/fields'
import {readerOf} from '../../reader.ts'
import {roundSubject} from '../../round/round.ts'
import {addressWith, honoursAddress} from '../calibration.ts'
import {followedRound, noRoundPage, readingOf} from '../round-read.ts'
import {publishHonours} from './honours.actions.ts'
import {honoursPage, pageSize, publicationPage} from './honours.page.ts'
import {honoursList} from './honours.paper.ts'
import {honouredCounts, honouredNames, honoursOf, placeOfName} from './honours.store.ts'
import {honoursPaper, publicationAddress, publishedGrades} from './honours.ts'

/** The published names. Register these routes before those of the rounds, which would take their addresses. */
export function honoursRoutes(router: Routes, parts: Parts): void {
  router.get(honoursAddress, (ctx) => showHonours(ctx as Ctx, parts))
  router.get(honoursPaper(':id'), (ctx) => printHonours(ctx as Ctx, parts))
  formRoute(router, {
    path: publicationAddress(':id'),
    show: (ctx, given) => showPublication(ctx, parts, given),
    submit: async (ctx) => {
      const {id} = await followedRound(ctx, parts)
      await inWork(parts, callerOf(ctx), (work) =>
        publishHonours(work, parts, id, (form) => readForm(form, ctx.state.body)),
      )
      return {location: addressWith(honoursAddress, {round: id}), said: {key: 'calibration.said.honours'}}
    },
  })
}

async function showHonours(ctx: Ctx, parts: Parts): Promise<void> {
  const {db} = parts
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', roundSubject)) throw notFound()
  const reading = await readingOf(ctx, parts, 'results')
  const {round, asked} = reading
  if (!round) return show(ctx, parts, 'performance/calibration/none', noRoundPage('honours', reading.reader))
  const honours = (await honoursOf(db, round.id)) ?? null
  const grade = publishedGrades.find((each) => each === asked.grade) ?? publishedGrades[0]
  const keeps = can(ability, 'keep', roundSubject, round)
  const after = asked.after === null ? null : await placeOfName(db, round.id, asked.after)
  const read = {
    round,
    honours,
    grade,
    counts: honours || keeps ? await honouredCounts(db, round.id) : new Map<string, number>(),
    rows: honours ? await honouredNames(db, {roundId: round.id, grade, after: after ?? null, limit: pageSize + 1}) : [],
    directory: await directoryFor(db, ability),
  }
  show(ctx, parts, 'performance/calibration/honours', honoursPage(read, reading))
}

async function showPublication(ctx: Ctx, parts: Parts, given: Given): Promise<void> {
  const round = await followedRound(ctx, parts)
  if (!can(ctx.state.caller.ability, 'keep', roundSubject, round)) throw forbidden()
  if (round.toldOn === null) throw conflict('calibration.problem.notTold')
  const honours = (await honoursOf(parts.db, round.id)) ?? null
  show(ctx, parts, 'form', publicationPage(round, honours, given, readerOf(ctx, parts)), given.status)
}

async function printHonours(ctx: Ctx, parts: Parts): Promise<void> {
  const {id} = await followedRound(ctx, parts)
  await showIssued(ctx, parts, honoursList, id)
}
