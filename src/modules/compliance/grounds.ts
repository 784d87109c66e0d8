import {
  type Evaluation,
  type EvaluationReason,
  isFactReference,
  listRuleComparisons,
  listVersionConditions,
  type MissingRuleData,
  type RecordedFactValue,
  type Rule,
  type RuleParameters,
} from '#core/rules'
import {noMissingRuleData} from '#core/rules/engine'
import {readJson} from '#lib'
import type {Day} from '#thai'

/** The reasons for a result: the numbers used, each comparison, and what was not recorded. */
export type RuleResultReasons = Pick<Evaluation, 'parameters' | 'reasons' | 'missing'>

type Comparison = [
  fact: string,
  operator: string,
  expected: RecordedFactValue,
  actual: RecordedFactValue,
  holds: boolean | null,
]
type Stored = {reasons?: Comparison[]; parameters?: RuleParameters; missing?: MissingRuleData}

/**
 * Stands for the check date in a result's stored reasons. If the real date were stored, every result would appear to
 * have changed each day.
 */
const checkDatePlaceholder = 'asOf'

/**
 * Serialises a result's grounds, always to the same text for equal grounds. Confidential values have already been
 * removed.
 */
export function serialiseRuleResultGrounds(rule: Rule, {parameters, reasons, missing}: Evaluation): string {
  const comparedWithDay = findComparisonsWithCheckDate(rule)
  const stored: Stored = {
    reasons: reasons.map(({fact, operator, expected, actual, holds}) => [
      fact,
      operator,
      comparedWithDay.has(`${fact} ${operator}`) ? checkDatePlaceholder : expected,
      fact === checkDatePlaceholder ? checkDatePlaceholder : actual,
      holds,
    ]),
  }
  if (Object.keys(parameters).length > 0) stored.parameters = parameters
  if (missing !== noMissingRuleData) stored.missing = missing
  return JSON.stringify(stored)
}

/**
 * Parses stored grounds, and replaces the check date placeholder with `asOf`, the date on which the result was found.
 */
export function parseGrounds(text: string, asOf: Day): RuleResultReasons {
  const {parameters = {}, reasons = [], missing = noMissingRuleData} = readJson<Stored>(text)
  const dated = (value: RecordedFactValue) => (value === checkDatePlaceholder ? asOf : value)
  return {
    parameters,
    missing,
    reasons: reasons.map(([fact, operator, expected, actual, holds]): EvaluationReason => {
      return {fact, operator, expected: dated(expected), actual: dated(actual), holds}
    }),
  }
}

const comparisonCache = new WeakMap<Rule, Set<string>>()

/** Returns a rule's comparisons of a fact with the check date, each as the key `<fact> <operator>`. */
export function findComparisonsWithCheckDate(rule: Rule): Set<string> {
  const made = comparisonCache.get(rule)
  if (made) return made
  const leaves = rule.versions.flatMap(listVersionConditions).flatMap(listRuleComparisons)
  const found = leaves.filter(({value}) => isFactReference(value) && value.fact === checkDatePlaceholder)
  const names = new Set(found.map(({fact, operator}) => `${fact} ${operator}`))
  comparisonCache.set(rule, names)
  return names
}
