import type {Translate} from '#core'
import type {FileView} from '#services/files'
import {lineChatMessagePath} from '#services/notifications'
import {type Day, formatDay} from '#thai'
import {type PageViewerContext, pageHead} from '#web'
import {agencyRequestPath} from '../../follow-up/auditee/notice.ts'
import {type EngagementRow, formatEngagementAgencies} from '../engagement/engagement.store.ts'
import {engagementPath, engagementsPath} from '../engagement/engagement.ts'
import type {DocumentRequestTable} from '../engagement/tables.ts'
import {documentRequestStatus, documentRequestStatusTones, documentRequestsPath} from './document-request.ts'

/** Builds the status badge of a document request. */
export function documentRequestBadge(row: DocumentRequestTable, engagementState: string, today: Day, t: Translate) {
  const {state, days} = documentRequestStatus(row, engagementState, today)
  const key = days === 0 && state !== 'withdrawn' && state !== 'lapsed' ? `${state}Now` : state
  return {tone: documentRequestStatusTones[state], label: t(`auditee.request.standing.${key}`, {days})}
}

export const documentRequestCrumbs = ({id, title}: Pick<EngagementRow, 'id' | 'title'>, t: Translate) => [
  {label: t('auditee.request.engagements'), href: engagementsPath},
  {label: title, href: engagementPath(id)},
]

type ListRead = {
  engagement: EngagementRow
  rows: (DocumentRequestTable & {agencyName: string})[]
  files: ReadonlyMap<string, FileView[]>
  /**
   * `ask` is true if the user may request documents. `notNotified` is true if requests are blocked because the agency
   * has not been notified of the audit.
   */
  may: {ask: boolean; notNotified: boolean}
}

/** All requests to an agency in one engagement, those still waiting first. */
export function documentRequestsPage({engagement, rows, files, may}: ListRead, {lang, today, t}: PageViewerContext) {
  const path = documentRequestsPath(engagement.id)
  const stateOf = (row: DocumentRequestTable) => documentRequestStatus(row, engagement.state, today).state
  const isOpen = (row: DocumentRequestTable) => stateOf(row) === 'due' || stateOf(row) === 'late'
  const rank = {late: 0, due: 1, lapsed: 2, delivered: 3, withdrawn: 4}
  const items = rows
    .toSorted((a, b) => rank[stateOf(a)] - rank[stateOf(b)])
    .map((row) => {
      const open = isOpen(row)
      return {
        id: row.id,
        what: row.what,
        agency: rows.some(({agencyId}) => agencyId !== engagement.agencyId) ? row.agencyName : null,
        letter: row.letter,
        askedOn: row.askedOn,
        dueOn: row.dueOn,
        badge: documentRequestBadge(row, engagement.state, today, t),
        delivered: row.deliveredOn
          ? t('auditee.request.deliveredBy', {
              day: formatDay(row.deliveredOn, lang, 'short'),
              name: row.deliveredByName ?? '',
            })
          : null,
        note: row.deliveryNote,
        withdrawnReason: row.withdrawnReason,
        files: files.get(row.id) ?? [],
        delivery: open && may.ask ? `${path}/${row.id}/delivery` : null,
        line: open && may.ask ? lineChatMessagePath('request', agencyRequestPath(row.id), row.dueOn) : null,
        withdrawal: open && may.ask ? `${path}/${row.id}/withdrawal` : null,
        wrongFiles: files.get(row.id)?.length && may.ask ? `${path}/${row.id}/files/removal` : null,
        mistake: row.deliveredOn && may.ask ? `${path}/${row.id}/delivery/mistake` : null,
      }
    })
  const open = rows.filter(isOpen)
  const late = open.filter((row) => stateOf(row) === 'late').length
  return {
    ...pageHead(t('auditee.request.title'), ...documentRequestCrumbs(engagement, t)),
    lead: t('auditee.request.lead', {
      agency: [...new Set(rows.map(({agencyName}) => agencyName))].join(', ') || formatEngagementAgencies(engagement),
      count: rows.length,
      open: open.length,
      late,
    }),
    notNotified: may.notNotified ? t('auditee.problem.notNotified') : null,
    ask: may.ask ? `${path}/new` : null,
    items,
    next: null,
    total: items.length,
    empty: {why: t('auditee.request.none'), todo: may.ask ? t('auditee.request.noneTodo') : null, action: null},
  }
}
