import {can, type Translate} from '#core'
import {type Day, formatDay} from '#thai'
import {confirmButton, fact, type PageReader, pagerOf, withQuery} from '#web'
import type {Agency} from '../../agencies.ts'
import {auditTabs} from '../../audit-tabs.ts'
import type {RiskAssessmentTable} from '../../tables.ts'
import {levelOf, type PlanningBasis} from '../plan/planning-basis.ts'
import {riskBadge} from '../universe/auditable.page.ts'
import {auditableKinds, auditablePath, universeOf, universePath} from '../universe/auditable.ts'
import {pageSize, type RankedAuditable} from '../universe/auditable-list.store.ts'
import {yearLinks} from '../universe/universe.page.ts'
import type {Heat} from './risk-assessment.store.ts'
import {carryPath, formatRisk, notWhole, riskPath} from './risk-assessment.ts'
import {gridPathOf} from './risk-grid.ts'

export type RiskRead = {
  unitId: string
  year: number
  years: number[]
  basis: PlanningBasis
  assessment: RiskAssessmentTable | undefined
  heat: Heat[]
  agencies: ReadonlyMap<string, Agency>
  rows: RankedAuditable[]
  /** How many items of the ranking come before this page. */
  before: number
}

/** The risks of a year: the progress of the assessment, the heat map and the ranking. */
export function riskPage(read: RiskRead, reader: PageReader) {
  const {ability, t} = reader
  const {unitId, year, basis, assessment, heat, rows, before} = read
  const title = t('audit.risk.title')
  const things = heat.reduce((sum, {count}) => sum + count, 0)
  const assessed = heat.reduce((sum, each) => sum + each.assessed, 0)
  const shown = rows.slice(0, pageSize)
  const last = shown.at(-1)
  const more = rows.length > pageSize && last
  const next = more ? withQuery(riskPath, {year, after: `${last.risk}.${last.id}.${before + shown.length}`}) : null
  const frozen = Boolean(assessment?.frozenAt)
  const concluded = assessment?.correctingSince ? null : (assessment?.completedOn ?? null)
  const may = !frozen && can(ability, 'conclude', 'RiskAssessment', {unitId})
  return {
    title,
    lead: t('audit.risk.lead', {year, count: assessed, of: things}),
    ...auditTabs('risk', ability, t),
    years: yearLinks(riskPath, year, read.years),
    progress: {
      id: 'assessed',
      label: t('audit.risk.progress', {count: assessed, of: things}),
      percent: things === 0 ? 0 : Math.floor((assessed * 100) / things),
      note: null,
    },
    state: stateOf(assessment, t),
    stateTone: concluded && assessed === things ? 'good' : 'attention',
    summary: assessment?.summary ?? null,
    basis: basisFacts(basis, t),
    basisHref: can(ability, 'settle', 'PlanningBasis', {unitId}) ? `${riskPath}/basis?year=${year}` : null,
    heat: heatMap(read, t),
    items: shown.map((row, at) => ranked(row, before + at + 1, read, t)),
    next,
    total: assessed,
    pager: pagerOf(before > 0 ? withQuery(riskPath, {year}) : null, next),
    toScore: gridPathOf(year, {show: 'none'}),
    grid: things > 0 ? gridPathOf(year) : null,
    scores: !frozen && !concluded && can(ability, 'draft', 'Auditable', {unitId}),
    carry: may && !concluded && assessed < things ? `${carryPath}?year=${year}` : null,
    unscored: things - assessed,
    conclude: may && !concluded && things > 0 && assessed === things ? `${riskPath}/conclusion?year=${year}` : null,
    reopen: may && concluded ? reopenButton(year, concluded, reader) : null,
    correct:
      frozen && can(ability, 'conclude', 'RiskAssessment', {unitId}) ? `${riskPath}/correction?year=${year}` : null,
    print: assessed > 0 ? `${riskPath}/print?year=${year}` : null,
    empty: {
      why: t('audit.risk.none', {year}),
      todo: t(things === 0 ? 'risk.problem.empty' : 'audit.risk.noneTodo'),
      action: things === 0 ? {label: t('audit.universe.title'), href: universeOf(year)} : null,
    },
  }
}

function stateOf(assessment: RiskAssessmentTable | undefined, t: Translate): string {
  const {completedOn, completedByName, frozenAt, correctingSince} = assessment ?? {}
  const concluded = completedOn
    ? t('audit.risk.concluded', {day: completedOn, name: completedByName ?? ''})
    : t('audit.risk.open')
  return [
    concluded,
    completedOn && notWhole(assessment, t),
    frozenAt && t('audit.risk.frozen'),
    correctingSince && t('auditCorrection.risk.since', {day: correctingSince}),
  ]
    .filter(Boolean)
    .join(' · ')
}

function basisFacts({scale, highFrom, factors, sources}: PlanningBasis, t: Translate) {
  return [
    fact(t('audit.basis.scale'), `1–${scale}`),
    fact(t('audit.basis.highFrom'), formatRisk(highFrom)),
    ...factors.map(({key, weight}) => fact(t(`audit.factor.${key}`), `${weight} %`)),
    fact(t('audit.basis.sources'), sources.map((each) => t(`audit.source.${each}`)).join(', ')),
  ]
}

/** One line of the ranking. */
const ranked = (row: RankedAuditable, rank: number, {basis, agencies}: RiskRead, t: Translate) => ({
  rank,
  href: auditablePath(row.id),
  name: row.name,
  agency: agencies.get(row.agencyId)?.name ?? '',
  kind: t(`audit.auditable.kind.${row.kind}`),
  risk: riskBadge(row.risk, basis, t),
  lastRisk: row.lastRisk === null ? null : formatRisk(row.lastRisk),
  change: changeOf(row, t),
  assessors: row.assessors,
  carried: row.assessors === 0,
  outside: row.withinRemit === 1 ? null : t('audit.universe.outside'),
})

const reopenButton = (year: number, concluded: Day, {lang, t}: PageReader) =>
  confirmButton(
    {
      action: `${riskPath}/reopening/${year}`,
      label: t('audit.risk.reopen'),
      what: t('audit.risk.reopenWhat', {day: formatDay(concluded, lang, 'long')}),
    },
    t,
  )

export function changeOf({risk, lastRisk}: Pick<RankedAuditable, 'risk' | 'lastRisk'>, t: Translate) {
  if (risk === null || lastRisk === null || risk === lastRisk) return null
  const up = risk > lastRisk
  return {
    tone: up ? 'danger' : 'good',
    label: t(up ? 'audit.risk.up' : 'audit.risk.down', {by: formatRisk(Math.abs(risk - lastRisk))}),
  }
}

/**
 * Builds the heat map of agencies by type of auditable area, with the highest risk score in each cell. The agencies
 * with the highest risk come first.
 */
function heatMap({heat, agencies, basis, year}: RiskRead, t: Translate) {
  const kinds = auditableKinds.filter((kind) => heat.some((each) => each.kind === kind))
  const byAgency = [...Map.groupBy(heat, ({agencyId}) => agencyId).values()]
  const worst = (cells: Heat[]) => Math.max(...cells.map(({highest}) => highest ?? 0))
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
          const level = cell.highest === null ? 'none' : levelOf(cell.highest, basis)
          return {
            level,
            text: cell.highest === null ? '–' : formatRisk(cell.highest),
            label: t(`audit.auditable.kind.${kind}`),
          }
        }),
      })),
  }
}
