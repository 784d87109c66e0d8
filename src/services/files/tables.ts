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
  /** An optional title, used in tables of contents. It is encrypted if the file is. */
  title?: string | null
  /** The id of the corrected file that replaced this file. */
  replacedBy?: string | null
  /** The document category, as defined by the record's module. */
  category?: string | null
}

/**
 * The result of rendering a file as pages. Notable values of `outcome`:
 * - `converted`: LibreOffice made a PDF. Its `chunks` are stored encrypted after the file's own, as are those of a
 * `pdf` with flattened form fields.
 * - `linked`: not converted, because the file shows external content.
 * - `other`: the file has no pages.
 * - `public`: the `chunks` are the copy of `size` bytes that visitors without an account get.
 * - `unfaithful`: a conversion would misrepresent the file.
 * - `waiting`: the conversion failed and will be retried.
 * `text` and `searchText` are null for an encrypted file.
 */
export type RenditionTable = {
  fileId: string
  outcome:
    | 'pdf'
    | 'picture'
    | 'converted'
    | 'other'
    | 'encrypted'
    | 'broken'
    | 'unfaithful'
    | 'linked'
    | 'waiting'
    | 'public'
  pages: number
  chunks: number
  text: string | null
  searchText: string | null
  /** The earliest time at which rendering is retried. */
  retryAt?: string | null
  /** The number of failed LibreOffice conversions of this file. */
  failures?: number | null
  size?: number | null
}
