import type {Problem} from '#lib'
import {acceptedFiles} from '#lib/file-kinds'
import {wrongScans} from '#services/from-paper'
import type {Day} from '#thai'
import {field, type Input, type Versioned} from '#web'
import {anyTicked, problemAt} from '#web/fields'
import {taskFields} from '../resolution/resolution.fields.ts'

/** The fields for attaching files to an answer and removing files attached by mistake. */
export const answerFiles = {
  files: field.files({label: 'assignment.field.files', accept: acceptedFiles()}),
  wrongScans: field.custom(
    {kind: 'checkboxes', label: 'assignment.field.wrongFiles', optional: true},
    wrongScans.schema,
  ),
}
export type AnswerFiles = Input<typeof answerFiles>

export const taskAnswerFields = {
  state: field.radios(['underway', 'done'], 'assignment.state'),
  doneOn: field.actDay({optional: true, help: true}),
  outcome: field.textarea(8000, {label: 'resolutions.field.outcome', help: true, rows: 5}),
  ...answerFiles,
}
export type TaskAnswer = Versioned<typeof taskAnswerFields>

export function checkTaskAnswer({state, doneOn}: Partial<TaskAnswer>, heldOn: Day, today: Day): Problem[] {
  if (!doneOn || state !== 'done') return []
  if (doneOn > today) return [problemAt('doneOn', 'resolutions.problem.notYet')]
  return doneOn < heldOn ? [problemAt('doneOn', 'assignment.problem.beforeMeeting', {day: heldOn})] : []
}

export const letterAnswerFields = {
  answer: field.textarea(20_000, {label: 'oversight.field.answer', rows: 8}),
  answerLetter: field.text(255, {label: 'oversight.field.answerLetter', optional: true, width: 'medium'}),
  ...answerFiles,
}
export type LetterAnswer = Versioned<typeof letterAnswerFields>

/** The fields of a task with one or more owners, who are entered by name, selected from the agencies, or both. */
export const sharedTaskFields = {
  what: taskFields.what,
  who: field.text(240, {label: 'resolution.task.who', help: 'assignment.help.who', optional: true}),
  agencies: field.custom({kind: 'checkboxes', label: 'assignment.field.agencies', optional: true}, anyTicked()),
  dueOn: taskFields.dueOn,
}
export type SharedTask = Omit<Input<typeof sharedTaskFields>, 'agencies'> & {agencies?: readonly string[]}

export const checkOwners = ({who, agencies = []}: Partial<SharedTask>): Problem[] =>
  who === null && agencies.length === 0 ? [problemAt('who', 'form.required')] : []
