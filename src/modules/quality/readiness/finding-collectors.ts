// Automatic checks (collectors) of whether audit findings and their follow-up meet the audit standards. For example,
// one checks that each finding states its effect.
import type {AuditUnitWorkSummary} from '#modules/audit'
import {
  type ConformanceCheck,
  type ConformanceCheckInput,
  type ConformanceCheckResult,
  classifyConformance,
} from './collector.ts'

type Finding = AuditUnitWorkSummary['issued'][number]

const checkIssuedFindings =
  (holds: (row: Finding, grounds: ConformanceCheckInput) => boolean | null): ConformanceCheck =>
  (grounds): ConformanceCheckResult =>
    classifyConformance('finding', grounds.conduct.issued, (row) => holds(row, grounds))

export const findingConformanceChecks = {
  conditionAgainstCriteria: checkIssuedFindings(
    ({criteria, conditionFound, cause}) => criteria + conditionFound + cause === 3,
  ),
  effectStated: checkIssuedFindings(({effect}) => effect === 1),
  actionAgreed: checkIssuedFindings(({recommendation, owner, dueOn}) => recommendation + owner === 2 && dueOn !== null),
  fiveParts: checkIssuedFindings(
    ({criteria, conditionFound, cause, effect, recommendation}) =>
      criteria + conditionFound + cause + effect + recommendation === 5,
  ),
  seriousAtOnce: ({conduct, dueOn}) =>
    classifyConformance('finding', conduct.serious, ({seriousNotedOn, seriousReportedOn}) => {
      const last = dueOn('serious', {
        seriousFindingNotedOn: seriousNotedOn,
        seriousFindingReportedOn: seriousReportedOn,
      })
      if (last === null) return null
      if (seriousReportedOn !== null && seriousReportedOn <= conduct.day) return seriousReportedOn <= last
      return conduct.day <= last ? null : false
    }),
  // An objection that arrived after the report was submitted does not count as omitted from the report.
  disagreementReported: ({conduct}) => {
    const reported = new Map(conduct.reported.map((row) => [row.id, row]))
    return classifyConformance('finding', conduct.issued, ({stance, engagementId, answeredOn, answerReportedOn}) => {
      const engagement = reported.get(engagementId ?? '')
      if (stance === null || stance === 'agree' || !engagement) return null
      if (answerReportedOn !== null) return true
      return (answeredOn ?? '') < (engagement.reportSubmittedOn ?? '') ? false : null
    })
  },
  // The deadline counts from an open finding's last follow-up, or from its issue date if it has none.
  followedUp: ({conduct, dueOn}) =>
    classifyConformance('finding', conduct.open, ({lookedOn, issuedOn}) => {
      const last = issuedOn && dueOn('followUp', {countsFrom: lookedOn ?? issuedOn})
      if (!last) return null
      return conduct.day <= last ? (lookedOn === null ? null : true) : false
    }),
  closureVerified: ({conduct}) => classifyConformance('finding', conduct.ended, ({verified}) => verified),
  othersRegistered: ({conduct}) => classifyConformance('finding', conduct.others, () => true),
} as const satisfies Record<string, ConformanceCheck>
