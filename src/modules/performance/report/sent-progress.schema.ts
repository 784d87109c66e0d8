// Validates the indicators and results stored with a submitted performance report. Some fields are optional here
// although the TypeScript type requires them, because earlier releases did not store them.
import {z} from 'zod'
import {indicatorSchema} from '../agreement/agreement-edition.schema.ts'

const indicatorResultSchema = z.object({
  recordedAt: z.string(),
  recordedByName: z.string(),
  id: z.string(),
  indicatorId: z.string(),
  agreementId: z.string(),
  period: z.number(),
  value: z.number().nullable(),
  numerator: z.number().nullish(),
  denominator: z.number().nullish(),
  rollUp: z.enum(['mean', 'sum', 'weighted']).nullish(),
  score: z.number().nullable(),
  note: z.string().nullable(),
  assessedValue: z.number().nullish(),
  assessedScore: z.number().nullish(),
  assessmentReason: z.string().nullish(),
  version: z.number(),
})

const sourcesSchema = z.object({
  of: z.number(),
  values: z.record(z.string(), z.number().nullable()),
  unaccounted: z.record(z.string(), z.number().nullable()).optional(),
})

const progressSchema = z.object({
  indicator: indicatorSchema,
  result: indicatorResultSchema.nullable(),
  sources: sourcesSchema.optional(),
})

export const submittedReportResultsSchema = z.array(progressSchema)
