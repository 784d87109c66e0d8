// The schema of the risks of a plan as they were approved or reported.
import {z} from 'zod'

const riskSchema = z.object({
  id: z.string(),
  unitId: z.string(),
  recordedAt: z.string(),
  recordedByName: z.string(),
  version: z.number(),
  progress: z.enum(['done', 'not-begun', 'under-way']).nullable(),
  progressWords: z.string().nullable(),
  planId: z.string(),
  kind: z.enum(['compliance', 'corruption', 'financial', 'operational', 'strategic', 'technology']),
  process: z.string(),
  risk: z.string(),
  likelihood: z.number(),
  impact: z.number(),
  response: z.enum(['accept', 'avoid', 'reduce', 'share']),
  measure: z.string(),
  owner: z.string(),
  dueOn: z.string().nullable(),
  likelihoodAfter: z.number().nullable(),
  impactAfter: z.number().nullable(),
})

export const riskSnapshotSchema = z.array(riskSchema)
