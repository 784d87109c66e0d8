declare module '#core' {
  interface Database {
    file: FileTable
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
}
