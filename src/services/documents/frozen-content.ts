// Readers of the frozen content that documents of every module share.
import {z} from 'zod'
import {frozenJsonReader} from '#lib'

/** Reads the lines that are printed under a signature. */
export const readSignatureLines = frozenJsonReader('signature lines', z.array(z.string()))

/** Reads the view model of an archived document. Each template adds its own fields, and a signed copy has none. */
export const readArchivedModel = frozenJsonReader(
  'archived model',
  z.looseObject({title: z.string().optional(), back: z.string().optional()}),
)

/** Reads the number of a letter from its archived view model. */
export const readArchivedLetter = frozenJsonReader('archived letter', z.object({letter: z.string().nullish()}))
