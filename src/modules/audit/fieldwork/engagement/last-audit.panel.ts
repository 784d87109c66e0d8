import {type Ability, can, type Reader} from '#core'
import type {PageViewerContext, Panel} from '#web'
import {listInspectableFindings} from '../../follow-up/finding/finding.store.ts'
import {findingPath} from '../../follow-up/finding/finding.ts'
import {isFindingInFollowUp} from '../../follow-up/finding/follow-up/follow-up.ts'
import {programmePath} from '../programme/procedure.ts'
import {engagementReportPath} from '../report/report.ts'
import {isReportedOnPaper} from './at-report.ts'
import {type ComparedAudit, listEarlierAuditsOfSubject} from './earlier.store.ts'
import {engagementPath, isEngagementClosedOrCancelled} from './engagement.ts'
import type {EngagementWithRelatedRecords} from './read-engagement.ts'
import type {EngagementTable} from './tables.ts'

/**
 * Builds the panel with the last report on the same subject and the open findings of all earlier audits of that
 * subject. The panel is shown until this engagement's report is submitted.
 */
export async function lastAuditPanels(
  db: Reader,
  file: EngagementWithRelatedRecords,
  {ability, t}: PageViewerContext,
): Promise<Panel[]> {
  const {engagement, procedures} = file
  if (engagement.reportSubmittedOn !== null || isEngagementClosedOrCancelled(engagement)) return []
  const earlier = await listEarlierAuditsOfSubject(db, ability, engagement)
  const [last] = earlier
  if (!last) return []
  const findings = await Promise.all(earlier.map(({id}) => listInspectableFindings(db, ability, id)))
  const isOnPaper = isReportedOnPaper(last)
  const copies = procedures.length === 0 && can(ability, 'work', 'Engagement', engagement)
  const model = {
    report: t('engagement.last.report', {
      number: last.number,
      year: last.fiscalYear,
      day: last.reportSubmittedOn ?? '',
    }),
    href: isOnPaper ? engagementPath(last.id) : engagementReportPath(last.id),
    conclusion: last.conclusion,
    findings: findings
      .flat()
      .filter(isFindingInFollowUp)
      .map(({id, title}) => ({title, href: findingPath(id)})),
    none: t(isOnPaper ? 'engagement.last.onPaper' : 'engagement.last.none'),
    programme: copies ? programmePath(engagement.id) : null,
  }
  return [{view: 'audit/engagement/_last', model}]
}

/**
 * Returns the previous audit's scope, criteria and risks as suggested form values, if this engagement has none of them
 * yet.
 */
export async function suggestScopeFromLastAudit(
  db: Reader,
  ability: Ability,
  engagement: ComparedAudit & Partial<Pick<EngagementTable, 'scope' | 'criteria' | 'risks'>>,
) {
  if (engagement.scope ?? engagement.criteria ?? engagement.risks) return null
  const [last] = await listEarlierAuditsOfSubject(db, ability, engagement)
  return last ? {scope: last.scope, criteria: last.criteria, risks: last.risks} : null
}
