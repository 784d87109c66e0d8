import type {Ability, Module, Subject} from '#core'
import type {RuleSubject} from '#core/rules'

/** All subjects the rules judge, in the order of the modules. */
export const ruleSubjectsOf = (modules: readonly Module[]): RuleSubject[] =>
  modules.flatMap(({ruleSubjects}) => ruleSubjects ?? [])

/** The names of those that no report of a check counts. */
export const secretSubjects = (modules: readonly Module[]): string[] =>
  ruleSubjectsOf(modules).flatMap(({subject, secret}) => (secret ? subject.name : []))

/** Whether there may be results this reader may know of: for navigation, never for data. */
export const mayKnowResults = (modules: readonly Module[], ability: Ability): boolean =>
  ruleSubjectsOf(modules).some(({record, subject}) =>
    Object.keys(subject.facts).some((fact) => ability.can('read', record, fact)),
  )

/** The subjects with a recurring duty that the reader may do. */
export const dutiesOf = (modules: readonly Module[], ability: Ability) =>
  ruleSubjectsOf(modules).flatMap((each) => {
    const work = each.duty ?? each.yearsWork
    return work && ability.can(work.action, each.record) ? {...each, work} : []
  })

/** Returns a function whose answer is the same for two fields that the reader may see on the same records. */
export function reachOfFields(ability: Ability, record: Subject): (field: string) => string {
  const rules = ability.possibleRulesFor('read', record)
  if (!rules.some(({fields}) => fields)) return () => 'all'
  const texts = rules.map(({inverted, conditions}) => JSON.stringify([inverted, conditions]))
  const numbers = texts.map((text) => texts.indexOf(text))
  return (field) => rules.flatMap((rule, at) => (rule.matchesField(field) ? (numbers[at] ?? []) : [])).join()
}
