// The internal audit charter. The governor decides on its editions; it is published to the audited agencies and
// reviewed every year.
import {z} from 'zod'
import {choice, optionalText, requiredText, thaiDate} from '#web/fields'

export const charterMatter = 'audit-charter'

export const chartersPath = '/audit/charter'
export const charterPath = (id: string): string => `${chartersPath}/${id}`

const version = z.coerce.number().int().catch(0)

export const charterText = z.object({text: requiredText(60_000), version})
export const publication = z.object({publishedOn: thaiDate(), publishedLetter: requiredText(120), version})

/** The outcome of the yearly review. */
export const reviewResults = ['fit', 'revise'] as const
export const charterReview = z.object({
  reviewedOn: thaiDate(),
  result: choice(reviewResults),
  note: optionalText(4000),
  version,
})

export type CharterReview = z.output<typeof charterReview>
export type Publication = z.output<typeof publication>
