// The form fields for a citizens' manual and for a permit application.

import {roundField} from '#modules/compliance'
import type {Day} from '#thai'
import {correctionReason, field, type Input, plainOptions} from '#web'
import {choices, words} from '#web/fields'
import {dayWithin, letter, longText} from '../counter/step.ts'

const mostLines = 40

const list = field.custom(
  {kind: 'textarea', rows: 5, help: true},
  words(240)
    .refine((lines) => lines.length <= mostLines, {message: 'manual.tooManyLines', params: {max: mostLines}})
    .transform((lines) => JSON.stringify(lines)),
)

export const manualFields = {
  title: field.text(240),
  agency: field.text(240),
  steps: list,
  papers: list,
  days: field.integer(1, 730, {help: true}),
  fee: field.money({zero: true}, {help: true}),
}
export type ManualInput = Input<typeof manualFields>

/** Builds the fields for a new permit application. `documents` are the documents that the manual requires. */
export const requestFields = (documents: string[], today: Day | null) => ({
  applicant: field.text(240),
  contact: field.textarea(500, {rows: 2, help: true}),
  receivedOn: dayWithin(null, today),
  papers: field.custom({kind: 'checkboxes', options: plainOptions(documents), help: true}, choices(documents)),
  supplyBy: field.plannedDay({optional: true, help: true}),
})
export type RequestInput = Input<ReturnType<typeof requestFields>>

const laterDay = field.omissible(field.actDay())

/** The fields for correcting a permit application. The form omits the fields of steps that have not been recorded. */
export const requestCorrectionFields = {
  applicant: field.text(240),
  contact: field.textarea(500, {rows: 2, help: 'centreCorrection.contactHelp', optional: true}),
  receivedOn: field.actDay(),
  supplyBy: field.omissible(field.plannedDay()),
  completeOn: laterDay,
  decidedOn: laterDay,
  grounds: longText({optional: true}),
  toldOn: laterDay,
  letter,
  reason: correctionReason,
}
export type RequestCorrection = Input<typeof requestCorrectionFields>

export const delayCorrectionFields = {
  why: longText({}),
  expectedOn: field.date({optional: true}),
  explainedOn: field.actDay(),
  roundCountsFrom: roundField,
  letter,
  reason: correctionReason,
}
export type DelayCorrection = Input<typeof delayCorrectionFields>
