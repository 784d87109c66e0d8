// The schema of a leave form as it was decided.
// Earlier releases did not write every field, so more fields are optional here than in the type.
import {z} from 'zod'

export const signedLeaveFormSchema = z.object({
  addressee: z.string().nullable(),
  statistics: z.object({
    fresh: z.number(),
    carried: z.number().nullable(),
    last: z.string().nullable(),
    rows: z.array(z.object({kind: z.string(), was: z.number(), isRecorded: z.boolean()})),
  }),
  acting: z.object({name: z.string(), lines: z.array(z.string())}).nullable(),
  deciderPost: z.array(z.string()).optional(),
  span: z.string(),
  days: z.number(),
})
