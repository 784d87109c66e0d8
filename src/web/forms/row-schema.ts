import {z} from 'zod'
import type {Problem} from '#lib'
import {withCrossFieldValidation} from '#web/fields'
import type {Fields, Input} from './field-set.ts'

/**
 * Builds a schema that validates a workbook row like a form with these fields and this `check`, reporting all errors at
 * once.
 */
export function rowSchema<F extends Fields>(fields: F, check: (input: Partial<Input<F>>) => Problem[] = () => []) {
  const shape = Object.fromEntries(Object.entries(fields).map(([name, {schema}]) => [name, schema]))
  return withCrossFieldValidation(z.object(shape) as z.ZodType as z.ZodType<Input<F>>, check)
}
