// Checks between the fields of a form, reported together with what is wrong in each field.
import {z} from 'zod'
import type {Problem} from '#lib'

/**
 * Adds cross-field validation to a schema. `problems` runs even if some fields are invalid (those are undefined), so
 * that the user sees all errors at once.
 */
export function withCrossFieldValidation<S extends z.ZodType<object>>(
  schema: S,
  problems: (input: Partial<z.output<S>>) => readonly Problem[],
): S {
  const check = z.core._superRefine((value: object, context) => {
    const wrong = new Set(context.issues.map(({path}) => path?.[0]))
    const read = Object.fromEntries(Object.entries(value).filter(([field]) => !wrong.has(field)))
    for (const {field, message} of problems(read as Partial<z.output<S>>))
      if (!wrong.has(field))
        context.addIssue({code: 'custom', path: [field], message: message.key, params: message.values})
  })
  // Run the check even when an individual field is invalid.
  check._zod.def.when = () => true
  return schema.check(check as never)
}

/** Builds a validation error for a field from a message key. */
export const buildFieldError = (field: string, key: string, values?: Problem['message']['values']): Problem => ({
  field,
  message: values ? {key, values} : {key},
})
