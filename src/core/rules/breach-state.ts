// Tells a duty that is overdue from one that was done late. Both have the outcome `breached`.
import type {Day} from '#thai'
import {
  evaluateConditionWithPredicate,
  isParameterReference,
  listRuleComparisons,
  type RuleComparison,
  type RuleCondition,
} from './condition.ts'
import type {Evaluation, EvaluationReason} from './evaluation.ts'
import type {Rule, RuleVersion} from './rule.ts'
import type {Facts, RecordedFactValue} from './subject.ts'

/**
 * The state of a rule breach. `open`: a required action is still outstanding, or the situation still violates the rule.
 * `late`: the action was completed after its deadline. `past`: the action was done wrongly, or can no longer be done.
 */
export type BreachState = 'open' | 'late' | 'past'

type Breach = Pick<Evaluation, 'outcome' | 'version' | 'dueOn' | 'reasons'>
type Failure = {leaf: RuleComparison; reason: EvaluationReason}

/** Returns the state of a breach, and null for any other outcome. */
export function breachState(
  rule: Rule,
  evaluation: Breach,
  {facts, asOf}: {facts: Facts; asOf: Day},
): BreachState | null {
  const version = breachedVersion(rule, evaluation)
  if (!version) return null
  if (evaluation.dueOn === null) {
    const actedOn = facts[version.onDay ?? '']
    return typeof actedOn === 'string' && actedOn <= asOf ? 'past' : 'open'
  }
  const failed = failedComparisons(version, evaluation.reasons)
  const irreversible = exceededLimits(version.requires, failed).map(({leaf}) => leaf)
  const isDone = evaluateConditionWithPredicate(
    version.requires,
    (leaf) => !failed.has(leaf) || irreversible.includes(leaf),
  )
  // In a duty of several steps, an early step may have been late while the next step still has time.
  const awaitsNextStep = irreversible.length > 0 && evaluation.dueOn >= asOf
  if (isDone || awaitsNextStep) return irreversible.some((leaf) => isTimeLimit(version, leaf)) ? 'late' : 'past'
  return rule.lapses ? 'past' : 'open'
}

/**
 * Finds the actions that were completed after their deadline and whose dates the rule's message does not mention.
 * `stated` holds the values that the message does mention. Returns the failed date comparison for each such action.
 * Messages often omit the completion date, because the same text is used while the action is still outstanding.
 */
export function listUnmentionedLateCompletions(
  rule: Rule,
  evaluation: Breach,
  stated: readonly RecordedFactValue[],
): EvaluationReason[] {
  const version = breachedVersion(rule, evaluation)
  if (!version || evaluation.dueOn === null) return []
  const isLateAct = ({reason}: Failure) => reason.fact in rule.subject.facts && dateLimits.includes(reason.operator)
  // If any one of several actions satisfies the rule, the earliest action is the one that counts as having satisfied
  // it.
  function unlessEarliestIsStated(alternatives: Failure[]) {
    const acts = alternatives
      .filter(isLateAct)
      .sort((a, b) => String(a.reason.actual).localeCompare(String(b.reason.actual)))
    return acts[0] && stated.includes(acts[0].reason.actual) ? [] : acts
  }
  return exceededLimits(version.requires, failedComparisons(version, evaluation.reasons), unlessEarliestIsStated)
    .filter(isLateAct)
    .map(({reason}) => reason)
    .filter(
      ({actual}, index, all) => !stated.includes(actual) && all.findIndex((other) => other.actual === actual) === index,
    )
}

const breachedVersion = ({versions}: Rule, {outcome, version}: Breach): RuleVersion | undefined =>
  outcome === 'breached' ? versions.find(({from}) => from === version) : undefined

/**
 * Returns the failed comparisons of the rule's `requires` condition. An evaluation lists the comparisons of the
 * `applies` condition first, and those are skipped.
 */
function failedComparisons(
  {applies, requires}: RuleVersion,
  reasons: readonly EvaluationReason[],
): Map<RuleComparison, EvaluationReason> {
  const offset = applies ? listRuleComparisons(applies).length : 0
  return new Map(
    listRuleComparisons(requires).flatMap((leaf, index) => {
      const reason = reasons[offset + index]
      return reason?.holds === false ? [[leaf, reason] as const] : []
    }),
  )
}

/**
 * Returns the comparisons that make a condition false because a date or number exceeds its limit. A comparison inside
 * an `any` group is omitted if another member of the group is true, as when a deadline moved to the next working day.
 * `selectAlternatives` can filter the comparisons returned for each `any` group.
 */
function exceededLimits(
  condition: RuleCondition,
  failed: ReadonlyMap<RuleComparison, EvaluationReason>,
  selectAlternatives = (alternatives: Failure[]) => alternatives,
): Failure[] {
  if (evaluateConditionWithPredicate(condition, (leaf) => !failed.has(leaf))) return []
  const limitsInPart = (part: RuleCondition) => exceededLimits(part, failed, selectAlternatives)
  if ('all' in condition) return condition.all.flatMap(limitsInPart)
  if ('any' in condition) return selectAlternatives(condition.any.flatMap(limitsInPart))
  const reason = failed.get(condition)
  return reason && isExceeded(reason) ? [{leaf: condition, reason}] : []
}

const dateLimits = ['onOrBefore', 'before']
const upperLimits = [...dateLimits, 'lessThanInclusive', 'lessThan']

/** Whether a recorded date or number is past its limit. No further act can change that. */
const isExceeded = ({fact, operator, actual, expected}: EvaluationReason): boolean =>
  upperLimits.includes(operator) && fact !== 'asOf' && actual !== null && expected !== null

/**
 * Whether a comparison checks a time limit. A numeric comparison does so if its limit is a rule parameter that is also
 * used to compute the deadline, such as the 72 hours allowed for sending a notice.
 */
const isTimeLimit = ({dueOn}: RuleVersion, {operator, value}: RuleComparison): boolean =>
  dateLimits.includes(operator) ||
  (isParameterReference(value) && dueOn.some(({day}) => Object.values(day.params ?? {}).includes(value.parameter)))
