// The schema of the published edition of a disclosure.
import {z} from 'zod'

const blockSchema = z.object({
  heading: z.string().optional(),
  text: z.string().optional(),
  table: z.object({head: z.array(z.string()), rows: z.array(z.array(z.string()))}).optional(),
  missingBecause: z.enum(['identifying', 'unrecorded']).optional(),
})

const partSchema = z.object({name: z.string(), title: z.string(), fiscalYear: z.number(), blocks: z.array(blockSchema)})

export const disclosureSnapshotSchema = z.array(partSchema)
