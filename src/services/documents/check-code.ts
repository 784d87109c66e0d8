// The code by which the holder of an issued document checks it. Nothing is stored: it follows from a key and the content.
import {createCipheriv, createDecipheriv, createHmac} from 'node:crypto'
import {ulidToUUID, uuidToULID} from 'ulid'
import {type Keys, keyFor} from '#lib'
import type {IssuedDocumentTable} from './tables.ts'

export const checkPath = (code: string): string => `/verify/${code}`

/** An id tells the millisecond of its making, so it is encrypted. It is exactly one block. */
const cipher = 'aes-256-ecb'
const idKey = (keys: Keys) => keyFor(keys, 'paper id')

/** The hash is keyed too: with the plain one, a reader could try out a withheld salary until it fits. */
export function codeAndHash(keys: Keys, {id, kind, subjectId, edition, issuedOn, sheet}: IssuedDocumentTable) {
  const content = JSON.stringify([id, kind, subjectId, edition, issuedOn, sheet])
  const mac = createHmac('sha256', keyFor(keys, 'paper content')).update(content).digest()
  const hidden = createCipheriv(cipher, idKey(keys), null).update(ulidToUUID(id).replaceAll('-', ''), 'hex')
  return {
    code: Buffer.concat([hidden, mac.subarray(0, 14)]).toString('base64url'),
    hash: mac.toString('hex', 16).replace(/.{8}(?!$)/g, '$& '),
  }
}

/** The id that a code claims; only `codeAndHash` of that document tells whether the code is genuine. */
export function idInCode(keys: Keys, code: string): string | null {
  if (!/^[\w-]{40}$/.test(code)) return null
  const hidden = Buffer.from(code, 'base64url').subarray(0, 16)
  const id = createDecipheriv(cipher, idKey(keys), null).setAutoPadding(false).update(hidden)
  return uuidToULID(id.toString('hex').replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-'))
}
