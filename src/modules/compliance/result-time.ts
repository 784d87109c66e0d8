// Where a result stands in time: the day that gives it a fiscal year, and whether a breach can still be put right.
import type {Evaluation, Facts, Rule} from '#core/rules'
import {type Day, isDay} from '#thai'
import {demandedFacts} from './rule-facts.ts'

const daysAmong = (values: unknown[]) =>
  values.filter((value): value is Day => typeof value === 'string' && isDay(value))

const versionOf = ({versions}: Rule, {version}: Evaluation) => versions.find(({from}) => from === version)

function isEvent({subject}: Rule, name: string): boolean {
  const fact = subject.facts[name]
  return fact?.type === 'date' && !fact.plan
}

/**
 * What is met counts on the day it was done, anything else on the day it was due. An act without a deadline counts on
 * its own day. Null for a state that has no day, such as a valid national id.
 */
export function countsOn(rule: Rule, evaluation: Evaluation, facts: Facts): Day | null {
  const {outcome, dueOn, nextOn, reasons} = evaluation
  if (outcome === 'not-applicable') return null
  const [ownDay] = daysAmong([facts[versionOf(rule, evaluation)?.onDay ?? '']])
  if (outcome !== 'met') {
    const lapsed = reasons.filter(({fact, holds}) => fact === 'asOf' && holds === false)
    return dueOn ?? daysAmong(lapsed.map(({expected}) => expected))[0] ?? ownDay ?? null
  }
  if (ownDay && dueOn === null && nextOn === null) return ownDay
  const events = daysAmong(demandedFacts(rule).map((name) => isEvent(rule, name) && facts[name]))
  const inTime = events.filter((day) => dueOn === null || day <= dueOn)
  return inTime.sort().at(-1) ?? ownDay ?? dueOn
}

/** An act that is still owed, or a state that is still wrong. What was done late, or done wrongly, is past. */
export function isOpenBreach(rule: Rule, evaluation: Evaluation, facts: Facts, asOf: Day): boolean {
  const version = versionOf(rule, evaluation)
  if (evaluation.outcome !== 'breached' || !version) return false
  const [ownDay] = daysAmong([facts[version.onDay ?? '']])
  if (evaluation.dueOn === null) return ownDay === undefined || ownDay > asOf
  return !evaluation.reasons.some(
    ({fact, operator, actual, holds}) =>
      holds === false && ['onOrBefore', 'before'].includes(operator) && actual !== null && isEvent(rule, fact),
  )
}
