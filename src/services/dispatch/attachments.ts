// Makes the files that are attached to a mail: PDFs where LibreOffice can make them, and otherwise Word files.
import type {Deps} from '#core'
import {convertEnclosureToWord, type Enclosure, toSafeFileName, wordMediaType} from '#services/documents'
import {type FileTable, nullIfUnreadable, readFileName, readWholeFile} from '#services/files'

export type Attachment = {name: string; type: string; bytes: Buffer}

/** The files that were already made, by their content. Most recipients of a document get the same file. */
export type AttachmentCache = Map<string, Attachment>

const cacheKey = ({title, document, imprint}: Enclosure): string => JSON.stringify([title, document.json, imprint])

/**
 * Returns an attachment's title with the official letter number in front, which is how the recipient's records office
 * files it.
 */
export const formatTitleWithLetterNumber = ({title, number}: Enclosure): string =>
  number && !title.includes(number) ? `${number} ${title}` : title

/** Loads a stored file as an email attachment, or returns null if the file cannot be read. */
export async function loadStoredAttachment(
  deps: Deps,
  file: FileTable,
  cache: AttachmentCache,
): Promise<Attachment | null> {
  const cached = cache.get(file.id)
  if (cached) return cached
  const content = await readWholeFile(deps, file.id).catch(nullIfUnreadable)
  if (!content) return null
  const attachment = {name: readFileName(deps, file), type: file.mediaType, bytes: Buffer.from(content.buffer)}
  cache.set(file.id, attachment)
  return attachment
}

/** Converts enclosures to PDF. Each takes seconds, so this must not run in a transaction. */
export async function convertEnclosures(
  deps: Deps,
  command: string,
  enclosures: Enclosure[],
): Promise<AttachmentCache> {
  const {convertToPdf} = await import('#lib/pdf')
  const cache: AttachmentCache = new Map()
  for (const [key, enclosure] of new Map(enclosures.map((each) => [cacheKey(each), each]))) {
    const pdf = await convertToPdf(command, await convertEnclosureToWord(deps, enclosure), 'docx').catch(String)
    if (typeof pdf === 'string') {
      if (pdf !== 'missing') deps.log.warn({reason: pdf}, 'a document could not be converted and is mailed as Word')
      // The remaining conversions are skipped, because the sender is waiting and they would probably fail too.
      break
    }
    cache.set(key, {
      name: toSafeFileName(formatTitleWithLetterNumber(enclosure), 'pdf'),
      type: 'application/pdf',
      bytes: pdf,
    })
  }
  return cache
}

/**
 * Returns an enclosure as an attachment: the cached PDF of exactly this content if there is one, and otherwise a Word
 * file.
 */
export async function buildEnclosureAttachment(
  deps: Deps,
  enclosure: Enclosure,
  cache: AttachmentCache,
): Promise<Attachment> {
  const key = cacheKey(enclosure)
  const name = toSafeFileName(formatTitleWithLetterNumber(enclosure))
  const attachment = cache.get(key) ?? {name, type: wordMediaType, bytes: await convertEnclosureToWord(deps, enclosure)}
  cache.set(key, attachment)
  return attachment
}
