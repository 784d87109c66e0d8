// The schema of the counts in a report that the centre has sent.
// Earlier releases did not write every field, so more fields are optional here than in the type.
import {z} from 'zod'

const countsSchema = z.object({
  advice: z.number(),
  all: z.number(),
  carried: z.number(),
  closed: z.number(),
  complaint: z.number(),
  consumer: z.number(),
  information: z.number(),
  left: z.number().optional(),
  'one-stop': z.number(),
  policy: z.number(),
  received: z.number(),
  referral: z.number(),
  relief: z.number(),
  reported: z.number(),
  returned: z.number().optional(),
  suggestion: z.number(),
  working: z.number(),
})

export const sentReportCountsSchema = z.object({
  rows: z.array(countsSchema.extend({topic: z.string().nullable()})),
  total: countsSchema,
  joined: z.number(),
  handedOver: z.number(),
  movements: z
    .object({
      reopened: z.number(),
      separated: z.number(),
      takenBack: z.number(),
      joined: z.number(),
      handedOver: z.number(),
    })
    .optional(),
})
