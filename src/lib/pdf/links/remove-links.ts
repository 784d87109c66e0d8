// Makes the copy of an office file that LibreOffice may open. No setting stops LibreOffice from following every kind of
// link, so a file could otherwise put a picture from the server's disk into its pages.
import {removeCompoundFileLinks} from './compound-file.ts'
import {LinkedContentError} from './linked-content.ts'
import {removeLinksFromZippedOfficeFile} from './package.ts'

/**
 * A copy of an office file without external links, or the reason why none could be made. `linked`: the file needs
 * external content. `unfaithful`: the file cannot be checked. `failed`: the content does not match the extension.
 */
export type ExternalLinkRemovalResult = Uint8Array | 'linked' | 'unfaithful' | 'failed'

/** Removes external links. The container is rebuilt, so it holds only what was checked. */
export async function removeLinks(bytes: Uint8Array, extension: string): Promise<ExternalLinkRemovalResult> {
  const file = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)
  const signature = file.toString('latin1', 0, 16)
  try {
    if (extension === 'webp') return /^RIFF.{4}WEBPVP8/s.test(signature) ? file : 'failed'
    if (['doc', 'xls', 'ppt'].includes(extension))
      return signature.startsWith('\xd0\xcf\x11\xe0') ? removeCompoundFileLinks(file) : 'failed'
    return signature.startsWith('PK') ? await removeLinksFromZippedOfficeFile(file) : 'failed'
  } catch (error) {
    return error instanceof LinkedContentError ? 'linked' : 'unfaithful'
  }
}
