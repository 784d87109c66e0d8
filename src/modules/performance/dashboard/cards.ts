import {can, type Module, type Translate} from '#core'
import {provinceUnit} from '#modules/compliance'
import {type Card, card, unrecordedCard} from '#services/briefing'
import {fiscalYearOf, formatNumber} from '#thai'
import {gauges} from '#web/charts'
import {agreementPath, agreementSubject} from '../agreement/agreement.ts'
import {formatScore, formatWeight} from '../decimal.ts'
import {indicatorPath} from '../indicator/result.ts'
import {highestScore} from '../indicator/score.ts'
import {notDueShown, reportPath} from '../report/report.ts'
import {sourceText} from './indicator-row.ts'
import {dashboardPath, type YearReader} from './reading.ts'
import {endangering, type ScoredAgreement, scoredAgreements} from './standing.ts'
import {readAgreements} from './year.store.ts'

const mostIndicators = 3
const maxAgencies = 4

export const overview: NonNullable<Module['overview']> = async ({db}, {ability, today, t}) => {
  const unitId = await provinceUnit(db)
  // to somebody who reads only his own office's agreement, the province's must not seem unrecorded
  if (unitId === null || !can(ability, 'read', agreementSubject, {unitId, level: 'province'})) return []
  const year = fiscalYearOf(today)
  const [first] = scoredAgreements(await readAgreements(db, ability, {year, levels: ['province']}), today)
  if (first) return [agreementCard(first, `${dashboardPath}?of=${first.agreement.id}`, t)]
  const heading = {id: 'agreement', title: t('overview.agreement.title'), href: dashboardPath}
  return [unrecordedCard(heading, t('overview.agreement.none', {year}), t)]
}

/** The score, and the indicators that cost it the most. */
function agreementCard(scored: ScoredAgreement, href: string, t: Translate): Card {
  const {agreement, measured, score, outdated} = scored
  const highest = highestScore(agreement.scale)
  const rows = endangering(measured)
    .slice(0, mostIndicators)
    .map(({indicator, results, standing}) => {
      const last = standing === 'awaited' || standing === 'no-data' ? undefined : results.at(-1)
      return {
        label: indicator.name,
        href: indicatorPath(indicator.id),
        value: last ? formatScore(last.score) : t(`dashboard.standing.${standing}`),
        width: last ? Math.round((last.score * 100) / highest) : null,
      }
    })
  const ofFull = score === null ? t('dashboard.notScored') : t('dashboard.ofFull', {full: highest / 100_000})
  return card({
    id: 'agreement',
    title: t('overview.agreement.title'),
    href,
    figure: score === null ? '–' : formatScore(score),
    unit: [ofFull, sourceText(scored, t)].filter(Boolean).join(' · '),
    late: outdated && {label: t('agreement.outdated.badge'), href: reportPath(agreement.id, outdated.period)},
    chart: rows.length > 0 ? gauges(t('dashboard.endangering'), rows) : null,
  })
}

/** The selected agreement and, if there are any, the agencies with the lowest scores. */
export function dashboardCards(
  chosen: ScoredAgreement,
  scored: readonly ScoredAgreement[],
  {t, nameOf}: YearReader,
): Card[] {
  const weight = t('dashboard.reportedWeight', {weight: formatWeight(chosen.reported)})
  const own = {...agreementCard(chosen, '#indicators', t), note: {label: weight, href: null}}
  const agencies = scored.filter((each) => each.agreement.level !== 'province' && each !== chosen)
  if (agencies.length === 0) return [own]
  const periods = new Set(agencies.flatMap(({period}) => period ?? []))
  // the period is named once if all have the same, and otherwise beside each name
  const [shared = null] = periods.size === 1 ? periods : []
  const rows = agencies
    .map(({agreement, score, period, outdated, notDue}) => ({
      label: [
        nameOf(agreement),
        period && !shared && t('dashboard.period', {period}),
        notDueShown(notDue, t),
        outdated && t('agreement.outdated.badge'),
      ]
        .filter(Boolean)
        .join(' · '),
      href: agreementPath(agreement.id),
      value: score === null ? t('dashboard.notScored') : formatScore(score),
      width: score === null ? null : Math.round((score * 100) / highestScore(agreement.scale)),
    }))
    .sort((one, other) => (one.width ?? 0) - (other.width ?? 0))
  const title = t('dashboard.agencies')
  const unit = [t('overview.agreement.agencies'), shared && t('dashboard.period', {period: shared})]
    .filter(Boolean)
    .join(' · ')
  const chart = gauges(title, rows.slice(0, maxAgencies))
  return [own, card({id: 'agencies', title, href: '#agencies', figure: formatNumber(agencies.length), unit, chart})]
}
