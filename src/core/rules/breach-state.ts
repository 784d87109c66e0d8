// Tells a duty that is overdue from one that was done late. Both have the outcome `breached`.
import type {Day} from '#thai'
import {type Condition, holdsWith, isParameter, type Leaf, leavesOf} from './condition.ts'
import type {Evaluation, Reason} from './evaluation.ts'
import type {Rule, Version} from './rule.ts'
import type {Facts, Known} from './subject.ts'

/**
 * `open`: an act is still owed, or a state is still wrong. `late`: the duty was done after its deadline. `past`: the act
 * was done wrongly, or can no longer be done.
 */
export type BreachState = 'open' | 'late' | 'past'

type Breach = Pick<Evaluation, 'outcome' | 'version' | 'dueOn' | 'reasons'>
type Failure = {leaf: Leaf; reason: Reason}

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
  const isDone = holdsWith(version.requires, (leaf) => !failed.has(leaf) || irreversible.includes(leaf))
  // In a duty of several steps, an early step may have been late while the next step still has time.
  const awaitsNextStep = irreversible.length > 0 && evaluation.dueOn >= asOf
  if (isDone || awaitsNextStep) return irreversible.some((leaf) => isTimeLimit(version, leaf)) ? 'late' : 'past'
  return rule.lapses ? 'past' : 'open'
}

/**
 * Returns one failed comparison for each act that is dated past its limit and is not among the `stated` values. A rule's
 * sentence often leaves these dates out, because the same sentence describes an act that is still overdue.
 */
export function unstatedLateDates(rule: Rule, evaluation: Breach, stated: readonly Known[]): Reason[] {
  const version = breachedVersion(rule, evaluation)
  if (!version || evaluation.dueOn === null) return []
  const isLateAct = ({reason}: Failure) => reason.fact in rule.subject.facts && dateLimits.includes(reason.operator)
  // The earliest of several alternative acts is the act that fulfilled the duty.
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

const breachedVersion = ({versions}: Rule, {outcome, version}: Breach): Version | undefined =>
  outcome === 'breached' ? versions.find(({from}) => from === version) : undefined

/** The comparisons of `requires` that are false. The reasons list those of `applies` first. */
function failedComparisons({applies, requires}: Version, reasons: readonly Reason[]): Map<Leaf, Reason> {
  const offset = applies ? leavesOf(applies).length : 0
  return new Map(
    leavesOf(requires).flatMap((leaf, index) => {
      const reason = reasons[offset + index]
      return reason?.holds === false ? [[leaf, reason] as const] : []
    }),
  )
}

/**
 * Returns the exceeded limits that make a condition false. A limit whose alternative holds is left out, such as a deadline
 * that moved to the next working day. `selectAlternatives` may narrow down the limits within each `any`.
 */
function exceededLimits(
  condition: Condition,
  failed: ReadonlyMap<Leaf, Reason>,
  selectAlternatives = (alternatives: Failure[]) => alternatives,
): Failure[] {
  if (holdsWith(condition, (leaf) => !failed.has(leaf))) return []
  const limitsInPart = (part: Condition) => exceededLimits(part, failed, selectAlternatives)
  if ('all' in condition) return condition.all.flatMap(limitsInPart)
  if ('any' in condition) return selectAlternatives(condition.any.flatMap(limitsInPart))
  const reason = failed.get(condition)
  return reason && isExceeded(reason) ? [{leaf: condition, reason}] : []
}

const dateLimits = ['onOrBefore', 'before']
const upperLimits = [...dateLimits, 'lessThanInclusive', 'lessThan']

/** Whether a recorded date or number is past its limit. No further act can change that. */
const isExceeded = ({fact, operator, actual, expected}: Reason): boolean =>
  upperLimits.includes(operator) && fact !== 'asOf' && actual !== null && expected !== null

/** A number is a time limit if the deadline is computed from the same parameter, as with the 72 hours of a notice. */
const isTimeLimit = ({dueOn}: Version, {operator, value}: Leaf): boolean =>
  dateLimits.includes(operator) ||
  (isParameter(value) && dueOn.some(({day}) => Object.values(day.params ?? {}).includes(value.parameter)))
