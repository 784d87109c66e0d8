// The fields for drawing a sample: the population (a count, a list or a workbook), the size, the method and the seed.
import {z} from 'zod'
import type {Problem} from '#lib'
import {tableUploadField} from '#services/imports'
import {cleanText} from '#thai'
import {field, type Input} from '#web'
import {buildFieldError} from '#web/fields'
import {samplingPlanFields} from '../../analytics/sampling/plan.fields.ts'
import {maxPopulationLines, maxPopulationSize, sampleMethods} from './sample.ts'

const texts = (name: string) => ({label: `paper.sample.${name}`, help: `paper.sample.${name}Help`})

/** A schema that splits a textarea's value into trimmed lines and drops the blank ones. */
const lines = z
  .string()
  .nullish()
  .transform((text) =>
    (text ?? '')
      .split(/\r\n?|\n/)
      .map((item) => cleanText(item))
      .filter(Boolean),
  )

const upload = tableUploadField('paper.sample.file', maxPopulationLines)

export const sampleFields = {
  population: field.radios(['numbers', 'list', 'workbook'], 'paper.sample.populations', {
    label: 'paper.sample.population',
  }),
  count: field.integer(1, maxPopulationSize, {...texts('count'), optional: true}),
  lines: field.custom({kind: 'textarea', ...texts('lines'), optional: true, rows: 6}, lines),
  file: field.custom({...upload.widget, optional: true}, upload.schema),
  column: field.text(120, {...texts('column'), optional: true}),
  method: field.radios(sampleMethods, 'paper.sample.method', {
    label: 'paper.sample.methodLabel',
    options: (t) =>
      sampleMethods.map((value) => ({
        value,
        label: t(`paper.sample.method.${value}`),
        help: t(`paper.sample.methodHelp.${value}`),
      })),
  }),
  ...samplingPlanFields,
  seed: field.text(60, {...texts('seed'), optional: true, width: 'medium'}),
}
export type SampleInput = Input<typeof sampleFields>

/** Checks that the field required by the chosen type of population (count, list or workbook) is filled in. */
export function validateSamplePopulation({population, count, lines, file}: Partial<SampleInput>): Problem[] {
  if (population === 'numbers' && !count) return [buildFieldError('count', 'form.required')]
  if (population === 'list' && !lines?.length) return [buildFieldError('lines', 'form.required')]
  return population === 'workbook' && !file ? [buildFieldError('file', 'form.required')] : []
}
