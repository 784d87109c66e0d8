// What happened to findings after a paper about them went out. It stands beside the paper, never within it.

import {canSome, type Module, type Reader, type Translate, translator} from '#core'
import {knownDecision, openDecision} from '#services/approvals'
import {shownAnswer} from '../../follow-up/finding/answer/answer.page.ts'
import {answersIn} from '../../follow-up/finding/answer/answer.store.ts'
import {editionsIssuedIn} from '../../follow-up/finding/edition/edition.store.ts'
import {editionNote} from '../../follow-up/finding/edition/edition.text.ts'
import {findingsOf} from '../../follow-up/finding/finding.store.ts'
import {findingPath} from '../../follow-up/finding/finding.ts'
import type {EngagementTable} from '../../tables.ts'
import {engagementById} from '../engagement/engagement.store.ts'
import {ordersWithFindings} from './order.ts'
import {ordersOf, reportsOf} from './report.store.ts'
import {reportPath} from './report.ts'

type Reported = Pick<EngagementTable, 'id' | 'reportSubmittedOn'>

/** The findings whose latest answer the report does not have. */
async function answersSince(db: Reader, {id, reportSubmittedOn}: Reported) {
  if (reportSubmittedOn === null) return []
  const latest = new Map((await answersIn(db, id)).map((answer) => [answer.findingId, answer]))
  const missing = [...latest.values()].filter(({reportedOn}) => reportedOn === null)
  return (missing.length === 0 ? [] : await findingsOf(db, id)).flatMap((finding) =>
    missing.filter(({findingId}) => findingId === finding.id).map((answer) => ({finding, answer})),
  )
}

const lateAnswerText = ({finding, answer}: Awaited<ReturnType<typeof answersSince>>[number], t: Translate): string =>
  t('answer.since', {number: finding.number, stance: answer.stance, day: answer.confirmedOn ?? ''})

/** The amendments and withdrawals that the governor approved after he had decided on the report. */
export const editionsSince = async (db: Reader, engagementId: string, t: Translate) =>
  (await editionsIssuedIn(db, engagementId))
    .filter(({way}) => way === 'governor')
    .map((each) => ({...editionNote(each, t), findingId: each.findingId}))

/** The same with the orders whose day is not the proposed one, and a reminder while his remark may hold another. */
export async function sinceDecision(db: Reader, id: string, t: Translate) {
  const [report] = await reportsOf(db, id)
  const orders = report?.state === 'ordered' ? await ordersOf(db, report.id) : []
  const texts = (await ordersWithFindings(db, orders, await findingsOf(db, id), t))
    .filter(({day, byWhen, isDone}) => day !== byWhen && !isDone)
    .map(({number, day, about}) =>
      t(day ? 'report.writtenDay.note' : 'report.order.moved', {number, day: day ?? '', about}),
    )
  const namesTime = /\p{Nd}|ภายใน|วัน|เดือน/u.test(report?.governorWords ?? '')
  if (namesTime && orders.length > 0 && !orders.some((it) => it.writtenDay)) texts.push(t('report.writtenDay.reminder'))
  return [...(await editionsSince(db, id, t)), ...texts.map((text) => ({text, href: `${reportPath(id)}#orders`}))]
}

/** The answers and editions that the report does not have. */
export async function sinceReport(db: Reader, engagement: Reported, t: Translate) {
  if (engagement.reportSubmittedOn === null) return []
  const answers = (await answersSince(db, engagement)).map((late) => ({
    text: lateAnswerText(late, t),
    href: findingPath(late.finding.id),
  }))
  return [...answers, ...(await sinceDecision(db, engagement.id, t))]
}

/** Describes the answers that the report lacks, with the agency's reasons, for a signer who sees only the paper. */
export const lateAnswerWarnings = async (db: Reader, engagement: Reported, t: Translate): Promise<string[]> =>
  (await answersSince(db, engagement)).map((late) =>
    [lateAnswerText(late, t), late.answer.reasons, late.answer.action].filter(Boolean).join(' '),
  )

/** While the report waits for its decision, whoever reads it also reads the answers that it does not have. */
export const lateAnswerPanels: NonNullable<Module['panels']> = async ({db}, {ability}, {subject, id}, lang) => {
  if (subject !== 'Engagement' || !canSome(ability, 'decide', 'DecisionStep')) return []
  const approvalRequest = await openDecision(db, subject, id)
  const engagement =
    approvalRequest &&
    (await knownDecision(db, ability, approvalRequest.id))?.readable &&
    (await engagementById(db, id))
  const t = translator(lang)
  const items = (engagement ? await answersSince(db, engagement) : []).map(({finding, answer}) => ({
    name: t('finding.numbered', {number: finding.number, title: finding.title}),
    response: shownAnswer(answer, {finding, files: new Map()}, t),
  }))
  return items.length === 0 ? [] : [{view: 'audit/report/_late', model: {items}}]
}
