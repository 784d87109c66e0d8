// The form fields of a project under oversight, and of its site visits and letters.

import type {Problem} from '#lib'
import type {Day} from '#thai'
import {field, type Input, plainOptions, type Versioned} from '#web'
import {choice, choices, problemAt} from '#web/fields'
import {answerFiles} from '../assignment/assignment.fields.ts'
import {addressees} from './letter.ts'
import {findings} from './oversight.ts'

export const projectFields = {
  fiscalYear: field.integer(2500, 2700),
  name: field.text(255),
  agency: field.text(255, {help: 'oversight.field.agencyHelp'}),
  budgetSource: field.text(255, {help: 'oversight.field.budgetSourceHelp', optional: true}),
  budget: field.money({}, {optional: true, width: 'medium'}),
  reason: field.textarea(8000, {help: 'oversight.field.reasonHelp', optional: true, rows: 3}),
}
export type ProjectInput = Input<typeof projectFields>

/** The checkboxes for the members who went on a visit. The values are the members' names. */
export const membersField = (names: readonly string[]) =>
  field.custom({kind: 'checkboxes', options: plainOptions(names), optional: true}, choices(names))

export const visitFields = {
  visitedOn: field.actDay(),
  members: membersField([]),
  others: field.textarea(4000, {help: 'oversight.field.othersHelp', optional: true, rows: 2}),
  observations: field.textarea(20_000, {help: 'oversight.field.observationsHelp', rows: 8}),
  found: field.radios(findings, 'oversight.found'),
}
export type VisitInput = Input<typeof visitFields>

export const checkVisit = ({visitedOn, members, others}: Partial<VisitInput>, today: Day): Problem[] => [
  ...(visitedOn && visitedOn > today ? [problemAt('visitedOn', 'oversight.problem.notYet')] : []),
  ...(members?.length === 0 && others === null ? [problemAt('others', 'oversight.problem.nobodyWent')] : []),
]

export const letterFields = {
  addressee: field.custom({kind: 'radios'}, choice(addressees)),
  ownerUnitId: field.reference({
    label: 'assignment.field.ownerUnitId',
    help: 'assignment.help.ownerUnitId',
    blank: 'assignment.outsideUnit',
    optional: true,
  }),
  letter: field.text(255, {help: 'oversight.field.letterHelp', optional: true}),
  sentOn: field.actDay({optional: true}),
  dueOn: field.plannedDay({label: 'assignment.field.answerBy', optional: true}),
  text: field.textarea(20_000, {rows: 8}),
}
export type LetterInput = Input<typeof letterFields>

export const answerFields = {
  answeredOn: field.actDay(),
  answerLetter: field.text(255, {optional: true}),
  answer: field.textarea(20_000, {rows: 8}),
  ...answerFiles,
}
export type AnswerInput = Versioned<typeof answerFields>
