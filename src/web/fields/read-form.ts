import type {z} from 'zod'
import {invalid, type Problem} from '#lib'
import {zodProblems} from './zod-problems.ts'

/**
 * Reads a submitted form by its schema. `more` are problems that the schema cannot find, reported together with its
 * own.
 * @throws Refusal invalid with all problems at once, one per field
 */
export function readForm<S extends z.ZodType>(
  schema: S,
  body: Record<string, string | string[]>,
  more: Problem[] = [],
): z.output<S> {
  const parsed = schema.safeParse({...body})
  const problems = parsed.success ? [] : zodProblems(parsed.error)
  const fieldsAtFault = new Set(problems.map(({field}) => field))
  const all = [...problems, ...more.filter(({field}) => !fieldsAtFault.has(field))]
  if (!parsed.success || all.length > 0) throw invalid(all)
  return parsed.data
}
