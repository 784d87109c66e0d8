// The form fields for a citizens' manual and for a permit application.

import {recurringDutyRoundField} from '#modules/compliance'
import type {Day} from '#thai'
import {correctionReason, field, type Input, toUntranslatedOptions} from '#web'
import {multipleChoiceSchema, requiredLineList} from '#web/fields'
import {
  boundedActionDateField,
  counterLetterNumberField,
  longTextField,
  secondLetterNumberField,
} from '../counter/step.ts'

const maxLines = 40

const lineListField = field.custom(
  {kind: 'textarea', rows: 5, help: true},
  requiredLineList(240)
    .refine((lines) => lines.length <= maxLines, {message: 'manual.tooManyLines', params: {max: maxLines}})
    .transform((lines) => JSON.stringify(lines)),
)

export const manualFields = {
  title: field.text(240),
  agency: field.text(240),
  steps: lineListField,
  papers: lineListField,
  days: field.integer(1, 730, {help: true}),
  fee: field.money({zero: true}, {help: true}),
}
export type PermitManualInput = Input<typeof manualFields>

/** Builds the fields for a new permit application. `documents` are the documents that the manual requires. */
export const permitRequestFields = (documents: string[], today: Day | null) => ({
  applicant: field.text(240),
  contact: field.textarea(500, {rows: 2, help: true}),
  receivedOn: boundedActionDateField(null, today),
  papers: field.custom(
    {kind: 'checkboxes', options: toUntranslatedOptions(documents), help: true},
    multipleChoiceSchema(documents),
  ),
  supplyBy: field.plannedDay({optional: true, help: true}),
})
export type PermitRequestInput = Input<ReturnType<typeof permitRequestFields>>

const stepDateField = field.asRemovableField(field.actDay())

/** The fields for correcting a permit application. The form omits the fields of steps that have not been recorded. */
export const permitCorrectionFields = {
  applicant: field.text(240),
  contact: field.textarea(500, {rows: 2, help: 'centreCorrection.contactHelp', optional: true}),
  receivedOn: field.actDay(),
  supplyBy: field.asRemovableField(field.plannedDay()),
  completeOn: stepDateField,
  decidedOn: stepDateField,
  grounds: longTextField({optional: true}),
  toldOn: stepDateField,
  letter: counterLetterNumberField,
  reason: correctionReason,
}
export type PermitCorrectionInput = Input<typeof permitCorrectionFields>

export const delayCorrectionFields = {
  why: longTextField({}),
  expectedOn: field.date({optional: true}),
  explainedOn: field.actDay(),
  roundCountsFrom: recurringDutyRoundField,
  letter: counterLetterNumberField,
  secondLetter: secondLetterNumberField,
  reason: correctionReason,
}
export type DelayCorrectionInput = Input<typeof delayCorrectionFields>
