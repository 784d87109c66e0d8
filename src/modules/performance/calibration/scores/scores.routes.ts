import {can, type Deps} from '#core'
import {idsOf} from '#lib'
import {directoryFor} from '#modules/personnel'
import {exportRoutes} from '#services/exports'
import {listRoutes} from '#services/lists'
import {type Ctx, queryOf, type Routes} from '#web'
import {exportScoresJob, scoresPath, screeningSubject, unitsOfOffice} from '../calibration.ts'
import {noRoundPage, readingOfScores} from '../round-read.ts'
import {opinionsOf, visibleScreening} from '../screening/index.ts'
import {scoresWithin} from '../spread/index.ts'
import {pageSize, readCursor, scoresPage} from './scores.page.ts'
import {listScores, readableForms} from './scores.store.ts'
import {scoresSheet} from './scores-sheet.ts'

/** The scores of a round. Register these routes before those of the rounds, which would take their addresses. */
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
  const directory = await directoryFor(db, ability)
  const after = readCursor(queryOf(ctx).after)
  const {unit, grade} = params
  const rows = await listScores(db, scoresWithin(ability, screens), {
    roundId: round.id,
    units: unit === null ? null : unitsOfOffice(directory, unit),
    grade,
    after,
    officialId: actor.officialId,
    limit: pageSize + 1,
  })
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
  return scoresPage(read, reading)
}
