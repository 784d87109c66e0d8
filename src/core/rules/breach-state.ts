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

/**
 * Classifies a breach of a rule as `open`, `late` or `past` (see `BreachState`). Returns null if the evaluation found
 * no breach.
 */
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
  // A duty may have several steps. If one was done late and the next is not overdue yet, there is nothing to fix now,
  // so the breach is not reported as open.
  const awaitsNextStep = irreversible.length > 0 && evaluation.dueOn >= asOf
  if (isDone || awaitsNextStep) return irreversible.some((leaf) => isTimeLimit(version, leaf)) ? 'late' : 'past'
  return rule.lapses ? 'past' : 'open'
}

/**
 * Finds the dates of late actions that a breach's message does not mention, and returns the failed comparison for each.
 * `stated` holds the values that the message does mention. A message often omits the completion date, because the same
 * text is shown before the action is done.
 */
export function listUnmentionedLateCompletions(
  rule: Rule,
  evaluation: Breach,
  stated: readonly RecordedFactValue[],
): EvaluationReason[] {
  const version = breachedVersion(rule, evaluation)
  if (!version || evaluation.dueOn === null) return []
  const isLateAct = ({reason}: Failure) => reason.fact in rule.subject.facts && dateLimits.includes(reason.operator)
  // A rule may accept any one of several actions, and the earliest of them is the one that counts. If that action's
  // date is already in `stated`, return none of the alternatives.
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

/** Lists the comparisons that keep a version's `requires` from holding. A failed alternative of a true `any` is none. */
export function listDecisiveFailures(version: RuleVersion, reasons: readonly EvaluationReason[]): EvaluationReason[] {
  const failed = failedComparisons(version, reasons)
  function failuresIn(condition: RuleCondition): EvaluationReason[] {
    if (evaluateConditionWithPredicate(condition, (leaf) => !failed.has(leaf))) return []
    if ('all' in condition) return condition.all.flatMap(failuresIn)
    return 'any' in condition ? condition.any.flatMap(failuresIn) : [failed.get(condition) ?? []].flat()
  }
  return failuresIn(version.requires)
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
 * Explains why a condition is false, by listing the comparisons in which a date or number exceeds its limit. An `any`
 * (OR) group that is true adds nothing: for example, a missed deadline is not listed if the action met the alternative
 * deadline of the next working day. `selectAlternatives` can filter the results of each `any` group.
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

/**
 * Whether a failed comparison is a recorded date or number that went over its upper limit, such as a report sent late.
 * Nothing done afterwards can fix such a failure.
 */
const isExceeded = ({fact, operator, actual, expected}: EvaluationReason): boolean =>
  upperLimits.includes(operator) && fact !== 'asOf' && actual !== null && expected !== null

/**
 * Whether a rule's comparison checks a deadline. A limit on a date always does. A limit on a number does if it is a
 * parameter from which the rule also computes its due date, such as the 72 hours allowed for sending a notice.
 */
const isTimeLimit = ({dueOn}: RuleVersion, {operator, value}: RuleComparison): boolean =>
  dateLimits.includes(operator) ||
  (isParameterReference(value) && dueOn.some(({day}) => Object.values(day.params ?? {}).includes(value.parameter)))
