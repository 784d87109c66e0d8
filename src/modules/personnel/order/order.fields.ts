import {field, type Versioned} from '#web'
import {optionalNumberText} from '#web/fields'

export const signedFields = {
  orderedOn: field.actDay({label: 'order.orderedOn'}),
  signedByName: field.text(200, {label: 'order.signedByName'}),
  signedByPost: field.text(200, {label: 'order.signedByPost'}),
}

export const issueManners = ['next', 'reserved', 'back-filled', 'external'] as const

export const issueFields = {
  manner: field.radios(issueManners, 'order.issue', {label: 'order.issue.manner'}),
  number: field.custom(
    {kind: 'number', label: 'order.issue.number', help: 'order.issue.numberHelp', optional: true},
    optionalNumberText(6),
  ),
  reason: field.textarea(1000, {label: 'order.issue.reason', optional: true}),
  ...signedFields,
}
export type Issue = Versioned<typeof issueFields>

export const orderCorrectionReason = field.textarea(2000, {label: 'order.correction.reason'})
