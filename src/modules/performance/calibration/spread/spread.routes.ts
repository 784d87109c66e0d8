import type {Deps} from '#core'
import {unitDirectory} from '#modules/personnel'
import {exportRoutes} from '#services/exports'
import {listRoutes} from '#services/lists'
import type {Ctx, Routes} from '#web'
import {namesOf} from '../../appraisal/appraisal.store.ts'
import {bandsOf} from '../../round/round.ts'
import {exportSpreadJob, spreadPath} from '../calibration.ts'
import {noRoundPage, readingOfScores} from '../round-read.ts'
import {readScreening} from '../screening/index.ts'
import {assessorGroups, mostAssessors, spreadPage} from './spread.page.ts'
import {countAll, countScores} from './spread.store.ts'
import {spreadSheet} from './spread-sheet.ts'

/**
 * Registers the page and export of the score distribution. Call it before registering the round routes, whose `:id`
 * pattern would match these URLs.
 */
export function spreadRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {
    path: spreadPath,
    view: 'performance/calibration/spread',
    page: (ctx) => loadSpread(ctx, deps),
  })
  exportRoutes(router, deps, {
    list: spreadPath,
    title: 'calibration.spread.title',
    forms: ['xlsx'],
    job: exportSpreadJob,
    sheetOf: spreadSheet,
  })
}

async function loadSpread(ctx: Ctx, deps: Deps) {
  const {db} = deps
  const {ability} = ctx.state.caller
  const reading = await readingOfScores(ctx, deps)
  const {round, asked: params, screens} = reading
  if (!round) return {view: 'performance/calibration/none', model: noRoundPage('spread', reading.reader)}
  const of = {roundId: round.id, all: screens}
  const counts = await countScores(db, ability, {...of, by: params.by})
  const shown = params.by === 'assessor' ? assessorGroups(counts, bandsOf(round)).slice(0, mostAssessors) : []
  const directory = await unitDirectory(db)
  const read = {
    round,
    counts,
    forms: await countAll(db, ability, of),
    directory,
    names: await namesOf(
      db,
      shown.map(({who}) => who),
      [],
    ),
    screening: await readScreening(deps, round, directory, reading.reader, ctx.state.caller.actor.officialId),
  }
  return spreadPage(read, reading)
}
