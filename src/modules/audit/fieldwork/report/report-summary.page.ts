// The main points of an audit report, for somebody who has to decide on it and cannot read the Thai document.

import type {Reader, Translate} from '#core'
import {formatBaht} from '#thai'
import {type Fact, fact, optionalFact} from '#web'
import {listConfirmedResponses} from '../../follow-up/finding/answer/answer.store.ts'
import {type FindingRow, listEngagementFindings} from '../../follow-up/finding/finding.store.ts'
import {findingAmountFieldNames, groupCommonFindings} from '../../follow-up/finding/finding.ts'
import {describeFindingGroup} from '../../follow-up/finding/multi-agency/multi-agency.paper.ts'
import {listAuditedAgencies} from '../agency/engagement-agency.store.ts'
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
    fact(t('audit.agency'), (await listAuditedAgencies(db, engagementId)).map(({agencyName}) => agencyName).join(', ')),
    fact(t('report.summary'), report.summary),
    ...optionalFact(t('report.rating'), report.rating),
    ...groupCommonFindings(findings).map((group) => describeFinding(group, stances, t)),
    ...[...Map.groupBy(orders, ({number}) => number)].map(([number, same]) => {
      const day = same[0]?.byWhen
      const notes = [same.map(({agencyName}) => agencyName).join(', '), day && t('report.brief.dueOn', {day})]
      return fact(t('report.brief.order', {number}), same[0]?.what ?? '', {note: notes.filter(Boolean).join(' · ')})
    }),
  ]
}

function describeFinding(
  group: [FindingRow, ...FindingRow[]],
  stances: ReadonlyMap<string, string>,
  t: Translate,
): Fact {
  const [{number, conditionFound}] = group
  const {title, severity} = describeFindingGroup(group)
  const amounts = findingAmountFieldNames.flatMap((part) => {
    const amount = group.reduce((sum, row) => sum + (row[part] ?? 0), 0)
    return amount ? `${t(`finding.field.${part}`)}: ${t('audit.baht', {amount: formatBaht(amount)})}` : []
  })
  const responses = group.map(({id, agencyName, commonId}) => {
    const stance = stances.get(id)
    return [commonId && agencyName, stance && t('answer.stance', {stance})].filter(Boolean).join(': ')
  })
  const details = [conditionFound, `${t('finding.field.severity')}: ${severity}`, ...amounts, ...responses]
  return fact(t('report.brief.finding', {number}), title, {note: details.filter(Boolean).join(' · ')})
}
