// Form fields for exact decimal numbers.
import {z} from 'zod'
import {optionalText} from '#web/fields'
import {formatDecimal, parseScaledDecimal} from './decimal.ts'

type Limits = {places: number; min?: number; max?: number}

/**
 * A schema that parses a decimal number into a scaled integer: with two `places`, 1.25 becomes 125. An empty field
 * gives null. `min` and `max` are scaled in the same way.
 */
export const optionalScaledDecimalSchema = ({places, min = -Infinity, max = Infinity}: Limits) =>
  z.preprocess(
    (value) => (typeof value === 'number' ? String(value) : value),
    optionalText(40).transform((text, context) => {
      const refuse = (key: string, values: Record<string, string | number> = {}) => {
        context.addIssue({code: 'custom', message: key, params: values})
        return z.NEVER
      }
      const read = parseScaledDecimal(text ?? '', places)
      if (!read.ok) return refuse(read.problem.key, read.problem.values)
      if (read.units !== null && read.units < min) return refuse('form.tooSmall', {min: formatDecimal(min, places)})
      if (read.units !== null && read.units > max) return refuse('form.tooLarge', {max: formatDecimal(max, places)})
      return read.units
    }),
  )

/**
 * A schema that parses a required decimal number into a scaled integer. With two decimal places, '12.34' becomes 1234.
 */
export const requiredScaledDecimalSchema = (limits: Limits) =>
  optionalScaledDecimalSchema(limits).transform((units, context) => {
    if (units !== null) return units
    context.addIssue({code: 'custom', message: 'form.required'})
    return z.NEVER
  })
