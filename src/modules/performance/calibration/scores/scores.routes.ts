import {can, type Deps} from '#core'
import {idsOf} from '#lib'
import {postName, unitDirectory} from '#modules/personnel'
import {exportRoutes} from '#services/exports'
import {arrangeList, listRoutes} from '#services/lists'
import {fullName} from '#thai'
import {type Ctx, pageHead, pagerOf, queryOf, type Routes, withQuery} from '#web'
import {formPath} from '../../appraisal/appraisal.ts'
import {appraisalsPath, bandsOf, roundName, roundPath} from '../../round/round.ts'
import {
  type Directory,
  exportScoresJob,
  officeNamed,
  scoresPath,
  screeningSubject,
  tabsOf,
  unitsOfOffice,
} from '../calibration.ts'
import {noRoundPage, type Reading, readingOfScores} from '../round-read.ts'
import type {FollowedRound} from '../rounds-followed.store.ts'
import {type OpinionRow, opinionsOf, underScreening, visibleScreening} from '../screening/index.ts'
import {score, scoresWithin} from '../spread/index.ts'
import {scoresSource} from './scores.source.ts'
import {listScores, readableForms, type ScoredRow} from './scores.store.ts'
import {scoresSheet} from './scores-sheet.ts'

const pageSize = 50

/** Where the next page of scores begins: the score in hundredths and the id of the last form shown. */
type Cursor = {score: number; id: string}

const cursorOf = ({score, id}: {score: number | null; id: string}): string => `${score ?? 0}-${id}`

function readCursor(text: string | undefined): Cursor | null {
  const [, score, id] = /^(\d{1,5})-([0-9A-Z]{26})$/.exec(text ?? '') ?? []
  return score === undefined || id === undefined ? null : {score: Number(score), id}
}

type ScoresRead = {
  round: FollowedRound
  rows: readonly ScoredRow[]
  onFirst: boolean
  directory: Directory
  readable: ReadonlySet<string>
  opinions: readonly OpinionRow[]
  /** Whether the reader records the committee's opinions. */
  opines: boolean
}

/** `/appraisal/scores`: all scores of a round, for the screening committee and HR. */
function scoresPage(read: ScoresRead, {asked: params, reader}: Reading) {
  const {round, rows, onFirst, directory, readable, opinions, opines} = read
  const {ability, t} = reader
  const {unit, grade} = params
  const fields = {round: round.id, unit, grade}
  const shown = rows.slice(0, pageSize)
  const last = shown.at(-1)
  const next = rows.length > pageSize && last ? withQuery(scoresPath, {...fields, after: cursorOf(last)}) : null
  const title = t('calibration.scores.title')
  const office = officeNamed(directory, unit)
  const payload = new Map(opinions.flatMap((each) => (each.appraisalId === null ? [] : [[each.appraisalId, each]])))
  return {
    ...pageHead(
      title,
      {label: t('appraisalRound.many'), href: appraisalsPath},
      {label: roundName(round, reader), href: roundPath(round.id)},
    ),
    ...tabsOf(scoresPath, round.id, ability, {scores: true, honours: true}, t),
    lead: t('calibration.scores.lead', {round: roundName(round, reader)}),
    grades: bandsOf(round).map((band) => ({
      label: band.grade,
      href: withQuery(scoresPath, {...fields, grade: band.grade}),
    })),
    chips: [
      ...(office === null ? [] : [{label: office, href: withQuery(scoresPath, {...fields, unit: null})}]),
      ...(grade === null ? [] : [{label: grade, href: withQuery(scoresPath, {...fields, grade: null})}]),
    ],
    clear: withQuery(scoresPath, {round: round.id}),
    items: shown.map((row) => {
      const opinion = payload.get(row.id)
      return {
        id: row.id,
        href: readable.has(row.id) ? formPath(row.id) : null,
        name: fullName(row),
        position: postName(row),
        unit: officeNamed(directory, row.unitId) ?? '',
        results: row.resultsScore === null ? null : score(row.resultsScore),
        behaviour: row.behaviourScore === null ? null : score(row.behaviourScore),
        score: score(row.score ?? 0),
        grade: row.grade,
        opinion: opinion ? t(`calibration.opinion.${opinion.agrees === 1 ? 'agrees' : 'differs'}`) : null,
        opine:
          opines && !opinion && underScreening.includes(row.state)
            ? `${roundPath(round.id)}/opinions?form=${row.id}`
            : null,
      }
    }),
    next,
    total: null,
    pager: pagerOf(onFirst ? null : withQuery(scoresPath, fields), next),
    export: shown.length > 0 ? {href: withQuery(`${scoresPath}/export.xlsx`, fields), count: null} : null,
    empty: {why: t('calibration.scores.none'), todo: null, action: null},
  }
}

/**
 * Registers the page and export of a round's scores. Call it before registering the round routes, whose `:id` pattern
 * would match these URLs.
 */
export function scoresRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {
    path: scoresPath,
    view: 'performance/calibration/scores',
    page: (ctx) => loadScores(ctx, deps),
  })
  exportRoutes(router, deps, {
    list: scoresPath,
    title: 'calibration.scores.title',
    forms: ['xlsx'],
    job: exportScoresJob,
    sheetOf: scoresSheet,
  })
}

async function loadScores(ctx: Ctx, deps: Deps) {
  const {db} = deps
  const {ability, actor} = ctx.state.caller
  const reading = await readingOfScores(ctx, deps)
  const {round, asked: params, screens} = reading
  if (!round) return {view: 'performance/calibration/none', model: noRoundPage('scores', reading.reader)}
  const directory = await unitDirectory(db)
  const after = readCursor(queryOf(ctx).after)
  const {unit, grade} = params
  const units = unit === null ? null : unitsOfOffice(directory, unit)
  const query = {roundId: round.id, units, grade, officialId: actor.officialId}
  const readRows = (limit: number, after: Cursor | null = null) =>
    listScores(db, scoresWithin(ability, screens), {...query, after, limit})
  const list = await arrangeList(ctx, scoresSource({round, directory, readRows}, reading.reader.t), {pageSize})
  const rows = list.rows ?? (await readRows(pageSize + 1, after))
  const screening = await visibleScreening(db, ability, round.id)
  const read = {
    round,
    rows,
    onFirst: after === null,
    directory,
    readable: await readableForms(db, ability, idsOf(rows)),
    opinions: await opinionsOf(db, round.id),
    opines: screening !== undefined && can(ability, 'opine', screeningSubject, screening),
  }
  const page = scoresPage(read, reading)
  return list.complete({...page, grades: list.keptIn(page.grades)})
}
