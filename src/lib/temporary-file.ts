// Keeps the files of one request on disk instead of in memory. They share one temporary file, whose encryption key
// exists only in memory, because uploads include the secret evidence of complaints. The file is in the data folder if
// possible, because the system's temporary folder may itself be in memory.
import {AsyncLocalStorage} from 'node:async_hooks'
import {createHash, randomBytes, randomUUID} from 'node:crypto'
import {type FileHandle, mkdir, open, readdir, rm, stat} from 'node:fs/promises'
import {tmpdir} from 'node:os'
import {join} from 'node:path'
import {decryptBytes, encryptBytes} from './encryption.ts'
import {contentFromBytes, type FileContent, fileChunkSize} from './file-content.ts'
import {releaseBuffer} from './release.ts'

/**
 * A temporary file that has not been written for this long was left by a crash. The server ends an upload after 20
 * minutes, so the file of a running request is newer, whichever process it belongs to.
 */
const leftoverAgeMs = 60 * 60_000

const fileExtension = '.mukda-upload'

/**
 * The disk has no room for the temporary file. This is not a `Refusal`, because code that skips an unreadable file
 * catches refusals, and must not skip a file for lack of space.
 */
export class TemporaryDiskFullError extends Error {}

function rethrowWriteError(cause: NodeJS.ErrnoException): never {
  const isFull = cause.code === 'ENOSPC' || cause.code === 'EDQUOT'
  throw isFull ? new TemporaryDiskFullError('no disk space for an upload', {cause}) : cause
}

async function removeLeftovers(folder: string): Promise<void> {
  for (const name of await readdir(folder)) {
    if (!name.endsWith(fileExtension)) continue
    const path = join(folder, name)
    try {
      if (Date.now() - (await stat(path)).mtimeMs > leftoverAgeMs) await rm(path)
    } catch {
      // The file's own request or another process has just removed it. Otherwise the next upload tries again.
    }
  }
}

async function createFileIn(folder: string) {
  await mkdir(folder, {recursive: true, mode: 0o700})
  await removeLeftovers(folder)
  const path = join(folder, randomUUID() + fileExtension)
  return {path, key: randomBytes(32), handle: await open(path, 'wx+', 0o600)}
}

const unwritableFolderCodes = ['EACCES', 'EPERM', 'EROFS', 'ENOTDIR']

/**
 * Creates the file in `folder` or, if that cannot be written, in the system's temporary folder. An installation with a
 * database server does not need a writable data folder.
 */
const createFile = (folder: string) =>
  createFileIn(folder).catch((error: NodeJS.ErrnoException) =>
    unwritableFolderCodes.includes(error.code ?? '') ? createFileIn(tmpdir()) : Promise.reject(error),
  )

type Pieces = AsyncIterable<Uint8Array> | Iterable<Uint8Array>

/** Cuts pieces of any size into chunks of `fileChunkSize`. Each chunk overwrites the one before it. */
async function* cutIntoChunks(pieces: Pieces): AsyncGenerator<Uint8Array> {
  const chunk = new Uint8Array(fileChunkSize)
  let filled = 0
  for await (const piece of pieces)
    for (let at = 0; at < piece.length;) {
      const part = piece.subarray(at, at + fileChunkSize - filled)
      chunk.set(part, filled)
      at += part.length
      filled = (filled + part.length) % fileChunkSize
      if (filled === 0) yield chunk
    }
  if (filled > 0) yield chunk.subarray(0, filled)
  releaseBuffer(chunk)
}

/** The place of one encrypted chunk in the temporary file. */
type Extent = {position: number; length: number}

/** A request's temporary file. It is created on disk by the first write. */
class TemporaryFile {
  readonly #folder: string
  #opening: Promise<{path: string; handle: FileHandle; key: Buffer}> | undefined
  #length = 0
  isRemoved = false

  constructor(folder: string) {
    this.#folder = folder
  }

  #open() {
    if (this.isRemoved) throw new Error('the request of this upload has ended')
    this.#opening ??= createFile(this.#folder)
    return this.#opening
  }

  async #append(chunk: Uint8Array): Promise<Extent> {
    const {handle, key} = await this.#open()
    // The place is reserved before the write, because the end of one file and the start of the next arrive together.
    const position = this.#length
    const sealed = encryptBytes(key, String(position), chunk)
    const {length} = sealed
    this.#length += length
    // A disk that is nearly full writes only a part, and reports the error at the next write.
    for (let at = 0; at < length;) at += (await handle.write(sealed, at, length - at, position + at)).bytesWritten
    releaseBuffer(sealed)
    return {position, length}
  }

  async *#read(extents: readonly Extent[]): AsyncGenerator<Buffer> {
    for (const {position, length} of extents) {
      const {handle, key} = await this.#open()
      const sealed = Buffer.allocUnsafeSlow(length)
      await handle.read(sealed, 0, length, position)
      const chunk = decryptBytes(key, String(position), sealed)
      releaseBuffer(sealed)
      yield chunk
    }
  }

  async store(pieces: Pieces): Promise<FileContent> {
    const extents: Extent[] = []
    // The hash is computed on arrival, so that a transaction does not have to read the file once more for it.
    const sha256 = createHash('sha256')
    let size = 0
    for await (const chunk of cutIntoChunks(pieces)) {
      extents.push(await this.#append(chunk).catch(rethrowWriteError))
      sha256.update(chunk)
      size += chunk.length
    }
    return {size, sha256: sha256.digest('hex'), chunks: () => this.#read(extents)}
  }

  async remove(): Promise<void> {
    this.isRemoved = true
    const opened = await this.#opening?.catch(() => null)
    // Windows needs the file closed first. Closing waits for the reads and writes that have begun.
    await opened?.handle.close().finally(() => rm(opened.path, {force: true, maxRetries: 3}))
  }
}

const currentFile = new AsyncLocalStorage<TemporaryFile>()

/**
 * Runs `act` with a temporary file in `folder` for `storeTemporarily`, and removes the file when `act` has ended.
 * @param onRemovalError receives a failure to remove the file, which must not turn a saved change into an error
 */
export async function withTemporaryFile<T>(
  folder: string,
  onRemovalError: (error: unknown) => void,
  act: () => Promise<T>,
): Promise<T> {
  const file = new TemporaryFile(folder)
  try {
    return await currentFile.run(file, act)
  } finally {
    await file.remove().catch(onRemovalError)
  }
}

/**
 * Copies content into the current request's temporary file, where it can be read until the request ends. Outside a
 * request, as when the example province is written, the copy is kept in memory.
 * @throws TemporaryDiskFullError
 */
export async function storeTemporarily(pieces: Pieces): Promise<FileContent> {
  const file = currentFile.getStore()
  if (file && !file.isRemoved) return file.store(pieces)
  return contentFromBytes(Buffer.concat(await Array.fromAsync(pieces)))
}
