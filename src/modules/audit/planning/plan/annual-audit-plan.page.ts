import {type Action, can, type Translate} from '#core'
import {stateBadge} from '#services/approvals'
import {type History, historyModel} from '#services/history'
import {formatBaht, formatDay} from '#thai'
import {fact, type PageReader, type Panel, pageHead} from '#web'
import {draftMenu, stateTones} from '../../approval.ts'
import {type ApprovalRef, returnedNotice} from '../../paper-refs.ts'
import type {AnnualAuditPlanTable, PlanEditionTable, RiskAssessmentTable} from '../../tables.ts'
import {notWhole, riskPath} from '../risk/risk-assessment.ts'
import {capacityOf, fiscalMonths, planPath, plansPath} from './annual-audit-plan.ts'
import {itemOf, leftOutOf} from './plan-item.page.ts'
import type {LeftOut, PlanItemRow} from './plan-item.store.ts'
import type {PlanningBasis} from './planning-basis.ts'

export const editionBadge = ({state}: PlanEditionTable, t: Translate) => ({
  tone: stateTones[state],
  label: t(`audit.state.${state}`),
})

export const nameOf = (year: number, t: Translate) => t('audit.plan.ofYear', {year})

export type PlanRead = {
  plan: AnnualAuditPlanTable
  edition: PlanEditionTable
  editions: PlanEditionTable[]
  items: PlanItemRow[]
  names: ReadonlyMap<string, string>
  workingDays: {days: number; certain: boolean}
  basis: PlanningBasis
  /** Set for those who may see drafts. Null for readers of published plans. */
  inner: {
    assessment: RiskAssessmentTable | undefined
    longTerm: {href: string; name: string} | null
    longTermThere: boolean
    leftOut: LeftOut[]
    papers: ApprovalRef[]
    panels: Panel[]
  } | null
  history: History
}

export function planPage(read: PlanRead, {ability, lang, t}: PageReader) {
  const {plan, edition, editions, items, inner, history} = read
  const path = planPath(plan.id)
  const may = (action: Action<'AnnualAuditPlan'>) => can(ability, action, 'AnnualAuditPlan', plan)
  const latest = editions[0]?.id === edition.id
  const draft = latest && edition.state === 'draft'
  const day = (of: string | null) => (of === null ? null : formatDay(of, lang, 'long'))
  const edits = draft && may('draft')
  return {
    ...pageHead(nameOf(plan.fiscalYear, t), {label: t('audit.plan.many'), href: plansPath}),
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
    foundation: inner && foundationOf(read, inner, path, edits, t, lang),
    capacity: inner && capacityBars(read, t),
    items: items.map((item, at) => itemOf(item, at, read, path, edits, t)),
    months: fiscalMonths.map((month) => t(`audit.month.${month}`)),
    totals: {
      personDays: items.reduce((sum, {personDays}) => sum + personDays, 0),
      budget: formatBaht(items.reduce((sum, {budget}) => sum + budget, 0)),
    },
    leftOut: inner ? inner.leftOut.map((each) => leftOutOf(each, read.basis, path, edits, t)) : [],
    showsLeftOut: inner !== null,
    importItems: edits ? `${path}/import` : null,
    addItem: edits ? `${path}/items/new` : null,
    propose: draft && may('propose') ? `${path}/proposal` : null,
    newEdition:
      latest && (edition.state === 'approved' || edition.state === 'rejected') && may('draft')
        ? `${path}/editions/new`
        : null,
    publish: plan.approvedOn !== null && may('propose') ? `${path}/publication` : null,
    compare: inner ? `${path}/comparison` : null,
    print: inner ? `${path}/print` : null,
    menu: edits ? draftMenu(path, may('propose'), t) : [],
    editions: inner
      ? editions.map((each) => ({
          href: latestFirst(editions, each) ? path : `${path}?edition=${each.number}`,
          label: t('audit.plan.editionNumber', {number: each.number}),
          badge: editionBadge(each, t),
          approvedOn: day(each.approvedOn),
          reason: each.changeReason,
          current: each.id === edition.id,
        }))
      : [],
    returned: inner ? returnedNotice(inner.papers, edition.state === 'draft', t) : null,
    papers: inner
      ? inner.papers.map((approvalRequest) => ({...approvalRequest, badge: stateBadge(approvalRequest.state, t)}))
      : [],
    panels: inner ? inner.panels : [],
    ...historyModel(history),
  }
}

const latestFirst = (editions: PlanEditionTable[], each: PlanEditionTable) => editions[0]?.id === each.id

type Inner = NonNullable<PlanRead['inner']>

function foundationOf(
  {plan, edition}: PlanRead,
  {assessment, longTerm, longTermThere}: Inner,
  path: string,
  edits: boolean,
  t: Translate,
  lang: PageReader['lang'],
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
          note: [assessment?.completedByName, notWhole(assessment, t)].filter(Boolean).join(' · ') || null,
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

export function capacityBars({edition, items, workingDays}: PlanRead, t: Translate) {
  const {available, asked, reserve, left} = capacityOf(edition, items, workingDays.days)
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
    uncertain: workingDays.certain ? null : t('audit.plan.holidaysUnknown'),
  }
}
