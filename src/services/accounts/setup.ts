// The first run: whoever can read the console creates the first account.
import {timingSafeEqual} from 'node:crypto'
import {blindIndex, type Keys} from '#lib'

/** Without I, L, O and U, which are easily mistaken when copied from a screen. */
const letters = '0123456789ABCDEFGHJKMNPQRSTVWXYZ'

/**
 * The one-time code of an installation without accounts: ten letters, 50 bits, derived from its keys. It is therefore
 * stored nowhere, the same after a restart and for every program that shares the keys, and nobody without them can work
 * it out.
 */
export function setupCode(keys: Pick<Keys, 'index'>): string {
  const bytes = Buffer.from(blindIndex(keys, 'identity.first-run', 'code'), 'hex')
  const code = [...bytes.subarray(0, 10)].map((byte) => letters[byte % 32]).join('')
  return `${code.slice(0, 5)}-${code.slice(5)}`
}

/** Compares what was typed, ignoring case and dashes. */
export function isSetupCode(keys: Pick<Keys, 'index'>, typed: string): boolean {
  const plain = (code: string) => code.toUpperCase().replace(/[^0-9A-Z]/g, '')
  const bytesOf = (code: string) => Buffer.from(plain(code).padEnd(10).slice(0, 40))
  const input = bytesOf(typed)
  const right = bytesOf(setupCode(keys))
  return input.length === right.length && timingSafeEqual(input, right)
}

/** Two first runs at the same time use the same id, so that the second one fails. */
export const firstAccountId = '0'.repeat(26)
