declare module '#core' {
  interface Database {
    file: FileTable
    fileRendition: RenditionTable
    fileChunk: {fileId: string; position: number; bytes: Uint8Array}
  }
}

/**
 * An attachment of a record. `name` is encrypted if the file is. `size` is that of the content; `sha256` is the hash of
 * the chunks as they are stored, one after another.
 */
export type FileTable = {
  id: string
  name: string
  mediaType: string
  size: number
  sha256: string
  chunks: number
  sealed: number
  subject: string
  subjectId: string
  unitId: string | null
  storedBy: string | null
  storedByName: string
  storedAt: string
  expiresAt: string | null
  /** What lists of contents call it, if somebody has said so. Encrypted like `name`. */
  title?: string | null
  /** The corrected file that has taken its place. */
  replacedBy?: string | null
  /** What kind of document it is, in the words of its record's module. */
  category?: string | null
}

/**
 * How a file is shown as pages. `converted`: as the PDF that LibreOffice made of it, whose `chunks` are stored encrypted
 * after the file's own, as are those of a `pdf` whose fields were drawn.
 * `linked`: it was not converted, because it shows content that is stored outside the file.
 * `other`: it has no pages. `unfaithful`: its pages would not be true to it. `waiting`: its
 * conversion failed and is tried again. `text` and the search key of name and text are null for an encrypted file.
 */
export type RenditionTable = {
  fileId: string
  outcome: 'pdf' | 'picture' | 'converted' | 'other' | 'encrypted' | 'broken' | 'unfaithful' | 'linked' | 'waiting'
  pages: number
  chunks: number
  text: string | null
  searchText: string | null
  /** From when on the file is to be read again. */
  retryAt?: string | null
  /** How often LibreOffice has failed at it. */
  failures?: number | null
}
