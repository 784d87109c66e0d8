import type {Deps} from '#core'
import {listExportRoutes} from '#services/exports'
import {serveList} from '#services/lists'
import {addDays, fiscalYearOf} from '#thai'
import {type Ctx, getPageViewerContext, idParam, type Routes, show} from '#web'
import {buildOutcomeCountsCard, loadComplianceResultCards} from './cards.ts'
import {loadCheckState} from './check.store.ts'
import {buildResultFollowUpView} from './follow-up/follow-up.page.ts'
import {maxOverviewListRows, overviewDaysAhead, overviewPage} from './overview.page.ts'
import {findResultResolutionLink} from './resolving-form.ts'
import {resultList} from './result.list.ts'
import {resultPage} from './result.page.ts'
import {maxPastResults, requireVisibleResult} from './result.read.ts'
import {countVisibleResults} from './result-counts.store.ts'
import {listResultHistory, listUpcomingResults, loadUnitNamesById} from './result-list.store.ts'
import {buildResultViewContext} from './result-view.ts'
import {countResultsNeedingAction, listOpenBreaches, subtractRepeatedRounds} from './urgent-counts.store.ts'
import {buildVisibleCurrentResultsCondition} from './visible-results.store.ts'

export function resultRoutes(router: Routes, deps: Deps): void {
  router.get('/compliance', (ctx) => showOverview(ctx, deps))
  serveList(router, deps, resultList)
  listExportRoutes(router, deps, resultList)
  router.get('/compliance/results/:id', (ctx) => showResult(ctx, deps))
}

async function showResult(ctx: Ctx, deps: Deps): Promise<void> {
  const {ability} = ctx.state.caller
  const row = await requireVisibleResult(deps, ability, idParam(ctx))
  const reading = buildResultViewContext(deps, ability, ctx.state.lang)
  const resolution = await findResultResolutionLink(deps, ctx.state.caller, reading, row)
  if (ctx.query.open === 'form' && resolution.mend) {
    ctx.status = 303
    return ctx.redirect(resolution.mend.href)
  }
  const past = await listResultHistory(deps.db, row, maxPastResults)
  show(ctx, deps, 'compliance/result/show', {
    ...resultPage(deps, reading, row, past),
    ...resolution,
    ...(await buildResultFollowUpView(deps, ctx.state.caller, row, ctx.state.lang)),
  })
}

async function showOverview(ctx: Ctx, deps: Deps): Promise<void> {
  const {db} = deps
  const {ability} = ctx.state.caller
  const visible = await buildVisibleCurrentResultsCondition(db, deps, ability)
  const counts = await countVisibleResults(db, deps, ability)
  const all = await subtractRepeatedRounds(db, deps, ability, {counts, filter: []})
  const today = deps.clock.today()
  const until = addDays(today, overviewDaysAhead + 1)
  const limit = maxOverviewListRows * 3
  const model = overviewPage(buildResultViewContext(deps, ability, ctx.state.lang), {
    state: await loadCheckState(db),
    all,
    open: await countResultsNeedingAction(db, deps, ability, counts),
    units: await loadUnitNamesById(db, [...new Set(counts.flatMap(({unitId}) => unitId ?? []))]),
    breaches: await listOpenBreaches(db, deps, ability, {counts, missed: 'no', limit}),
    coming: await listUpcomingResults(db, visible, until, limit),
    year: fiscalYearOf(today),
  })
  const reader = getPageViewerContext(ctx, deps)
  const outcomes = model.totals.flatMap(({columns}) => columns)
  const cards = model.empty
    ? []
    : [...(await loadComplianceResultCards(deps, reader)), buildOutcomeCountsCard(outcomes, all.filter, reader.t)]
  show(ctx, deps, 'compliance/overview/show', {...model, cards})
}
