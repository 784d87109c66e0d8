import type {Ability, Slice} from '#core'
import type {JudgedSubject} from '#core/rules'

/** All subjects the rules judge, in the order of the slices. */
export const judgedOf = (slices: readonly Slice[]): JudgedSubject[] => slices.flatMap(({judged}) => judged ?? [])

/** The names of those that no report of a check counts. */
export const secretSubjects = (slices: readonly Slice[]): string[] =>
  judgedOf(slices).flatMap(({subject, secret}) => (secret ? subject.name : []))

/** Whether there may be results this reader may know of: for navigation, never for data. */
export const mayKnowResults = (slices: readonly Slice[], ability: Ability): boolean =>
  judgedOf(slices).some(({record, subject}) =>
    Object.keys(subject.facts).some((fact) => ability.can('read', record, fact)),
  )
