import {createHash} from 'node:crypto'
import {parse} from 'node:path'
import {type Deps, type Tx, yieldToEventLoop} from '#core'
import {
  conflict,
  contentFromBytes,
  decryptBytes,
  encryptBytes,
  type FileContent,
  fileChunkSize,
  invalid,
  invalidField,
  type Keys,
  newId,
  orNotFound,
  pluckIds,
  Refusal,
  releaseBuffer,
} from '#lib'
import {detectFileKind, type FileKind, sanitiseFileName} from '#lib/file-kinds'
import {readSetting} from '#services/settings'
import {
  deleteFiles,
  fileById,
  insertFileChunk,
  insertFileRow,
  markFileWriteComplete,
  readFileChunk,
} from './file.store.ts'
import type {FileTable} from './tables.ts'

type FileReader = {db: Deps['db']; keys: Pick<Keys, 'file'>}

/** What is stored: the content of an upload, or bytes that the program has made. */
type NewFileSource = {content: FileContent} | {bytes: Uint8Array}

export type NewFile = NewFileSource & {
  /** The ID to store the file under. Pass it if the owning record needs to know the ID before the file is stored. */
  id?: string
  /** The file name that the uploader gave. The file type is detected from the content. */
  name: string
  title?: string | null
  /** The record that the file belongs to. Anyone who may read the record may read the file. */
  subject: string
  subjectId: string
  unitId?: string | null
  /** The kinds accepted here; by default all but old Office files. */
  kinds?: readonly FileKind[]
  /**
   * Skips the type and size checks. Set it only if the calling code has detected the type from the content and checks
   * the size itself.
   */
  mediaType?: string
  category?: string | null
  /** Encrypts content and name at rest. */
  sealWith?: Pick<Keys, 'file'>
  /** The instant after which a nightly job deletes the file. */
  expiresAt?: string
  /** For a copy: who attached the original file, and when. */
  copyOf?: Pick<FileTable, 'storedBy' | 'storedByName' | 'storedAt'>
  /** The form field at which validation errors are reported. */
  field?: string
}

/**
 * Stores an attachment, records its audit event and returns its id. The record's module must check the permission
 * first.
 * @throws Refusal invalid if the file is too large, its content does not match its extension, or its type is not
 * accepted
 */
export async function storeFile(tx: Tx, file: NewFile): Promise<string> {
  const content = 'content' in file ? file.content : contentFromBytes(file.bytes)
  const {name, mediaType} = await validateNewFile(tx, file, content)
  const id = file.id ?? newId()
  const {subject, subjectId, unitId = null, sealWith, expiresAt = null, category = null, title = null} = file
  const sha256 = createHash('sha256')
  const row: FileTable = {
    id,
    name: sealWith ? encryptFileName(sealWith, id, name) : name,
    title: sealWith ? encryptFileTitle(sealWith, id, title) : title,
    mediaType,
    size: content.size,
    sha256: '0'.repeat(64),
    chunks: Math.ceil(content.size / fileChunkSize),
    sealed: sealWith ? 1 : 0,
    subject,
    subjectId,
    unitId,
    storedBy: tx.actor.accountId,
    storedByName: tx.actor.name,
    storedAt: tx.now,
    ...file.copyOf,
    expiresAt,
    category,
  }
  await insertFileRow(tx.db, row)
  let position = 0
  for await (const piece of content.chunks()) {
    const bytes = sealWith ? encryptBytes(sealWith.file, chunkEncryptionContext(id, position), piece) : piece
    sha256.update(bytes)
    await insertFileChunk(tx.db, {fileId: id, position, bytes})
    releaseBuffer(piece)
    if (sealWith) releaseBuffer(bytes)
    position += 1
    await yieldToEventLoop()
  }
  await markFileWriteComplete(tx.db, id, {size: row.size, sha256: sha256.digest('hex'), chunks: row.chunks, expiresAt})
  tx.record({type: 'files.file.attached', subject, subjectId, unitId, after: buildFileEventPayload(row)})
  return id
}

async function validateNewFile(tx: Tx, {name, kinds, mediaType, field = 'file'}: NewFile, content: FileContent) {
  if (mediaType !== undefined) return {name: sanitiseFileName(name), mediaType}
  const megabytes = await readSetting(tx.db, 'files.megabytes', tx.today)
  if (content.size > megabytes * 1024 * 1024)
    throw invalidField(field, 'file.tooLarge', {name, megabytes, size: Math.ceil(content.size / 1024 / 1024)})
  const known = await detectFileKind(name, content, kinds)
  if (!known.ok) throw invalid([{field, message: known.problem}])
  return known
}

const nameEncryptionContext = (id: string) => `file name ${id}`

export const encryptFileName = ({file}: Pick<Keys, 'file'>, id: string, name: string): string =>
  encryptBytes(file, nameEncryptionContext(id), Buffer.from(name)).toString('base64url')

const titleEncryptionContext = (id: string) => `file title ${id}`

export const encryptFileTitle = ({file}: Pick<Keys, 'file'>, id: string, title: string | null): string | null =>
  title && encryptBytes(file, titleEncryptionContext(id), Buffer.from(title)).toString('base64url')

/**
 * Returns a chunk's encryption context. It binds the chunk to its file and position, so that a moved chunk cannot be
 * decrypted.
 */
export const chunkEncryptionContext = (id: string, position: number) => `file ${id} ${position}`

/** A file's entry in the trail. Name and title of an encrypted file are left out. */
export const buildFileEventPayload = ({name, title, sealed, mediaType, size}: FileTable) => ({
  ...(sealed ? {} : {file: name, ...(title && {fileTitle: title})}),
  mediaType,
  size,
})

/** The name of a file, decrypted if necessary. */
export const readFileName = ({keys}: Pick<Deps, 'keys'>, file: Pick<FileTable, 'id' | 'name' | 'sealed'>): string =>
  file.sealed
    ? (tryDecryptFileBytes(keys, nameEncryptionContext(file.id), Buffer.from(file.name, 'base64url'))?.toString() ??
      `${file.id} (?)`)
    : file.name

/** The title that somebody gave a file, decrypted if necessary. */
export function readCustomFileTitle(keys: Pick<Keys, 'file'>, {id, title = null, sealed}: FileTable): string | null {
  if (!title || !sealed) return title
  return tryDecryptFileBytes(keys, titleEncryptionContext(id), Buffer.from(title, 'base64url'))?.toString() ?? null
}

/** The title of a file that is not encrypted: by default its name, without extension and underscores. */
export const fileTitleOrName = ({name, title}: Pick<FileTable, 'name' | 'title'>): string =>
  title || parse(name).name.replace(/[_ ]+/g, ' ').trim() || name

export const readFileDisplayTitle = (deps: Pick<Deps, 'keys'>, file: FileTable): string =>
  fileTitleOrName({name: readFileName(deps, file), title: readCustomFileTitle(deps.keys, file)})

/** Decrypts bytes with the file key. Returns null if decryption fails, as when the key has been lost. */
export function tryDecryptFileBytes(keys: Pick<Keys, 'file'>, purpose: string, sealed: Uint8Array): Buffer | null {
  try {
    return decryptBytes(keys.file, purpose, sealed)
  } catch {
    return null
  }
}

/** The stored content of a file is incomplete or was changed. */
class DamagedFile extends Error {}

/**
 * A `catch` handler that returns null if a file is missing, damaged or cannot be decrypted, and rethrows other errors.
 */
export function nullIfUnreadable(error: unknown): null {
  if (error instanceof DamagedFile || error instanceof Refusal) return null
  throw error
}

/**
 * Streams a file's content in chunks. The whole file's hash is verified before the last chunk is yielded, so an altered
 * or truncated file is never delivered in full.
 * @throws Refusal not-found; conflict: its encryption key is lost; DamagedFile when the content is not what was stored
 */
export async function* streamFileContent({db, keys}: FileReader, id: string): AsyncGenerator<Buffer> {
  const file = orNotFound(await fileById(db, id))
  const sha256 = createHash('sha256')
  for (let position = 0; position < file.chunks; position++) {
    const stored = await readFileChunk(db, id, position)
    if (!stored) throw new DamagedFile(`file ${id} lacks chunk ${position}`)
    sha256.update(stored)
    if (position === file.chunks - 1 && sha256.digest('hex') !== file.sha256)
      throw new DamagedFile(`file ${id} is not what was stored`)
    const bytes = file.sealed ? tryDecryptFileBytes(keys, chunkEncryptionContext(id, position), stored) : stored
    if (!bytes) throw conflict('file.keyLost')
    if (file.sealed) releaseBuffer(stored)
    yield bytes as Buffer
  }
}

/** Reads a file's entire content into a dedicated buffer, which can be transferred to a worker thread. */
export async function readWholeFile(
  deps: FileReader,
  id: string,
  allocate = (size: number) => new Uint8Array(size),
): Promise<Uint8Array<ArrayBuffer>> {
  const whole = allocate((await fileById(deps.db, id))?.size ?? 0)
  let at = 0
  for await (const piece of streamFileContent(deps, id)) {
    whole.set(piece, at)
    at += piece.length
    releaseBuffer(piece)
    await yieldToEventLoop()
  }
  return whole
}

/**
 * Deletes an attachment. Whether that is allowed, and what it means for its record, must be settled before by the
 * owning module.
 */
export async function removeFile(tx: Tx, id: string, reason?: string): Promise<void> {
  const file = orNotFound(await fileById(tx.db, id))
  await deleteFiles(tx.db, [id])
  const {subject, subjectId, unitId} = file
  const because = reason === undefined ? {} : {reason}
  // A replaced version may be a draft, whose name must not reach later readers. The event of its replacement names it.
  const before = file.replacedBy ? {mediaType: file.mediaType, size: file.size} : buildFileEventPayload(file)
  tx.record({type: 'files.file.removed', subject, subjectId, unitId, before, ...because})
}

/** Deletes expired files and records an audit event for each. */
export async function deleteExpiredFiles(tx: Tx, files: FileTable[]): Promise<void> {
  await deleteFiles(tx.db, pluckIds(files))
  for (const file of files) {
    const {subject, subjectId, unitId} = file
    tx.record({type: 'files.file.forgotten', subject, subjectId, unitId, before: buildFileEventPayload(file)})
  }
}
