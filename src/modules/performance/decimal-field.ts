// Form fields for exact decimal numbers.
import {z} from 'zod'
import {optionalText} from '#web/fields'
import {formatDecimal, readDecimal} from './decimal.ts'

type Limits = {places: number; min?: number; max?: number}

/**
 * A schema that parses a decimal into an integer count of its last decimal place (1.25 with two places is 125), or null
 * if the field is empty. `min` and `max` use the same unit.
 */
export const optionalDecimal = ({places, min = -Infinity, max = Infinity}: Limits) =>
  z.preprocess(
    (value) => (typeof value === 'number' ? String(value) : value),
    optionalText(40).transform((text, context) => {
      const refuse = (key: string, values: Record<string, string | number> = {}) => {
        context.addIssue({code: 'custom', message: key, params: values})
        return z.NEVER
      }
      const read = readDecimal(text ?? '', places)
      if (!read.ok) return refuse(read.problem.key, read.problem.values)
      if (read.units !== null && read.units < min) return refuse('form.tooSmall', {min: formatDecimal(min, places)})
      if (read.units !== null && read.units > max) return refuse('form.tooLarge', {max: formatDecimal(max, places)})
      return read.units
    }),
  )

/** A schema for a required decimal, parsed into an integer count of its last decimal place. */
export const requiredDecimal = (limits: Limits) =>
  optionalDecimal(limits).transform((units, context) => {
    if (units !== null) return units
    context.addIssue({code: 'custom', message: 'form.required'})
    return z.NEVER
  })
