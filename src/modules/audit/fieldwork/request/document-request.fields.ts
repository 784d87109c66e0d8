import type {Problem} from '#lib'
import {field, type Input, type VersionedInput} from '#web'
import {buildFieldError, optionalCheckboxValuesSchema, requiredText} from '#web/fields'
import {splitRequestLines} from './document-request.ts'

/** How many documents can be requested at once. */
const maxLines = 50
const maxLineLength = 1000

export const documentRequestFields = {
  agencyIds: field.custom({kind: 'checkboxes', label: 'audit.agency'}, optionalCheckboxValuesSchema()),
  what: field.custom(
    {kind: 'textarea', label: 'auditee.askForm.what', help: 'auditee.askForm.whatHelp', rows: 8},
    requiredText(maxLines * maxLineLength),
  ),
  letter: field.text(120, {label: 'auditee.askForm.letter', optional: true}),
  askedOn: field.actDay({label: 'auditee.askForm.askedOn'}),
  dueOn: field.plannedDay({label: 'auditee.askForm.dueOn'}),
}
export type DocumentRequestsInput = Omit<Input<typeof documentRequestFields>, 'agencyIds'> & {agencyIds?: string[]}

export function validateDocumentRequests({what, askedOn, dueOn}: Partial<DocumentRequestsInput>): Problem[] {
  const lines = splitRequestLines(what ?? '')
  const isTooLong = lines.some(({length}) => length > maxLineLength)
  return [
    ...(lines.length > maxLines ? [buildFieldError('what', 'auditee.problem.tooManyLines', {max: maxLines})] : []),
    ...(isTooLong ? [buildFieldError('what', 'auditee.problem.lineTooLong', {max: maxLineLength})] : []),
    ...(askedOn && dueOn && dueOn < askedOn ? [buildFieldError('dueOn', 'auditee.problem.dueBeforeAsked')] : []),
  ]
}

/** The fields for recording documents that were delivered by hand or by letter. */
export const handDeliveryFields = {
  deliveredOn: field.actDay({label: 'auditee.handForm.deliveredOn'}),
  deliveredByName: field.text(240, {label: 'auditee.handForm.by'}),
  note: field.textarea(4000, {label: 'auditee.handForm.note', optional: true}),
}
export type HandDeliveryInput = VersionedInput<typeof handDeliveryFields>
