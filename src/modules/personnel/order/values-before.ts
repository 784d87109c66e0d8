import {z} from 'zod'
import {frozenJsonReader} from '#lib'

/** Reads the posting, salary and terms that an order froze for one line. Unknown values are absent. */
export const readFrozenEve = frozenJsonReader(
  'frozen eve',
  z
    .object({
      positionNumber: z.string().nullable(),
      positionTitle: z.string().nullable(),
      positionType: z.string().nullable(),
      positionLevel: z.string().nullable(),
      unitId: z.string().nullable(),
      salary: z.number().nullable(),
      terms: z.object({office: z.string(), conditions: z.string(), source: z.string()}),
    })
    .partial(),
)
