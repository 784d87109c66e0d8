import {signerField} from '#services/signatures'
import {field, type VersionedInput} from '#web'
import {optionalIdentifierNumber} from '#web/fields'

export const orderSignatureFields = {
  orderedOn: field.actDay({label: 'order.orderedOn'}),
  signedByName: signerField,
  signedByPost: field.text(200, {label: 'order.signedByPost'}),
}

export const orderNumberingMethods = ['next', 'reserved', 'back-filled', 'external'] as const

export const orderIssueFields = {
  manner: field.radios(orderNumberingMethods, '', {label: 'order.issue.manner'}),
  number: field.custom(
    {kind: 'number', label: 'order.issue.number', help: 'order.issue.numberHelp', optional: true},
    optionalIdentifierNumber(6),
  ),
  reason: field.textarea(1000, {label: 'order.issue.reason', optional: true}),
  orderedOn: orderSignatureFields.orderedOn,
}
export type OrderIssueInput = VersionedInput<typeof orderIssueFields & typeof orderSignatureFields>

export const orderCorrectionReason = field.textarea(2000, {label: 'order.correction.reason'})
