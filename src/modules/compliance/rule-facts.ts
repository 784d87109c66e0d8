import {
  type FactReference,
  listReferencedFacts,
  listRuleComparisons,
  listRuleDateCalculations,
  listVersionConditions,
  type Rule,
  type RuleCondition,
  type RuleVersion,
} from '#core/rules'

type RuleFacts = {demanded: readonly string[]; looked: readonly string[]; used: readonly string[]}

const ruleFactsCache = new WeakMap<Rule, RuleFacts>()

/** Returns the facts that a rule's requirements test. A user who may see none of them cannot see the rule's results. */
export const requiredRuleFacts = (rule: Rule): readonly string[] => ruleFactsOf(rule).demanded

/**
 * Lists the names of the record values that a rule's result may display. These are the values used in its conditions
 * and date calculations, except confidential ones.
 */
export const displayedRuleFacts = (rule: Rule): readonly string[] => ruleFactsOf(rule).looked

/** Every fact on which a result depends. */
export const usedRuleFacts = (rule: Rule): readonly string[] => ruleFactsOf(rule).used

function ruleFactsOf(rule: Rule): RuleFacts {
  const cached = ruleFactsCache.get(rule)
  if (cached) return cached
  const {facts} = rule.subject
  const demanded = rule.versions.flatMap((version) => factsIn([version.requires], version))
  const looked = rule.versions.flatMap((version) => [
    ...factsIn(listVersionConditions(version), version),
    ...listRuleDateCalculations(version).flatMap(({day}) => referencedFacts(day, version)),
  ])
  const made = {
    used: [...new Set([...looked, ...rule.versions.flatMap(({onDay}) => onDay ?? [])])],
    demanded: [...new Set(demanded)],
    looked: [...new Set(looked)].filter((name) => !facts[name]?.confidential),
  }
  ruleFactsCache.set(rule, made)
  return made
}

const factsIn = (conditions: readonly RuleCondition[], version: RuleVersion): string[] =>
  conditions.flatMap(listRuleComparisons).flatMap((leaf) => withoutCheckDate(listReferencedFacts(leaf, version.terms)))

const referencedFacts = (day: FactReference, version: RuleVersion): string[] =>
  withoutCheckDate(listReferencedFacts(day, version.terms))

const withoutCheckDate = (names: string[]): string[] => names.filter((name) => name !== 'asOf')
