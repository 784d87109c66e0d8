import type {Deps} from '#core'
import {idPattern, notFound, orNotFound} from '#lib'
import {exportRoutes} from '#services/exports'
import {listRoutes} from '#services/lists'
import {type Ctx, type Routes, show} from '#web'
import {exportResultsJob} from './abilities.ts'
import {paths} from './addresses.ts'
import {catalogueOf} from './catalogue.ts'
import {followUpModel} from './follow-up/follow-up.page.ts'
import {exceptedAmong, marksOf, resultIdBehind} from './follow-up/follow-up.store.ts'
import {readingOf} from './reading.ts'
import {resultPage} from './result.page.ts'
import {countOf, knownCounts} from './result-counts.store.ts'
import {resultsPage} from './result-list.page.ts'
import {countResults, listResults, pastResults, resultById, unitNames} from './result-list.store.ts'
import {mostCounted, pageSize, readFilter, readPlace, resultQueryOf} from './result-list.ts'
import {resultsSheet} from './result-sheet.ts'
import {visibleResults} from './visible-results.store.ts'

export function resultRoutes(router: Routes, deps: Deps): void {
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
  const known = visibleResults(deps.db, deps, ability)
  const filter = readFilter(ctx.query, catalogueOf(deps))
  const visible = filter.excepted ? exceptedAmong(known, today) : known
  const params = resultQueryOf(filter, catalogueOf(deps))
  const from = readPlace(ctx.query)
  const rows = await listResults(deps.db, visible, params, {from, limit: pageSize + 1})
  const counted =
    filter.text || filter.excepted
      ? rows.length > pageSize || from
        ? await countResults(deps.db, visible, params, mostCounted + 1)
        : rows.length
      : countOf(await knownCounts(deps.db, deps, ability), params)
  const named = filter.unit ? await unitNames(deps.db, [filter.unit]) : new Map<string, string>()
  const unitName = filter.unit ? (named.get(filter.unit) ?? null) : null
  const reading = readingOf(deps, ability, ctx.state.lang)
  const marks = await marksOf(deps.db, rows, today)
  return resultsPage(reading, {rows, marks, filter, counted, onFirst: from === null, unitName})
}

const mostPast = 50

async function showOne(ctx: Ctx, deps: Deps): Promise<void> {
  const {ability} = ctx.state.caller
  const id = String(ctx.params.id)
  if (!idPattern.test(id)) throw notFound()
  const visible = visibleResults(deps.db, deps, ability)
  const row = orNotFound(await resultById(deps.db, visible, (await resultIdBehind(deps.db, id)) ?? id))
  const past = await pastResults(deps.db, row, mostPast)
  show(ctx, deps, 'compliance/result/show', {
    ...resultPage(deps, readingOf(deps, ability, ctx.state.lang), row, past),
    ...(await followUpModel(deps, ctx.state.caller, row, ctx.state.lang)),
  })
}
