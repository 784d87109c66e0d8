import {z} from 'zod'
import {createImmutableJsonReader} from '#lib'

/**
 * Parses the JSON snapshot stored with a line of a personnel order: the official's position and salary on the day
 * before the order takes effect, and the line's extra wording. Unknown values are absent.
 */
export const parseValuesBeforeOrder = createImmutableJsonReader(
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
