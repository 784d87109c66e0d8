import {defineInvariant, type Violation} from '#core'
import type {Day} from '#thai'
import {loadProjectDates} from './letter.store.ts'
import {projectSubject} from './oversight.ts'

type OptionalDay = Day | null | undefined
type Visit = {id?: string; visitedOn?: OptionalDay}
/** `sentOn` is empty for a draft. */
type Letter = {
  id?: string
  visitId?: string | null
  sentOn?: OptionalDay
  dueOn?: OptionalDay
  answeredOn?: OptionalDay
}
type State = {visits: readonly Visit[]; letters: readonly Letter[]}

const isBefore = (day: OptionalDay, other: OptionalDay): boolean => Boolean(day && other && day < other)

const violationIf = (isViolated: boolean, key: string, message: string, ...field: string[]): Violation[] =>
  isViolated ? [{key, field, message: {key: message}}] : []

function checkLetter({id = '', visitId, sentOn, dueOn, answeredOn}: Letter, {visits}: State, today: Day) {
  const visitedOn = visits.find((visit) => visit.id === visitId)?.visitedOn
  return [
    ...violationIf(isBefore(today, sentOn), id, 'oversight.problem.notYet', 'sentOn'),
    ...violationIf(isBefore(sentOn, visitedOn), id, 'oversight.problem.beforeTheVisit', 'sentOn', 'visitedOn'),
    ...violationIf(isBefore(dueOn, sentOn), id, 'assignment.problem.beforeLetter', 'dueOn'),
    ...violationIf(isBefore(today, answeredOn), id, 'oversight.problem.notYet', 'answeredOn'),
    ...violationIf(isBefore(answeredOn, sentOn), id, 'oversight.problem.beforeTheLetter', 'answeredOn', 'sentOn'),
  ]
}

/** A visit, the letter that reports it and the answer follow each other, and none lies in the future. */
export const oversightDateOrder = defineInvariant({
  name: 'committee.oversight',
  record: projectSubject,
  table: 'oversightProject',
  correctedBy: 'edit',
  load: loadProjectDates,
  check: (state: State, today) => [
    ...state.visits.flatMap(({id = '', visitedOn}) =>
      violationIf(isBefore(today, visitedOn), id, 'oversight.problem.notYet', 'visitedOn'),
    ),
    ...state.letters.flatMap((letter) => checkLetter(letter, state, today)),
  ],
})
