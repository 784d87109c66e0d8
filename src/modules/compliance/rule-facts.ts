import {
  type Condition,
  conditionsOf,
  factsOf,
  leavesOf,
  type Reference,
  type Rule,
  stepsOf,
  type Version,
} from '#core/rules'

type RuleFacts = {demanded: readonly string[]; looked: readonly string[]; used: readonly string[]}

const known = new WeakMap<Rule, RuleFacts>()

/** Returns the facts that a rule's requirements test. A user who may see none of them cannot see the rule's results. */
export const demandedFacts = (rule: Rule): readonly string[] => ruleFactsOf(rule).demanded

/** All facts whose values may appear in a result of the rule, including its days; never confidential ones. */
export const shownFacts = (rule: Rule): readonly string[] => ruleFactsOf(rule).looked

/** Every fact on which a result depends. */
export const usedFacts = (rule: Rule): readonly string[] => ruleFactsOf(rule).used

function ruleFactsOf(rule: Rule): RuleFacts {
  const cached = known.get(rule)
  if (cached) return cached
  const {facts} = rule.subject
  const demanded = rule.versions.flatMap((version) => factsIn([version.requires], version))
  const looked = rule.versions.flatMap((version) => [
    ...factsIn(conditionsOf(version), version),
    ...stepsOf(version).flatMap(({day}) => referred(day, version)),
  ])
  const made = {
    used: [...new Set([...looked, ...rule.versions.flatMap(({onDay}) => onDay ?? [])])],
    demanded: [...new Set(demanded)],
    looked: [...new Set(looked)].filter((name) => !facts[name]?.confidential),
  }
  known.set(rule, made)
  return made
}

const factsIn = (conditions: readonly Condition[], version: Version): string[] =>
  conditions.flatMap(leavesOf).flatMap((leaf) => withoutDay(factsOf(leaf, version.terms)))

const referred = (day: Reference, version: Version): string[] => withoutDay(factsOf(day, version.terms))

const withoutDay = (names: string[]): string[] => names.filter((name) => name !== 'asOf')
