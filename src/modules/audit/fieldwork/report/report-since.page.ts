// Notes on what has happened to findings since a report or letter was issued. The notes are shown beside the document,
// which itself never changes.

import {canSome, type Module, type Reader, type Translate, translator} from '#core'
import {findOpenDecision, findVisibleDecision} from '#services/approvals'
import {buildResponseView} from '../../follow-up/finding/answer/answer.page.ts'
import {listConfirmedResponses} from '../../follow-up/finding/answer/answer.store.ts'
import {listIssuedFindingEditions} from '../../follow-up/finding/edition/edition.store.ts'
import {buildFindingChangedSinceNote} from '../../follow-up/finding/edition/edition.text.ts'
import {listEngagementFindings} from '../../follow-up/finding/finding.store.ts'
import {findingPath, formatFindingNumber} from '../../follow-up/finding/finding.ts'
import type {EngagementTable} from '../../tables.ts'
import {engagementById} from '../engagement/engagement.store.ts'
import {addFindingStatusToOrders} from './order.ts'
import {listEngagementReports, listReportOrders} from './report.store.ts'
import {engagementReportPath} from './report.ts'

type SubmittedEngagement = Pick<EngagementTable, 'id' | 'reportSubmittedOn'>

/** Lists the findings whose latest agency response is not included in the submitted report. */
async function listLateResponses(db: Reader, {id, reportSubmittedOn}: SubmittedEngagement) {
  if (reportSubmittedOn === null) return []
  const latest = new Map((await listConfirmedResponses(db, id)).map((answer) => [answer.findingId, answer]))
  const missing = [...latest.values()].filter(({reportedOn}) => reportedOn === null)
  return (missing.length === 0 ? [] : await listEngagementFindings(db, id)).flatMap((finding) =>
    missing.filter(({findingId}) => findingId === finding.id).map((answer) => ({finding, answer})),
  )
}

const lateAnswerText = (
  {finding, answer}: Awaited<ReturnType<typeof listLateResponses>>[number],
  t: Translate,
): string =>
  t('answer.since', {number: formatFindingNumber(finding, t), stance: answer.stance, day: answer.confirmedOn ?? ''})

/** Lists the amendments and withdrawals of findings that the governor approved after deciding on the report. */
export const listAmendmentsAfterReport = async (db: Reader, engagementId: string, t: Translate) =>
  (await listIssuedFindingEditions(db, engagementId))
    .filter(({way}) => way === 'governor')
    .map((each) => ({...buildFindingChangedSinceNote(each, t), findingId: each.findingId}))

/**
 * Lists notes on changes since the decision on the report: amended findings, and orders whose due date differs from the
 * proposal. Adds a reminder if the governor's comment may contain a due date that has not been recorded.
 */
export async function listChangesSinceDecision(db: Reader, id: string, t: Translate) {
  const [report] = await listEngagementReports(db, id)
  const orders = report?.state === 'ordered' ? await listReportOrders(db, report.id) : []
  const texts = (await addFindingStatusToOrders(db, orders, await listEngagementFindings(db, id), t))
    .filter(({day, byWhen, isDone}) => day !== byWhen && !isDone)
    .map(({number, day, about}) =>
      t(day ? 'report.writtenDay.note' : 'report.order.moved', {number, day: day ?? '', about}),
    )
  const namesTime = /\p{Nd}|ภายใน|วัน|เดือน/u.test(report?.governorWords ?? '')
  if (namesTime && orders.length > 0 && !orders.some((it) => it.writtenDay)) texts.push(t('report.writtenDay.reminder'))
  return [
    ...(await listAmendmentsAfterReport(db, id, t)),
    ...texts.map((text) => ({text, href: `${engagementReportPath(id)}#orders`})),
  ]
}

/** Lists notes on the agency responses, amendments and changed due dates that the submitted report does not include. */
export async function listChangesSinceReport(db: Reader, engagement: SubmittedEngagement, t: Translate) {
  if (engagement.reportSubmittedOn === null) return []
  const answers = (await listLateResponses(db, engagement)).map((late) => ({
    text: lateAnswerText(late, t),
    href: findingPath(late.finding.id),
  }))
  return [...answers, ...(await listChangesSinceDecision(db, engagement.id, t))]
}

/**
 * Describes the agency responses that the report lacks, with their reasons, for a signer who sees only the printed
 * report.
 */
export const buildLateResponseWarnings = async (
  db: Reader,
  engagement: SubmittedEngagement,
  t: Translate,
): Promise<string[]> =>
  (await listLateResponses(db, engagement)).map((late) =>
    [lateAnswerText(late, t), late.answer.reasons, late.answer.action].filter(Boolean).join(' '),
  )

/** Builds the panel that shows approvers the agency responses missing from a report that awaits their decision. */
export const loadLateResponsePanels: NonNullable<Module['panels']> = async ({db}, {ability}, {subject, id}, lang) => {
  if (subject !== 'Engagement' || !canSome(ability, 'decide', 'DecisionStep')) return []
  const approvalRequest = await findOpenDecision(db, subject, id)
  const engagement =
    approvalRequest &&
    (await findVisibleDecision(db, ability, approvalRequest.id))?.readable &&
    (await engagementById(db, id))
  const t = translator(lang)
  const items = (engagement ? await listLateResponses(db, engagement) : []).map(({finding, answer}) => ({
    name: t('finding.numbered', {number: formatFindingNumber(finding, t), title: finding.title}),
    response: buildResponseView(answer, {finding, files: new Map()}, t),
  }))
  return items.length === 0 ? [] : [{view: 'audit/report/_late', model: {items}}]
}
