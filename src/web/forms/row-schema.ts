import {z} from 'zod'
import type {Problem} from '#lib'
import {withCrossChecks} from '#web/fields'
import type {Fields, Input} from './field-set.ts'

/** Reads a row of a workbook as the form with these fields and this `check` would, with all problems at once. */
export function rowSchema<F extends Fields>(fields: F, check: (input: Partial<Input<F>>) => Problem[] = () => []) {
  const shape = Object.fromEntries(Object.entries(fields).map(([name, {schema}]) => [name, schema]))
  return withCrossChecks(z.object(shape) as z.ZodType as z.ZodType<Input<F>>, check)
}
