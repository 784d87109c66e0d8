import {can, type Module, type Translate} from '#core'
import {findRootUnitId} from '#modules/compliance'
import {buildNoDataCard, buildOverviewCard, type OverviewCard} from '#services/briefing'
import {fiscalYearOf, formatNumber} from '#thai'
import {pageHead} from '#web'
import {buildGaugeChart} from '#web/charts'
import {agreementPath, agreementSubject, agreementsPath} from '../agreement/agreement.ts'
import {calculateCascadeCoverage, sumUnassignedWeight} from '../cascade/coverage.ts'
import {formatScore, formatWeight} from '../decimal.ts'
import {frameworkName} from '../framework/framework.ts'
import {indicatorPath} from '../indicator/result.ts'
import {highestScore} from '../indicator/score.ts'
import {buildOutdatedReportNotice} from '../report/outdated.ts'
import {agreementReportPath, formatIndicatorWeightNotDue} from '../report/report.ts'
import {buildDashboardIndicatorRow, describeScoreSource, formatIndicatorStatus} from './indicator-row.ts'
import {loadProvinceAgreementScores} from './province-scores.ts'
import {isScoredAgreementSigned, rankAtRiskIndicators, type ScoredAgreement} from './scoring.ts'
import {
  type AgreementYearContext,
  buildAgreementYearLinks,
  buildAgreementYearTabs,
  cascadeCoveragePath,
  dashboardPath,
} from './year-context.ts'

const maxCardIndicators = 3
const maxAgencies = 4

export const agreementOverviewCards: NonNullable<Module['overview']> = async ({db}, {ability, today, t}) => {
  const unitId = await findRootUnitId(db)
  // Show no card to a user who may not read the province's agreement, because the card would wrongly say that none is
  // recorded.
  if (unitId === null || !can(ability, 'read', agreementSubject, {unitId, level: 'province'})) return []
  const year = fiscalYearOf(today)
  const scores = await loadProvinceAgreementScores(db, ability, today)
  if (scores.lastYear.length > 0) return buildLastYearScoreCards('agreement', scores, t)
  const [first] = scores.present
  if (first) return [agreementCard(first, `${dashboardPath}?of=${first.agreement.id}`, t)]
  const heading = {id: 'agreement', title: t('overview.agreement.title'), href: dashboardPath}
  return [buildNoDataCard(heading, t('overview.agreement.none', {year}), t)]
}

/** Builds a card with last year's score, labelled with its year, and a note on why the current year has no score. */
export const buildLastYearScoreCards = (
  id: string,
  {present, lastYear}: Awaited<ReturnType<typeof loadProvinceAgreementScores>>,
  t: Translate,
): OverviewCard[] =>
  lastYear.slice(0, 1).map((scored) => {
    const {fiscalYear: year, id: of} = scored.agreement
    const why = present.length > 0 ? 'overview.agreement.unreported' : 'overview.agreement.none'
    return {
      ...agreementCard(scored, `${dashboardPath}?year=${year}&of=${of}`, t),
      id,
      title: `${t('overview.agreement.title')} · ${t('list.ofYear', {year})}`,
      note: {label: t(why, {year: year + 1}), href: agreementsPath},
    }
  })

/** Builds the card with an agreement's score and the indicators that lower it most. */
export function agreementCard(scored: ScoredAgreement, href: string, t: Translate): OverviewCard {
  const {agreement, measured, score, outdated} = scored
  const highest = highestScore(agreement.scale)
  const rows = rankAtRiskIndicators(measured)
    .slice(0, maxCardIndicators)
    .map(({indicator, results, standing}) => {
      const last = standing === 'awaited' || standing === 'no-data' ? undefined : results.at(-1)
      return {
        label: indicator.name,
        href: indicatorPath(indicator.id),
        value: last ? formatScore(last.score) : t(`dashboard.standing.${standing}`, {period: scored.ended ?? 0}),
        width: last ? Math.round((last.score * 100) / highest) : null,
      }
    })
  const ofFull = score === null ? t('dashboard.notScored') : t('dashboard.ofFull', {full: highest / 100_000})
  return buildOverviewCard({
    id: 'agreement',
    title: t('overview.agreement.title'),
    href,
    figure: score === null ? '–' : formatScore(score),
    unit: [ofFull, describeScoreSource(scored, t)].filter(Boolean).join(' · '),
    late: outdated && {label: t('agreement.outdated.badge'), href: agreementReportPath(agreement.id, outdated.period)},
    chart: rows.length > 0 ? buildGaugeChart(t('dashboard.endangering'), rows) : null,
  })
}

/**
 * Builds the dashboard's cards: the selected agreement and, if there are any agencies, those with the lowest scores.
 */
function dashboardCards(
  chosen: ScoredAgreement,
  scored: readonly ScoredAgreement[],
  {t, nameOf}: AgreementYearContext,
): OverviewCard[] {
  const weight = t('dashboard.reportedWeight', {weight: formatWeight(chosen.reported)})
  const own = {...agreementCard(chosen, '#indicators', t), note: {label: weight, href: null}}
  const agencies = scored.filter((each) => each.agreement.level !== 'province' && each !== chosen)
  if (agencies.length === 0) return [own]
  const periods = new Set(
    agencies.flatMap(({score, scorePeriod}) => (score === null ? (scorePeriod ?? []) : [scorePeriod])),
  )
  // Show the period once if all agencies share it, and otherwise beside each agency's name.
  const [shared = null] = periods.size === 1 ? periods : []
  const rows = agencies
    .map(({agreement, score, scorePeriod: period, outdated, notDue}) => ({
      label: [
        nameOf(agreement),
        period && !shared && t('dashboard.period', {period}),
        formatIndicatorWeightNotDue(notDue, t),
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
  const chart = buildGaugeChart(title, rows.slice(0, maxAgencies))
  return [
    own,
    buildOverviewCard({id: 'agencies', title, href: '#agencies', figure: formatNumber(agencies.length), unit, chart}),
  ]
}

export type AgreementDashboardData = {
  /** The agreements of the year, those of the province first. */
  scored: readonly ScoredAgreement[]
  /** The selected agreement; null if the year has none. */
  chosen: ScoredAgreement | null
  years: readonly number[]
}

const maxAtRiskIndicators = 5

/** How many indicators of a signed agreement still lack a result for the period that ended last. */
const countOverdueResults = (each: ScoredAgreement): number => (isScoredAgreementSigned(each) ? each.awaited : 0)

const isDue = (each: ScoredAgreement): boolean =>
  isScoredAgreementSigned(each) && each.ended !== null && each.measured.length > 0

export function dashboardPage({scored, chosen, years}: AgreementDashboardData, reader: AgreementYearContext) {
  const {year, t} = reader
  const shown = chosen ? buildAgreementSummary(chosen, scored, reader) : null
  return {
    ...pageHead(t('dashboard.title')),
    ...buildAgreementYearTabs('dashboard', reader),
    years: buildAgreementYearLinks(dashboardPath, year, years),
    lead: t(chosen ? 'dashboard.lead' : 'dashboard.none', {year}),
    others: buildOtherAgreementLinks(scored, chosen, reader),
    cards: chosen ? dashboardCards(chosen, scored, reader) : [],
    // Skip the first tile, the score, because it has its own card.
    otherTiles: shown?.tiles.slice(1) ?? [],
    shown,
    empty: {why: t('dashboard.none', {year}), todo: t('dashboard.noneTodo'), action: null},
    items: chosen ? chosen.measured.map((each) => buildDashboardIndicatorRow(each, chosen.agreement.scale, t)) : [],
    next: null,
    total: chosen?.measured.length ?? 0,
    print: chosen ? `${dashboardPath}/print?year=${year}&of=${chosen.agreement.id}` : null,
    export: chosen ? {href: `${dashboardPath}/export.xlsx?year=${year}`, count: null} : null,
  }
}

/** Links to other agreements at the same level. A province may have one with each body that assesses it. */
function buildOtherAgreementLinks(
  scored: readonly ScoredAgreement[],
  chosen: ScoredAgreement | null,
  {lang, year}: AgreementYearContext,
) {
  const same = scored.filter(({agreement}) => agreement.level === 'province' && chosen?.agreement.level === 'province')
  if (same.length < 2) return []
  return same.map(({agreement}) => ({
    label: frameworkName(agreement.framework, lang),
    href: `${dashboardPath}?year=${year}&of=${agreement.id}`,
    current: agreement.id === chosen?.agreement.id,
  }))
}

/**
 * Builds the summary of the selected agreement: its key figures, its weakest indicators, and the status of the
 * lower-level agreements.
 */
export function buildAgreementSummary(
  chosen: ScoredAgreement,
  scored: readonly ScoredAgreement[],
  reader: AgreementYearContext,
) {
  const {lang, t, nameOf} = reader
  const {agreement, measured} = chosen
  const endangered = rankAtRiskIndicators(measured).slice(0, maxAtRiskIndicators)
  const maxAtStake = Math.max(1, ...endangered.map(({atStake}) => atStake))
  return {
    name: nameOf(agreement),
    framework: frameworkName(agreement.framework, lang),
    href: agreementPath(agreement.id),
    comparison: `${agreementPath(agreement.id)}/years`,
    ended: endedText(chosen, t),
    source: describeScoreSource(chosen, t),
    outdated: chosen.outdated && buildOutdatedReportNotice(chosen.outdated, t),
    tiles: buildTiles(chosen, scored, reader),
    endangering: endangered.map((each) => ({
      ...buildDashboardIndicatorRow(each, agreement.scale, t),
      share: Math.round((each.atStake * 100) / maxAtStake),
      why: formatIndicatorStatus(each, 'why', t),
    })),
    agencies: scored
      .filter((each) => each.agreement.level !== 'province' && each !== chosen)
      .sort((a, b) => countOverdueResults(b) - countOverdueResults(a) || (a.score ?? 0) - (b.score ?? 0))
      .map((each) => agencyRow(each, reader)),
  }
}

const endedText = ({ended}: ScoredAgreement, t: Translate): string =>
  ended === null ? t('dashboard.noPeriodYet') : t('dashboard.endedPeriod', {period: ended})

const scoreOfFull = ({score, agreement}: ScoredAgreement, t: Translate): string =>
  score === null ? t('dashboard.notScored') : t('dashboard.ofFull', {full: highestScore(agreement.scale) / 100_000})

function buildTiles(chosen: ScoredAgreement, scored: readonly ScoredAgreement[], {year, t}: AgreementYearContext) {
  const {agreement, measured, score, reported} = chosen
  const others = scored.filter((each) => each !== chosen)
  const late = others.filter((each) => countOverdueResults(each) > 0)
  const behind = measured.filter(({weakness}) => weakness).length
  const withResult = measured.filter(({results}) => results.length > 0).length
  const isCurrent = withResult > 0 && withResult === measured.length && chosen.awaited === 0
  const all = scored.flatMap((each) => each.measured.map(({indicator}) => indicator))
  const covered = calculateCascadeCoverage(
    agreement.id,
    all,
    scored.map((each) => each.agreement),
  )
  const uncarried = covered.filter(({reach}) => reach === null).length
  // Builds a dashboard tile that counts problems. Zero is styled as good only if there was data to check (`isKnown`),
  // and as neutral otherwise.
  const count = (key: string, value: number, isKnown: boolean, note: string | null, href: string) => ({
    label: t(`dashboard.tile.${key}`),
    value: String(value),
    note,
    href,
    tone: value > 0 ? 'attention' : isKnown ? 'good' : 'neutral',
  })
  return [
    {
      label: t('dashboard.tile.score'),
      value: score === null ? '–' : formatScore(score),
      note: [
        scoreOfFull(chosen, t),
        describeScoreSource(chosen, t),
        t('dashboard.reportedWeight', {weight: formatWeight(reported)}),
      ]
        .filter(Boolean)
        .join(' · '),
      href: null,
      tone: 'neutral',
    },
    count('awaited', chosen.awaited, isDue(chosen), endedText(chosen, t), '#indicators'),
    count(
      'behind',
      behind,
      isCurrent,
      t('dashboard.ofReported', {count: withResult, of: measured.length}),
      '#indicators',
    ),
    count('agencies', late.length, others.length > 0 && others.every(isDue), null, '#agencies'),
    ...(agreement.level === 'province'
      ? [
          count(
            'uncarried',
            uncarried,
            covered.length > 0,
            t('dashboard.weight', {weight: formatWeight(sumUnassignedWeight(covered))}),
            `${cascadeCoveragePath}?year=${year}&of=${agreement.id}`,
          ),
        ]
      : []),
  ]
}

function agencyRow(each: ScoredAgreement, {t, nameOf}: AgreementYearContext) {
  const {agreement, measured, awaited, score, ended} = each
  const signed = isScoredAgreementSigned(each)
  const standing = !signed ? 'unsigned' : awaited > 0 ? 'awaited' : ended === null ? 'coming' : 'reported'
  const tone = {unsigned: 'neutral', awaited: 'attention', coming: 'neutral', reported: 'good'}[standing]
  return {
    id: agreement.id,
    href: agreementPath(agreement.id),
    name: nameOf(agreement),
    score: score === null ? null : formatScore(score),
    source: describeScoreSource(each, t),
    badge: {tone, label: t(`dashboard.agency.${standing}`, {period: ended ?? 0, count: awaited, of: measured.length})},
    late: standing === 'awaited',
  }
}
