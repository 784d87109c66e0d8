import {type Action, can, type Translate} from '#core'
import {decisionStateBadge} from '#services/approvals'
import {type RecordTimeline, toHistoryViewModel} from '#services/history'
import {formatDay} from '#thai'
import {confirmButton, fact, type PageViewerContext, type Panel, pageHead} from '#web'
import {approvalStateTones, buildDraftActionMenu} from '../../approval.ts'
import {type ApprovalRequestSummary, buildReturnedDraftNotice} from '../../paper-refs.ts'
import type {LongTermAuditPlanTable} from '../../tables.ts'
import {type AuditableAreaAuditHistory, formatAuditHistorySummary} from '../universe/track-record.ts'
import {
  filterItemsOfClosedAgencies,
  findLongTermSubmissionProblem,
  isLongTermPlanActive,
  listLongTermPlanYears,
  longTermItemPath,
  longTermPlanPath,
  longTermPlansPath,
  parseLongTermItemYears,
} from './long-term-audit-plan.ts'
import type {LongTermItem} from './long-term-item.store.ts'

/** A long-term plan item with the audit history (`track`) of its auditable area, if it has an area. */
type TrackedItem = LongTermItem & {track: AuditableAreaAuditHistory | null}

/** Builds the table of a plan's items by fiscal year. `marks` and `totals` are in the order of `years`. */
function buildYearMatrix(row: LongTermAuditPlanTable, items: readonly TrackedItem[], drafts: boolean, t: Translate) {
  const years = listLongTermPlanYears(row)
  const rows = items.map((item) => buildMatrixRow(item, years, drafts, t))
  return {
    years,
    rows,
    totals: years.map((year, at) => ({year, count: rows.filter(({marks}) => marks[at]?.planned).length})),
    empty: {why: t('audit.longTerm.noItems'), todo: t('audit.longTerm.noItemsTodo'), action: null},
  }
}

function buildMatrixRow(item: TrackedItem, years: readonly number[], drafts: boolean, t: Translate) {
  const planned = new Set(parseLongTermItemYears(item))
  return {
    id: item.id,
    what: item.what,
    agency: item.agencyName,
    closed: item.agencyClosedOn === null ? null : {tone: 'attention', label: t('audit.longTerm.closed')},
    kind: t(`audit.kind.${item.kind}`),
    why: item.why,
    track: item.track && formatAuditHistorySummary(item.track, t),
    marks: years.map((year) => ({year, planned: planned.has(year)})),
    edit: drafts ? `${longTermItemPath(item.planId, item.id)}/edit` : null,
  }
}

export const formatLongTermPlanName = ({fromYear, toYear}: LongTermAuditPlanTable, t: Translate) =>
  t('audit.longTerm.name', {from: fromYear, to: toYear})

const editionName = ({edition}: LongTermAuditPlanTable, t: Translate) => t('audit.longTerm.edition', {edition})

const editionBadge = ({state}: LongTermAuditPlanTable, t: Translate) => ({
  tone: approvalStateTones[state],
  label: t(`audit.state.${state}`),
})

type LongTermAuditPlanPageData = {
  row: LongTermAuditPlanTable
  items: TrackedItem[]
  /** All editions of the plan, which are identified by having the same first year. */
  editions: LongTermAuditPlanTable[]
  papers: ApprovalRequestSummary[]
  panels: Panel[]
  history: RecordTimeline
}

export function longTermPlanPage(
  {row, items, editions, papers, panels, history}: LongTermAuditPlanPageData,
  {ability, lang, t}: PageViewerContext,
) {
  const path = longTermPlanPath(row.id)
  const may = (action: Action<'LongTermAuditPlan'>) => can(ability, action, 'LongTermAuditPlan', row)
  const drafts = row.state === 'draft' && may('draft')
  const proposes = row.state === 'draft' && may('propose')
  const ready = findLongTermSubmissionProblem(items) === null
  return {
    ...pageHead(formatLongTermPlanName(row, t), {label: t('audit.longTerm.one'), href: longTermPlansPath}),
    lead: t('audit.longTerm.holds', {
      edition: row.edition,
      years: listLongTermPlanYears(row).length,
      count: items.length,
    }),
    badge: editionBadge(row, t),
    notice: closedAgenciesNotice(row, items, drafts, t),
    paragraphs: row.strategy.split(/\n{2,}/),
    matrix: buildYearMatrix(row, items, drafts, t),
    addItem: drafts ? `${path}/items/new` : null,
    facts: buildPlanFacts(row, lang, t),
    edit: drafts ? `${path}/edit` : null,
    propose: proposes && ready ? `${path}/proposal` : null,
    next: nextEditionButton(row, editions, may('draft'), t),
    print: `${path}/print`,
    menu: drafts ? buildDraftActionMenu(path, proposes && ready, t) : [],
    editions:
      editions.length < 2
        ? []
        : editions.map((edition) => ({
            href: longTermPlanPath(edition.id),
            name: editionName(edition, t),
            current: edition.id === row.id,
            badge: editionBadge(edition, t),
          })),
    returned: buildReturnedDraftNotice(papers, row.state === 'draft', t),
    papers: papers.map((approvalRequest) => ({
      ...approvalRequest,
      badge: decisionStateBadge(approvalRequest.state, t),
    })),
    panels,
    ...toHistoryViewModel(history),
  }
}

function buildPlanFacts(row: LongTermAuditPlanTable, lang: PageViewerContext['lang'], t: Translate) {
  return [
    fact(t('audit.longTerm.years'), t('audit.longTerm.span', {from: row.fromYear, to: row.toYear})),
    fact(t('audit.longTerm.editionLabel'), String(row.edition)),
    fact(t('audit.approvedOn'), row.approvedOn && formatDay(row.approvedOn, lang, 'long')),
    fact(t('audit.approvedBy'), row.approvedBy && t(`audit.approver.${row.approvedBy}`)),
  ]
}

/** Builds a warning that lists a draft's items whose agencies have been closed. Such items prevent submission. */
function closedAgenciesNotice(row: LongTermAuditPlanTable, items: LongTermItem[], drafts: boolean, t: Translate) {
  const orphans = filterItemsOfClosedAgencies(items)
  if (row.state !== 'draft' || orphans.length === 0) return null
  return {
    tone: 'attention',
    title: t('audit.longTerm.orphans.title', {count: orphans.length}),
    text: t('audit.longTerm.orphans.text'),
    items: orphans.map((item) => ({
      text: `${item.what} (${item.agencyName})`,
      href: drafts ? `${longTermItemPath(row.id, item.id)}/edit` : null,
    })),
  }
}

/** Builds the button that starts a new edition. Returns null while another edition is a draft or awaits a decision. */
function nextEditionButton(
  row: LongTermAuditPlanTable,
  editions: LongTermAuditPlanTable[],
  may: boolean,
  t: Translate,
) {
  const ended = row.state === 'approved' || row.state === 'rejected'
  const hasPendingEdition = editions.some((each) => isLongTermPlanActive(each) && each.state !== 'approved')
  if (!may || !ended || hasPendingEdition) return null
  return confirmButton(
    {
      action: `${longTermPlanPath(row.id)}/editions`,
      label: t('audit.longTerm.next.title'),
      what: t('audit.longTerm.next.what'),
      follows: row.state === 'approved' ? [t('audit.longTerm.next.stays')] : [],
    },
    t,
  )
}
