// The form fields of a project under oversight, and of its site visits and letters.

import type {Problem} from '#lib'
import {field, type Input, toUntranslatedOptions, type VersionedInput} from '#web'
import {buildFieldError, multipleChoiceSchema, requiredChoice} from '#web/fields'
import {answerFileFields} from '../assignment/assignment.fields.ts'
import {oversightAddressees} from './letter.ts'
import {visitFindingKinds} from './oversight.ts'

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
export const buildVisitingMembersField = (names: readonly string[]) =>
  field.custom({kind: 'checkboxes', options: toUntranslatedOptions(names), optional: true}, multipleChoiceSchema(names))

export const oversightVisitFields = {
  visitedOn: field.actDay(),
  members: buildVisitingMembersField([]),
  others: field.textarea(4000, {help: 'oversight.field.othersHelp', optional: true, rows: 2}),
  observations: field.textarea(20_000, {help: 'oversight.field.observationsHelp', rows: 8}),
  found: field.radios(visitFindingKinds, 'oversight.found'),
}
export type VisitInput = Input<typeof oversightVisitFields>

export const validateOversightVisit = ({members, others}: Partial<VisitInput>): Problem[] =>
  members?.length === 0 && others === null ? [buildFieldError('others', 'oversight.problem.nobodyWent')] : []

export const oversightLetterFields = {
  addressee: field.custom({kind: 'radios'}, requiredChoice(oversightAddressees)),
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
export type OversightLetterInput = Input<typeof oversightLetterFields>

export const oversightAnswerFields = {
  answeredOn: field.actDay(),
  answerLetter: field.text(255, {optional: true}),
  answer: field.textarea(20_000, {rows: 8}),
  ...answerFileFields,
}
export type OversightAnswerInput = VersionedInput<typeof oversightAnswerFields>
