// The fields of an assessor in the register, and of his part in an assessment.
import {field, type Input, type Versioned} from '#web'
import {optionalText} from '#web/fields'
import {assessorRoles, qualifications} from './assessor.ts'

export const assessorFields = {
  name: field.text(255, {help: true}),
  office: field.text(255, {help: true}),
  post: field.text(255, {optional: true}),
  qualifications: field.checkboxes(qualifications, 'assessor.qualifications', {optional: true}),
  experience: field.textarea(4000, {optional: true}),
  declaredOn: field.actDay({help: true, optional: true}),
  workedUntil: field.date({help: true, optional: true}),
  kin: field.textarea(2000, {help: true, optional: true, rows: 3}),
  assessedByUsOn: field.date({help: true, optional: true}),
}
export type AssessorInput = Versioned<typeof assessorFields>

export const selectionFields = {
  assessorId: field.reference({kind: 'radios'}),
  role: field.radios(assessorRoles, 'assessor.role'),
  reason: field.textarea(4000, {label: 'assessor.field.selectionReason'}),
  // The action requires it unless the assessment is made on paper.
  accountName: field.parsedBy(field.text(40, {help: 'assessor.help.account', autocomplete: 'off'}), optionalText(40)),
  fromDay: field.date(),
  toDay: field.date({help: true}),
}
export type Selection = Input<typeof selectionFields>
