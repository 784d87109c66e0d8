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

/**
 * The data that explains a compliance result: the rule's parameter values, the outcome of each comparison, and any
 * missing input.
 */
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
 * Serialises the reasoning behind a compliance result as JSON: its comparisons, parameters and missing data. The same
 * reasoning always gives the same text. Confidential values were removed before this call.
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
 * Parses the stored explanation of a compliance result: the comparisons made, the parameters used and any missing data.
 * The date of the check is stored as a placeholder, which is replaced with `asOf`.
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

/**
 * Finds the conditions in a rule that compare one of the record's values with the date of the compliance check. Each is
 * returned as a string of the form `<fact> <operator>`.
 */
export function findComparisonsWithCheckDate(rule: Rule): Set<string> {
  const made = comparisonCache.get(rule)
  if (made) return made
  const leaves = rule.versions.flatMap(listVersionConditions).flatMap(listRuleComparisons)
  const found = leaves.filter(({value}) => isFactReference(value) && value.fact === checkDatePlaceholder)
  const names = new Set(found.map(({fact, operator}) => `${fact} ${operator}`))
  comparisonCache.set(rule, names)
  return names
}
