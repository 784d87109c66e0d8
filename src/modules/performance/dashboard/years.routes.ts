import type {Deps} from '#core'
import {orNotFound} from '#lib'
import {type Ctx, idParam, pageHead, type Routes, show} from '#web'
import {buildGaugeChart} from '#web/charts'
import {agreementPath, agreementsPath} from '../agreement/agreement.ts'
import {formatShortAgreementTitle} from '../agreement/agreement-crumbs.ts'
import {formatDecimal, formatScore, formatWeight} from '../decimal.ts'
import {frameworkName} from '../framework/framework.ts'
import {highestScore} from '../indicator/score.ts'
import {formatIndicatorValue, listScoreCaveats} from './indicator-row.ts'
import {type IndicatorWithResultsAndStatus, type ScoredAgreement, scoreAgreements} from './scoring.ts'
import {findAgreementSeriesKey, loadAgreementScoringData} from './year.store.ts'
import {type AgreementYearContext, loadAgreementYearContext} from './year-context.ts'

/**
 * The score as a share of the highest possible, in hundredths of a percent, because scales can differ between years.
 */
const shareOfFull = ({score, agreement}: ScoredAgreement): number | null =>
  score === null ? null : Math.round((score * 10_000) / highestScore(agreement.scale))

/**
 * Normalises an indicator's name for comparison by removing spaces and punctuation, because names are retyped each
 * year.
 */
const normaliseName = (name: string): string => name.replace(/[^\p{L}\p{M}\p{N}]/gu, '').toLowerCase()

type ComparedIndicator = {name: string; cells: (IndicatorWithResultsAndStatus | null)[]}

/**
 * Matches indicators across years by name, listing those of the latest year first. `years` is in chronological order.
 * Each row has one cell per year, which is null if that year lacks the indicator.
 */
function comparedIndicators(years: readonly ScoredAgreement[]): ComparedIndicator[] {
  const found = new Map<string, ComparedIndicator>()
  for (const [at, {measured}] of [...years.entries()].reverse())
    for (const each of measured) {
      const key = normaliseName(each.indicator.name)
      const row = found.get(key) ?? {name: each.indicator.name, cells: years.map(() => null)}
      row.cells[at] ??= each
      found.set(key, row)
    }
  return [...found.values()]
}

/**
 * Builds the page that compares the agreement `of` with the same party's earlier agreements, indicator by indicator.
 * `years` is in chronological order and includes `of`.
 */
function yearsPage(of: ScoredAgreement, years: readonly ScoredAgreement[], reader: AgreementYearContext) {
  const {t, lang, nameOf} = reader
  const title = t('dashboard.comparison.title')
  const name = nameOf(of.agreement)
  const totals = years.map((each) => {
    const share = shareOfFull(each)
    return {
      year: each.agreement.fiscalYear,
      href: agreementPath(each.agreement.id),
      score: each.score === null ? null : formatScore(each.score),
      period: each.scorePeriod === null ? null : t('dashboard.period', {period: each.scorePeriod}),
      share: share === null ? 0 : share / 100,
      shareSaid: share === null ? t('dashboard.notScored') : `${formatDecimal(share, 2)}%`,
    }
  })
  return {
    ...pageHead(
      title,
      {label: t('agreement.many'), href: agreementsPath},
      {label: formatShortAgreementTitle({...of.agreement, unitName: name}, t), href: agreementPath(of.agreement.id)},
    ),
    lead: t('dashboard.comparison.lead', {name, framework: frameworkName(of.agreement.framework, lang)}),
    years: totals,
    cautions: years.flatMap((each) =>
      listScoreCaveats(each, t).map((text) => `${t('date.fy', {year: each.agreement.fiscalYear})}: ${text}`),
    ),
    chart: buildGaugeChart(
      t('dashboard.comparison.share'),
      totals.map(({year, href, score, period, share, shareSaid}) => ({
        label: [t('date.shortFy', {year}), period].filter(Boolean).join(' · '),
        href,
        value: score ? `${shareSaid} (${score})` : shareSaid,
        width: share,
      })),
    ),
    items: comparedIndicators(years).map(({name: indicator, cells}) => ({
      name: indicator,
      cells: cells.map((cell, at) => {
        const last = cell?.results.at(-1)
        return {
          year: years[at]?.agreement.fiscalYear ?? 0,
          weight: cell ? t('cascade.ownWeight', {weight: formatWeight(cell.indicator.weight)}) : null,
          value: cell && last ? formatIndicatorValue(last.value, cell.indicator, t) : null,
          period: last ? t('dashboard.period', {period: last.period}) : null,
          score: last ? t('dashboard.comparison.score', {score: formatScore(last.score)}) : null,
        }
      }),
    })),
    next: null,
    total: years.length,
    alone: years.length < 2 ? t('dashboard.comparison.alone') : null,
  }
}

/** The maximum number of years that fit side by side on the page. */
const maxYears = 5

/** The page that compares an agreement with those of earlier years. */
export function agreementComparisonRoutes(router: Routes, deps: Deps): void {
  router.get(`${agreementPath(':id')}/years`, (ctx) => showYears(ctx, deps))
}

async function showYears(ctx: Ctx, deps: Deps): Promise<void> {
  const reader = await loadAgreementYearContext(ctx, deps)
  const {ability, today} = reader
  const id = idParam(ctx)
  const like = orNotFound(await findAgreementSeriesKey(deps.db, ability, id))
  const all = scoreAgreements(await loadAgreementScoringData(deps.db, ability, {like}), today)
  const place = all.findIndex(({agreement}) => agreement.id === id)
  const of = orNotFound(all[place])
  const years = all.slice(Math.max(0, place + 1 - maxYears), place + 1)
  show(ctx, deps, 'performance/dashboard/years', yearsPage(of, years, reader))
}
