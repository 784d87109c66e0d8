// The code with which a recipient verifies an issued document. It is derived from a key and the document's content, and
// is not stored.
import {createCipheriv, createDecipheriv, createHmac} from 'node:crypto'
import {ulidToUUID, uuidToULID} from 'ulid'
import {derivePurposeKey, type Keys} from '#lib'
import type {IssuedDocumentTable} from './tables.ts'

export const documentVerificationPath = (code: string): string => `/verify/${code}`

/** The cipher that hides the document's id, which would reveal its creation time. The id is exactly one AES block. */
const cipher = 'aes-256-ecb'
const idKey = (keys: Keys) => derivePurposeKey(keys, 'paper id')

/**
 * Derives an issued document's verification code and printed hash. The hash is keyed too, because a plain hash would
 * let a reader find a withheld salary by trial and error.
 */
export function deriveVerificationCode(
  keys: Keys,
  {id, kind, subjectId, edition, issuedOn, sheet}: IssuedDocumentTable,
) {
  const content = JSON.stringify([id, kind, subjectId, edition, issuedOn, sheet])
  const mac = createHmac('sha256', derivePurposeKey(keys, 'paper content')).update(content).digest()
  const hidden = createCipheriv(cipher, idKey(keys), null).update(ulidToUUID(id).replaceAll('-', ''), 'hex')
  return {
    code: Buffer.concat([hidden, mac.subarray(0, 14)]).toString('base64url'),
    hash: mac.toString('hex', 16).replace(/.{8}(?!$)/g, '$& '),
  }
}

/**
 * Decrypts the document id in a verification code. This does not prove that the code is genuine; compare it with
 * `deriveVerificationCode` for that document.
 */
export function decodeVerificationId(keys: Keys, code: string): string | null {
  if (!/^[\w-]{40}$/.test(code)) return null
  const hidden = Buffer.from(code, 'base64url').subarray(0, 16)
  const id = createDecipheriv(cipher, idKey(keys), null).setAutoPadding(false).update(hidden)
  return uuidToULID(id.toString('hex').replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-'))
}
