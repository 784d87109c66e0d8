// The main points of an audit report, for somebody who has to decide on it and cannot read the Thai document.
import type {Reader, Translate} from '#core'
import {formatBaht} from '#thai'
import {type Fact, fact, optionalFact} from '#web'
import {listConfirmedResponses} from '../../follow-up/finding/answer/answer.store.ts'
import {type FindingRow, listEngagementFindings} from '../../follow-up/finding/finding.store.ts'
import {findingAmountFieldNames} from '../../follow-up/finding/finding.ts'
import {engagementById} from '../engagement/engagement.store.ts'
import {listEngagementReports, listReportOrders} from './report.store.ts'

/**
 * Summarises the audit report as it was submitted. Agency responses that arrived later are not included;
 * `loadLateResponsePanels` shows them.
 */
export async function summariseReport(db: Reader, engagementId: string, t: Translate): Promise<Fact[]> {
  const engagement = await engagementById(db, engagementId)
  const [report] = await listEngagementReports(db, engagementId)
  if (!engagement || report?.state !== 'proposed') return []
  const findings = await listEngagementFindings(db, engagementId)
  const answers = (await listConfirmedResponses(db, engagementId)).filter(({reportedOn}) => reportedOn !== null)
  const stances = new Map(answers.map(({findingId, stance}) => [findingId, stance]))
  const orders = await listReportOrders(db, report.id)
  return [
    fact(t('audit.agency'), engagement.agencyName),
    fact(t('report.summary'), report.summary),
    ...optionalFact(t('report.rating'), report.rating),
    ...findings.map((finding) => describeFinding(finding, stances.get(finding.id), t)),
    ...orders.map(({what, agencyName, byWhen: day}, at) =>
      fact(t('report.brief.order', {number: at + 1}), what, {
        note: day ? `${agencyName} · ${t('report.brief.dueOn', {day})}` : agencyName,
      }),
    ),
  ]
}

function describeFinding(finding: FindingRow, stance: string | undefined, t: Translate): Fact {
  const amounts = findingAmountFieldNames.flatMap((part) => {
    const amount = finding[part]
    return amount ? `${t(`finding.field.${part}`)}: ${t('audit.baht', {amount: formatBaht(amount)})}` : []
  })
  const details = [
    finding.conditionFound,
    `${t('finding.field.severity')}: ${finding.severity}`,
    ...amounts,
    stance && t('answer.stance', {stance}),
  ]
  return fact(t('report.brief.finding', {number: finding.number}), finding.title, {
    note: details.filter(Boolean).join(' · '),
  })
}
