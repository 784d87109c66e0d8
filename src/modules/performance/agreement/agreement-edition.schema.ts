// The schema of an agreement before or after a signed change.
// Earlier releases did not write every field, so more fields are optional here than in the type.
import {z} from 'zod'

export const indicatorSchema = z.object({
  recordedAt: z.string(),
  recordedByName: z.string(),
  id: z.string(),
  agreementId: z.string(),
  parentId: z.string().nullable(),
  previousId: z.string().nullish(),
  number: z.number(),
  name: z.string(),
  weight: z.number(),
  measure: z.string(),
  direction: z.enum(['falling', 'rising', 'yes-no']),
  targets: z.string(),
  periodTargets: z.string().nullish(),
  fraction: z.string().nullish(),
  rollUp: z.enum(['mean', 'sum', 'weighted']).nullish(),
  dataSource: z.string().nullable(),
  evidence: z.string().nullable(),
  ownerOfficialId: z.string().nullable(),
  version: z.number(),
})

export const agreementEditionSchema = z.object({
  scale: z.enum(['1-5', '50-75-100']),
  periods: z.array(z.number()),
  indicators: z.array(indicatorSchema),
})
