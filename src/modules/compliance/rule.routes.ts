import type {Deps} from '#core'
import {runCases} from '#core/rules/engine'
import {orNotFound} from '#lib'
import {listRoutes} from '#services/lists'
import {type Ctx, type Routes, readerOf, show} from '#web'
import {catalogueOf} from './catalogue.ts'
import {libraryPart, rulePart} from './change/review.ts'
import {officeParameters} from './office-parameter.store.ts'
import {readingOf} from './reading.ts'
import {knownCounts} from './result-counts.store.ts'
import {rulePage, rulesPage} from './rule.page.ts'

/** The law library, open to everybody who is signed in. Its counts cover what each reader may know of. */
export function ruleRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {
    path: '/compliance/rules',
    view: 'compliance/rule/index',
    page: (ctx) => loadRules(ctx, deps),
  })
  router.get('/compliance/rules/:authority/:rule', (ctx) => showRule(ctx, deps))
}

async function loadRules(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  const counts = await knownCounts(deps.db, deps, ability)
  return {...rulesPage(readingOf(deps, ability, ctx.state.lang), counts), ...libraryPart(deps, readerOf(ctx, deps))}
}

async function showRule(ctx: Ctx, deps: Deps): Promise<void> {
  const catalogue = catalogueOf(deps)
  const rule = orNotFound(catalogue.rules.get(`${ctx.params.authority}/${ctx.params.rule}`))
  const {ability} = ctx.state.caller
  const counts = await knownCounts(deps.db, deps, ability)
  const model = rulePage(readingOf(deps, ability, ctx.state.lang), {
    rule,
    counts: counts.filter(({ruleId}) => ruleId === rule.id),
    numbers: await officeParameters(deps.db, rule.id),
    cases: await runCases({...catalogue, rules: new Map([[rule.id, rule]])}),
    today: deps.clock.today(),
  })
  show(ctx, deps, 'compliance/rule/show', {...model, ...(await rulePart(ctx, deps, rule))})
}
