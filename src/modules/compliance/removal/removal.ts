// Classifies why a breach is no longer reported. A breach can disappear only during a compliance check. The check
// therefore decides whether the duty was really fulfilled, or whether the breach only vanished, for example because a
// date or a rule was changed.
import {isFactReference, listRuleComparisons, type Rule} from '#core/rules'
import type {Day} from '#thai'
import {parseGrounds} from '../grounds.ts'
import {isComparisonOfRecordedDates} from '../records-begin.ts'
import type {EvaluatedResult} from '../result.ts'
import type {ResultRefColumns, RuleResultTable} from '../tables.ts'

declare module '#core' {
  interface Database {
    removedBreach: RemovedBreach
  }
}

/** The causes of removal in which the record is unchanged but is evaluated differently. */
export const nonRecordRemovalCauses = ['rule', 'setting', 'holiday', 'release'] as const
export type NonRecordRemovalCause = (typeof nonRecordRemovalCauses)[number]

/**
 * The reason why a breach is no longer reported. The labels are the messages `statement.cause.<cause>`. The causes
 * `release`, `recorded`, `renewed` and `lapsed` raise no alert.
 */
export type RemovalCause =
  | NonRecordRemovalCause
  | 'withdrawn'
  | 'exempted'
  | 'redated'
  | 'recorded'
  | 'renewed'
  | 'lapsed'

/**
 * A log entry for a breach that is no longer reported. `changedBy` is the account that last changed the record, rule or
 * setting, if known.
 */
export type RemovedBreach = ResultRefColumns & {
  occurrence: string
  missed: number | null
  cause: RemovalCause
  removedOn: Day
  changedBy: string | null
  awaitsAlert: number
}

/**
 * Whether a stored breach is still a breach in the new result. A breach of law that becomes a mere departure from good
 * practice is not.
 */
export const isStillBreach = (breach: RuleResultTable, found: EvaluatedResult | undefined): boolean =>
  found?.outcome === 'breached' && (breach.missed !== null || found.missed === null)

export function detectRuleOrSettingCause(
  breach: RuleResultTable,
  found: EvaluatedResult,
): NonRecordRemovalCause | null {
  if (parseGrounds(found.grounds, breach.asOf).missing.recordsBeginOn) return 'setting'
  return found.fingerprint !== breach.fingerprint || found.outcome === 'breached' ? 'rule' : null
}

/** Whether a rule is a recurring duty. Doing such a duty now remedies its breach and moves its deadline. */
const isRecurringRule = ({versions}: Rule): boolean =>
  versions.some(
    ({nextOn, requires}) =>
      nextOn.length > 0 ||
      listRuleComparisons(requires).every(
        ({fact, value}) => fact === 'asOf' || (isFactReference(value) && value.fact === 'asOf'),
      ),
  )

/**
 * Classifies the edit to a record that made its breach disappear. `earlier` holds the reasons that were stored for the
 * breach in previous checks. They are needed to notice a late date that was first erased and then entered again as an
 * earlier date.
 */
export function classifyRecordChange(
  rule: Rule,
  breach: RuleResultTable,
  found: EvaluatedResult,
  earlier: string[],
): RemovalCause {
  const reasonsIn = (grounds: string) => parseGrounds(grounds, breach.asOf).reasons
  const failedIn = (grounds: string) => reasonsIn(grounds).filter(({holds}) => holds === false)
  const failed = failedIn(breach.grounds)
  const wasLate = [...failed, ...earlier.flatMap(failedIn)].some((reason) => isComparisonOfRecordedDates(rule, reason))
  const isRenewal = isRecurringRule(rule) && (!wasLate || failed.some(({fact}) => fact === 'asOf'))
  if (isRenewal && found.outcome !== 'undecided') return 'renewed'
  if (found.outcome !== 'met' && found.outcome !== 'due') return 'exempted'
  // In a duty with several stages, recording the missing stage moves the deadline on to the next stage. That new
  // deadline must not be mistaken for someone having changed a date (`redated`).
  const lacking = new Map(failed.map(({fact, actual}) => [fact, String(actual)]))
  const isFilled = reasonsIn(found.grounds).some(
    ({fact, actual}) => fact in rule.subject.facts && lacking.has(fact) && lacking.get(fact) !== String(actual),
  )
  return wasLate || (!isFilled && found.dueOn !== null && found.dueOn !== breach.dueOn) ? 'redated' : 'recorded'
}
