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

/**
 * The reasons why a compliance breach can disappear without any edit to its record: a changed rule, setting or holiday,
 * or a new Mukda release.
 */
export const nonRecordRemovalCauses = ['rule', 'setting', 'holiday', 'release'] as const
export type NonRecordRemovalCause = (typeof nonRecordRemovalCauses)[number]

/**
 * The reason why a breach is no longer reported. The labels are the messages `statement.cause.<cause>`. The causes
 * `release`, `recorded`, `renewed` and `lapsed` raise no alert.
 */
export type RemovalCause =
  NonRecordRemovalCause | 'withdrawn' | 'exempted' | 'redated' | 'recorded' | 'renewed' | 'lapsed'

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
  if (found.outcome === 'undecided' && parseGrounds(found.grounds, breach.asOf).missing.recordsBeginOn) return 'setting'
  return found.fingerprint !== breach.fingerprint || found.outcome === 'breached' ? 'rule' : null
}

/**
 * Whether a rule describes a duty that must be repeated regularly. Performing an overdue duty of this kind clears the
 * breach and sets a new deadline.
 */
const isRecurringRule = ({versions}: Rule): boolean =>
  versions.some(
    ({nextOn, requires}) =>
      nextOn.length > 0 ||
      listRuleComparisons(requires).every(
        ({fact, value}) => fact === 'asOf' || (isFactReference(value) && value.fact === 'asOf'),
      ),
  )

/**
 * Works out what kind of edit to a record made its compliance breach disappear. `earlier` holds the failure reasons
 * from previous checks. They reveal a two-step edit, in which a late date is first erased and then replaced by an
 * earlier one.
 */
export function classifyRecordChange(
  rule: Rule,
  breach: RuleResultTable,
  found: EvaluatedResult,
  earlier: string[],
): RemovalCause {
  if (parseGrounds(found.grounds, breach.asOf).missing.doneBeforeRecords === 'yes') return 'exempted'
  const reasonsIn = (grounds: string) => parseGrounds(grounds, breach.asOf).reasons
  const failedIn = (grounds: string) => reasonsIn(grounds).filter(({holds}) => holds === false)
  const failed = failedIn(breach.grounds)
  const wasLate = [...failed, ...earlier.flatMap(failedIn)].some((reason) => isComparisonOfRecordedDates(rule, reason))
  const isRenewal = isRecurringRule(rule) && (!wasLate || failed.some(({fact}) => fact === 'asOf'))
  if (isRenewal && found.outcome !== 'undecided') return 'renewed'
  if (found.outcome !== 'met' && found.outcome !== 'due') return 'exempted'
  // A changed deadline normally means that someone edited a date ('redated'). But in a duty with several stages,
  // recording the overdue stage also changes the deadline, to that of the next stage. Detect that case by checking
  // whether a fact that failed before now has a new value.
  const lacking = new Map(failed.map(({fact, actual}) => [fact, String(actual)]))
  const isFilled = reasonsIn(found.grounds).some(
    ({fact, actual}) => fact in rule.subject.facts && lacking.has(fact) && lacking.get(fact) !== String(actual),
  )
  return wasLate || (!isFilled && found.dueOn !== null && found.dueOn !== breach.dueOn) ? 'redated' : 'recorded'
}
