import type {Problem} from '#lib'
import {field, type Input, type Versioned} from '#web'
import {problemAt, requiredText} from '#web/fields'
import {linesOf} from './document-request.ts'

/** How many documents can be requested at once. */
const mostLines = 50
const longestLine = 1000

export const requestFields = {
  what: field.custom(
    {kind: 'textarea', label: 'auditee.askForm.what', help: 'auditee.askForm.whatHelp', rows: 8},
    requiredText(mostLines * longestLine),
  ),
  letter: field.text(120, {label: 'auditee.askForm.letter', optional: true}),
  askedOn: field.actDay({label: 'auditee.askForm.askedOn'}),
  dueOn: field.plannedDay({label: 'auditee.askForm.dueOn'}),
}
export type RequestsInput = Input<typeof requestFields>

export function checkRequests({what, askedOn, dueOn}: Partial<RequestsInput>): Problem[] {
  const lines = linesOf(what ?? '')
  const isTooLong = lines.some(({length}) => length > longestLine)
  return [
    ...(lines.length > mostLines ? [problemAt('what', 'auditee.problem.tooManyLines', {max: mostLines})] : []),
    ...(isTooLong ? [problemAt('what', 'auditee.problem.lineTooLong', {max: longestLine})] : []),
    ...(askedOn && dueOn && dueOn < askedOn ? [problemAt('dueOn', 'auditee.problem.dueBeforeAsked')] : []),
  ]
}

/** The fields for recording documents that were delivered by hand or by letter. */
export const handDeliveryFields = {
  deliveredOn: field.actDay({label: 'auditee.handForm.deliveredOn'}),
  deliveredByName: field.text(240, {label: 'auditee.handForm.by'}),
  note: field.textarea(4000, {label: 'auditee.handForm.note', optional: true}),
}
export type ByHand = Versioned<typeof handDeliveryFields>
