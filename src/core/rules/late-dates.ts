// Finds the dates of late acts that a rule's sentence does not state, because it also describes an overdue act.
import {type Condition, holdsWith, type Leaf, leavesOf} from './condition.ts'
import type {Evaluation, Reason} from './evaluation.ts'
import type {Rule} from './rule.ts'
import type {Known} from './subject.ts'

/** Returns one failed comparison for each date that is past its limit and is not among the `stated` values. */
export function unstatedLateDates(rule: Rule, evaluation: Evaluation, stated: readonly Known[]): Reason[] {
  const version = rule.versions.find(({from}) => from === evaluation.version)
  if (!version || evaluation.outcome !== 'breached' || evaluation.dueOn === null) return []
  const leaves = [version.applies ?? [], version.requires].flat().flatMap(leavesOf)
  const reasonFor = (leaf: Leaf) => evaluation.reasons[leaves.indexOf(leaf)]

  function collect(condition: Condition): Reason[] {
    if (holdsWith(condition, (leaf) => reasonFor(leaf)?.holds !== false)) return []
    if ('all' in condition) return condition.all.flatMap(collect)
    if ('any' in condition) {
      // The earliest of several alternative acts is the act that fulfilled the duty.
      const acts = condition.any.flatMap(collect).sort((a, b) => String(a.actual).localeCompare(String(b.actual)))
      return acts[0] && stated.includes(acts[0].actual) ? [] : acts
    }
    const reason = reasonFor(condition)
    return reason && isLateAct(rule, reason) ? [reason] : []
  }

  return collect(version.requires).filter(
    ({actual}, index, all) => !stated.includes(actual) && all.findIndex((other) => other.actual === actual) === index,
  )
}

const isLateAct = ({subject}: Rule, {fact, operator, actual, expected}: Reason): boolean =>
  fact in subject.facts && ['onOrBefore', 'before'].includes(operator) && actual !== null && expected !== null
