// The schema of the snapshot of scoring data that is saved when a PMQA self-assessment is reviewed.
import {z} from 'zod'

const levelSchema = z.object({
  name: z.string(),
  worth: z.number(),
  gated: z.boolean(),
  from: z.number(),
  indicator: z.number(),
})

const countSchema = z.object({done: z.number(), all: z.number()})

export const pmqaScoringSnapshotSchema = z.object({
  categories: z.array(z.string()),
  levels: z.array(levelSchema),
  items: z.array(z.object({code: z.string(), title: z.string(), category: z.number(), counts: z.array(countSchema)})),
  basis: z
    .union([
      z.object({kind: z.enum(['typed', 'unconfirmed'])}),
      z.object({
        kind: z.literal('confirmed'),
        source: z.string(),
        name: z.string().nullable(),
        day: z.string().nullable(),
      }),
    ])
    .optional(),
  ownTotals: z.string().nullish(),
})
