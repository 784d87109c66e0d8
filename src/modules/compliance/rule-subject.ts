import type {Ability, Module} from '#core'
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
