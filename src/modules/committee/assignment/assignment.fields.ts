import type {Problem} from '#lib'
import {buildAcceptAttribute} from '#lib/file-kinds'
import {mistakenlyAttachedScansField} from '#services/signatures'
import {field, type Input, type VersionedInput} from '#web'
import {buildFieldError, optionalCheckboxValuesSchema} from '#web/fields'
import {resolutionTaskFields} from '../resolution/resolution.fields.ts'

/** The fields for attaching files to an answer and removing files attached by mistake. */
export const answerFileFields = {
  files: field.files({label: 'assignment.field.files', accept: buildAcceptAttribute()}),
  wrongScans: field.custom(
    {kind: 'checkboxes', label: 'assignment.field.wrongFiles', optional: true},
    mistakenlyAttachedScansField.schema,
  ),
}
export type AnswerFilesInput = Input<typeof answerFileFields>

export const taskAnswerFields = {
  state: field.radios(['underway', 'done'], 'assignment.state'),
  doneOn: field.actDay({optional: true, help: true}),
  outcome: field.textarea(8000, {label: 'resolutions.field.outcome', help: true, rows: 5}),
  ...answerFileFields,
}
export type TaskAnswer = VersionedInput<typeof taskAnswerFields>

export const letterAnswerFields = {
  answer: field.textarea(20_000, {label: 'oversight.field.answer', rows: 8}),
  answerLetter: field.text(255, {label: 'oversight.field.answerLetter', optional: true, width: 'medium'}),
  ...answerFileFields,
}
export type LetterAnswer = VersionedInput<typeof letterAnswerFields>

/** The fields of a task with one or more owners, who are entered by name, selected from the agencies, or both. */
export const multiOwnerTaskFields = {
  what: resolutionTaskFields.what,
  who: field.text(240, {label: 'resolution.task.who', help: 'assignment.help.who', optional: true}),
  agencies: field.custom(
    {kind: 'checkboxes', label: 'assignment.field.agencies', optional: true},
    optionalCheckboxValuesSchema(),
  ),
  dueOn: resolutionTaskFields.dueOn,
}
export type MultiOwnerTaskInput = Omit<Input<typeof multiOwnerTaskFields>, 'agencies'> & {agencies?: readonly string[]}

export const validateTaskOwners = ({who, agencies = []}: Partial<MultiOwnerTaskInput>): Problem[] =>
  who === null && agencies.length === 0 ? [buildFieldError('who', 'form.required')] : []
