import type {Deps} from '#core'
import {notFound} from '#lib'
import type {WrittenCell} from '#lib/sheets'
import {listRoutes, type Sheet} from '#services/lists'
import {type Ctx, queryOf, type Routes} from '#web'
import {coveragePath, type YearReader, yearReader} from '../dashboard/reading.ts'
import {yearsOfAgreements} from '../dashboard/year.store.ts'
import {wholeWeight} from '../decimal.ts'
import {type CoverageRead, chosenIn, coveragePage, flat} from './coverage.page.ts'
import {agreementsIn, cascadeIn} from './coverage.store.ts'
import {coverageOf} from './coverage.ts'

const percent = (weight: number) => weight / (wholeWeight / 100)

/**
 * A row for each indicator of the province with each one that carries it. Indicators that nobody carries have a row of
 * their own.
 */
function coverageSheet(read: CoverageRead, unitId: string, {t, year, nameOf}: YearReader): Sheet {
  const chosen = chosenIn(read)
  const covered = chosen ? coverageOf(chosen.id, read.indicators, read.agreements) : []
  async function* rows(): AsyncGenerator<WrittenCell[], undefined> {
    for (const {indicator, carriers} of covered) {
      const own = [indicator.number, indicator.name, percent(indicator.weight)]
      const all = flat(carriers, 1)
      if (all.length === 0) yield [...own, t('cascade.reach.nobody')]
      for (const {agreement, indicator: carried} of all)
        yield [...own, t(`cascade.level.${agreement.level}`), nameOf(agreement), carried.name, percent(carried.weight)]
    }
  }
  const title = `${t('cascade.title')} ${year}`
  return {
    name: title,
    sheet: String(year),
    headings: [
      t('dashboard.number'),
      t('cascade.indicator'),
      t('dashboard.weightTitle'),
      t('cascade.level.title'),
      t('cascade.carrier'),
      t('cascade.carrying'),
      t('dashboard.weightTitle'),
    ],
    widths: [6, 60, 12, 14, 40, 60, 12],
    rows: rows(),
    count: null,
    eventOf: (count) => ({
      type: 'performance.agreements.exported',
      subject: 'Unit',
      subjectId: unitId,
      unitId,
      after: {fiscalYear: year, rows: count},
    }),
  }
}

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
