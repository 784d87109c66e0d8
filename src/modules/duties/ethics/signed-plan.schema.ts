// The schema of the activities in a signed ethics plan.
import {z} from 'zod'

const planRowSchema = z.object({
  id: z.string(),
  kind: z.enum(['activity', 'clean-thailand', 'training']),
  notHeldReason: z.string().nullable(),
  plannedOn: z.string(),
  target: z.string().nullable(),
  title: z.string(),
})

export const signedEthicsPlanSchema = z.array(planRowSchema)
