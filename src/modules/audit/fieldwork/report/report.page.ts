import {type Action, can, type Translate} from '#core'
import {decisionPath, decisionStateBadge, isSuccessfulDecisionState} from '#services/approvals'
import {approvedEditionPath} from '#services/documents'
import {formatDay} from '#thai'
import {confirmButton, fact, type PageViewerContext, type Panel, pageHead} from '#web'
import {reportTones} from '../../approval.ts'
import {
  displayedFindingParts,
  engagementFindingsPath,
  findingsPath,
  groupCommonFindings,
} from '../../follow-up/finding/finding.ts'
import {buildEngagementFindingRows} from '../../follow-up/finding/finding-list.page.ts'
import type {ApprovalRequestSummary} from '../../paper-refs.ts'
import type {EngagementReportTable} from '../../tables.ts'
import type {EngagementRow} from '../engagement/engagement.store.ts'
import {
  type EngagementBlocker,
  engagementPath,
  engagementsPath,
  isConsulting,
  isEngagementClosedOrCancelled,
} from '../engagement/engagement.ts'
import {engagementTabs} from '../engagement/engagement-tabs.page.ts'
import type {EngagementWithRelatedRecords} from '../engagement/read-engagement.ts'
import {buildControlGapsView} from '../matrix/matrix-panels.page.ts'
import {effectiveOrderDueDate, hasLapsed} from './order.ts'
import type {ReportOrderRow} from './report.store.ts'
import {buildReviewMethodDisclosure, engagementReportPath, isReportDecided} from './report.ts'

export type EngagementReportPageData = {
  engagement: EngagementRow
  file: EngagementWithRelatedRecords
  reports: EngagementReportTable[]
  orders: ReportOrderRow[]
  names: ReadonlyMap<string, {name: string}>
  severities: readonly string[]
  blocks: EngagementBlocker[]
  papers: ApprovalRequestSummary[]
  since: {text: string; href: string}[]
}

export const reportParentCrumbs = ({id, title}: Pick<EngagementRow, 'id' | 'title'>, t: Translate) => [
  {label: t('finding.engagements'), href: engagementsPath},
  {label: title, href: engagementPath(id)},
]

/** Builds the page of an engagement's report (`/audit/engagements/:id/report`). */
export function engagementReportPage(read: EngagementReportPageData, reader: PageViewerContext) {
  const {ability, lang, t} = reader
  const {engagement, file, reports, orders} = read
  const [report] = reports
  const path = engagementReportPath(engagement.id)
  const may = (action: Action<'Engagement'>) =>
    can(ability, action, 'Engagement', engagement) && !isEngagementClosedOrCancelled(engagement)
  const draft = report === undefined || report.state === 'draft'
  const edits = draft && may('work') && !isEngagementClosedOrCancelled(engagement)
  const day = (of: string | null) => (of === null ? null : formatDay(of, lang, 'long'))
  const proposes = report?.state === 'draft' && may('propose') && read.blocks.length === 0
  return {
    title: t(isConsulting(engagement) ? 'report.advice' : 'report.one'),
    tabs: engagementTabs(engagement, reader, 'report'),
    crumbs: [...reportParentCrumbs(engagement, t), {label: t('report.one'), href: null}],
    badge: report ? {tone: reportTones[report.state], label: t(`report.state.${report.state}`)} : null,
    summary: report?.summary ?? null,
    answer: isConsulting(engagement) ? engagement.answer : null,
    assurance: !isConsulting(engagement),
    conclusion: engagement.conclusion,
    objectives: [...file.small.objective]
      .sort((a, b) => (a.amount ?? 0) - (b.amount ?? 0))
      .map(({words: text, more}) => ({objective: text ?? '', conclusion: more})),
    disclosure: report?.disclosure ?? (draft ? buildReviewMethodDisclosure(file) : null),
    facts: [
      fact(t('report.rating'), report?.rating ?? null),
      fact(t('report.edition'), report ? String(report.edition) : null),
      fact(t('report.fieldworkEndedOn'), day(engagement.fieldworkEndedOn)),
      fact(t('report.submittedOn'), day(engagement.reportSubmittedOn)),
      fact(t('report.decidedOn'), day(engagement.reportDecidedOn)),
    ],
    findings: buildEngagementFindingRows(
      file.findings.filter(({state}) => state !== 'withdrawn'),
      read,
      reader,
    ),
    findingTexts: groupCommonFindings(file.findings.filter(({state}) => state !== 'withdrawn')).map(
      ([row, ...others]) => ({
        name: t('finding.numbered', {number: row.number, title: row.title}),
        parts: displayedFindingParts
          .filter((part) => row[part] && others.every((other) => other[part] === row[part]))
          .map((part) => ({label: t(`finding.field.${part}`), text: row[part]})),
      }),
    ),
    gaps: buildControlGapsView(file, t, lang),
    allFindings: engagementFindingsPath(engagement.id),
    governorWords: report?.governorWords ?? null,
    ordersTitle: t(`report.orders.${ordersStatus(report)}`),
    orders: orders.map((order) => ({
      number: order.number,
      agency: order.agencyName,
      what: order.what,
      byWhen: hasLapsed(order) ? null : day(effectiveOrderDueDate(order)),
      recordDay:
        report?.state === 'ordered' && !hasLapsed(order) && may('propose') ? `${path}/orders/${order.id}/day` : null,
      about: order.findingNumbers
        ? t('report.order.about', {numbers: order.findingNumbers})
        : order.withdrawnFindings.map(({number}) => t('report.finding.withdrawn', {number})).join(', ') ||
          t('report.order.aboutNone'),
      edit: edits && report ? `${path}/orders/${order.id}/edit` : null,
      removal:
        edits && report
          ? confirmButton(
              {
                action: `${path}/orders/${order.id}/removal`,
                label: t('report.order.remove'),
                what: t('report.order.removeWhat', {what: order.what}),
                danger: true,
              },
              t,
            )
          : null,
    })),
    blocks:
      report?.state === 'draft'
        ? read.blocks.map(({message, href}) => ({text: t(message.key, message.values), href}))
        : [],
    since: read.since.length > 0 ? {tone: 'info', title: t('answer.sinceReport'), text: null, items: read.since} : null,
    whole: edits && !proposes && engagement.state === 'response' ? `${engagementPath(engagement.id)}/reporting` : null,
    write: edits ? `${path}/edit` : null,
    addOrder: edits && report ? `${path}/orders/new` : null,
    propose: proposes ? `${path}/proposal` : null,
    revise: report && isReportDecided(report) && may('propose') ? `${path}/revision` : null,
    dropRevision: draft && reports.some(isReportDecided) && may('propose') ? `${path}/revision/removal` : null,
    print: report ? `${path}/print` : null,
    approvedPrint:
      report && !isReportDecided(report) && reports.some(isReportDecided) ? approvedEditionPath(`${path}/print`) : null,
    coveringLetter: reports.some(isReportDecided) ? `${path}/letter` : null,
    letter: engagement.draftIssuedOn === null ? null : `${path}/draft-letter`,
    editions: reports.map((each) => ({
      label: t('report.editionNumber', {number: each.edition}),
      badge: {
        tone: reportTones[each.state],
        label: t(`report.state.${isAmended(each, read.papers) ? 'amended' : each.state}`),
      },
      href: each.id === report?.id ? path : `${path}/print?edition=${each.edition}`,
      current: each.id === report?.id,
    })),
    papers: read.papers.map((approvalRequest) => ({
      ...approvalRequest,
      badge: decisionStateBadge(approvalRequest.state, t),
    })),
  }
}

/**
 * Builds the page for an audit report that was issued on paper and entered later. Mukda does not have the report's
 * text, so the page shows only the entered details and the scan.
 */
export const scannedReportPage = (engagement: EngagementRow, panels: Panel[], reader: PageViewerContext) => ({
  ...pageHead(reader.t('report.one'), ...reportParentCrumbs(engagement, reader.t)),
  tabs: engagementTabs(engagement, reader, 'report'),
  panels: panels.filter(({view}) => view === 'signatures/_panel'),
  importFindings: can(reader.ability, 'lead', 'Engagement', engagement) ? `${findingsPath}/import` : null,
})

/** Returns whether the report's orders are still proposed, were given by the governor, or were not given. */
const ordersStatus = (report: EngagementReportTable | undefined) =>
  report?.state === 'ordered' ? 'given' : report?.state === 'noted' ? 'notGiven' : 'proposed'

const isAmended = ({state, decisionId}: EngagementReportTable, papers: ApprovalRequestSummary[]): boolean =>
  state === 'superseded' &&
  papers.some((each) => each.href === decisionPath(decisionId ?? '') && isSuccessfulDecisionState(each.state))
