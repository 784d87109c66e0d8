import type {Deps} from '#core'
import {addDays, fiscalYearOf} from '#thai'
import {type Ctx, type Routes, readerOf, show} from '#web'
import {outcomesCard, resultCards} from './cards.ts'
import {checkState} from './check.store.ts'
import {daysAhead, overviewPage, shortList} from './overview.page.ts'
import {readingOf} from './reading.ts'
import {knownCounts} from './result-counts.store.ts'
import {comingResults, listResults, unitNames} from './result-list.store.ts'
import {visibleResults} from './visible-results.store.ts'

export function overviewRoutes(router: Routes, deps: Deps): void {
  router.get('/compliance', (ctx) => showOverview(ctx, deps))
}

async function showOverview(ctx: Ctx, deps: Deps): Promise<void> {
  const {db} = deps
  const {ability} = ctx.state.caller
  const visible = visibleResults(db, deps, ability)
  const counts = await knownCounts(db, deps, ability)
  const today = deps.clock.today()
  const until = addDays(today, daysAhead + 1)
  const model = overviewPage(readingOf(deps, ability, ctx.state.lang), {
    state: await checkState(db),
    counts,
    units: await unitNames(db, [...new Set(counts.flatMap(({unitId}) => unitId ?? []))]),
    breaches: await listResults(db, visible, {outcome: 'breached', missed: 'no'}, {from: null, limit: shortList * 3}),
    coming: await comingResults(db, visible, until, shortList * 3),
    year: fiscalYearOf(today),
  })
  const reader = readerOf(ctx, deps)
  const outcomes = model.totals.flatMap(({columns}) => columns)
  const cards = model.empty ? [] : [...(await resultCards(deps, reader)), outcomesCard(outcomes, reader.t)]
  show(ctx, deps, 'compliance/overview/show', {...model, cards})
}
