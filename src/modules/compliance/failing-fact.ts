import {type Evaluation, listRuleComparisons, type Rule} from '#core/rules'

export type RulePart = 'applies' | 'requires' | 'deadline'

/**
 * Returns which section of a compliance rule contains the comparison at index `place`. Comparisons are numbered across
 * three sections in turn: whom the rule applies to, what it requires, and its deadline.
 */
export function findRuleSectionOfComparison(rule: Rule, {version: from}: Evaluation, place: number): RulePart {
  const version = rule.versions.find((each) => each.from === from)
  const applies = version?.applies ? listRuleComparisons(version.applies).length : 0
  if (place < applies) return 'applies'
  return !version || place < applies + listRuleComparisons(version.requires).length ? 'requires' : 'deadline'
}

/**
 * Returns the name of the record's value (fact) that the user should fix to satisfy a rule. This is the first value
 * that is missing, or else the first that fails a requirement. If the only problem is a missed deadline, it is the
 * first value that the rule requires.
 */
export function findFirstFailingFact(rule: Rule, evaluation: Evaluation): string | null {
  const {reasons, missing} = evaluation
  const demanded = reasons.filter(
    ({fact}, place) => fact !== 'asOf' && findRuleSectionOfComparison(rule, evaluation, place) === 'requires',
  )
  const against = demanded.find(({holds}) => holds === false) ?? demanded[0]
  return missing.facts[0] ?? against?.fact ?? null
}
