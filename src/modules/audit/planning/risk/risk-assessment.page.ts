import {can, type Translate} from '#core'
import {type Day, formatDay} from '#thai'
import {buildPager, confirmButton, fact, type PageViewerContext, withQuery} from '#web'
import type {Agency} from '../../agencies.ts'
import {auditTabs} from '../../audit-tabs.ts'
import type {RiskAssessmentTable} from '../../tables.ts'
import {classifyRiskScore, type PlanningBasis} from '../plan/planning-basis.ts'
import {riskBadge} from '../universe/auditable.page.ts'
import {auditableKinds, auditablePath, universePath, universeYearPath} from '../universe/auditable.ts'
import {type RankedAuditable, universePageSize} from '../universe/auditable-list.store.ts'
import {buildFiscalYearTabs} from '../universe/universe.page.ts'
import type {RiskHeatMapCell} from './risk-assessment.store.ts'
import {formatRiskScore, formatUnscoredAreasWarning, riskCarryForwardPath, riskPath} from './risk-assessment.ts'
import {filteredRiskGridPath} from './risk-grid.ts'

export type RiskPageData = {
  unitId: string
  year: number
  years: number[]
  basis: PlanningBasis
  assessment: RiskAssessmentTable | undefined
  heat: RiskHeatMapCell[]
  agencies: ReadonlyMap<string, Agency>
  rows: RankedAuditable[]
  /** The number of ranked areas on the earlier pages of the list. */
  before: number
}

/** The risks of a year: the progress of the assessment, the heat map and the ranking. */
export function riskPage(read: RiskPageData, reader: PageViewerContext) {
  const {ability, t} = reader
  const {unitId, year, basis, assessment, heat, rows, before} = read
  const title = t('audit.risk.title')
  const areaCount = heat.reduce((sum, {count}) => sum + count, 0)
  const assessed = heat.reduce((sum, each) => sum + each.assessed, 0)
  const shown = rows.slice(0, universePageSize)
  const last = shown.at(-1)
  const more = rows.length > universePageSize && last
  const next = more ? withQuery(riskPath, {year, after: `${last.risk}.${last.id}.${before + shown.length}`}) : null
  const frozen = Boolean(assessment?.frozenAt)
  const concluded = assessment?.correctingSince ? null : (assessment?.completedOn ?? null)
  const may = !frozen && can(ability, 'conclude', 'RiskAssessment', {unitId})
  return {
    title,
    lead: t('audit.risk.lead', {year, count: assessed, of: areaCount}),
    ...auditTabs('risk', ability, t),
    years: buildFiscalYearTabs(riskPath, year, read.years),
    progress: {
      id: 'assessed',
      label: t('audit.risk.progress', {count: assessed, of: areaCount}),
      percent: areaCount === 0 ? 0 : Math.floor((assessed * 100) / areaCount),
      note: null,
    },
    state: formatAssessmentStatus(assessment, t),
    stateTone: concluded && assessed === areaCount ? 'good' : 'attention',
    summary: assessment?.summary ?? null,
    basis: basisFacts(basis, t),
    basisHref: can(ability, 'settle', 'PlanningBasis', {unitId}) ? `${riskPath}/basis?year=${year}` : null,
    heat: heatMap(read, t),
    items: shown.map((row, at) => buildRankingRow(row, before + at + 1, read, t)),
    next,
    total: assessed,
    pager: buildPager(before > 0 ? withQuery(riskPath, {year}) : null, next),
    toScore: filteredRiskGridPath(year, {show: 'none'}),
    grid: areaCount > 0 ? filteredRiskGridPath(year) : null,
    scores: !frozen && !concluded && can(ability, 'draft', 'Auditable', {unitId}),
    carry: may && !concluded && assessed < areaCount ? `${riskCarryForwardPath}?year=${year}` : null,
    unscored: areaCount - assessed,
    conclude:
      may && !concluded && areaCount > 0 && assessed === areaCount ? `${riskPath}/conclusion?year=${year}` : null,
    reopen: may && concluded ? reopenButton(year, concluded, reader) : null,
    correct:
      frozen && can(ability, 'conclude', 'RiskAssessment', {unitId}) ? `${riskPath}/correction?year=${year}` : null,
    print: assessed > 0 ? `${riskPath}/print?year=${year}` : null,
    empty: {
      why: t('audit.risk.none', {year}),
      todo: t(areaCount === 0 ? 'risk.problem.empty' : 'audit.risk.noneTodo'),
      action: areaCount === 0 ? {label: t('audit.universe.title'), href: universeYearPath(year)} : null,
    },
  }
}

function formatAssessmentStatus(assessment: RiskAssessmentTable | undefined, t: Translate): string {
  const {completedOn, completedByName, frozenAt, correctingSince} = assessment ?? {}
  const concluded = completedOn
    ? t('audit.risk.concluded', {day: completedOn, name: completedByName ?? ''})
    : t('audit.risk.open')
  return [
    concluded,
    completedOn && formatUnscoredAreasWarning(assessment, t),
    frozenAt && t('audit.risk.frozen'),
    correctingSince && t('auditCorrection.risk.since', {day: correctingSince}),
  ]
    .filter(Boolean)
    .join(' · ')
}

function basisFacts({scale, highFrom, factors, sources}: PlanningBasis, t: Translate) {
  return [
    fact(t('audit.basis.scale'), `1–${scale}`),
    fact(t('audit.basis.highFrom'), formatRiskScore(highFrom)),
    ...factors.map(({key, weight}) => fact(t(`audit.factor.${key}`), `${weight} %`)),
    fact(t('audit.basis.sources'), sources.map((each) => t(`audit.source.${each}`)).join(', ')),
  ]
}

/** One row of the table that ranks auditable areas by risk score. */
const buildRankingRow = (row: RankedAuditable, rank: number, {basis, agencies}: RiskPageData, t: Translate) => ({
  rank,
  href: auditablePath(row.id),
  name: row.name,
  agency: agencies.get(row.agencyId)?.name ?? '',
  kind: t(`audit.auditable.kind.${row.kind}`),
  risk: riskBadge(row.risk, basis, t),
  lastRisk: row.lastRisk === null ? null : formatRiskScore(row.lastRisk),
  change: riskChangeBadge(row, t),
  assessors: row.assessors,
  carried: row.assessors === 0,
  outside: row.withinRemit === 1 ? null : t('audit.universe.outside'),
})

const reopenButton = (year: number, concluded: Day, {lang, t}: PageViewerContext) =>
  confirmButton(
    {
      action: `${riskPath}/reopening/${year}`,
      label: t('audit.risk.reopen'),
      what: t('audit.risk.reopenWhat', {day: formatDay(concluded, lang, 'long')}),
    },
    t,
  )

export function riskChangeBadge({risk, lastRisk}: Pick<RankedAuditable, 'risk' | 'lastRisk'>, t: Translate) {
  if (risk === null || lastRisk === null || risk === lastRisk) return null
  const up = risk > lastRisk
  return {
    tone: up ? 'danger' : 'good',
    label: t(up ? 'audit.risk.up' : 'audit.risk.down', {by: formatRiskScore(Math.abs(risk - lastRisk))}),
  }
}

/**
 * Builds the heat map of agencies by type of auditable area, with the highest risk score in each cell. The agencies
 * with the highest risk come first.
 */
function heatMap({heat, agencies, basis, year}: RiskPageData, t: Translate) {
  const kinds = auditableKinds.filter((kind) => heat.some((each) => each.kind === kind))
  const byAgency = [...Map.groupBy(heat, ({agencyId}) => agencyId).values()]
  const worst = (cells: RiskHeatMapCell[]) => Math.max(...cells.map(({highest}) => highest ?? 0))
  return {
    kinds: kinds.map((kind) => t(`audit.auditable.kind.${kind}`)),
    rows: byAgency
      .filter((cells) => cells.some(({assessed}) => assessed > 0))
      .sort((a, b) => worst(b) - worst(a))
      .map((cells) => ({
        agency: agencies.get(cells[0]?.agencyId ?? '')?.name ?? '',
        href: withQuery(universePath, [
          ['year', String(year)],
          ['agency', cells[0]?.agencyId ?? ''],
        ]),
        cells: kinds.map((kind) => {
          const cell = cells.find((each) => each.kind === kind)
          if (!cell) return {level: 'empty', text: '', label: t(`audit.auditable.kind.${kind}`)}
          const level = cell.highest === null ? 'none' : classifyRiskScore(cell.highest, basis)
          return {
            level,
            text: cell.highest === null ? '–' : formatRiskScore(cell.highest),
            label: t(`audit.auditable.kind.${kind}`),
          }
        }),
      })),
  }
}
