import type {RuleSubject} from '#core/rules'
import {loadRuleDeadlines} from '#modules/compliance'
import {holidayCalendar} from '#services/settings'
import {buildGovernorReferralRuleData} from '../../follow-up/referral/referral.ts'
import {referralDeadlineTasks} from '../../tasks/engagement-deadlines.ts'
import {isConsulting} from './engagement.ts'
import {listAffectedEngagementIds, loadEngagementFacts} from './engagement-facts.store.ts'
import {engagementComplianceSchema} from './engagement-facts.ts'
import {buildEngagementRuleOccurrences, reportDeadlineRuleId} from './occurrences.ts'
import {findFormToFixEngagementBreach} from './resolving-forms.ts'
import {findSlowestReportedSeriousFinding} from './serious-finding.ts'

/** Supplies the facts about engagements to the compliance rules. */
export const engagementRuleSubject: RuleSubject = {
  subject: engagementComplianceSchema,
  record: 'Engagement',
  changesBack: true,
  keeper: 'chief-auditor',
  ...referralDeadlineTasks,
  async facts(deps, which, on = null) {
    const {db, clock} = deps
    const day = on ?? clock.today()
    const rows = await loadEngagementFacts(db, which, {day, past: on !== null})
    if (rows.length === 0) return []
    const calendar = await holidayCalendar(db)
    const {dueOn} = await loadRuleDeadlines(deps, db, {report: reportDeadlineRuleId})
    return rows.map((row) => {
      const {engagement, inApprovedPlan, referrals, atReport} = row
      const serious = findSlowestReportedSeriousFinding(row.serious, calendar)
      return {
        id: engagement.id,
        unitId: engagement.unitId,
        label: `${engagement.title} ${engagement.agencyName}`,
        facts: {
          kind: isConsulting(engagement) ? 'consulting' : 'assurance',
          inApprovedPlan,
          specialRequestReason: engagement.specialReason,
          startedOn: engagement.startedOn,
          programmeApprovedOn: engagement.programmeApprovedOn,
          fieldworkEndedOn: engagement.fieldworkEndedOn,
          reportSubmittedOn: engagement.reportSubmittedOn,
          seriousFindingNotedOn: serious?.notedOn ?? null,
          seriousFindingReportedOn: serious?.reportedOn ?? null,
          ...buildGovernorReferralRuleData(referrals, day),
          ...atReport,
        },
        occurrences: buildEngagementRuleOccurrences(row, day, (fieldworkEndedOn) =>
          dueOn('report', {fieldworkEndedOn}),
        ),
      }
    })
  },
  mend: findFormToFixEngagementBreach,
  touchedBy: {
    hears: ['WorkingPaper', 'Finding', 'Impairment', 'AnnualAuditPlan', 'Official', 'Auditor', 'AuditorKin', 'Unit'],
    ids: listAffectedEngagementIds,
  },
}
