import type {Ability, Module, Subject} from '#core'
import type {RuleSubject} from '#core/rules'

/** Lists the rule subjects (types of checked record) of all modules, in module order. */
export const listRuleSubjects = (modules: readonly Module[]): RuleSubject[] =>
  modules.flatMap(({ruleSubjects}) => ruleSubjects ?? [])

/**
 * Lists the names of the checked record types that are marked secret. Their results are left out of the counts that a
 * compliance check reports.
 */
export const secretRuleSubjectNames = (modules: readonly Module[]): string[] =>
  listRuleSubjects(modules).flatMap(({subject, secret}) => (secret ? subject.name : []))

/** Lists the rules for which totals count a record's missed rounds once. */
export const listRepeatingRuleIds = (modules: readonly Module[]): string[] =>
  listRuleSubjects(modules).flatMap(({repeatingRules = []}) => repeatingRules)

/** Whether the user could see any compliance results. Use it only for navigation, never to authorise access to data. */
export const canSeeAnyResults = (modules: readonly Module[], ability: Ability): boolean =>
  listRuleSubjects(modules).some(({record, subject}) =>
    Object.keys(subject.facts).some((fact) => ability.can('read', record, fact)),
  )

/**
 * Returns a function that maps a field name to a key, for grouping fields by read permission. Two fields get the same
 * key if the same permission rules decide where the user may see them.
 */
export function createFieldVisibilityKeyLookup(ability: Ability, record: Subject): (field: string) => string {
  const rules = ability.possibleRulesFor('read', record)
  if (!rules.some(({fields}) => fields)) return () => 'all'
  const texts = rules.map(({inverted, conditions}) => JSON.stringify([inverted, conditions]))
  const numbers = texts.map((text) => texts.indexOf(text))
  return (field) => rules.flatMap((rule, at) => (rule.matchesField(field) ? (numbers[at] ?? []) : [])).join()
}
