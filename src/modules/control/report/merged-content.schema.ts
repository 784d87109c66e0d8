// The schema of the merged content of the province's internal control report.
import {z} from 'zod'

const sheetRowSchema = z.object({
  id: z.string(),
  unitId: z.string(),
  progress: z.enum(['done', 'not-begun', 'under-way']).nullable(),
  progressWords: z.string().nullable(),
  assessmentId: z.string(),
  process: z.string(),
  risk: z.string(),
  control: z.string().nullable(),
  evaluation: z.string().nullable(),
  remaining: z.string().nullable(),
  improvement: z.string().nullable(),
  owner: z.string().nullable(),
  dueOn: z.string().nullable(),
  findingId: z.string().nullable(),
  earlierId: z.string().nullable(),
  earlierImprovement: z.string().nullable(),
  agency: z.string().optional(),
})

const beforeAmendmentSchema = z.object({
  report: z.object({
    id: z.string().optional(),
    unitId: z.string().optional(),
    recordedAt: z.string().optional(),
    recordedByName: z.string().optional(),
    version: z.number().optional(),
    signature: z.string().nullish(),
    fiscalYear: z.number().optional(),
    dueOn: z.string().optional(),
    state: z.enum(['collecting', 'merged', 'proposed', 'reviewed', 'sent', 'signed']).optional(),
    addressee: z.string().nullish(),
    content: z.string().nullish(),
    signedOn: z.string().nullish(),
    sentOn: z.string().nullish(),
    letter: z.string().nullish(),
    formsSent: z.string().nullish(),
    activities: z.string().nullish(),
    conclusion: z.string().nullish(),
    environment: z.string().nullish(),
    information: z.string().nullish(),
    monitoring: z.string().nullish(),
    riskAssessment: z.string().nullish(),
  }),
  agencies: z.string(),
  review: z.number(),
})

export const mergedControlReportSchema = z.object({
  province: z.string(),
  rows: z.array(sheetRowSchema),
  leftOut: z.array(z.string()),
  sent: z.number(),
  missing: z.array(z.string()),
  quoted: z
    .array(
      z.object({
        assessmentId: z.string(),
        agency: z.string(),
        fingerprints: z.record(z.string(), z.string().nullable()),
      }),
    )
    .optional(),
  uncalled: z.number().optional(),
  inadequate: z.literal(true).optional(),
  onPaper: z.literal(true).optional(),
  amends: z
    .object({
      reason: z.string(),
      signedOn: z.string(),
      sentOn: z.string().nullable(),
      before: beforeAmendmentSchema.optional(),
    })
    .optional(),
})
