import type {Ability, Deps} from '#core'
import {exportRoutes} from '#services/exports'
import {applyListSortAndGrouping, listRoutes} from '#services/lists'
import {addDays, fiscalYearOf} from '#thai'
import {type Ctx, getPageViewerContext, idParam, type Routes, show} from '#web'
import {exportResultsJob} from './abilities.ts'
import {compliancePaths} from './addresses.ts'
import {buildOutcomeCountsCard, loadComplianceResultCards} from './cards.ts'
import {currentRuleCatalogue} from './catalogue.ts'
import {loadCheckState} from './check.store.ts'
import {buildResultFollowUpView} from './follow-up/follow-up.page.ts'
import {breachCoveredByExceptionCondition, loadFollowUpStatusLookup} from './follow-up/follow-up.store.ts'
import {maxOverviewListRows, overviewDaysAhead, overviewPage} from './overview.page.ts'
import {findResultResolutionLink} from './resolving-form.ts'
import {resultPage} from './result.page.ts'
import {maxPastResults, requireVisibleResult} from './result.read.ts'
import {actionableOutcomes} from './result.ts'
import {countVisibleResults, sumResultCounts} from './result-counts.store.ts'
import {resultsPage} from './result-list.page.ts'
import {buildResultListSource} from './result-list.source.ts'
import {
  countResults,
  listResultHistory,
  listResults,
  listUpcomingResults,
  loadUnitNamesById,
  type ResultListQuery,
} from './result-list.store.ts'
import {
  isCountLimited,
  maxCountedResults,
  parseResultCursor,
  parseResultFilter,
  resultsPageSize,
  toResultListQuery,
} from './result-list.ts'
import {resultsSheet} from './result-sheet.ts'
import {buildResultViewContext, groupBreachesByRecord} from './result-view.ts'
import {
  countResultsNeedingAction,
  countVisibleUrgentResults,
  listOpenBreaches,
  subtractRepeatedRounds,
} from './urgent-counts.store.ts'
import {buildVisibleCurrentResultsCondition} from './visible-results.store.ts'

export function resultRoutes(router: Routes, deps: Deps): void {
  router.get('/compliance', (ctx) => showOverview(ctx, deps))
  listRoutes(router, deps, {
    path: '/compliance/results',
    view: 'compliance/result/index',
    page: (ctx) => loadList(ctx, deps),
  })
  exportRoutes(router, deps, {
    list: compliancePaths.results,
    title: 'compliance.title',
    forms: ['xlsx'],
    job: exportResultsJob,
    sheetOf: resultsSheet,
  })
  router.get('/compliance/results/:id', (ctx) => showResult(ctx, deps))
}

/** Counts the results of a filter. Those of all years are read only if the list can show results that ask for no action. */
async function countForList(deps: Deps, ability: Ability, query: ResultListQuery): Promise<number> {
  const {db} = deps
  const progress = query.progress === 'late' ? undefined : query.progress
  const outcomes = query.outcome ? [query.outcome] : actionableOutcomes
  const isUrgent = query.outcome ? actionableOutcomes.includes(query.outcome) : progress !== undefined
  if (progress && !isUrgent) return 0
  const counts = isUrgent
    ? await countVisibleUrgentResults(db, deps, ability, {outcomes, progress})
    : await countVisibleResults(db, deps, ability)
  const all = {counts, filter: []}
  const listed = query.oncePerRecord ? await subtractRepeatedRounds(db, deps, ability, all, progress) : all
  return sumResultCounts(listed.counts, query)
}

async function loadList(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  const today = deps.clock.today()
  const known = await buildVisibleCurrentResultsCondition(deps.db, deps, ability)
  const filter = parseResultFilter(ctx.query, currentRuleCatalogue(deps))
  const visible = filter.excepted ? breachCoveredByExceptionCondition(known, today) : known
  const params = toResultListQuery(filter, deps)
  const from = parseResultCursor(ctx.query)
  const reading = buildResultViewContext(deps, ability, ctx.state.lang)
  const list = await applyListSortAndGrouping(ctx, buildResultListSource(deps.db, reading, visible, params), {
    pageSize: resultsPageSize,
  })
  const rows = list.rows ?? (await listResults(deps.db, visible, params, {from, limit: resultsPageSize + 1}))
  const countAllPages = () =>
    isCountLimited(filter)
      ? countResults(deps.db, visible, params, maxCountedResults + 1)
      : countForList(deps, ability, params)
  const counted = list.total ?? (rows.length > resultsPageSize || from ? await countAllPages() : rows.length)
  const named = filter.unit ? await loadUnitNamesById(deps.db, [filter.unit]) : new Map<string, string>()
  const unitName = filter.unit ? (named.get(filter.unit) ?? null) : null
  const marks = await loadFollowUpStatusLookup(deps.db, rows, today)
  const page = resultsPage(reading, {rows, marks, filter, counted, onFirst: from === null, unitName})
  if (!list.rows) return list.complete(page)
  // The user has sorted or narrowed the list. Do not group breaches by record, because that would change the chosen
  // order. If the list is narrowed to a column value, also hide the button that creates an audit finding. It ignores
  // that narrowing, so the finding would include rows that are not shown.
  const records = page.items.flatMap((item) => groupBreachesByRecord([item]))
  const hasSelection = list.parameters.some(([name]) => name.startsWith('is.'))
  return list.complete({...page, records, makeFinding: hasSelection ? null : page.makeFinding})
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
