import type {Deps} from '#core'
import {notFound} from '#lib'
import {listRoutes} from '#services/lists'
import {type Ctx, queryOf, type Routes} from '#web'
import {coveragePath, yearReader} from '../dashboard/reading.ts'
import {yearsOfAgreements} from '../dashboard/year.store.ts'
import {type CoverageRead, chosenIn, coveragePage} from './coverage.page.ts'
import {agreementsIn, cascadeIn} from './coverage.store.ts'
import {coverageSheet} from './coverage-sheet.ts'

/** The page that shows who carries each indicator of the province. */
export function coverageRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {
    path: coveragePath,
    view: 'performance/cascade/coverage',
    async page(ctx) {
      const {read, reader} = await readCoverage(ctx, deps)
      return coveragePage(read, reader)
    },
    async sheet(ctx) {
      const {read, reader} = await readCoverage(ctx, deps)
      const chosen = chosenIn(read)
      if (!chosen) throw notFound()
      return coverageSheet(read, chosen.unitId, reader)
    },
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
