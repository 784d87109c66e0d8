// Encrypts stored values (AES-256-GCM), and computes the blind index that allows exact-match searches on them.
import {createCipheriv, createDecipheriv, createHmac, createSecretKey, type KeyObject, randomBytes} from 'node:crypto'
import {releaseBuffer} from './release.ts'
import type {Keys} from './secrets.ts'

/** Encrypts a text. `purpose` binds the result to its column, so a value copied elsewhere cannot be decrypted. */
export function encryptFieldText(keys: Pick<Keys, 'field'>, purpose: string, text: string): string {
  return encryptBytes(keys.field, purpose, Buffer.from(text, 'utf8')).toString('base64url')
}

/**
 * Decrypts a text.
 * @throws Error if the key is wrong or the value was altered
 */
export function decryptFieldText(keys: Pick<Keys, 'field'>, purpose: string, sealed: string): string {
  return decryptBytes(keys.field, purpose, Buffer.from(sealed, 'base64url')).toString('utf8')
}

const secrets = new WeakMap<Buffer, KeyObject>()

/** Returns the cached `KeyObject` for a key. Creating it takes a quarter of the time needed to encrypt a name. */
function getKeyObject(key: Buffer): KeyObject {
  const known = secrets.get(key)
  if (known) return known
  const made = createSecretKey(key)
  secrets.set(key, made)
  return made
}

/** Encrypts bytes. The result is the nonce, the authentication tag and the ciphertext, in that order. */
export function encryptBytes(key: Buffer, purpose: string, bytes: Uint8Array): Buffer {
  const nonce = randomBytes(12)
  const cipher = createCipheriv('aes-256-gcm', getKeyObject(key), nonce).setAAD(Buffer.from(purpose))
  const body = cipher.update(bytes)
  cipher.final()
  const sealed = Buffer.concat([nonce, cipher.getAuthTag(), body])
  releaseBuffer(body)
  return sealed
}

export function decryptBytes(key: Buffer, purpose: string, sealed: Uint8Array): Buffer {
  const decipher = createDecipheriv('aes-256-gcm', getKeyObject(key), sealed.subarray(0, 12)).setAAD(
    Buffer.from(purpose),
  )
  decipher.setAuthTag(sealed.subarray(12, 28))
  const bytes = decipher.update(sealed.subarray(28))
  // `final` only verifies the tag, because GCM buffers no output.
  decipher.final()
  return bytes
}

/**
 * Computes a keyed hash (64 hexadecimal characters) for looking up an encrypted value. Equal texts have equal hashes,
 * which reveal nothing without the key.
 */
export const blindIndex = (keys: Pick<Keys, 'index'>, purpose: string, text: string): string =>
  createHmac('sha256', keys.index).update(purpose).update('\n').update(text).digest('hex')
