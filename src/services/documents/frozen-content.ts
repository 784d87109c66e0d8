// Parsers for the JSON that is stored with signed and archived documents, shared by all modules.
import {z} from 'zod'
import {createImmutableJsonReader} from '#lib'

/** Reads the lines that are printed under a signature. */
export const readSignatureLines = createImmutableJsonReader('signature lines', z.array(z.string()))

/**
 * Parses the stored view model of an archived document. Each document template has further fields of its own. An
 * archive entry that only records a signed paper copy has none.
 */
export const parseArchivedDocumentViewModel = createImmutableJsonReader(
  'archived model',
  z.looseObject({title: z.string().optional(), back: z.string().optional()}),
)

/** Reads the number of a letter from its archived view model. A sheet of several letters has them in `leaves`. */
export const parseArchivedLetterNumber = createImmutableJsonReader(
  'archived letter',
  z.object({letter: z.string().nullish(), leaves: z.array(z.object({letter: z.string().nullish()})).optional()}),
)
