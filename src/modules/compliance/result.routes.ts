import {cached, type Deps, type SqlCondition} from '#core'
import {orNotFound} from '#lib'
import {exportRoutes} from '#services/exports'
import {arrangeList, listRoutes} from '#services/lists'
import {addDays, type Day, fiscalYearOf} from '#thai'
import {type Ctx, idParam, type Routes, readerOf, show} from '#web'
import {exportResultsJob} from './abilities.ts'
import {paths} from './addresses.ts'
import {outcomesCard, resultCards} from './cards.ts'
import {catalogueOf} from './catalogue.ts'
import {checkState} from './check.store.ts'
import {followUpModel} from './follow-up/follow-up.page.ts'
import {exceptedAmong, marksOf, resultIdBehind} from './follow-up/follow-up.store.ts'
import {daysAhead, overviewPage, shortList} from './overview.page.ts'
import {byRecord, readingOf} from './reading.ts'
import {findResolution} from './resolving-form.ts'
import {resultPage} from './result.page.ts'
import {countOf, knownCounts, openCounts} from './result-counts.store.ts'
import {resultsPage} from './result-list.page.ts'
import {resultsSource} from './result-list.source.ts'
import {
  comingResults,
  countResults,
  listResults,
  pastResults,
  resultById,
  subjectOfResult,
  unitNames,
} from './result-list.store.ts'
import {mostCounted, pageSize, readFilter, readPlace, resultQueryOf} from './result-list.ts'
import {resultsSheet} from './result-sheet.ts'
import {visibleCurrentResults, visibleResults} from './visible-results.store.ts'

export function resultRoutes(router: Routes, deps: Deps): void {
  router.get('/compliance', (ctx) => showOverview(ctx, deps))
  listRoutes(router, deps, {
    path: '/compliance/results',
    view: 'compliance/result/index',
    page: (ctx) => loadList(ctx, deps),
  })
  exportRoutes(router, deps, {
    list: paths.results,
    title: 'compliance.title',
    forms: ['xlsx'],
    job: exportResultsJob,
    sheetOf: resultsSheet,
  })
  router.get('/compliance/results/:id', (ctx) => showOne(ctx, deps))
}

async function loadList(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  const today = deps.clock.today()
  const known = await visibleCurrentResults(deps.db, deps, ability)
  const filter = readFilter(ctx.query, catalogueOf(deps))
  const visible = filter.excepted ? exceptedAmong(known, today) : known
  const params = resultQueryOf(filter, catalogueOf(deps))
  const from = readPlace(ctx.query)
  const reading = readingOf(deps, ability, ctx.state.lang)
  const list = await arrangeList(ctx, resultsSource(deps.db, reading, visible, params), {pageSize})
  const rows = list.rows ?? (await listResults(deps.db, visible, params, {from, limit: pageSize + 1}))
  const counted =
    list.total ??
    (filter.text || filter.excepted || filter.progress
      ? rows.length > pageSize || from
        ? await countResults(deps.db, visible, params, mostCounted + 1)
        : rows.length
      : countOf(await knownCounts(deps.db, deps, ability), params))
  const named = filter.unit ? await unitNames(deps.db, [filter.unit]) : new Map<string, string>()
  const unitName = filter.unit ? (named.get(filter.unit) ?? null) : null
  const marks = await marksOf(deps.db, rows, today)
  const page = resultsPage(reading, {rows, marks, filter, counted, onFirst: from === null, unitName})
  if (!list.rows) return list.complete(page)
  // A custom-sorted list is not grouped by record, which would undo the order. Raising a finding uses only the filters,
  // so it is not offered while a column selection is active.
  const records = page.items.flatMap((item) => byRecord([item]))
  const hasSelection = list.parameters.some(([name]) => name.startsWith('is.'))
  return list.complete({...page, records, makeFinding: hasSelection ? null : page.makeFinding})
}

const mostPast = 50

async function showOne(ctx: Ctx, deps: Deps): Promise<void> {
  const {ability} = ctx.state.caller
  const id = (await resultIdBehind(deps.db, idParam(ctx))) ?? idParam(ctx)
  const {subject} = orNotFound(await subjectOfResult(deps.db, id))
  const row = orNotFound(await resultById(deps.db, visibleResults(deps.db, deps, ability, [subject]), id))
  const past = await pastResults(deps.db, row, mostPast)
  const reading = readingOf(deps, ability, ctx.state.lang)
  show(ctx, deps, 'compliance/result/show', {
    ...resultPage(deps, reading, row, past),
    ...(await findResolution(deps, ctx.state.caller, reading, row)),
    ...(await followUpModel(deps, ctx.state.caller, row, ctx.state.lang)),
  })
}

const shortLists = cached(async (db, visible: SqlCondition, until: Day) => ({
  breaches: await listResults(
    db,
    visible,
    {outcome: 'breached', missed: 'no', progress: 'open'},
    {from: null, limit: shortList * 3},
  ),
  coming: await comingResults(db, visible, until, shortList * 3),
}))

async function showOverview(ctx: Ctx, deps: Deps): Promise<void> {
  const {db} = deps
  const {ability} = ctx.state.caller
  const visible = await visibleCurrentResults(db, deps, ability)
  const counts = await knownCounts(db, deps, ability)
  const today = deps.clock.today()
  const until = addDays(today, daysAhead + 1)
  const model = overviewPage(readingOf(deps, ability, ctx.state.lang), {
    state: await checkState(db),
    counts,
    open: await openCounts(db, deps, ability, counts),
    units: await unitNames(db, [...new Set(counts.flatMap(({unitId}) => unitId ?? []))]),
    ...(await shortLists(db, visible, until)),
    year: fiscalYearOf(today),
  })
  const reader = readerOf(ctx, deps)
  const outcomes = model.totals.flatMap(({columns}) => columns)
  const cards = model.empty ? [] : [...(await resultCards(deps, reader)), outcomesCard(outcomes, reader.t)]
  show(ctx, deps, 'compliance/overview/show', {...model, cards})
}
