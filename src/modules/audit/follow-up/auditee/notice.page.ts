import type {SuccessorUnit} from '#modules/personnel'
import {daysBetween, formatDay} from '#thai'
import {buildPager, callout, fact, type PageViewerContext, pageHead, withQuery} from '#web'
import type {DocumentRequestTable} from '../../fieldwork/engagement/tables.ts'
import type {ReceivedLetter} from '../../fieldwork/report/received-letters.ts'
import {documentRequestBadge} from '../../fieldwork/request/document-request.page.ts'
import type {DocumentRequestRow} from '../../fieldwork/request/document-request.store.ts'
import type {AgencyFindingRow, AuditNoticeRow, listOrdersToAgency} from './notice.store.ts'
import {
  agencyAuditStatusTones,
  agencyAuditsPath,
  agencyFindingPath,
  agencyFindingState,
  agencyFindingTones,
  agencyProgressPercent,
  agencyRequestPath,
  auditeeNoticePath,
  getAuditStatusForAgency,
  needsAgencyResponse,
  responsesPath,
} from './notice.ts'

export const noticePageSize = 50
/** The maximum number of pending document requests, and of open findings, on the agency's start page. */
export const maxPendingAgencyItems = 100

const statusBadge = (row: AuditNoticeRow, {t}: PageViewerContext) => {
  const state = getAuditStatusForAgency(row)
  return {tone: agencyAuditStatusTones[state], label: t(`auditee.state.${state}`)}
}

const requestItem = (row: DocumentRequestTable, engagementState: string, {today, t}: PageViewerContext) => ({
  id: row.id,
  href: agencyRequestPath(row.id),
  what: row.what,
  letter: row.letter,
  dueOn: row.dueOn,
  badge: documentRequestBadge(row, engagementState, today, t),
})

/** Returns whether the agency still has a deadline to meet for a finding in this state. */
export const findingStateHasAgencyDeadline = (state: ReturnType<typeof agencyFindingState>): boolean =>
  !['closed', 'withdrawn', 'being-checked', 'verified'].includes(state)

/** A finding in a list: what the agency has to do next, and how much time it has. */
function findingItem(row: AgencyFindingRow & {owed?: number | null}, {today, t}: PageViewerContext) {
  const waiting = row.waitingId === null ? null : {returnedOn: row.waitingReturnedOn}
  const state = agencyFindingState(row, waiting)
  const open = findingStateHasAgencyDeadline(state)
  const percent = agencyProgressPercent(row)
  const hasResponseDate = row.responseDueOn !== null || row.nextDueOn !== row.dueOn
  const isResponseDue = hasResponseDate && (row.state === 'issued' || waiting !== null)
  const left = open && row.nextDueOn !== null ? daysBetween(today, row.nextDueOn) : null
  return {
    id: row.id,
    href: agencyFindingPath(row.id),
    title: row.title,
    from: row.engagementTitle ?? t(`followUp.source.${row.source}`),
    agency: row.agencyName,
    news: [
      ...(row.owed ? [t('report.finding.owes', {amount: row.owed})] : []),
      ...(open && row.edition !== null ? [t('edition.name.amendment', {edition: row.edition})] : []),
      ...(open && row.repliedOn !== null ? [t('answer.replied', {day: row.repliedOn})] : []),
    ],
    dueOn: state === 'withdrawn' ? null : row.nextDueOn,
    dueLabel: t(isResponseDue ? 'auditee.notice.responseDueOn' : 'auditee.finding.dueOn'),
    left: left === null ? null : t(left < 0 ? 'auditee.daysLate' : 'auditee.daysLeft', {days: Math.abs(left)}),
    late: left !== null && left < 0,
    percent: percent === null ? null : t('followUp.percentDone', {percent}),
    extension: row.extensionAskedOn === null ? null : t('auditee.finding.extensionWaits'),
    badge: {tone: agencyFindingTones[state], label: t(`auditee.finding.state.${state}`)},
  }
}

type ListRead = {
  notices: AuditNoticeRow[]
  requests: DocumentRequestRow[]
  findings: AgencyFindingRow[]
  owing: AgencyFindingRow[]
  onFirst: boolean
}

/**
 * Builds the agency's start page: the audits it was notified of, its pending document requests and its open findings.
 */
export function agencyAuditsPage({notices, requests, findings, owing, onFirst}: ListRead, reader: PageViewerContext) {
  const {t} = reader
  const shown = notices.slice(0, noticePageSize)
  const last = shown.at(-1)
  const next = notices.length > noticePageSize && last ? withQuery(agencyAuditsPath, {before: last.id}) : null
  const unanswered = findings.find((row) => row.engagementId !== null && needsAgencyResponse(row))?.engagementId
  const announced = shown.filter((row) => getAuditStatusForAgency(row) === 'notified').map(({title}) => title)
  const upcoming =
    announced.length > 0 ? t('auditee.upcoming', {titles: announced.join(', ')}) : t('auditee.noneUpcoming')
  return {
    ...pageHead(t('auditee.title')),
    upcoming: onFirst ? upcoming : null,
    lead: t('auditee.lead', {requests: requests.length, findings: findings.length}),
    sentRequests: last ? (shown.length === 1 && onFirst ? `${auditeeNoticePath(last.id)}#requests` : '#notices') : null,
    requests: requests.map((row) => ({
      ...requestItem(row, row.engagementState, reader),
      agency: row.agencyName,
      from: row.engagementTitle,
    })),
    findings: [...findings.slice(0, maxPendingAgencyItems), ...owing].map((row) => findingItem(row, reader)),
    respond: unanswered ? responsesPath(unanswered) : null,
    more: findings.length > maxPendingAgencyItems ? t('auditee.moreFindings', {count: maxPendingAgencyItems}) : null,
    items: shown.map((row) => ({
      id: row.id,
      href: auditeeNoticePath(row.id),
      title: row.title,
      agency: row.agencyName,
      letter: row.noticeLetter,
      notifiedOn: row.notifiedOn,
      badge: statusBadge(row, reader),
    })),
    next,
    total: onFirst && next === null ? shown.length : null,
    pager: buildPager(onFirst ? null : agencyAuditsPath, next),
    empty: {why: t('auditee.none'), todo: t('auditee.noneTodo'), action: null},
  }
}

/**
 * Formats the note that an agency was closed, or merged into a successor that now responds for it. Returns null if the
 * agency still exists.
 */
export const formatAgencyMergerNote = (
  {agencyName, agencyClosedOn}: {agencyName: string; agencyClosedOn: string | null},
  successor: SuccessorUnit | null,
  {lang, t}: PageViewerContext,
): string | null => {
  if (agencyClosedOn === null) return null
  const day = formatDay(agencyClosedOn, lang, 'long')
  return successor
    ? t('auditee.merged', {agency: agencyName, into: successor.name, day})
    : t('auditee.agencyClosed', {agency: agencyName, day})
}

const buildLetterRows = (letters: readonly ReceivedLetter[], pagePath: string, {t}: PageViewerContext) =>
  letters.map(({name, label, entry: {letter, sentOn}}) => ({
    href: withQuery(`${pagePath}/letters`, {name}),
    label: t(label),
    letter,
    sentOn,
  }))

type NoticeRead = {
  notice: AuditNoticeRow
  /** The dates of the agency's first letter with draft findings. */
  draft: {sentOn: string | null; dueOn: string | null} | undefined
  auditDates: string | null
  letters: ReceivedLetter[]
  requests: DocumentRequestTable[]
  findings: AgencyFindingRow[]
  orders: Awaited<ReturnType<typeof listOrdersToAgency>>
  since: {text: string; findingId: string}[]
  successor: SuccessorUnit | null
}

export function auditNoticePage(
  {notice, draft, auditDates, letters, requests, findings, orders, since, successor}: NoticeRead,
  reader: PageViewerContext,
) {
  const {lang, t} = reader
  const items = since
    .filter(({findingId}) => findings.some(({id}) => id === findingId))
    .map(({text, findingId}) => ({text, href: agencyFindingPath(findingId)}))
  const dayFact = (label: string, day: string | null, note: string | null = null) =>
    day === null ? [] : [fact(t(label), formatDay(day, lang, 'long'), {note})]
  return {
    ...pageHead(notice.title, {label: t('auditee.title'), href: agencyAuditsPath}),
    badge: statusBadge(notice, reader),
    lead: t('auditee.notice.lead', {agency: notice.agencyName, year: notice.fiscalYear}),
    draftWithdrawn:
      !notice.withdrawnOn &&
      notice.draftWithdrawnOn &&
      callout(draft ? 'info' : 'attention', t('auditCorrection.draft.withdrawn', {day: notice.draftWithdrawnOn})),
    merged: formatAgencyMergerNote(notice, successor, reader),
    facts: [
      fact(t('auditee.notice.kind'), t(`audit.kind.${notice.kind}`)),
      ...(auditDates ? [fact(t('engagement.fact.auditDates'), auditDates)] : []),
      ...dayFact('auditee.notice.notifiedOn', notice.notifiedOn, notice.noticeLetter),
      // The team of a round begins at another agency, and the audit goes on without a withdrawn one.
      ...dayFact(
        'auditee.notice.startedOn',
        notice.isAudited && !notice.fromDay && !notice.withdrawnOn ? notice.startedOn : null,
      ),
      ...dayFact('auditee.notice.draftIssuedOn', draft?.sentOn ?? null),
      ...dayFact('auditee.notice.responseDueOn', draft?.dueOn ?? null),
      ...dayFact('auditee.notice.reportedOn', notice.withdrawnOn ? null : notice.reportDecidedOn),
      ...dayFact('auditee.notice.closedOn', notice.withdrawnOn ? null : notice.closedOn),
      ...dayFact('auditee.notice.cancelledOn', notice.withdrawnOn ?? notice.cancelledOn),
    ],
    letters: buildLetterRows(letters, auditeeNoticePath(notice.id), reader),
    requests: requests.map((row) => requestItem(row, notice.state, reader)),
    findings: findings.map((row) => findingItem(row, reader)),
    since: items.length > 0 ? {tone: 'attention', title: t('edition.sinceDecision'), text: null, items} : null,
    respond: findings.some(needsAgencyResponse) ? responsesPath(notice.engagementId) : null,
    orders,
    governorWords: orders[0]?.governorWords ?? null,
  }
}
