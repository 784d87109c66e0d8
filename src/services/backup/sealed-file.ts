// The backup file format: compressed chunks, encrypted with the installation's key and readable one at a time. A
// plain-text first line identifies the format and the required key.
import {createCipheriv, createDecipheriv, hkdfSync, randomBytes} from 'node:crypto'
import {type FileHandle, open} from 'node:fs/promises'
import {promisify} from 'node:util'
import {zstdCompress, zstdDecompress} from 'node:zlib'
import {blindIndex, type Keys} from '#lib'

const kind = 'mukda-backup'
const format = 1
const tagBytes = 16
/**
 * The maximum size of a chunk in a backup file, equal to Node's limit for one string. A chunk's stated length is used
 * before the chunk can be authenticated, so a corrupt length must be rejected first.
 */
const maxChunkBytes = 2 ** 29

/**
 * Builds a chunk's authenticated data from its index and a last-chunk flag, so that removing or reordering chunks is
 * detected.
 */
const buildAuthenticatedData = (at: number, isLast: boolean): Buffer => Buffer.from(`${at} ${isLast}`)

/** Derives a chunk's nonce from its index. This is safe, because each file has its own key. */
const chunkNonce = (at: number): Buffer => {
  const nonce = Buffer.alloc(12)
  nonce.writeUInt32BE(at, 8)
  return nonce
}

const deriveFileKey = (keys: Keys, salt: string): Buffer =>
  Buffer.from(hkdfSync('sha256', keys.file, Buffer.from(salt, 'hex'), kind, 32))

const keyFingerprint = (keys: Keys): string => blindIndex(keys, kind, 'key')

/**
 * Compresses, encrypts and writes the chunks in order, then flushes the file to disk. Returns the file's size in bytes.
 */
export async function writeEncryptedBackup(path: string, keys: Keys, pieces: AsyncIterable<string>): Promise<number> {
  const file = await open(path, 'wx', 0o600)
  try {
    const salt = randomBytes(32).toString('hex')
    const key = deriveFileKey(keys, salt)
    let size = 0
    const put = async (bytes: Buffer) => {
      await file.write(bytes)
      size += bytes.length
    }
    await put(Buffer.from(`${JSON.stringify({kind, format, salt, key: keyFingerprint(keys)})}\n`))
    let at = 0
    const seal = async (text: string, isLast: boolean) => {
      const cipher = createCipheriv('aes-256-gcm', key, chunkNonce(at)).setAAD(buildAuthenticatedData(at, isLast))
      const body = Buffer.concat([cipher.update(await promisify(zstdCompress)(Buffer.from(text))), cipher.final()])
      const length = Buffer.alloc(4)
      length.writeUInt32BE(body.length)
      await put(Buffer.concat([length, cipher.getAuthTag(), body]))
      at++
    }
    for await (const piece of pieces) await seal(piece, false)
    await seal('', true)
    await file.sync()
    return size
  } finally {
    await file.close()
  }
}

export class DamagedBackupError extends Error {}
export class WrongBackupKeyError extends Error {}

/**
 * Decrypts a backup file and yields its chunks in order.
 * @param onRead receives the fraction of the file that has been read
 * @throws `WrongBackupKeyError` if another key is needed; `DamagedBackupError` if the file is not a backup, was altered or
 * is truncated
 */
export async function* readEncryptedBackup(
  path: string,
  keys: Keys,
  onRead?: (fraction: number) => void,
): AsyncGenerator<string> {
  const file = await open(path)
  try {
    let place = 0
    const take = async (length: number): Promise<Buffer> => {
      const bytes = Buffer.alloc(length)
      const {bytesRead} = await file.read(bytes, 0, length, place)
      if (bytesRead < length) throw new DamagedBackupError()
      place += length
      return bytes
    }
    const {salt, key: mark, length} = await readFirstLine(file)
    if (mark !== keyFingerprint(keys)) throw new WrongBackupKeyError()
    place = length
    const key = deriveFileKey(keys, salt)
    const {size} = await file.stat()
    for (let at = 0; ; at++) {
      const bodyLength = (await take(4)).readUInt32BE()
      if (bodyLength > Math.min(size, maxChunkBytes)) throw new DamagedBackupError()
      const tag = await take(tagBytes)
      const body = await take(bodyLength)
      const isLast = place === size
      const text = await decryptChunk(
        createDecipheriv('aes-256-gcm', key, chunkNonce(at)).setAAD(buildAuthenticatedData(at, isLast)),
        tag,
        body,
      )
      onRead?.(place / size)
      if (isLast) return
      yield text
    }
  } finally {
    await file.close()
  }
}

async function decryptChunk(decipher: ReturnType<typeof createDecipheriv>, tag: Buffer, body: Buffer): Promise<string> {
  const gcm = decipher as ReturnType<typeof createDecipheriv> & {setAuthTag(tag: Buffer): void}
  try {
    gcm.setAuthTag(tag)
    const text = Buffer.concat([gcm.update(body), gcm.final()])
    return (await promisify(zstdDecompress)(text)).toString()
  } catch {
    throw new DamagedBackupError()
  }
}

/** Whether the first line of a file says that the file is a backup made with these keys. */
export async function isBackupEncryptedWith(path: string, keys: Keys): Promise<boolean> {
  const file = await open(path)
  try {
    return (await readFirstLine(file)).key === keyFingerprint(keys)
  } catch (error) {
    if (error instanceof DamagedBackupError) return false
    throw error
  } finally {
    await file.close()
  }
}

async function readFirstLine(file: FileHandle): Promise<{salt: string; key: string; length: number}> {
  const {buffer: bytes} = await file.read(Buffer.alloc(512), 0, 512, 0)
  const length = bytes.indexOf('\n') + 1
  try {
    const head = JSON.parse(bytes.toString('utf8', 0, length)) as {kind: string; salt: string; key: string}
    if (head.kind === kind && typeof head.salt === 'string') return {...head, length}
  } catch {}
  throw new DamagedBackupError()
}
