// Tells a duty that is overdue from one that was done late. Both have the outcome `breached`.
import {
  type Condition,
  type Evaluation,
  type Facts,
  holdsWith,
  isParameter,
  type Leaf,
  leavesOf,
  type Reason,
  type Rule,
  type Version,
} from '#core/rules'
import type {Day} from '#thai'

/**
 * `open`: an act is still owed, or a state is still wrong. `late`: the duty was done after its deadline. `past`: the act
 * was done wrongly, or can no longer be done.
 */
export type BreachState = 'open' | 'late' | 'past'

type Breach = Pick<Evaluation, 'outcome' | 'version' | 'dueOn' | 'reasons'>

/** Returns the state of a breach, and null for any other outcome. */
export function breachState(
  rule: Rule,
  evaluation: Breach,
  {facts, asOf}: {facts: Facts; asOf: Day},
): BreachState | null {
  const version = evaluation.outcome === 'breached' && rule.versions.find(({from}) => from === evaluation.version)
  if (!version) return null
  if (evaluation.dueOn === null) {
    const actedOn = facts[version.onDay ?? '']
    return typeof actedOn === 'string' && actedOn <= asOf ? 'past' : 'open'
  }
  const failed = failedComparisons(version, evaluation.reasons)
  const causes = causesOfFailure(version.requires, failed)
  const irreversible = [...failed]
    .filter(([leaf, reason]) => causes.includes(leaf) && isExceeded(reason))
    .map(([leaf]) => leaf)
  const isDone = holdsWith(version.requires, (leaf) => !failed.has(leaf) || irreversible.includes(leaf))
  // In a duty of several steps, an early step may have been late while the next step still has time.
  const awaitsNextStep = irreversible.length > 0 && evaluation.dueOn >= asOf
  if (isDone || awaitsNextStep) return irreversible.some((leaf) => isTimeLimit(version, leaf)) ? 'late' : 'past'
  return rule.lapses ? 'past' : 'open'
}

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

/** Leaves out a false comparison whose alternative holds, such as a deadline that moved to the next working day. */
function causesOfFailure(condition: Condition, failed: ReadonlyMap<Leaf, Reason>): Leaf[] {
  if (holdsWith(condition, (leaf) => !failed.has(leaf))) return []
  if ('all' in condition) return condition.all.flatMap((part) => causesOfFailure(part, failed))
  return 'any' in condition ? condition.any.flatMap((part) => causesOfFailure(part, failed)) : [condition]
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
