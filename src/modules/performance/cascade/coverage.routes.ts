import type {Parts} from '#core'
import {notFound} from '#lib'
import {type Ctx, queryOf, type Routes, show} from '#web'
import {coverageAddress, yearReader} from '../dashboard/reading.ts'
import {sendSheet} from '../dashboard/send-sheet.ts'
import {yearsOfAgreements} from '../dashboard/year.store.ts'
import {type CoverageRead, chosenIn, coveragePage} from './coverage.page.ts'
import {agreementsIn, cascadeIn} from './coverage.store.ts'
import {coverageSheet} from './coverage-sheet.ts'

/** The page that shows who carries each indicator of the province. */
export function coverageRoutes(router: Routes, parts: Parts): void {
  router.get(coverageAddress, async (ctx) => {
    const {read, reader} = await readCoverage(ctx as Ctx, parts)
    show(ctx as Ctx, parts, 'performance/cascade/coverage', coveragePage(read, reader))
  })
  router.get(`${coverageAddress}/export.xlsx`, async (ctx) => {
    const {read, reader} = await readCoverage(ctx as Ctx, parts)
    const chosen = chosenIn(read)
    if (!chosen) throw notFound()
    await sendSheet(ctx as Ctx, parts, coverageSheet(read, chosen.unitId, reader))
  })
}

async function readCoverage(ctx: Ctx, parts: Parts) {
  const reader = await yearReader(ctx, parts)
  const {ability, year} = reader
  const read: CoverageRead = {
    agreements: await agreementsIn(parts.db, ability, year),
    indicators: await cascadeIn(parts.db, ability, year),
    years: await yearsOfAgreements(parts.db, ability),
    of: queryOf(ctx).of ?? '',
  }
  return {read, reader}
}
