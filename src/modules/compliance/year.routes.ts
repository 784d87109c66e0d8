import {type Ability, cached, type Deps, type SqlCondition} from '#core'
import {notFound} from '#lib'
import {type Day, fiscalYearStart} from '#thai'
import {type Ctx, getPageViewerContext, type Routes, show} from '#web'
import {countBreachesByDateRange} from './cards.store.ts'
import {loadCheckState} from './check.store.ts'
import {countResultsFoundBy} from './current-counts.store.ts'
import {listAsOfCheckDates} from './day-result.store.ts'
import {buildResultViewContext, type ResultViewContext} from './result-view.ts'
import {buildStatementRuleTables, loadYearStatementSummary} from './statement/edition.page.ts'
import {loadVisibleStatementFigures} from './statement/figures.ts'
import {buildRuleReport, summariseStatementFigures} from './statement/rule-report.ts'
import type {StatementFigures} from './statement/statement.ts'
import {subtractRepeatedRounds} from './urgent-counts.store.ts'
import {buildRecordLookupCondition} from './visible-results.store.ts'
import {type ComplianceYearData, maxYearListRows, yearPage} from './year.page.ts'
import {countResultsOnDate, listBreachesOnDate, loadNewBreaches, loadResolvedBreaches} from './year.store.ts'
import {type ComplianceYear, parseStartedFiscalYear, resolveComplianceYear} from './year.ts'

/**
 * Registers the compliance page of a fiscal year. Every signed-in user may open it, and sees only their visible
 * results.
 */
export function yearRoutes(router: Routes, deps: Deps): void {
  router.get('/compliance/years/:year', (ctx) => showYear(ctx, deps))
}

async function showYear(ctx: Ctx, deps: Deps): Promise<void> {
  const {ability} = ctx.state.caller
  const today = deps.clock.today()
  const requested = parseStartedFiscalYear(String(ctx.params.year), today)
  if (requested === null) throw notFound()
  const {firstOn, asOf} = await loadCheckState(deps.db)
  const reach = {firstOn, days: await listAsOfCheckDates(deps.db), today}
  const known = resolveComplianceYear(requested, reach)
  const year = known.source === 'standing' ? {...known, asOf: asOf ?? today} : known
  const visible = buildRecordLookupCondition(deps.db, deps, ability)
  const hasHistory = year.source !== 'none' && year.source !== 'checked'
  const read = {
    ...(await loadYearBreaches(deps.db, visible, year.year, year.asOf, year.source)),
    ...(await countYearResults(deps, ability, year)),
    spans: hasHistory ? await countBreachesByDateRange(deps.db, deps, ability, fiscalYearStart(year.year)) : [],
  }
  const reading = buildResultViewContext(deps, ability, ctx.state.lang, known.asOf)
  const figures = year.source === 'none' ? null : await loadVisibleStatementFigures(deps, ability, known)
  show(ctx, deps, 'compliance/year/show', {
    ...yearPage(reading, year, reach, read),
    officeStatement: figures && (await loadYearStatementSummary(deps, getPageViewerContext(ctx, deps), year.year)),
    ofYear: figures && ownFiguresModel(figures, reading),
  })
}

/** Builds the view model of the year's compliance figures for the current user. */
const ownFiguresModel = (figures: StatementFigures, {lang, t}: ResultViewContext) => ({
  summary: summariseStatementFigures(figures, lang),
  ruleTables: buildStatementRuleTables(buildRuleReport(figures, {}, lang), t),
})

/** Counts the results that the user may see as they stood at the end of a year, or as they stand now. */
async function countYearResults(deps: Deps, ability: Ability, {asOf, source}: ComplianceYear) {
  const {db} = deps
  if (source === 'none') return {counts: [], filter: []}
  if (source !== 'standing') return {counts: await countResultsOnDate(db, deps, ability, asOf, source), filter: []}
  return subtractRepeatedRounds(db, deps, ability, {counts: await countResultsFoundBy(db, deps, ability), filter: []})
}

type YearBreaches = Omit<ComplianceYearData, 'counts' | 'filter' | 'spans'>

const noBreaches: YearBreaches = {
  breaches: [],
  begun: {counts: [], rows: []},
  mended: {counts: [], rows: []},
}

const loadYearBreaches = cached(
  async (
    db,
    visible: SqlCondition,
    year: number,
    asOf: Day,
    source: ComplianceYear['source'],
  ): Promise<YearBreaches> => {
    if (source === 'none') return noBreaches
    if (source === 'checked')
      return {
        ...noBreaches,
        breaches: await listBreachesOnDate(db, visible, asOf, source, maxYearListRows),
      }
    const days: [string, string] = [fiscalYearStart(year), asOf]
    return {
      breaches: source === 'kept' ? await listBreachesOnDate(db, visible, asOf, source, maxYearListRows) : [],
      begun: await loadNewBreaches(db, visible, days, maxYearListRows),
      mended: await loadResolvedBreaches(db, visible, days, maxYearListRows),
    }
  },
)
