import type {Deps} from '#core'
import {notFound} from '#lib'
import {showDocument} from '#services/documents'
import {listRoutes} from '#services/lists'
import {fiscalYearOf} from '#thai'
import {type Ctx, queryOf, type Routes} from '#web'
import {waitingReports} from '../report/waiting.ts'
import {type DashboardRead, dashboardPage, lastYearCards} from './dashboard.page.ts'
import {dashboardDocument, dashboardSheet} from './dashboard.paper.ts'
import {provinceScores} from './province-scores.ts'
import {dashboardPath, yearReader} from './reading.ts'
import {scoredAgreements} from './standing.ts'
import {readAgreements, yearsOfAgreements} from './year.store.ts'

export function dashboardRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {
    path: dashboardPath,
    view: 'performance/dashboard/show',
    async page(ctx) {
      const {read, reader} = await readDashboard(ctx, deps)
      const {ability, today, year, t} = reader
      const isPresent = year === fiscalYearOf(today)
      return {
        ...dashboardPage(read, reader),
        lastYear: isPresent
          ? lastYearCards('last-year', await provinceScores(deps.db, ability, today, read.scored), t)
          : [],
        waiting: isPresent ? await waitingReports(deps.db, reader, 'read') : null,
      }
    },
    async sheet(ctx) {
      const {read, reader} = await readDashboard(ctx, deps)
      if (!read.chosen) throw notFound()
      return dashboardSheet(deps.db, read.scored, read.chosen.agreement.unitId, reader)
    },
  })
  router.get(`${dashboardPath}/print`, async (ctx) => {
    const {read, reader} = await readDashboard(ctx, deps)
    if (!read.chosen) throw notFound()
    const document = dashboardDocument(read, read.chosen, reader)
    await showDocument(ctx, deps, 'performance/dashboard/print', document)
  })
}

const ofOffices = ['province', 'agency', 'group'] as const

/**
 * Loads the scored office agreements of the requested year. The selected agreement is the one named in the URL, or else
 * the province's first.
 */
async function readDashboard(ctx: Ctx, deps: Deps) {
  const reader = await yearReader(ctx, deps)
  const {ability, today, year} = reader
  const found = await readAgreements(deps.db, ability, {year, levels: ofOffices})
  const scored = scoredAgreements(found, today).sort(
    (a, b) => ofOffices.indexOf(a.agreement.level as never) - ofOffices.indexOf(b.agreement.level as never),
  )
  const {of} = queryOf(ctx)
  const chosen = scored.find(({agreement}) => agreement.id === of) ?? scored[0] ?? null
  const read: DashboardRead = {scored, chosen, years: await yearsOfAgreements(deps.db, ability)}
  return {read, reader}
}
