// Reconstructs from an audit unit's records how the unit worked as of a given date. Quality assessments use the result.
import type {Day} from '#thai'
import {findingStatusOnDate} from '../../follow-up/finding/rule-subject/rule-subject.store.ts'
import type {ReportComplianceSnapshot} from '../engagement/at-report.ts'
import type {AuditUnitWorkRecords, EngagementForQualityReview, FindingForQualityReview} from './conduct.store.ts'

/** An engagement with the compliance facts that were frozen when its report was submitted. */
type ReportedEngagement = EngagementForQualityReview & {report: ReportComplianceSnapshot}

type FindingWithStatus = FindingForQualityReview & {
  dueThen: Day | null
  /** The latest date on which an auditor followed up the finding. */
  lookedOn: Day | null
  endedOn: Day | null
  verified: boolean
}

/**
 * An audit unit's work in the period between `from` and `day`. `reported` lists the assurance engagements whose report
 * was submitted in the period, `begun` those whose fieldwork began, and `issued` the unit's own findings sent to
 * agencies. `open` lists its findings of any age that were still open on `day`.
 */
export type AuditUnitWorkSummary = Omit<
  AuditUnitWorkRecords,
  'engagements' | 'findings' | 'looks' | 'listAuditorsOn'
> & {
  /** The auditors who served on `day`, under their names of that date. */
  auditors: {id: string; name: string}[]
  day: Day
  from: Day
  reported: ReportedEngagement[]
  begun: EngagementForQualityReview[]
  /** Assurance engagements whose fieldwork had ended by `day`, but whose report had not been submitted. */
  unreported: EngagementForQualityReview[]
  /** The ids of the plan items whose report had been submitted by `day`, even before the period. */
  carriedOut: ReadonlySet<string>
  issued: FindingWithStatus[]
  open: FindingWithStatus[]
  /** The unit's own findings that were closed in the period. */
  ended: FindingWithStatus[]
  /** Findings that were noted as serious in the period, whether issued or not. */
  serious: FindingForQualityReview[]
  /** Findings of other bodies: the State Audit Office, the ministry. */
  others: FindingWithStatus[]
}

export type {AuditUnitWorkRecords}

const consulting = 'consulting'

export function buildAuditUnitWorkSummary(
  {engagements, findings, looks, listAuditorsOn, ...rows}: AuditUnitWorkRecords,
  from: Day,
  day: Day,
): AuditUnitWorkSummary {
  const within = (on: Day | null): on is Day => on !== null && from <= on && on <= day
  const alive = engagements.filter(
    ({kind, cancelledOn}) => kind !== consulting && (cancelledOn === null || cancelledOn > day),
  )
  const reported = findings
    .filter(({issuedOn}) => issuedOn !== null && issuedOn <= day)
    .map((finding) => withStatusOn(finding, looks.get(finding.id) ?? [], day))
  const own = reported.filter(({source}) => source === 'own')
  return {
    ...rows,
    auditors: listAuditorsOn(day),
    day,
    from,
    reported: alive.filter((row): row is ReportedEngagement => within(row.reportSubmittedOn) && row.report !== null),
    carriedOut: new Set(
      alive.flatMap(({id, planItemId, reportSubmittedOn}) =>
        reportSubmittedOn !== null && reportSubmittedOn <= day ? (planItemId ?? id) : [],
      ),
    ),
    begun: alive.filter(({startedOn, destroyedOn}) => within(startedOn) && destroyedOn === null),
    unreported: alive.filter(
      ({fieldworkEndedOn, reportSubmittedOn}) => (fieldworkEndedOn ?? '9') <= day && (reportSubmittedOn ?? '9') > day,
    ),
    issued: own.filter(({issuedOn}) => within(issuedOn)),
    open: own.filter(({endedOn}) => endedOn === null),
    ended: own.filter(({endedOn}) => within(endedOn)),
    serious: findings.filter(({source, seriousNotedOn}) => source === 'own' && within(seriousNotedOn)),
    others: reported.filter(({source, issuedOn}) => source !== 'own' && within(issuedOn)),
  }
}

function withStatusOn(
  finding: FindingForQualityReview,
  followUps: Parameters<typeof findingStatusOnDate>[1],
  day: Day,
): FindingWithStatus {
  const then = findingStatusOnDate(finding, followUps, day)
  return {
    ...finding,
    dueThen: then.dueOn ?? null,
    lookedOn: then.lastFollowedUpOn,
    endedOn: then.closedOn,
    verified: then.closureVerified,
  }
}
