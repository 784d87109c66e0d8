import type {RuleSubject} from '#core/rules'
import {deadlines} from '#modules/compliance'
import {holidayCalendar} from '#services/settings'
import {referralFacts} from '../../follow-up/referral/referral.ts'
import {isConsulting} from './engagement.ts'
import {engagementFacts, engagementsTouched} from './engagement-facts.store.ts'
import {engagement as subject} from './engagement-facts.ts'
import {engagementOccurrences, reportRule} from './occurrences.ts'
import {engagementResolvingForm} from './resolving-forms.ts'
import {worstOf} from './serious-finding.ts'

/** Supplies the facts about engagements to the compliance rules. */
export const engagementRuleSubject: RuleSubject = {
  subject,
  record: 'Engagement',
  changesBack: true,
  keeper: 'chief-auditor',
  async facts(deps, which, on = null) {
    const {db, clock} = deps
    const day = on ?? clock.today()
    const rows = await engagementFacts(db, which, {day, past: on !== null})
    if (rows.length === 0) return []
    const calendar = await holidayCalendar(db)
    const {dueOn} = await deadlines(deps, db, {report: reportRule})
    return rows.map((row) => {
      const {engagement, inApprovedPlan, referrals, atReport} = row
      const serious = worstOf(row.serious, calendar)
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
          ...referralFacts(referrals, day),
          ...atReport,
        },
        occurrences: engagementOccurrences(row, day, (fieldworkEndedOn) => dueOn('report', {fieldworkEndedOn})),
      }
    })
  },
  mend: engagementResolvingForm,
  touchedBy: {
    hears: ['WorkingPaper', 'Finding', 'Impairment', 'AnnualAuditPlan', 'Official', 'Auditor', 'AuditorKin', 'Unit'],
    ids: engagementsTouched,
  },
}
