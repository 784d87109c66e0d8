import {canSome, type Deps, type Translate} from '#core'
import {notFound} from '#lib'
import {loadRecordStartDates, loadRuleDeadlines, requireDueDate} from '#modules/compliance'
import {type Day, daysBetween, fiscalYearOf, fiscalYearStart, formatDay} from '#thai'
import {type Ctx, getPageViewerContext, type PageViewerContext, type Routes, show} from '#web'
import {auditPath, auditTabs} from './audit-tabs.ts'
import {findAuditYearOrEmpty, listAuditYears} from './audit-year.store.ts'
import {listUnfinishedEarlierAudits} from './fieldwork/engagement/still-open.ts'
import {requireOwnAuditUnit} from './own-unit.ts'
import {listUnitCharters} from './planning/charter/audit-charter.store.ts'
import {charterPath, chartersPath} from './planning/charter/audit-charter.ts'
import {listLongTermPlansCoveringYear} from './planning/long-term-plan/long-term-audit-plan.store.ts'
import {findAnnualPlanByYear, listAnnualPlanEditions} from './planning/plan/annual-audit-plan.store.ts'
import {fiscalYearBeingPlanned, planPath, planProgressPath, plansPath} from './planning/plan/annual-audit-plan.ts'
import {annualAuditPlanSubject} from './planning/plan/plan.rule-subject.ts'
import {listPlanEditionItems} from './planning/plan/plan-item.store.ts'
import {formatUnscoredAreasWarning, riskPath} from './planning/risk/risk-assessment.ts'
import {readUniverseFilter, universePath} from './planning/universe/auditable.ts'
import {buildFiscalYearTabs} from './planning/universe/universe.page.ts'
import type {AnnualAuditPlanTable, AuditCharterTable, PlanEditionTable, RiskAssessmentTable} from './tables.ts'

type OverviewData = {
  year: number
  /** The deadline for approving the annual plan. */
  due: Day
  /** The day from which the office keeps its plans in Mukda. A plan that was due earlier may exist on paper. */
  recordsBeginOn: Day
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

/**
 * Builds the planning overview, which shows the status of each of the year's planning steps and highlights the next
 * step.
 */
function overviewPage(read: OverviewData, {ability, lang, today, t}: PageViewerContext) {
  const {year, plan, due} = read
  const steps = buildPlanningSteps(read, lang, t)
  const done = steps.filter((step) => step.done).length
  const left = daysBetween(today, due)
  const approved = plan?.approvedOn ?? null
  const pastKey = due < read.recordsBeginOn ? 'audit.overview.beforeRecords' : 'audit.overview.late'
  return {
    title: t('audit.overview.title', {year}),
    lead: approved
      ? t('audit.overview.approved', {day: approved})
      : t(left >= 0 ? 'audit.overview.due' : pastKey, {day: due, count: Math.abs(left)}),
    ...auditTabs('overview', ability, t),
    years: buildFiscalYearTabs(auditPath, year, read.years),
    progress: {
      id: 'planned',
      label: t('audit.overview.progress', {count: done, of: steps.length}),
      percent: Math.floor((done * 100) / steps.length),
      note: t('audit.overview.progressNote'),
    },
    itemsHref: approved && canSome(ability, 'read', 'AuditUnit') ? `${planProgressPath}?year=${year}` : null,
    steps: steps.map((step, at) => ({
      ...step,
      place: at + 1,
      tone: step.done ? 'good' : steps.findIndex((each) => !each.done) === at ? 'attention' : 'neutral',
    })),
  }
}

function buildPlanningSteps(read: OverviewData, lang: PageViewerContext['lang'], t: Translate): Step[] {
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
        ? [t('audit.overview.concluded', {day: concluded}), formatUnscoredAreasWarning(assessment, t)]
            .filter(Boolean)
            .join(' · ')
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

export function auditOverviewRoutes(router: Routes, deps: Deps): void {
  router.get(auditPath, (ctx) => showOverview(ctx, deps))
}

async function showOverview(ctx: Ctx, deps: Deps): Promise<void> {
  const {db} = deps
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'RiskAssessment')) {
    // Users in audited agencies are redirected to the plans that were published to them.
    if (!canSome(ability, 'read', 'AnnualAuditPlan')) throw notFound()
    ctx.status = 303
    return ctx.redirect(plansPath)
  }
  const unit = await requireOwnAuditUnit(db, ability, 'read', 'RiskAssessment')
  const {year} = readUniverseFilter(ctx.query as Record<string, string>, fiscalYearBeingPlanned(deps.clock.today()))
  const plan = await findAnnualPlanByYear(db, unit.id, year)
  const [edition] = plan ? await listAnnualPlanEditions(db, [plan.id]) : []
  const years = await listAuditYears(db, unit.id)
  const current = findAuditYearOrEmpty(years, unit.id, year)
  const charters = await listUnitCharters(db, [unit.id])
  const [longTerm] = await listLongTermPlansCoveringYear(db, unit.id, year)
  const {dueOn} = await loadRuleDeadlines(deps, db, {plan: 'comptroller-general/annual-plan-approved-in-september'})
  const {named, firstOn} = await loadRecordStartDates(deps, annualAuditPlanSubject.name, null)
  const read = {
    year,
    recordsBeginOn: named ?? firstOn ?? deps.clock.today(),
    due: requireDueDate(dueOn('plan', {fiscalYearStartsOn: fiscalYearStart(year)})),
    years: years.map(({fiscalYear}) => fiscalYear),
    things: current.things,
    assessed: current.assessed,
    assessment: current,
    longTerm,
    plan,
    edition,
    items: edition ? (await listPlanEditionItems(db, edition.id)).length : 0,
    charter: charters.find(({state}) => state === 'approved') ?? charters[0],
  }
  const reader = getPageViewerContext(ctx, deps)
  // From July, the page shows the next fiscal year by default. Cap the year at the current one, so that this year's
  // ongoing audits are not listed as left over from an earlier year.
  const earlier = await listUnfinishedEarlierAudits(
    db,
    unit.id,
    {year: Math.min(year, fiscalYearOf(reader.today))},
    reader,
  )
  show(ctx, deps, 'audit/overview', {...overviewPage(read, reader), earlier})
}
