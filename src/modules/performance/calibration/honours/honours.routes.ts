import {can, canSome, type Deps} from '#core'
import {conflict, notFound} from '#lib'
import {buildDraftLinksNotice, showIssuedDocument, signedDocumentPart, signedOriginalFields} from '#services/documents'
import {type Ctx, formGroup, type Routes, show, withQuery} from '#web'
import {choiceFilter, readFilters} from '#web/fields'
import {formatWeight} from '../../decimal.ts'
import {listAnnouncementNumberConfirmations} from '../../round/announcement-number.ts'
import {appraisalsCrumb, formatAppraisalRoundName, parseRatingBands, roundSubject} from '../../round/round.ts'
import {honoursPath} from '../calibration.ts'
import {loadRoundUnitDirectory, withRoundNames} from '../round-names.ts'
import {
  buildEmptyCalibrationPage,
  loadCalibrationContext,
  requireCalibrationRound,
  requireEditableCalibrationRound,
} from '../round-selection.ts'
import {buildIncreasePercentRows, honoursFields, publishTopRatedOfficials} from './honours.actions.ts'
import {honoursPage, honoursPageSize} from './honours.page.ts'
import {honoursAnnouncementTemplate} from './honours.paper.ts'
import {
  countTopRatedByGrade,
  findTopRatedListCursor,
  findTopRatingsAnnouncement,
  listTopRatedOfficials,
} from './honours.store.ts'
import {honoursPrintPath, honoursPublicationPath, parseAnnouncedRaisePercents, publishedGrades} from './honours.ts'

/**
 * Registers the pages for the announcement of top ratings. Call it before registering the round routes, whose `:id`
 * pattern would match these URLs.
 */
export function honoursRoutes(router: Routes, deps: Deps): void {
  router.get(honoursPath, (ctx) => showHonours(ctx, deps))
  router.get(honoursPrintPath(':id'), (ctx) => printHonours(ctx, deps))
  const form = formGroup(router, deps, {
    messages: 'calibration',
    async load(ctx) {
      const round = await requireEditableCalibrationRound(ctx, deps)
      return {round, honours: await findTopRatingsAnnouncement(deps.db, round.id)}
    },
    above: ({round}, t) => [
      appraisalsCrumb(t),
      {label: t('calibration.honours.title'), href: withQuery(honoursPath, {round: round.id})},
    ],
  })
  form('honours', {
    path: honoursPublicationPath(':id'),
    requireOpen({round}) {
      if (round.toldOn === null) throw conflict('calibration.problem.notTold')
    },
    fields: {...honoursFields, ...signedOriginalFields},
    part: signedDocumentPart(deps, honoursAnnouncementTemplate, {day: 'publishedOn', subjectId: ({round}) => round.id}),
    // Each rating's salary increase percentage is published with the salary round. An announcement of an earlier release
    // may hold percentages, and only then are they offered, so that they can be corrected.
    adapt: ({round, honours}) => ({
      percents: buildIncreasePercentRows(
        honours && parseAnnouncedRaisePercents(honours).length > 0 ? parseRatingBands(round) : [],
      ),
    }),
    values({round, honours}) {
      const known = new Map(
        honours && parseAnnouncedRaisePercents(honours).map(({grade, percent}) => [grade, formatWeight(percent)]),
      )
      const percents = parseRatingBands(round).map(({grade}, at) => [`percent${at}`, known.get(grade)])
      return {publishedOn: honours?.publishedOn, number: honours?.number, ...Object.fromEntries(percents)}
    },
    version: ({honours}) => honours?.version ?? 0,
    page({round, honours}, t) {
      const title = t(`calibration.honours.${honours ? 'correct' : 'publish'}`)
      const lead = t('calibration.honours.formLead', {
        grades: publishedGrades.join(' '),
        round: formatAppraisalRoundName(round, {t}),
      })
      const callout = honours
        ? null
        : buildDraftLinksNotice(t, honoursAnnouncementTemplate.name, round.id, honoursPrintPath(round.id))
      return {title, lead, verb: title, callout}
    },
    questions: ({round}, {number, publishedOn}) =>
      listAnnouncementNumberConfirmations(deps.db, round, number, publishedOn),
    run: (tx, {round}, input, {version}) => publishTopRatedOfficials(tx, deps, round.id, {...input, version}),
    flash: 'calibration.said.honours',
  })
}

async function showHonours(ctx: Ctx, deps: Deps): Promise<void> {
  const {db} = deps
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', roundSubject)) throw notFound()
  const reading = await loadCalibrationContext(ctx, deps, 'results')
  const {round, asked: params} = reading
  if (!round)
    return show(ctx, deps, 'performance/calibration/none', buildEmptyCalibrationPage('honours', reading.reader))
  const honours = (await findTopRatingsAnnouncement(db, round.id)) ?? null
  const knownGrades = [...publishedGrades, ...parseRatingBands(round).map(({grade}) => grade)]
  readFilters({grade: params.grade}, {grade: choiceFilter(knownGrades)})
  const grade = publishedGrades.find((each) => each === params.grade) ?? publishedGrades[0]
  const canEdit = can(ability, 'edit', roundSubject, round)
  const after = params.after === null ? null : await findTopRatedListCursor(db, round.id, params.after)
  const data = {
    round,
    honours,
    grade,
    counts: honours || canEdit ? await countTopRatedByGrade(db, round.id) : new Map<string, number>(),
    rows: honours
      ? await withRoundNames(
          db,
          round,
          await listTopRatedOfficials(db, {roundId: round.id, grade, after: after ?? null, limit: honoursPageSize + 1}),
        )
      : [],
    directory: await loadRoundUnitDirectory(db, round),
  }
  show(ctx, deps, 'performance/calibration/honours', honoursPage(data, reading))
}

async function printHonours(ctx: Ctx, deps: Deps): Promise<void> {
  const round = await requireCalibrationRound(ctx, deps)
  // An unpublished announcement would reveal officials' ratings, so only users who may edit the round can see it.
  if (
    !can(ctx.state.caller.ability, 'edit', roundSubject, round) &&
    !(await findTopRatingsAnnouncement(deps.db, round.id))
  )
    throw notFound()
  await showIssuedDocument(ctx, deps, honoursAnnouncementTemplate, round.id)
}
