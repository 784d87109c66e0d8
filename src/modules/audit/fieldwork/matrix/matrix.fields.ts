// The form fields for one row of a risk and control matrix. The library of reusable rows uses the same fields.

import {z} from 'zod'
import {field} from '#web'
import {buildFieldError, optionalCheckboxValuesSchema, requiredChoice} from '#web/fields'
import {controlFrequencies, controlKinds, likelihoodAndImpactScores} from './matrix.ts'
import type {MatrixRowContent} from './tables.ts'

/**
 * Parses a score from 1 to 5. Accepts numbers as well as strings, because the starter entries store their scores as
 * numbers.
 */
const scoreSchema = z
  .preprocess((it) => (typeof it === 'number' ? String(it) : it), requiredChoice(likelihoodAndImpactScores))
  .transform(Number)
const score = (name: string) => field.withSchema(field.radios(likelihoodAndImpactScores, `matrix.${name}`), scoreSchema)
const controlSelectOptions = {optional: true, blank: 'matrix.notStated'} as const

export const matrixTemplateFields = {
  subject: field.text(240, {help: true}),
  objective: field.text(2000, {help: true}),
  risk: field.textarea(2000, {help: true, rows: 2}),
  likelihood: score('likelihood'),
  impact: score('impact'),
  control: field.textarea(2000, {help: true, optional: true, rows: 3}),
  controlOwner: field.text(240, {help: true, optional: true}),
  frequency: field.select(controlFrequencies, 'matrix.frequency', controlSelectOptions),
  controlKind: field.select(controlKinds, 'matrix.controlKind', {...controlSelectOptions, help: true}),
  test: field.textarea(4000, {help: true, optional: true, rows: 3}),
}

export const matrixRowFields = {
  ...matrixTemplateFields,
  procedures: field.custom({kind: 'checkboxes', optional: true}, optionalCheckboxValuesSchema()),
}

export const validateControlDetails = ({control, controlOwner, frequency, controlKind}: Partial<MatrixRowContent>) =>
  control === null && (controlOwner || frequency || controlKind)
    ? [buildFieldError('control', 'matrix.problem.noControl')]
    : []
