import {can, type Deps} from '#core'
import {orNotFound} from '#lib'
import type {ExportCellValue} from '#lib/sheets'
import {type SpreadsheetExport, sendSpreadsheetExport} from '#services/lists'
import {type Ctx, pageHead, parseQueryParams, type Routes, show} from '#web'
import {choiceFilter, readFilters} from '#web/fields'
import {agreementPath} from '../agreement/agreement.ts'
import {listRecentAgreementYears} from '../dashboard/year.store.ts'
import {
  type AgreementYearContext,
  buildAgreementYearLinks,
  buildAgreementYearTabs,
  cascadeCoveragePath,
  loadAgreementYearContext,
} from '../dashboard/year-context.ts'
import {formatWeight, hundredPercentWeight} from '../decimal.ts'
import {frameworkName} from '../framework/framework.ts'
import {cascadeIndicatorPath} from './cascade.actions.ts'
import {
  type AgreementForCascadeCoverage,
  type CoverageIndicator,
  listCascadeIndicators,
  listVisibleAgreementsOfYear,
} from './coverage.store.ts'
import {type CascadeNode, calculateCascadeCoverage, type IndicatorCoverage, sumUnassignedWeight} from './coverage.ts'

type CoveragePageData = {
  agreements: readonly AgreementForCascadeCoverage[]
  indicators: readonly CoverageIndicator[]
  years: readonly number[]
  /** The ID of the requested agreement. If it matches none, the province's first agreement is shown. */
  of: string
}

type CoverageEntry = IndicatorCoverage<CoverageIndicator, AgreementForCascadeCoverage>

/** The maximum number of cascaded indicators shown under one provincial indicator. The workbook lists them all. */
const maxCascadedShown = 60

const findSelectedAgreement = ({agreements, of}: CoveragePageData): AgreementForCascadeCoverage | null =>
  agreements.find(({id}) => id === of) ?? agreements.find(({level}) => level === 'province') ?? null

function coveragePage(read: CoveragePageData, reader: AgreementYearContext) {
  const {ability, year, t, nameOf, lang} = reader
  const {agreements, indicators, years} = read
  const chosen = findSelectedAgreement(read)
  const covered = chosen ? calculateCascadeCoverage(chosen.id, indicators, agreements) : []
  const uncarried = covered.filter(({reach}) => reach === null)
  // Check whether the user has any lower-level draft to which an indicator can still be cascaded.
  const canCascade = agreements.some(
    (each) => each.state === 'draft' && each.level !== 'province' && can(ability, 'draft', 'Agreement', each),
  )
  const provinces = agreements.filter(({level}) => level === 'province')
  return {
    ...pageHead(t('cascade.title')),
    ...buildAgreementYearTabs('coverage', reader),
    years: buildAgreementYearLinks(cascadeCoveragePath, year, years),
    lead: t(chosen ? 'cascade.lead' : 'dashboard.none', {year, count: covered.length}),
    others:
      provinces.length < 2
        ? []
        : provinces.map(({id, framework}) => ({
            label: frameworkName(framework, lang),
            href: `${cascadeCoveragePath}?year=${year}&of=${id}`,
            current: id === chosen?.id,
          })),
    of: chosen && {
      name: nameOf(chosen),
      framework: frameworkName(chosen.framework, lang),
      href: agreementPath(chosen.id),
    },
    uncarried:
      uncarried.length === 0
        ? null
        : {
            tone: 'attention',
            title: t('cascade.uncarried', {
              count: uncarried.length,
              weight: formatWeight(sumUnassignedWeight(covered)),
            }),
            text: null,
            items: uncarried.map(({indicator}) => ({text: `${indicator.number}. ${indicator.name}`, href: null})),
          },
    items: covered.map((each) => coveredRow(each, canCascade, reader)),
    next: null,
    total: covered.length,
    export: chosen ? {href: `${cascadeCoveragePath}/export.xlsx?year=${year}&of=${chosen.id}`, count: null} : null,
    empty: {why: t('dashboard.none', {year}), todo: t('dashboard.noneTodo'), action: null},
  }
}

function coveredRow(
  {indicator, carriers, counts, reach}: CoverageEntry,
  canCascade: boolean,
  reader: AgreementYearContext,
) {
  const {t} = reader
  const below = flattenCascade(carriers, 1)
  return {
    id: indicator.id,
    place: indicator.number,
    name: indicator.name,
    weight: formatWeight(indicator.weight),
    counts,
    badge:
      reach === null
        ? {tone: 'attention', label: t('cascade.reach.nobody')}
        : {tone: 'good', label: t(`cascade.reach.${reach}`)},
    carriers: below.slice(0, maxCascadedShown).map((each) => buildCascadedRow(each, indicator.name, reader)),
    handOn: canCascade ? cascadeIndicatorPath(indicator.id) : null,
    more: below.length > maxCascadedShown ? t('cascade.more', {count: below.length - maxCascadedShown}) : null,
  }
}

type FlatCascadeNode = CascadeNode<CoverageIndicator, AgreementForCascadeCoverage> & {depth: number}

/** Flattens a tree of cascaded indicators depth first, adding each indicator's depth. */
const flattenCascade = (carriers: CoverageEntry['carriers'], depth: number): FlatCascadeNode[] =>
  carriers.flatMap((each) => [{...each, depth}, ...flattenCascade(each.carriers, depth + 1)])

/**
 * Builds the row of a cascaded indicator. Its name is omitted if it equals `above`, the name of the provincial
 * indicator.
 */
const buildCascadedRow = (
  {agreement, indicator, depth}: FlatCascadeNode,
  above: string,
  {t, nameOf}: AgreementYearContext,
) => ({
  id: indicator.id,
  href: agreementPath(agreement.id),
  by: nameOf(agreement),
  level: t(`cascade.level.${agreement.level}`),
  name: indicator.name === above ? null : indicator.name,
  weight: formatWeight(indicator.weight),
  depth: Math.min(depth, 3),
})

const percent = (weight: number) => weight / (hundredPercentWeight / 100)

/**
 * Builds the coverage workbook, with one row per pair of provincial and cascaded indicator. An unassigned provincial
 * indicator gets a single row.
 */
function coverageSheet(
  read: CoveragePageData,
  unitId: string,
  {t, year, nameOf}: AgreementYearContext,
): SpreadsheetExport {
  const chosen = findSelectedAgreement(read)
  const covered = chosen ? calculateCascadeCoverage(chosen.id, read.indicators, read.agreements) : []
  async function* rows(): AsyncGenerator<ExportCellValue[], undefined> {
    for (const {indicator, carriers} of covered) {
      const own = [indicator.number, indicator.name, percent(indicator.weight)]
      const all = flattenCascade(carriers, 1)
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

/**
 * Registers the page that shows which lower-level agreements have taken on each of the province's performance
 * indicators.
 */
export function cascadeCoverageRoutes(router: Routes, deps: Deps): void {
  router.get(cascadeCoveragePath, async (ctx) => {
    const {read, reader} = await readCoverage(ctx, deps)
    show(ctx, deps, 'performance/cascade/coverage', coveragePage(read, reader))
  })
  router.get(`${cascadeCoveragePath}/export.xlsx`, async (ctx) => {
    const {read, reader} = await readCoverage(ctx, deps)
    const chosen = orNotFound(findSelectedAgreement(read))
    await sendSpreadsheetExport(ctx, deps, coverageSheet(read, chosen.unitId, reader))
  })
}

async function readCoverage(ctx: Ctx, deps: Deps) {
  const reader = await loadAgreementYearContext(ctx, deps)
  const {ability, year} = reader
  const agreements = await listVisibleAgreementsOfYear(deps.db, ability, year)
  const read: CoveragePageData = {
    agreements,
    indicators: await listCascadeIndicators(deps.db, ability, year),
    years: await listRecentAgreementYears(deps.db, ability),
    of: readFilters(parseQueryParams(ctx), {of: choiceFilter(agreements.map(({id}) => id))}).of ?? '',
  }
  return {read, reader}
}
