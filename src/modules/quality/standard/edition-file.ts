// The schema of a file of standards. Each edition has a file of its own.
import {z} from 'zod'
import {authorities, certainties} from '#core/rules'
import {isDay} from '#thai'

const text = z.string().trim().min(1, 'rules.load.empty')
const labels = z.strictObject({th: text, en: text})
const named = labels.extend({code: text})
const list = <T extends z.ZodType>(of: T) => z.array(of).min(1, 'rules.load.emptyList')
const day = z.string().refine(isDay, 'rules.load.day')

const scale = z.strictObject({
  certainty: z.enum(certainties),
  notApplicable: z.boolean(),
  levels: list(labels.extend({score: z.int().min(0)})),
  /**
   * Of the bands whose `from` is not above the percentage of the highest possible score, the one with the highest
   * `from` applies.
   */
  conclusion: z.strictObject({
    by: z.literal('percent-of-highest'),
    bands: list(labels.extend({name: text, from: z.number().min(0).max(100)})),
  }),
})

/**
 * `use`: whether the office is assessed by this edition, or it only serves for comparison. `crosswalkTo`: the edition
 * to which the codes in `crosswalk` belong.
 */
export const editionSchema = z.strictObject({
  edition: text,
  name: labels,
  authority: z.enum(authorities),
  use: z.enum(['assessment', 'crosswalk']),
  from: day,
  to: day.nullable(),
  citation: z.strictObject({instrument: text, facts: list(text), certainty: z.enum(certainties)}),
  note: labels,
  scale,
  parts: list(named),
  groups: list(named.extend({part: text})),
  crosswalkTo: text.nullable(),
  standards: list(
    named.extend({
      group: text,
      practices: list(named.extend({certainty: z.enum(certainties)})).optional(),
      crosswalk: list(text).optional(),
    }),
  ),
})

export type EditionFile = z.infer<typeof editionSchema>
