import type {RuleSubject} from '#core/rules'
import {engagementPath, isConsulting} from './engagement.ts'
import {engagementFacts, engagementsTouched} from './engagement-facts.store.ts'
import {engagement as subject} from './engagement-facts.ts'

const places: Record<string, string> = {
  programmeApprovedOn: '/programme',
  reportSubmittedOn: '/report',
  seriousFindingReportedOn: '/findings',
  auditorsWithinLookBack: '/team',
  impairmentsUndisclosed: '/team',
  workingPapersUnreviewed: '/papers',
  workingPapersSelfReviewed: '/papers',
  obstructionReportedOn: '/referrals',
  riskTakenUpOn: '/referrals',
  expertApprovedOn: '/referrals',
  hasObjectives: '#objectives',
  hasScope: '#plan',
  hasConclusion: '#conclusion',
}

/** Engagements that are not cancelled, as the rules check them. */
export const engagementRuleSubject: RuleSubject = {
  subject,
  record: 'Engagement',
  changesBack: true,
  keeper: 'chief-auditor',
  async facts({db, clock}, which, on = null) {
    const rows = await engagementFacts(db, which, {day: on ?? clock.today(), past: on !== null})
    return rows.map(({engagement, inApprovedPlan, serious, referred, atReport}) => ({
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
        ...referred,
        ...atReport,
      },
    }))
  },
  mend: (id, fact) => `${engagementPath(id)}${places[fact] ?? ''}`,
  touchedBy: {
    hears: ['WorkingPaper', 'Finding', 'Impairment', 'AnnualAuditPlan', 'Official', 'Auditor', 'AuditorKin', 'Unit'],
    ids: engagementsTouched,
  },
}
