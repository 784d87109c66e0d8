// A breach that ceases to count. Whatever the way, it ends in a check, so the check tells remedy from removal.
import {isReference, leavesOf, type Rule} from '#core/rules'
import type {Day} from '#thai'
import {readGrounds} from '../grounds.ts'
import {isShownByDays} from '../records-begin.ts'
import type {Found} from '../result.ts'
import type {OfResult, RuleResultTable} from '../tables.ts'

declare module '#core' {
  interface Database {
    removedBreach: RemovedBreach
  }
}

/** The record is as it was, and is judged differently. */
export const lawCauses = ['rule', 'setting', 'holiday', 'release'] as const
export type LawCause = (typeof lawCauses)[number]

/** Their words are the messages `statement.cause.<cause>`. `release`, `recorded`, `renewed` and `lapsed` raise no alert. */
export type Cause = LawCause | 'withdrawn' | 'exempted' | 'redated' | 'recorded' | 'renewed' | 'lapsed'

/** `changedBy`: the account that last changed the record, rule or setting, if that is known. */
export type RemovedBreach = OfResult & {
  occurrence: string
  missed: number | null
  cause: Cause
  removedOn: Day
  changedBy: string | null
  awaitsAlert: number
}

/** A breach of law that becomes a missed practice has ceased to count too. */
export const stillCounts = (breach: RuleResultTable, found: Found | undefined): boolean =>
  found?.outcome === 'breached' && (breach.missed !== null || found.missed === null)

export function lawCause(breach: RuleResultTable, found: Found): LawCause | null {
  if (readGrounds(found.grounds, breach.asOf).missing.recordsBeginOn) return 'setting'
  return found.fingerprint !== breach.fingerprint || found.outcome === 'breached' ? 'rule' : null
}

/** Such a duty is remedied by doing it now, which moves its deadline. */
const recurs = ({versions}: Rule): boolean =>
  versions.some(
    ({nextOn, requires}) =>
      nextOn.length > 0 ||
      leavesOf(requires).every(({fact, value}) => fact === 'asOf' || (isReference(value) && value.fact === 'asOf')),
  )

/**
 * What a change of the record did to its breach. `earlier`: the former grounds
 * of the same breach, because a late day can first be emptied and then entered anew.
 */
export function recordCause(rule: Rule, breach: RuleResultTable, found: Found, earlier: string[]): Cause {
  const reasonsIn = (grounds: string) => readGrounds(grounds, breach.asOf).reasons
  const failedIn = (grounds: string) => reasonsIn(grounds).filter(({holds}) => holds === false)
  const failed = failedIn(breach.grounds)
  const wasLate = [...failed, ...earlier.flatMap(failedIn)].some((reason) => isShownByDays(rule, reason))
  const isRenewal = recurs(rule) && (!wasLate || failed.some(({fact}) => fact === 'asOf'))
  if (isRenewal && found.outcome !== 'undecided') return 'renewed'
  if (found.outcome !== 'met' && found.outcome !== 'due') return 'exempted'
  // a duty of several steps gets a new deadline when the missing step is recorded
  const lacking = new Map(failed.map(({fact, actual}) => [fact, String(actual)]))
  const isFilled = reasonsIn(found.grounds).some(
    ({fact, actual}) => fact in rule.subject.facts && lacking.has(fact) && lacking.get(fact) !== String(actual),
  )
  return wasLate || (!isFilled && found.dueOn !== null && found.dueOn !== breach.dueOn) ? 'redated' : 'recorded'
}
