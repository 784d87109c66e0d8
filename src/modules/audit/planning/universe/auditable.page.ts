import {can, canSome, type Translate} from '#core'
import {createObjectCache, readJson} from '#lib'
import {type RecordTimeline, toHistoryViewModel} from '#services/history'
import {formatBaht, formatDay} from '#thai'
import {confirmButton, fact, type PageViewerContext, pageHead} from '#web'
import type {AuditableTable, RiskOpinionTable} from '../../tables.ts'
import {planPath} from '../plan/annual-audit-plan.ts'
import {classifyRiskScore, type PlanningBasis, riskFactorKeys} from '../plan/planning-basis.ts'
import {formatRiskScore} from '../risk/risk-assessment.ts'
import type {AuditableRow} from './auditable.store.ts'
import {auditablePath, universePath} from './auditable.ts'
import {buildAuditHistoryCards} from './track-record.page.ts'
import type {AuditableAreaAuditHistory} from './track-record.ts'

const levelTones = {high: 'danger', medium: 'attention', low: 'good'} as const

export function riskBadge(risk: number | null, basis: PlanningBasis, t: Translate) {
  if (risk === null) return null
  const badges = cachedBadges(t, String(basis.highFrom), () => [])
  const known = badges[risk]
  if (known) return known
  const level = classifyRiskScore(risk, basis)
  const badge = {tone: levelTones[level], label: `${formatRiskScore(risk)} ${t(`audit.level.${level}`)}`}
  badges[risk] = badge
  return badge
}

/** Caches badges by risk score, because every list row has a badge and there are at most 500 scores. */
const cachedBadges = createObjectCache<Translate, ({tone: string; label: string} | undefined)[]>(10)

const baht = (satang: number | null, t: Translate) =>
  satang === null ? null : t('audit.baht', {amount: formatBaht(satang)})

type AuditablePageData = {
  row: AuditableRow
  track: AuditableAreaAuditHistory
  /** The ID of the year's annual audit plan if that plan is still a draft, and null otherwise. */
  drafted: string | null
  opinions: RiskOpinionTable[]
  basis: PlanningBasis
  /** The same auditable area in other fiscal years. */
  past: AuditableTable[]
  plans: {fiscalYear: number; href: string; what: string}[]
  open: boolean
  /** Whether the risk assessment of the year was concluded. */
  concluded: boolean
  history: RecordTimeline
}

/** Builds the page of one auditable area, with its budget, each auditor's risk scores and its history. */
export function auditablePage(read: AuditablePageData, {ability, lang, t}: PageViewerContext) {
  const {row, track, drafted, opinions, basis, past, plans, open, concluded, history} = read
  const path = auditablePath(row.id)
  const may = can(ability, 'draft', 'Auditable', row)
  const draft = open && may
  return {
    ...pageHead(row.name, {label: t('audit.universe.title'), href: `${universePath}?year=${row.fiscalYear}`}),
    lead: [row.agencyName, t('audit.year', {year: row.fiscalYear})].join(' · '),
    risk: riskBadge(row.risk, basis, t),
    facts: [
      fact(t('audit.auditable.kindLabel'), t(`audit.auditable.kind.${row.kind}`)),
      fact(t('audit.sourceLabel'), row.budgetSource ? t(`audit.source.${row.budgetSource}`) : null, {
        note: row.withinRemit === 1 ? t('audit.universe.within') : t('audit.universe.outside'),
      }),
      fact(t('audit.auditable.budget'), baht(row.budget, t)),
      fact(t('audit.auditable.disbursed'), baht(row.disbursed, t)),
      fact(t('audit.auditable.contract'), row.contract),
      fact(t('audit.auditable.lastAuditedOn'), track.lastAuditedOn && formatDay(track.lastAuditedOn, lang, 'long')),
      fact(t('audit.auditable.openFindings'), String(track.openFindings), {
        note: row.openFindings > 0 ? t('track.typed', {count: row.openFindings}) : null,
      }),
    ],
    // Titles and links are hidden from external assessors, who may read only sampled engagements and their findings.
    ...buildAuditHistoryCards(track, t, canSome(ability, 'read', 'AuditUnit')),
    tie: may ? `${path}/audits` : null,
    putIn: may && drafted && row.withinRemit === 1 ? `${planPath(drafted)}/items/new?thing=${row.id}` : null,
    carried: row.carriedFromYear && {words: t('risk.carried', {year: row.carriedFromYear}), reason: row.carriedReason},
    detail: row.detail,
    factors: riskFactorKeys.map((key) => ({
      label: t(`audit.factor.${key}`),
      weight: `${basis.factors.find((factor) => factor.key === key)?.weight ?? 0} %`,
      scores: opinions.map(({accountName, scores}) => ({
        name: accountName,
        score: readJson<Record<string, number>>(scores)[key] ?? 0,
      })),
    })),
    assessors: opinions.map(({accountName, risk}) => ({name: accountName, risk: formatRiskScore(risk)})),
    opinions: opinions.map(({accountName, reason, evidence, givenAt}) => ({
      name: accountName,
      reason,
      evidence,
      givenAt,
    })),
    lastYear:
      row.lastRisk === null
        ? null
        : t('audit.risk.lastYear', {year: row.fiscalYear - 1, risk: formatRiskScore(row.lastRisk)}),
    score: draft && !concluded ? `${path}/risk` : null,
    edit: draft ? `${path}/edit` : null,
    removal: draft
      ? confirmButton(
          {
            action: `${path}/removal`,
            label: t('audit.auditable.remove'),
            what: t('audit.auditable.removeWhat'),
            danger: true,
          },
          t,
        )
      : null,
    past: past.map((each) => ({
      year: t('audit.year', {year: each.fiscalYear}),
      href: auditablePath(each.id),
      risk: each.risk === null ? null : formatRiskScore(each.risk),
    })),
    plans: plans.map(({fiscalYear, href, what}) => ({year: t('audit.year', {year: fiscalYear}), href, what})),
    ...toHistoryViewModel(history),
  }
}
