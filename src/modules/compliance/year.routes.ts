import {cached, type Deps, type SqlCondition} from '#core'
import {notFound} from '#lib'
import {type Day, fiscalYearStart} from '#thai'
import {type Ctx, type Routes, readerOf, show} from '#web'
import {breachSpans} from './cards.store.ts'
import {checkState} from './check.store.ts'
import {checkedDays} from './day-result.store.ts'
import {type Reading, readingOf} from './reading.ts'
import {resultCounts} from './result-counts.store.ts'
import {ruleTables, statementOfYear} from './statement/edition.page.ts'
import {readOwnCounts} from './statement/figures.ts'
import {reportByRule, summarise} from './statement/rule-report.ts'
import {columns, type Figures, linesByRules, totalsOf} from './statement/statement.ts'
import {visibleResults} from './visible-results.store.ts'
import {changesShown, type YearRead, yearPage} from './year.page.ts'
import {begun, breachesOn, countsOn, mended} from './year.store.ts'
import {readYear, type Year, yearFrom} from './year.ts'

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
  const requested = readYear(String(ctx.params.year), today)
  if (requested === null) throw notFound()
  const {firstOn, asOf} = await checkState(deps.db)
  const reach = {firstOn, days: await checkedDays(deps.db), today}
  const known = yearFrom(requested, reach)
  const year = known.source === 'standing' ? {...known, asOf: asOf ?? today} : known
  const read = await readOf(deps.db, visibleResults(deps.db, deps, ability), year.year, year.asOf, year.source)
  const reading = readingOf(deps, ability, ctx.state.lang, known.asOf)
  const figures = year.source === 'none' ? null : await readOwnCounts(deps, ability, known)
  show(ctx, deps, 'compliance/year/show', {
    ...yearPage(reading, year, reach, read),
    officeStatement: figures && (await statementOfYear(deps, readerOf(ctx, deps), year.year)),
    ofYear: figures && ownFiguresModel(figures, reading),
  })
}

/**
 * Builds the view model of the user's figures for the year. The page shows `summary` and `ruleTables`, and the sums by
 * authority remain for API clients.
 */
function ownFiguresModel(figures: Figures, {lang, t}: Reading) {
  const {total, olderOpen, olderPast} = totalsOf(figures, t)
  const byAuthority = linesByRules(figures, ({authority}) => t(`compliance.authority.${authority}`))
  return {
    summary: summarise(figures, lang),
    ruleTables: ruleTables(reportByRule(figures, {}, lang), t),
    columns: columns.map((name) => t(`statement.column.${name}`)),
    lines: [...byAuthority, total].map((line) => ({
      name: line.name,
      cells: columns.map((name) => ({label: t(`statement.column.${name}`), count: line[name]})),
    })),
    older: t('statement.older', {open: olderOpen.checked, past: olderPast.checked}),
  }
}

const nothing: YearRead = {
  counts: [],
  breaches: [],
  spans: [],
  begun: {counts: [], rows: []},
  mended: {counts: [], rows: []},
}

const readOf = cached(
  async (db, visible: SqlCondition, year: number, asOf: Day, source: Year['source']): Promise<YearRead> => {
    if (source === 'none') return nothing
    if (source === 'checked')
      return {
        ...nothing,
        counts: await countsOn(db, visible, asOf, source),
        breaches: await breachesOn(db, visible, asOf, source, changesShown),
      }
    const days: [string, string] = [fiscalYearStart(year), asOf]
    return {
      counts: source === 'kept' ? await countsOn(db, visible, asOf, source) : await resultCounts(db, visible),
      breaches: source === 'kept' ? await breachesOn(db, visible, asOf, source, changesShown) : [],
      spans: await breachSpans(db, visible, fiscalYearStart(year)),
      begun: await begun(db, visible, days, changesShown),
      mended: await mended(db, visible, days, changesShown),
    }
  },
)
