import {type Action, can, canSome, type Translate} from '#core'
import {stateBadge} from '#services/approvals'
import {type History, historyModel} from '#services/history'
import {formatDay} from '#thai'
import {fact, listPage, type PageReader, type Panel, pageHead} from '#web'
import {draftMenu, stateTones} from '../../approval.ts'
import {auditTabs} from '../../audit-tabs.ts'
import {type ApprovalRef, returnedNotice} from '../../paper-refs.ts'
import type {AuditCharterReviewTable, AuditCharterTable} from '../../tables.ts'
import {charterPath, chartersPath} from './audit-charter.ts'

export const nameOf = ({edition}: AuditCharterTable, t: Translate) => t('audit.charter.edition', {edition})

const badgeOf = ({state}: AuditCharterTable, t: Translate) => ({
  tone: stateTones[state],
  label: t(`audit.state.${state}`),
})

export function chartersPage(rows: AuditCharterTable[], {ability, lang, t}: PageReader) {
  const title = t('audit.charter.one')
  const draft = rows.some(({state}) => state === 'draft' || state === 'proposed')
  return listPage(
    {
      title,
      lead: t('audit.charter.lead'),
      ...auditTabs('charter', ability, t),
      add: canSome(ability, 'draft', 'AuditCharter') && !draft ? `${chartersPath}/new` : null,
      addLabel: t('audit.charter.new.title'),
      empty: {why: t('audit.charter.none'), todo: t('audit.charter.noneTodo'), action: null},
    },
    'audit.charter.one',
    rows.map((row) => ({
      id: row.id,
      href: charterPath(row.id),
      name: nameOf(row, t),
      badge: badgeOf(row, t),
      approvedOn: row.approvedOn ? formatDay(row.approvedOn, lang, 'short') : null,
      publishedOn: row.publishedOn ? formatDay(row.publishedOn, lang, 'short') : null,
      reviewedOn: row.reviewedOn ? formatDay(row.reviewedOn, lang, 'short') : null,
    })),
    [
      {label: 'audit.state.title', of: ({badge}) => badge},
      {label: 'audit.approvedOn', of: ({approvedOn}) => approvedOn, as: 'nowrap'},
      {label: 'audit.publishedOn', of: ({publishedOn}) => publishedOn, as: 'nowrap'},
      {label: 'audit.charter.reviewedOn', of: ({reviewedOn}) => reviewedOn, as: 'nowrap'},
    ],
    t,
  )
}

type AuditCharterPageData = {
  row: AuditCharterTable
  reviews: AuditCharterReviewTable[]
  papers: ApprovalRef[]
  panels: Panel[]
  history: History
}

export function charterPage(
  {row, reviews, papers, panels, history}: AuditCharterPageData,
  {ability, lang, t}: PageReader,
) {
  const path = charterPath(row.id)
  const may = (action: Action<'AuditCharter'>) => can(ability, action, 'AuditCharter', row)
  const day = (value: string | null) => (value === null ? null : formatDay(value, lang, 'long'))
  const approved = row.state === 'approved'
  return {
    ...pageHead(nameOf(row, t), {label: t('audit.charter.one'), href: chartersPath}),
    badge: badgeOf(row, t),
    paragraphs: row.text.split(/\n{2,}/),
    facts: [
      fact(t('audit.approvedOn'), day(row.approvedOn)),
      fact(t('audit.approvedBy'), row.approvedBy ? t(`audit.approver.${row.approvedBy}`) : null),
      fact(t('audit.publishedOn'), day(row.publishedOn), {note: row.publishedLetter}),
      fact(t('audit.charter.reviewedOn'), day(row.reviewedOn)),
    ],
    edit: row.state === 'draft' && may('draft') ? `${path}/edit` : null,
    propose: row.state === 'draft' && may('propose') ? `${path}/proposal` : null,
    publish: approved && may('propose') ? `${path}/publication` : null,
    review: approved && may('propose') ? `${path}/review` : null,
    print: `${path}/print`,
    menu: row.state === 'draft' && may('draft') ? draftMenu(path, may('propose'), t) : [],
    reviews: reviews.map(({id, reviewedOn, result, note, recordedByName}) => ({
      reviewedOn,
      result: t(`audit.charter.result.${result}`),
      note,
      by: recordedByName,
      mistake: may('propose') ? `${path}/reviews/${id}/mistake` : null,
    })),
    returned: returnedNotice(papers, row.state === 'draft', t),
    papers: papers.map((approvalRequest) => ({...approvalRequest, badge: stateBadge(approvalRequest.state, t)})),
    panels,
    ...historyModel(history),
  }
}
