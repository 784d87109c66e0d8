// The schema of the content of a working paper that a signature covers.
import {z} from 'zod'

const attachedResultSchema = z.object({
  id: z.string(),
  title: z.string(),
  sha256: z.string(),
  revision: z.number().optional(),
})

export const signedContentSchema = z.object({
  procedureId: z.string().nullable(),
  reference: z.string(),
  title: z.string(),
  purpose: z.string().nullable(),
  source: z.string().nullable(),
  workDone: z.string().nullable(),
  result: z.string().nullable(),
  conclusion: z.string().nullable(),
  sample: z.custom<object>((value) => typeof value === 'object').nullable(),
  results: z.array(attachedResultSchema).optional(),
  tickSheets: z.array(z.object({title: z.string(), sha256: z.string()})).optional(),
  evidence: z.array(z.object({id: z.string(), name: z.string(), edition: z.number(), sha256: z.string()})),
})
