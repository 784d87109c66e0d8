import type {Ability, Module, Subject} from '#core'
import type {RuleSubject} from '#core/rules'

/** Lists the rule subjects (types of checked record) of all modules, in module order. */
export const listRuleSubjects = (modules: readonly Module[]): RuleSubject[] =>
  modules.flatMap(({ruleSubjects}) => ruleSubjects ?? [])

/** Lists the names of the secret rule subjects, which no report of a check counts. */
export const secretRuleSubjectNames = (modules: readonly Module[]): string[] =>
  listRuleSubjects(modules).flatMap(({subject, secret}) => (secret ? subject.name : []))

/** Whether the user could see any compliance results. Use it only for navigation, never to authorise access to data. */
export const canSeeAnyResults = (modules: readonly Module[], ability: Ability): boolean =>
  listRuleSubjects(modules).some(({record, subject}) =>
    Object.keys(subject.facts).some((fact) => ability.can('read', record, fact)),
  )

/** Lists the rule subjects that have a recurring duty which the user has permission to perform. */
export const listPermittedDuties = (modules: readonly Module[], ability: Ability) =>
  listRuleSubjects(modules).flatMap((each) => {
    const work = each.duty ?? each.yearsWork
    return work && ability.can(work.action, each.record) ? {...each, work} : []
  })

/**
 * Returns a function that gives each field a grouping key. Two fields get the same key if the user may see them on the
 * same records.
 */
export function createFieldVisibilityKeyLookup(ability: Ability, record: Subject): (field: string) => string {
  const rules = ability.possibleRulesFor('read', record)
  if (!rules.some(({fields}) => fields)) return () => 'all'
  const texts = rules.map(({inverted, conditions}) => JSON.stringify([inverted, conditions]))
  const numbers = texts.map((text) => texts.indexOf(text))
  return (field) => rules.flatMap((rule, at) => (rule.matchesField(field) ? (numbers[at] ?? []) : [])).join()
}
