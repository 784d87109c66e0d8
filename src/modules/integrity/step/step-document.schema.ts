// The schema of the document of a step, as it was proposed or signed.
import {z} from 'zod'
import {documentBlockSchema, documentBodySchema} from '#services/documents'

const wordingSchema = z.object({
  kind: z.string(),
  unitId: z.string(),
  shipped: z.string(),
  required: z.record(z.string(), z.union([z.string(), z.array(documentBlockSchema).readonly()])),
  optional: z.record(z.string(), z.union([z.string(), z.array(documentBlockSchema).readonly()])).optional(),
  privateAmounts: z.array(z.string()).readonly().optional(),
  followsDefault: z.boolean().optional(),
})

export const stepDocumentSchema = documentBodySchema.extend({
  form: z.enum(['letter', 'memo', 'order', 'record']),
  title: z.string(),
  to: z.string().optional(),
  refers: z.string().optional(),
  enclosed: z.string().optional(),
  signers: z.array(z.array(z.string())).optional(),
  isSignedForGovernor: z.boolean().optional(),
  proposer: z.object({name: z.string(), post: z.string(), unit: z.string()}).optional(),
  forSigner: z.string().optional(),
  wording: wordingSchema.optional(),
  office: z.string().optional(),
  responsibleUnit: z.string().optional(),
})
