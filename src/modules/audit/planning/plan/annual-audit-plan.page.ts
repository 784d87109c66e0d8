import {type Action, can, type Translate} from '#core'
import {readJson} from '#lib'
import {decisionStateBadge} from '#services/approvals'
import {approvedEditionPath} from '#services/documents'
import {type RecordTimeline, toHistoryViewModel} from '#services/history'
import {fiscalYearOf, formatBaht, formatDay} from '#thai'
import {confirmButton, fact, type PageViewerContext, type Panel, pageHead} from '#web'
import {approvalStateTones, buildDraftActionMenu} from '../../approval.ts'
import {type ApprovalRequestSummary, buildReturnedDraftNotice} from '../../paper-refs.ts'
import type {AnnualAuditPlanTable, PlanEditionTable, RiskAssessmentTable} from '../../tables.ts'
import {formatUnscoredAreasWarning, riskPath} from '../risk/risk-assessment.ts'
import {scheduleYearPath} from '../schedule/slot.ts'
import {riskBadge} from '../universe/auditable.page.ts'
import {auditablePath} from '../universe/auditable.ts'
import {
  type CarryOverOutcome,
  calculatePlanCapacity,
  carryOverPath,
  fiscalMonths,
  formatCarryOverOutcome,
  planDraftPath,
  planPath,
  plansPath,
} from './annual-audit-plan.ts'
import type {DroppedAuditRow, UnfinishedAudit} from './carry-over.store.ts'
import type {OmittedHighRiskArea, PlanItemRow} from './plan-item.store.ts'
import type {PlanningBasis} from './planning-basis.ts'

/** Builds the row of one planned audit for the plan's page. */
function buildItemRow(
  item: PlanItemRow,
  at: number,
  {names, basis, inner}: AnnualPlanPageData,
  path: string,
  edits: boolean,
  t: Translate,
) {
  const months = readJson(item.months)
  const fate = inner?.fates.get(item.lineageId)
  return {
    number: at + 1,
    what: item.what,
    agency: item.agencies.map(({agencyName}) => agencyName).join(', '),
    carried: item.carriedFromYear ? t('carryOver.from', {year: item.carriedFromYear}) : null,
    fate: fate ? formatCarryOverOutcome(fate, t) : null,
    closed: item.agencyClosedOn === null ? null : t('audit.agencyClosed'),
    kind: t(`audit.kind.${item.kind}`),
    objective: item.objective,
    whyLabel: t(item.carriedFromYear ? 'carryOver.why' : 'audit.planForm.item.why'),
    why: inner ? item.why : null,
    months: fiscalMonths.map((month) => ({on: months.includes(month), label: t(`audit.month.${month}`)})),
    monthWords: months.map((month) => t(`audit.month.${month}`)).join(' '),
    times: item.times,
    auditors: readJson(item.auditors)
      .map((id) => names.get(id) ?? t('audit.plan.formerAuditor'))
      .join(', '),
    personDays: item.personDays,
    budget: formatBaht(item.budget),
    risk: inner ? riskBadge(item.risk, basis, t) : null,
    ordered: item.orderedBy ? t('audit.plan.orderedBy', {name: item.orderedBy, letter: item.orderLetter ?? ''}) : null,
    edit: edits ? `${path}/items/${item.id}/edit` : null,
    removal: edits
      ? confirmButton(
          {
            action: `${path}/items/${item.id}/removal`,
            label: t('audit.plan.removeItem'),
            what: t('audit.plan.removeItemWhat', {what: item.what}),
            danger: true,
          },
          t,
        )
      : null,
  }
}

/** Builds the row of a high-risk area that the plan omits. */
const buildOmissionRow = (
  each: OmittedHighRiskArea,
  basis: PlanningBasis,
  path: string,
  edits: boolean,
  t: Translate,
) => ({
  name: each.name,
  href: auditablePath(each.id),
  agency: each.agencyName,
  risk: riskBadge(each.risk, basis, t),
  reason: each.reason,
  plan: edits ? `${path}/items/new?thing=${each.id}` : null,
  explain: edits ? `${path}/omissions/${each.id}` : null,
})

const editionBadge = ({state}: PlanEditionTable, t: Translate) => ({
  tone: approvalStateTones[state],
  label: t(`audit.state.${state}`),
})

export const formatAnnualPlanName = (year: number, t: Translate) => t('audit.plan.ofYear', {year})

export type AnnualPlanPageData = {
  plan: AnnualAuditPlanTable
  edition: PlanEditionTable
  editions: PlanEditionTable[]
  items: PlanItemRow[]
  names: ReadonlyMap<string, string>
  workingDays: {days: number; certain: boolean}
  basis: PlanningBasis
  /** Internal details for users who may see drafts. Null for users who may read only the published plan. */
  inner: {
    assessment: RiskAssessmentTable | undefined
    longTerm: {href: string; name: string} | null
    longTermThere: boolean
    staffWarnings: string[]
    leftOut: OmittedHighRiskArea[]
    drops: DroppedAuditRow[]
    /**
     * Whether next year's plan carries over or drops each unfinished audit. The key is the item's lineage ID, which
     * stays the same across editions and years.
     */
    fates: ReadonlyMap<string, CarryOverOutcome>
    unfinished: UnfinishedAudit[]
    papers: ApprovalRequestSummary[]
    panels: Panel[]
  } | null
  history: RecordTimeline
}

export function planPage(read: AnnualPlanPageData, {ability, lang, today, t}: PageViewerContext) {
  const {plan, edition, editions, items, inner, history} = read
  const path = planPath(plan.id)
  const may = (action: Action<'AnnualAuditPlan'>) => can(ability, action, 'AnnualAuditPlan', plan)
  const latest = editions[0]?.id === edition.id
  const draft = latest && edition.state === 'draft'
  const day = (of: string | null) => (of === null ? null : formatDay(of, lang, 'long'))
  const edits = draft && may('draft')
  const isCurrent = [0, 1].includes(plan.fiscalYear - fiscalYearOf(today))
  return {
    ...pageHead(formatAnnualPlanName(plan.fiscalYear, t), {label: t('audit.nav'), href: plansPath}),
    badge: inner ? editionBadge(edition, t) : null,
    lead: t('audit.plan.summary', {
      count: items.length,
      days: items.reduce((sum, {personDays}) => sum + personDays, 0),
    }),
    changeReason: inner ? edition.changeReason : null,
    facts: [
      fact(t('audit.approvedOn'), day(plan.approvedOn)),
      fact(t('audit.approvedBy'), plan.approvedBy ? t(`audit.approver.${plan.approvedBy}`) : null),
      fact(t('audit.publishedOn'), day(plan.publishedOn), {note: plan.publishedLetter}),
    ],
    foundation: inner && buildFoundationSection(read, inner, path, edits, t, lang),
    capacity: inner && capacityBars(read, t),
    items: items.map((item, at) => buildItemRow(item, at, read, path, edits, t)),
    totals: {
      personDays: items.reduce((sum, {personDays}) => sum + personDays, 0),
      budget: formatBaht(items.reduce((sum, {budget}) => sum + budget, 0)),
    },
    leftOut: inner ? inner.leftOut.map((each) => buildOmissionRow(each, read.basis, path, edits, t)) : [],
    showsLeftOut: inner !== null,
    unfinished: inner && buildUnfinishedSection(read, inner, may('draft') && editions[0]?.state !== 'proposed', t),
    suggestItems: edits && isCurrent ? `${planDraftPath}?year=${plan.fiscalYear}` : null,
    importItems: edits ? `${path}/import` : null,
    addItem: edits ? `${path}/items/new` : null,
    propose: draft && may('propose') ? `${path}/proposal` : null,
    newEdition:
      latest && (edition.state === 'approved' || edition.state === 'rejected') && may('draft')
        ? `${path}/editions/new`
        : null,
    schedule:
      latest && edition.state === 'approved' && isCurrent && may('propose') ? scheduleYearPath(plan.fiscalYear) : null,
    publish: plan.approvedOn !== null && may('propose') ? `${path}/publication` : null,
    compare: inner ? `${path}/comparison` : null,
    print: inner ? `${path}/print` : null,
    approvedPrint:
      inner && plan.approvedOn !== null && editions[0]?.state !== 'approved'
        ? approvedEditionPath(`${path}/print`)
        : null,
    menu: edits ? buildDraftActionMenu(path, may('propose'), t) : [],
    editions: inner
      ? editions.map((each) => ({
          href: isLatestEdition(editions, each) ? path : `${path}?edition=${each.number}`,
          label: t('audit.plan.editionNumber', {number: each.number}),
          badge: editionBadge(each, t),
          approvedOn: day(each.approvedOn),
          reason: each.changeReason,
          current: each.id === edition.id,
        }))
      : [],
    returned: inner ? buildReturnedDraftNotice(inner.papers, edition.state === 'draft', t) : null,
    papers: inner
      ? inner.papers.map((approvalRequest) => ({
          ...approvalRequest,
          badge: decisionStateBadge(approvalRequest.state, t),
        }))
      : [],
    panels: inner ? inner.panels : [],
    ...toHistoryViewModel(history),
  }
}

const isLatestEdition = (editions: PlanEditionTable[], each: PlanEditionTable) => editions[0]?.id === each.id

type InternalDetails = NonNullable<AnnualPlanPageData['inner']>

/** The data from which a plan's warnings are derived. It is the same for every user. */
type CheckedPlan = Pick<AnnualPlanPageData, 'plan' | 'edition' | 'items' | 'workingDays'> & {
  inner: Omit<InternalDetails, 'panels'> | null
}

function undecidedText(unfinished: UnfinishedAudit[], t: Translate): string | null {
  const number = unfinished.filter(({isDecided}) => !isDecided).length
  return number > 0 ? t('carryOver.undecided', {number}) : null
}

const outdatedText = (unfinished: UnfinishedAudit[], t: Translate): string | null =>
  unfinished.some(({outdatedOn}) => outdatedOn) ? t('carryOver.problem.outdated') : null

function buildUnfinishedSection(
  {plan}: AnnualPlanPageData,
  {unfinished, drops}: InternalDetails,
  mayDecide: boolean,
  t: Translate,
) {
  if (unfinished.length + drops.length === 0) return null
  return {
    undecided: undecidedText(unfinished, t),
    outdated: outdatedText(unfinished, t),
    drops: drops.map(({what, agencyName: agency, reason}) => ({what, agency, reason})),
    decide: mayDecide && unfinished.length > 0 ? `${carryOverPath}?year=${plan.fiscalYear}` : null,
  }
}

function buildFoundationSection(
  {plan, edition}: AnnualPlanPageData,
  {assessment, longTerm, longTermThere}: InternalDetails,
  path: string,
  edits: boolean,
  t: Translate,
  lang: PageViewerContext['lang'],
) {
  const assessedOn = assessment?.completedOn ?? null
  return {
    text: edition.foundation,
    edit: edits ? `${path}/foundation` : null,
    facts: [
      fact(
        t('audit.plan.riskAssessedOn'),
        assessedOn ? formatDay(assessedOn, lang, 'long') : t('audit.plan.riskNotConcluded'),
        {
          href: `${riskPath}?year=${plan.fiscalYear}`,
          note:
            [assessment?.completedByName, formatUnscoredAreasWarning(assessment, t)].filter(Boolean).join(' · ') ||
            null,
        },
      ),
      fact(
        t('audit.plan.longTerm'),
        longTerm ? longTerm.name : t(longTermThere ? 'audit.plan.longTermNotCited' : 'audit.plan.noLongTerm'),
        {href: longTerm ? longTerm.href : null},
      ),
      ...(edition.earlierOn && edition.earlierBy
        ? [
            fact(t('audit.plan.earlier'), formatDay(edition.earlierOn, lang, 'long'), {
              note: [t(`audit.approver.${edition.earlierBy}`), edition.earlierLetter].filter(Boolean).join(' · '),
            }),
          ]
        : []),
    ],
  }
}

function capacityBars({edition, items, workingDays, inner}: CheckedPlan, t: Translate) {
  const {available, asked, reserve, left} = calculatePlanCapacity(edition, items, workingDays.days)
  return {
    sentence: t(left >= 0 ? 'audit.plan.fits' : 'audit.plan.tooMuch', {
      available,
      asked,
      reserve,
      left: Math.abs(left),
    }),
    tone: left >= 0 ? 'good' : 'danger',
    value: asked + reserve,
    max: Math.max(1, available),
    how: t('audit.plan.how', {
      auditors: edition.auditors,
      days: workingDays.days,
      leave: edition.leaveDays,
      training: edition.trainingDays,
      other: edition.otherDays,
    }),
    warnings: inner?.staffWarnings ?? [],
    uncertain: workingDays.certain ? null : t('audit.plan.holidaysUnknown'),
  }
}

/**
 * Builds the warnings about a draft annual plan, each with a link to where it can be fixed. Returns null if there are
 * none. `areasByItem` maps each item's ID to its auditable area.
 */
export function buildPlanWarningNotice(
  read: CheckedPlan,
  areasByItem: ReadonlyMap<string, {agencyId: string}>,
  leavers: {name: string; lastDay: string; items: {id: string; what: string}[]}[],
  t: Translate,
) {
  const {plan, items, inner} = read
  const path = planPath(plan.id)
  const risk = `${riskPath}?year=${plan.fiscalYear}`
  const capacity = capacityBars(read, t)
  const unexplained = inner?.leftOut.filter(({reason}) => reason === null).length ?? 0
  const elsewhere = items.filter(({id, agencyId}) => (areasByItem.get(id)?.agencyId ?? agencyId) !== agencyId)
  const carryOver = `${carryOverPath}?year=${plan.fiscalYear}`
  const unfinished = inner?.unfinished ?? []
  const goingOn = unfinished.flatMap(({carried, isFieldworkOver}) => (carried && !isFieldworkOver ? carried : []))
  const twins = items.filter(
    ({carriedFromYear, auditableId, kind}) =>
      !carriedFromYear && auditableId && goingOn.some((each) => each.auditableId === auditableId && each.kind === kind),
  )
  const objections: [text: string | false | null | undefined, href: string][] = [
    [items.length === 0 && t('audit.problem.noItems'), `${path}#items`],
    [items.some(({agencyClosedOn}) => agencyClosedOn) && t('audit.problem.closedAgencies'), `${path}#items`],
    [capacity.tone === 'danger' && t('audit.against.capacity', {sentence: capacity.sentence}), `${path}#capacity`],
    [!inner?.assessment?.completedOn && t('audit.against.notConcluded'), risk],
    [formatUnscoredAreasWarning(inner?.assessment, t), risk],
    [unexplained > 0 && t('audit.against.leftOut', {count: unexplained}), `${path}#left-out`],
    [inner?.longTermThere && !inner.longTerm && t('audit.plan.longTermNotCited'), `${path}#foundation`],
    [undecidedText(unfinished, t), carryOver],
    [outdatedText(unfinished, t), carryOver],
    ...capacity.warnings.map((text): [string, string] => [text, `${path}#capacity`]),
    ...twins.map(({what}): [string, string] => [t('carryOver.likelyTwin', {what}), `${path}#items`]),
    ...leavers.flatMap(({name, lastDay, items: later}): [string, string][] => [
      [t('auditHandover.capacity', {name, lastDay}), `${path}#capacity`],
      ...later.map(({id, what}): [string, string] => [
        t('auditHandover.item', {what, name}),
        `${path}/items/${id}/edit`,
      ]),
    ]),
    ...elsewhere.map(({id, what}): [string, string] => [
      t('audit.against.otherAgency', {what}),
      `${path}/items/${id}/edit`,
    ]),
  ]
  const found = objections.flatMap(([text, href]) => (text ? [{text, href}] : []))
  return found.length === 0 ? null : {tone: 'attention', title: t('audit.against.title'), text: null, items: found}
}
