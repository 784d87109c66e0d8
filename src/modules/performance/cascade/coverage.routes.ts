import type {Deps} from '#core'
import {notFound} from '#lib'
import {type Ctx, queryOf, type Routes, show} from '#web'
import {coveragePath, yearReader} from '../dashboard/reading.ts'
import {sendSheet} from '../dashboard/send-sheet.ts'
import {yearsOfAgreements} from '../dashboard/year.store.ts'
import {type CoverageRead, chosenIn, coveragePage} from './coverage.page.ts'
import {agreementsIn, cascadeIn} from './coverage.store.ts'
import {coverageSheet} from './coverage-sheet.ts'

/** The page that shows who carries each indicator of the province. */
export function coverageRoutes(router: Routes, deps: Deps): void {
  router.get(coveragePath, async (ctx) => {
    const {read, reader} = await readCoverage(ctx, deps)
    show(ctx, deps, 'performance/cascade/coverage', coveragePage(read, reader))
  })
  router.get(`${coveragePath}/export.xlsx`, async (ctx) => {
    const {read, reader} = await readCoverage(ctx, deps)
    const chosen = chosenIn(read)
    if (!chosen) throw notFound()
    await sendSheet(ctx, deps, coverageSheet(read, chosen.unitId, reader))
  })
}

async function readCoverage(ctx: Ctx, deps: Deps) {
  const reader = await yearReader(ctx, deps)
  const {ability, year} = reader
  const read: CoverageRead = {
    agreements: await agreementsIn(deps.db, ability, year),
    indicators: await cascadeIn(deps.db, ability, year),
    years: await yearsOfAgreements(deps.db, ability),
    of: queryOf(ctx).of ?? '',
  }
  return {read, reader}
}
