import type {Deps} from '#core'
import {notFound} from '#lib'
import {showDocument} from '#services/documents'
import {sendSpreadsheetExport} from '#services/lists'
import {fiscalYearOf} from '#thai'
import {type Ctx, parseQueryParams, type Routes, show} from '#web'
import {choiceFilter, readFilters} from '#web/fields'
import {buildPendingReportsList} from '../report/waiting.ts'
import {type AgreementDashboardData, buildLastYearScoreCards, dashboardPage} from './dashboard.page.ts'
import {dashboardDocument, dashboardSheet} from './dashboard.paper.ts'
import {loadOfficeAgreementScores, loadProvinceAgreementScores} from './province-scores.ts'
import {listRecentAgreementYears} from './year.store.ts'
import {dashboardPath, loadAgreementYearContext} from './year-context.ts'

export function dashboardRoutes(router: Routes, deps: Deps): void {
  router.get(dashboardPath, async (ctx) => {
    const {read, reader} = await readDashboard(ctx, deps)
    const {ability, today, year, t} = reader
    const isPresent = year === fiscalYearOf(today)
    show(ctx, deps, 'performance/dashboard/show', {
      ...dashboardPage(read, reader),
      lastYear: isPresent
        ? buildLastYearScoreCards(
            'last-year',
            await loadProvinceAgreementScores(deps.db, ability, today, read.scored),
            t,
          )
        : [],
      waiting: isPresent ? await buildPendingReportsList(deps.db, reader, 'read') : null,
    })
  })
  router.get(`${dashboardPath}/export.xlsx`, async (ctx) => {
    const {read, reader} = await readDashboard(ctx, deps)
    if (!read.chosen) throw notFound()
    await sendSpreadsheetExport(
      ctx,
      deps,
      await dashboardSheet(deps.db, read.scored, read.chosen.agreement.unitId, reader),
    )
  })
  router.get(`${dashboardPath}/print`, async (ctx) => {
    const {read, reader} = await readDashboard(ctx, deps)
    if (!read.chosen) throw notFound()
    const document = dashboardDocument(read, read.chosen, reader)
    await showDocument(ctx, deps, 'performance/dashboard/print', document)
  })
}

/**
 * Loads the scored office agreements of the requested year. The selected agreement is the one named in the URL, or else
 * the province's first.
 */
async function readDashboard(ctx: Ctx, deps: Deps) {
  const reader = await loadAgreementYearContext(ctx, deps)
  const {ability, today, year} = reader
  const scored = await loadOfficeAgreementScores(deps.db, ability, year, today)
  const {of} = readFilters(parseQueryParams(ctx), {of: choiceFilter(scored.map(({agreement}) => agreement.id))})
  const chosen = scored.find(({agreement}) => agreement.id === of) ?? scored[0] ?? null
  const read: AgreementDashboardData = {scored, chosen, years: await listRecentAgreementYears(deps.db, ability)}
  return {read, reader}
}
