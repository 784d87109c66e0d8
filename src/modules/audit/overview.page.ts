import type {Translate} from '#core'
import {type Day, daysBetween, formatDay} from '#thai'
import type {PageReader} from '#web'
import {auditPath, auditTabs} from './audit-tabs.ts'
import {charterPath, chartersPath} from './planning/charter/audit-charter.ts'
import {planPath, plansPath} from './planning/plan/annual-audit-plan.ts'
import {notWhole, riskPath} from './planning/risk/risk-assessment.ts'
import {universePath} from './planning/universe/auditable.ts'
import {yearLinks} from './planning/universe/universe.page.ts'
import type {AnnualAuditPlanTable, AuditCharterTable, PlanEditionTable, RiskAssessmentTable} from './tables.ts'

export type OverviewRead = {
  year: number
  /** The last day for approving the plan. */
  due: Day
  years: number[]
  things: number
  assessed: number
  assessment: RiskAssessmentTable | undefined
  longTerm: {id: string} | undefined
  plan: AnnualAuditPlanTable | undefined
  edition: PlanEditionTable | undefined
  items: number
  charter: AuditCharterTable | undefined
}

type Step = {label: string; note: string; href: string; done: boolean}

/** The steps of the year's planning with their state, and the next step. */
export function overviewPage(read: OverviewRead, {ability, lang, today, t}: PageReader) {
  const {year, plan, due} = read
  const steps = stepsOf(read, lang, t)
  const done = steps.filter((step) => step.done).length
  const left = daysBetween(today, due)
  const approved = plan?.approvedOn ?? null
  return {
    title: t('audit.overview.title', {year}),
    lead: approved
      ? t('audit.overview.approved', {day: approved})
      : t(left >= 0 ? 'audit.overview.due' : 'audit.overview.late', {day: due, count: Math.abs(left)}),
    ...auditTabs('overview', ability, t),
    years: yearLinks(auditPath, year, read.years),
    progress: {
      id: 'planned',
      label: t('audit.overview.progress', {count: done, of: steps.length}),
      percent: Math.floor((done * 100) / steps.length),
      note: null,
    },
    steps: steps.map((step, at) => ({
      ...step,
      place: at + 1,
      tone: step.done ? 'good' : steps.findIndex((each) => !each.done) === at ? 'attention' : 'neutral',
    })),
  }
}

function stepsOf(read: OverviewRead, lang: PageReader['lang'], t: Translate): Step[] {
  const {year, things, assessed, assessment, longTerm, plan, edition, items, charter} = read
  const day = (of: string) => formatDay(of, lang, 'short')
  const step = (key: string, done: boolean, href: string, note: string): Step => ({
    label: t(`audit.overview.step.${key}`),
    done,
    href,
    note,
  })
  const planHref = plan ? planPath(plan.id) : plansPath
  const concluded = assessment?.completedOn ?? null
  return [
    step(
      'charter',
      charter?.state === 'approved',
      charter ? charterPath(charter.id) : chartersPath,
      charterNote(charter, t),
    ),
    step('universe', things > 0, `${universePath}?year=${year}`, t('audit.overview.things', {count: things})),
    step(
      'risk',
      concluded !== null && assessed === things,
      `${riskPath}?year=${year}`,
      concluded
        ? [t('audit.overview.concluded', {day: concluded}), notWhole(assessment, t)].filter(Boolean).join(' · ')
        : t('audit.risk.progress', {count: assessed, of: things}),
    ),
    step(
      'longTerm',
      longTerm !== undefined,
      '/audit/long-term-plans',
      t(longTerm ? 'audit.overview.longTermThere' : 'audit.overview.noLongTerm'),
    ),
    step('draft', items > 0, planHref, plan ? t('audit.overview.items', {count: items}) : t('audit.overview.noPlan')),
    step(
      'approval',
      plan?.approvedOn != null,
      planHref,
      plan?.approvedOn
        ? day(plan.approvedOn)
        : edition
          ? t(`audit.state.${edition.state}`)
          : t('audit.overview.noPlan'),
    ),
    step(
      'publication',
      plan?.publishedOn != null,
      planHref,
      plan?.publishedOn ? day(plan.publishedOn) : t('audit.overview.notPublished'),
    ),
  ]
}

function charterNote(charter: AuditCharterTable | undefined, t: Translate): string {
  if (!charter) return t('audit.charter.none')
  if (charter.reviewedOn) return t('audit.overview.reviewed', {day: charter.reviewedOn})
  return charter.approvedOn
    ? t('audit.overview.charterApproved', {day: charter.approvedOn})
    : t(`audit.state.${charter.state}`)
}
