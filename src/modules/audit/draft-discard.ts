// Discarding a draft deletes it; the trail keeps the reason. Papers that are approved or waiting for a decision cannot
// be discarded.
import {z} from 'zod'
import {requiredText} from '#web/fields'

export const draftDiscard = z.object({reason: requiredText(2000), version: z.coerce.number().int().catch(0)})

export type DraftDiscard = z.output<typeof draftDiscard>
