import {
  conditionsOf,
  type Evaluation,
  isReference,
  type Known,
  leavesOf,
  type Missing,
  type Parameters,
  type Reason,
  type Rule,
} from '#core/rules'
import {nothingMissing} from '#core/rules/engine'
import {readJson} from '#lib'
import type {Day} from '#thai'

/** The reasons for a result: the numbers used, each comparison, and what was not recorded. */
export type Grounds = Pick<Evaluation, 'parameters' | 'reasons' | 'missing'>

type Comparison = [fact: string, operator: string, expected: Known, actual: Known, holds: boolean | null]
type Stored = {reasons?: Comparison[]; parameters?: Parameters; missing?: Missing}

/** The placeholder that is stored instead of the check date, so that a new day alone does not change a result. */
const dayOfCheck = 'asOf'

/**
 * Serialises a result's grounds, always to the same text for equal grounds. Confidential values have already been
 * removed.
 */
export function writeGrounds(rule: Rule, {parameters, reasons, missing}: Evaluation): string {
  const comparedWithDay = comparisonsWithDay(rule)
  const stored: Stored = {
    reasons: reasons.map(({fact, operator, expected, actual, holds}) => [
      fact,
      operator,
      comparedWithDay.has(`${fact} ${operator}`) ? dayOfCheck : expected,
      fact === dayOfCheck ? dayOfCheck : actual,
      holds,
    ]),
  }
  if (Object.keys(parameters).length > 0) stored.parameters = parameters
  if (missing !== nothingMissing) stored.missing = missing
  return JSON.stringify(stored)
}

/**
 * Parses stored grounds, and replaces the check date placeholder with `asOf`, the date on which the result was found.
 */
export function readGrounds(text: string, asOf: Day): Grounds {
  const {parameters = {}, reasons = [], missing = nothingMissing} = readJson<Stored>(text)
  const dated = (value: Known) => (value === dayOfCheck ? asOf : value)
  return {
    parameters,
    missing,
    reasons: reasons.map(([fact, operator, expected, actual, holds]): Reason => {
      return {fact, operator, expected: dated(expected), actual: dated(actual), holds}
    }),
  }
}

const known = new WeakMap<Rule, Set<string>>()

/** Returns a rule's comparisons of a fact with the check date, each as the key `<fact> <operator>`. */
export function comparisonsWithDay(rule: Rule): Set<string> {
  const made = known.get(rule)
  if (made) return made
  const leaves = rule.versions.flatMap(conditionsOf).flatMap(leavesOf)
  const found = leaves.filter(({value}) => isReference(value) && value.fact === dayOfCheck)
  const names = new Set(found.map(({fact, operator}) => `${fact} ${operator}`))
  known.set(rule, names)
  return names
}
