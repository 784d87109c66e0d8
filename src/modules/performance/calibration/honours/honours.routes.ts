import {can, canSome, type Deps} from '#core'
import {conflict, notFound} from '#lib'
import {unitDirectory} from '#modules/personnel'
import {draftCallout, originalFields, showIssued} from '#services/documents'
import {listRoutes} from '#services/lists'
import {type Ctx, formGroup, type Routes, wantsJson, withQuery} from '#web'
import {formatWeight} from '../../decimal.ts'
import {announcementNumberQuestions} from '../../round/announcement-number.ts'
import {appraisalsCrumb, bandsOf, roundName, roundSubject} from '../../round/round.ts'
import {honoursPath} from '../calibration.ts'
import {editableFollowedRound, followedRound, noRoundPage, readingOf} from '../round-read.ts'
import {honoursFields, percentRows, publishHonours} from './honours.actions.ts'
import {honoursPage, pageSize} from './honours.page.ts'
import {honoursList} from './honours.paper.ts'
import {honouredCounts, honouredNames, honoursOf, placeOfName} from './honours.store.ts'
import {honoursPrintPath, percentsOf, publicationPath, publishedGrades} from './honours.ts'

/**
 * Registers the pages for the announcement of top ratings. Call it before registering the round routes, whose `:id`
 * pattern would match these URLs.
 */
export function honoursRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {
    path: honoursPath,
    view: 'performance/calibration/honours',
    page: (ctx) => loadHonours(ctx, deps),
  })
  router.get(honoursPrintPath(':id'), (ctx) => printHonours(ctx, deps))
  const form = formGroup(router, deps, {
    messages: 'calibration',
    async load(ctx) {
      const round = await editableFollowedRound(ctx, deps)
      return {round, honours: await honoursOf(deps.db, round.id)}
    },
    above: ({round}, t) => [
      appraisalsCrumb(t),
      {label: t('calibration.honours.title'), href: withQuery(honoursPath, {round: round.id})},
    ],
  })
  form('honours', {
    path: publicationPath(':id'),
    requireOpen({round}) {
      if (round.toldOn === null) throw conflict('calibration.problem.notTold')
    },
    fields: {...honoursFields, ...originalFields},
    adapt: ({round}) => ({percents: percentRows(bandsOf(round))}),
    // The percentage fields are normally hidden, because the salary round publishes them. API clients may still send
    // them, and stored values can be corrected.
    widgets: ({round, honours}, _, ctx) =>
      wantsJson(ctx) || (honours && percentsOf(honours).length > 0)
        ? {}
        : Object.fromEntries(bandsOf(round).map((_, at) => [`percent${at}`, null])),
    values({round, honours}) {
      const known = new Map(honours && percentsOf(honours).map(({grade, percent}) => [grade, formatWeight(percent)]))
      const percents = bandsOf(round).map(({grade}, at) => [`percent${at}`, known.get(grade)])
      return {publishedOn: honours?.publishedOn, number: honours?.number, ...Object.fromEntries(percents)}
    },
    version: ({honours}) => honours?.version ?? 0,
    page({round, honours}, t) {
      const title = t(`calibration.honours.${honours ? 'correct' : 'publish'}`)
      const lead = t('calibration.honours.formLead', {grades: publishedGrades.join(' '), round: roundName(round, {t})})
      const callout = honours ? null : draftCallout(t, honoursList.name, round.id, honoursPrintPath(round.id))
      return {title, lead, verb: title, callout}
    },
    questions: ({round}, {number, publishedOn}) => announcementNumberQuestions(deps.db, round, number, publishedOn),
    run: (tx, {round}, input, {version}) => publishHonours(tx, deps, round.id, {...input, version}),
    flash: 'calibration.said.honours',
  })
}

async function loadHonours(ctx: Ctx, deps: Deps) {
  const {db} = deps
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', roundSubject)) throw notFound()
  const reading = await readingOf(ctx, deps, 'results')
  const {round, asked: params} = reading
  if (!round) return {view: 'performance/calibration/none', model: noRoundPage('honours', reading.reader)}
  const honours = (await honoursOf(db, round.id)) ?? null
  const grade = publishedGrades.find((each) => each === params.grade) ?? publishedGrades[0]
  const canEdit = can(ability, 'edit', roundSubject, round)
  const after = params.after === null ? null : await placeOfName(db, round.id, params.after)
  const data = {
    round,
    honours,
    grade,
    counts: honours || canEdit ? await honouredCounts(db, round.id) : new Map<string, number>(),
    rows: honours ? await honouredNames(db, {roundId: round.id, grade, after: after ?? null, limit: pageSize + 1}) : [],
    directory: await unitDirectory(db),
  }
  return honoursPage(data, reading)
}

async function printHonours(ctx: Ctx, deps: Deps): Promise<void> {
  const round = await followedRound(ctx, deps)
  // The draft discloses grades, so only its authors see it.
  if (!can(ctx.state.caller.ability, 'edit', roundSubject, round) && !(await honoursOf(deps.db, round.id)))
    throw notFound()
  await showIssued(ctx, deps, honoursList, round.id)
}
