// The fields of the form that records a mandate.

import {approverOffices, mandateKinds} from '#core'
import {buildAcceptAttribute} from '#lib/file-kinds'
import {field, type Input} from '#web'
import {multipleChoiceSchema, optionalCheckboxValuesSchema} from '#web/fields'

export const mandateScanKinds = ['pdf', 'png', 'jpg'] as const

const texts = (name: string) => ({label: `mandate.${name}`, help: `mandate.${name}Help`})

/**
 * Builds the fields of the mandate form. `matters` lists the selectable types of approval request; selecting none means
 * all.
 */
export const mandateFields = (matters: readonly string[]) => ({
  kind: field.radios(mandateKinds, 'decision.capacity', {
    label: 'mandate.kind',
    options: (t) =>
      mandateKinds.map((value) => ({
        value,
        label: t(`decision.capacity.${value}`),
        help: t(`mandate.kindHelp.${value}`),
      })),
  }),
  office: field.radios(approverOffices.toReversed(), 'decision.office', texts('office')),
  unitId: field.reference(texts('unit')),
  accountId: field.text(300, texts('account')),
  position: field.text(200, texts('position')),
  orderNumber: field.text(100, texts('orderNumber')),
  orderedOn: field.actDay({label: 'mandate.orderedOn'}),
  fromDay: field.date(texts('fromDay')),
  toDay: field.date({...texts('toDay'), optional: true}),
  matters: field.custom({kind: 'checkboxes', ...texts('matters'), optional: true}, multipleChoiceSchema(matters)),
  limit: field.money({}, {...texts('limit'), optional: true}),
  agencies: field.custom({kind: 'checkboxes', ...texts('agencies'), optional: true}, optionalCheckboxValuesSchema()),
})

export type NewMandate = Input<ReturnType<typeof mandateFields>>

export const mandateScanField = field.file({
  ...texts('scan'),
  optional: true,
  accept: buildAcceptAttribute(mandateScanKinds),
})
