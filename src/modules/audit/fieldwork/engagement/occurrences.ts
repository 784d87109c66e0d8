// One engagement can have several serious findings, and several matters to report to the governor. This file lists them
// as separate occurrences, so that compliance rules check each one individually.
import type {Occurrence} from '#core/rules'
import {buildNumberedOccurrenceLabel} from '#modules/compliance'
import type {Day} from '#thai'
import type {EngagementFacts} from './engagement-facts.store.ts'

export const reportDeadlineRuleId = 'comptroller-general/audit-report-within-two-months'
export const seriousFindingRuleId = 'comptroller-general/serious-finding-reported-at-once'

/**
 * For each type of matter that auditors must refer to the governor: the compliance rule, the name of the date on which
 * the duty arises (`from`), and the name of the date on which it is met (`done`).
 */
export const governorReferralRules = [
  {
    kind: 'obstruction',
    rule: 'comptroller-general/obstruction-reported',
    from: 'obstructedOn',
    done: 'obstructionReportedOn',
  },
  {
    kind: 'accepted-risk',
    rule: 'comptroller-general/accepted-risk-taken-up',
    from: 'riskAcceptedOn',
    done: 'riskTakenUpOn',
  },
  {kind: 'expert', rule: 'comptroller-general/expert-terms-approved', from: 'expertStartsOn', done: 'expertApprovedOn'},
] as const

const withNames = (all: Omit<Occurrence, 'name'>[]): Occurrence[] =>
  all.map((each, index) => ({...each, name: all.length > 1 ? buildNumberedOccurrenceLabel(index + 1).name : ''}))

export function buildEngagementRuleOccurrences(
  {engagement, cancelledOn, serious, referrals}: EngagementFacts,
  today: Day,
  reportDeadline: (fieldworkEndedOn: Day) => Day | null,
): Record<string, Occurrence[]> {
  const {closedOn, fieldworkEndedOn} = engagement
  const hasLapsed = cancelledOn !== null || (closedOn !== null && closedOn <= today)
  const occurrences: Record<string, Occurrence[]> = {
    [seriousFindingRuleId]: withNames(
      serious.map(({id, notedOn, reportedOn}) => ({
        key: id,
        facts: {seriousFindingNotedOn: notedOn, seriousFindingReportedOn: reportedOn},
        hasLapsed,
      })),
    ),
  }
  for (const {kind, rule, from, done} of governorReferralRules)
    occurrences[rule] = withNames(
      referrals
        .filter((referral) => referral.kind === kind)
        .map(({id, arisesOn, settledOn}) => {
          const neverBegan = kind === 'expert' && cancelledOn !== null && cancelledOn < arisesOn
          return {key: id, facts: {[from]: neverBegan ? null : arisesOn, [done]: settledOn}}
        }),
    )
  // A cancelled audit no longer needs a report. But if the report was already overdue when the audit was cancelled, the
  // missed deadline remains a breach.
  if (cancelledOn && fieldworkEndedOn) {
    const wasOverdue = (reportDeadline(fieldworkEndedOn) ?? cancelledOn) < cancelledOn
    occurrences[reportDeadlineRuleId] = [
      {key: '', name: '', facts: wasOverdue ? {} : {fieldworkEndedOn: null}, hasLapsed},
    ]
  }
  return occurrences
}
