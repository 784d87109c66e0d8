import type {Deps} from '#core'
import {runRuleCases} from '#core/rules/engine'
import {orNotFound} from '#lib'
import {type Ctx, getPageViewerContext, type Routes, show} from '#web'
import {currentRuleCatalogue} from './catalogue.ts'
import {buildLibraryReviewSection, buildRuleChangesSection} from './change/review.ts'
import {countVisibleCurrentResults} from './current-counts.store.ts'
import {loadOfficeParameters} from './office-parameter.store.ts'
import {countVisibleResults} from './result-counts.store.ts'
import {buildResultViewContext} from './result-view.ts'
import {rulePage, rulesPage} from './rule.page.ts'
import {subtractRepeatedRounds} from './urgent-counts.store.ts'

/**
 * Registers the pages that list and explain the compliance rules. Every signed-in user may open them, and the result
 * counts cover only records that the user may see.
 */
export function ruleRoutes(router: Routes, deps: Deps): void {
  router.get('/compliance/rules', async (ctx) => show(ctx, deps, 'compliance/rule/index', await loadRules(ctx, deps)))
  router.get('/compliance/rules/:authority/:rule', (ctx) => showRule(ctx, deps))
}

async function loadRules(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  const counts = await countVisibleResults(deps.db, deps, ability)
  const results = await subtractRepeatedRounds(deps.db, deps, ability, {counts, filter: []})
  return {
    ...rulesPage(buildResultViewContext(deps, ability, ctx.state.lang), results),
    ...buildLibraryReviewSection(deps, getPageViewerContext(ctx, deps)),
  }
}

async function showRule(ctx: Ctx, deps: Deps): Promise<void> {
  const catalogue = currentRuleCatalogue(deps)
  const rule = orNotFound(catalogue.rules.get(`${ctx.params.authority}/${ctx.params.rule}`))
  const {ability} = ctx.state.caller
  const counts = await countVisibleCurrentResults(deps.db, deps, ability, {ruleId: rule.id})
  const model = rulePage(buildResultViewContext(deps, ability, ctx.state.lang), {
    rule,
    results: await subtractRepeatedRounds(deps.db, deps, ability, {counts, filter: []}),
    numbers: await loadOfficeParameters(deps.db, rule.id),
    cases: await runRuleCases({...catalogue, rules: new Map([[rule.id, rule]])}),
    today: deps.clock.today(),
  })
  show(ctx, deps, 'compliance/rule/show', {...model, ...(await buildRuleChangesSection(ctx, deps, rule))})
}
