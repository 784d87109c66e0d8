// The schema of a finding's edition: the earlier wording and the changes.
// Earlier releases did not write every field, so more fields are optional here than in the type.
import {z} from 'zod'

const wordingSchema = z.object({
  title: z.string(),
  criteria: z.string().nullable(),
  conditionFound: z.string().nullable(),
  cause: z.string().nullable(),
  effect: z.string().nullable(),
  recommendation: z.string().nullable(),
  repeatOf: z.string().nullish(),
  ownCondition: z.string().nullish(),
  severity: z.string(),
  owner: z.string().nullable(),
  dueOn: z.string().nullable(),
  damage: z.number().nullable(),
  wronglyPaid: z.number().nullable(),
  toReturn: z.number().nullable(),
})

export const editionContentSchema = z.object({was: wordingSchema, changes: wordingSchema.partial()})
