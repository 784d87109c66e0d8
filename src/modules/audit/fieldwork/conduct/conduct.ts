// How an audit unit worked as of any day, from its own records. Used by those who assess its quality.
import type {Day} from '#thai'
import {standingThen} from '../../follow-up/finding/rule-subject/rule-subject.store.ts'
import type {AtReport} from '../engagement/at-report.ts'
import type {ConductRows, EngagementRow, FindingRow} from './conduct.store.ts'

/** An engagement with the facts that were frozen when its report went up. */
type EngagementDone = EngagementRow & {report: AtReport}

type FindingStanding = FindingRow & {
  dueThen: Day | null
  /** The latest day on which an auditor checked it. */
  lookedOn: Day | null
  endedOn: Day | null
  verified: boolean
}

/**
 * The records as of `day`, and the events since `from`. In that period: `reported`, assurance whose report went up;
 * `begun`, engagements whose fieldwork began; `issued`, the unit's own findings sent to agencies. `open`: findings not
 * closed on the day, however old.
 */
export type Conduct = Omit<ConductRows, 'engagements' | 'findings' | 'looks'> & {
  day: Day
  from: Day
  reported: EngagementDone[]
  begun: EngagementRow[]
  /** Assurance whose fieldwork had ended by the day and whose report had not gone up. */
  unreported: EngagementRow[]
  /** The plan items whose report had gone up, at any time. */
  carriedOut: ReadonlySet<string>
  issued: FindingStanding[]
  open: FindingStanding[]
  /** Closed in the period. */
  ended: FindingStanding[]
  /** Known to be serious in the period, issued or not. */
  serious: FindingRow[]
  /** Findings of other bodies: the State Audit Office, the ministry. */
  others: FindingStanding[]
}

export type {ConductRows}

const consulting = 'consulting'

export function conductOn({engagements, findings, looks, ...rows}: ConductRows, from: Day, day: Day): Conduct {
  const within = (on: Day | null): on is Day => on !== null && from <= on && on <= day
  const alive = engagements.filter(
    ({kind, cancelledOn}) => kind !== consulting && (cancelledOn === null || cancelledOn > day),
  )
  const reported = findings
    .filter(({issuedOn}) => issuedOn !== null && issuedOn <= day)
    .map((finding) => standing(finding, looks.get(finding.id) ?? [], day))
  const own = reported.filter(({source}) => source === 'own')
  return {
    ...rows,
    day,
    from,
    reported: alive.filter((row): row is EngagementDone => within(row.reportSubmittedOn) && row.report !== null),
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

function standing(finding: FindingRow, followUps: Parameters<typeof standingThen>[1], day: Day): FindingStanding {
  const then = standingThen(finding, followUps, day)
  return {
    ...finding,
    dueThen: then.dueOn ?? null,
    lookedOn: then.lastFollowedUpOn,
    endedOn: then.closedOn,
    verified: then.closureVerified,
  }
}
