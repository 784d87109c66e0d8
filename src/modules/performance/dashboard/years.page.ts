import {pageHead} from '#web'
import {gauges} from '#web/charts'
import {agreementPath, agreementsPath} from '../agreement/agreement.ts'
import {formatDecimal, formatScore, formatWeight} from '../decimal.ts'
import {frameworkName} from '../framework/framework.ts'
import {cautionsOf, valueText} from './indicator-row.ts'
import type {YearReader} from './reading.ts'
import type {ScoredAgreement} from './standing.ts'
import {comparedIndicators, shareOfFull} from './years.ts'

/** `years` are in order of time and include `of`. */
export function yearsPage(of: ScoredAgreement, years: readonly ScoredAgreement[], reader: YearReader) {
  const {t, lang, nameOf} = reader
  const title = t('dashboard.comparison.title')
  const name = nameOf(of.agreement)
  const totals = years.map((each) => {
    const share = shareOfFull(each)
    return {
      year: each.agreement.fiscalYear,
      href: agreementPath(each.agreement.id),
      score: each.score === null ? null : formatScore(each.score),
      period: each.period === null ? null : t('dashboard.period', {period: each.period}),
      share: share === null ? 0 : share / 100,
      shareSaid: share === null ? t('dashboard.notScored') : `${formatDecimal(share, 2)}%`,
    }
  })
  return {
    ...pageHead(
      title,
      {label: t('dashboard.tabs.label'), href: agreementsPath},
      {label: `${name} ${of.agreement.fiscalYear}`, href: agreementPath(of.agreement.id)},
    ),
    lead: t('dashboard.comparison.lead', {name, framework: frameworkName(of.agreement.framework, lang)}),
    years: totals,
    cautions: years.flatMap((each) => cautionsOf(each, t).map((text) => `${each.agreement.fiscalYear}: ${text}`)),
    chart: gauges(
      t('dashboard.comparison.share'),
      totals.map(({year, href, score, period, share, shareSaid}) => ({
        label: period ? `${year} · ${period}` : String(year),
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
          value: cell && last ? valueText(last.value, cell.indicator, t) : null,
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
