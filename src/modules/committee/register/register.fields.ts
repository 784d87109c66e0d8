import {paperFields} from '#services/from-paper'
import {field, type Input, type Versioned} from '#web'
import {answerFiles} from '../assignment/assignment.fields.ts'
import {taskFields} from '../resolution/resolution.fields.ts'

export const doneFields = {
  doneOn: field.actDay(),
  outcome: field.textarea(8000),
  paperNumber: field.text(100, {optional: true, help: true, width: 'medium'}),
  scans: paperFields.scans,
}
export type DoneInput = Versioned<typeof doneFields>

export const taskCorrectionFields = {
  ...taskFields,
  reopen: field.omissible(field.checkbox()),
  wrongScans: answerFiles.wrongScans,
  remove: field.checkbox(),
  reason: field.textarea(2000, {label: 'paperRecord.field.reason', rows: 2}),
}
export type TaskCorrection = Input<typeof taskCorrectionFields>
