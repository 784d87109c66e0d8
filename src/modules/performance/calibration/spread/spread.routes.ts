import type {Deps} from '#core'
import {sendSpreadsheetExport} from '#services/lists'
import {type Ctx, parseQueryParams, type Routes, show} from '#web'
import {parseRatingBands} from '../../round/round.ts'
import {scoreDistributionPath} from '../calibration.ts'
import {loadRoundAssessorNames, loadRoundUnitDirectory} from '../round-names.ts'
import {buildEmptyCalibrationPage, loadScorePageContext} from '../round-selection.ts'
import {loadScreeningView} from '../screening/index.ts'
import {groupScoresByAssessor, maxAssessorsShown, scoreDistributionPage} from './spread.page.ts'
import {countAppraisalScores, countRoundAppraisals} from './spread.store.ts'
import {scoreDistributionSheet} from './spread-sheet.ts'

/**
 * Registers the page and export of the score distribution. Call it before registering the round routes, whose `:id`
 * pattern would match these URLs.
 */
export function scoreDistributionRoutes(router: Routes, deps: Deps): void {
  router.get(scoreDistributionPath, (ctx) => showSpread(ctx, deps))
  router.get(`${scoreDistributionPath}/export.xlsx`, async (ctx) => {
    const {caller, lang} = ctx.state
    await sendSpreadsheetExport(
      ctx,
      deps,
      await scoreDistributionSheet(deps, caller, {query: parseQueryParams(ctx), lang}),
    )
  })
}

async function showSpread(ctx: Ctx, deps: Deps): Promise<void> {
  const {db} = deps
  const {ability} = ctx.state.caller
  const reading = await loadScorePageContext(ctx, deps)
  const {round, asked: params, screens} = reading
  if (!round)
    return show(ctx, deps, 'performance/calibration/none', buildEmptyCalibrationPage('spread', reading.reader))
  const of = {roundId: round.id, all: screens}
  const counts = await countAppraisalScores(db, ability, {...of, by: params.by})
  const shown =
    params.by === 'assessor' ? groupScoresByAssessor(counts, parseRatingBands(round)).slice(0, maxAssessorsShown) : []
  const directory = await loadRoundUnitDirectory(db, round)
  const read = {
    round,
    counts,
    forms: await countRoundAppraisals(db, ability, of),
    directory,
    names: await loadRoundAssessorNames(
      db,
      round,
      shown.map(({who}) => who),
    ),
    screening: await loadScreeningView(deps, round, directory, reading.reader, ctx.state.caller.actor.officialId),
  }
  show(ctx, deps, 'performance/calibration/spread', scoreDistributionPage(read, reading))
}
