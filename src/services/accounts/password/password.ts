// Passwords are stored as argon2id in PHC string format. Checking takes equally long whether or not there is a
// password.
import {type Argon2Parameters, argon2, randomBytes, timingSafeEqual} from 'node:crypto'
import {promisify} from 'node:util'
import {limitConcurrency} from './limit-concurrency.ts'

const derive = promisify(argon2)

/** OWASP's recommendation: 19 MiB (in KiB here), two passes, one lane. */
const cost = {memory: 19_456, passes: 2, parallelism: 1}
const keyLength = 32

/**
 * Limits hashing to two passwords at a time. Each hash occupies memory and a pool thread, and file access and DNS
 * lookups need those threads too.
 */
const runLimited = limitConcurrency(2)

/**
 * Applies Unicode normalisation, so that passwords that look identical match however the keyboard composed their
 * characters.
 */
const normalisePassword = (password: string) => password.normalize('NFKC')

const deriveKey = (password: string, parameters: Omit<Argon2Parameters, 'message'>): Promise<Buffer> =>
  runLimited(() => derive('argon2id', {message: normalisePassword(password), ...parameters}))

const base64 = (bytes: Buffer) => bytes.toString('base64').replace(/=+$/, '')

/** Hashes a password with a random salt, in the format `$argon2id$v=19$m=19456,t=2,p=1$salt$hash`. */
export async function hashPassword(password: string): Promise<string> {
  const nonce = randomBytes(16)
  const key = await deriveKey(password, {nonce, tagLength: keyLength, ...cost})
  return `$argon2id$v=19$m=${cost.memory},t=${cost.passes},p=${cost.parallelism}$${base64(nonce)}$${base64(key)}`
}

/** A dummy hash for when there is no password: it costs as much as a real hash and never matches. */
const dummyHash = `$argon2id$v=19$m=${cost.memory},t=${cost.passes},p=${cost.parallelism}$${base64(randomBytes(16))}$${base64(randomBytes(keyLength))}`

/**
 * Verifies a password against its stored hash. If `stored` is null (unknown account, or no password yet), returns false
 * after taking the same time.
 */
export async function verifyPassword(stored: string | null, password: string): Promise<boolean> {
  const [, , , parameters = '', salt = '', hash = ''] = (stored ?? dummyHash).split('$')
  const {m, t, p} = Object.fromEntries(parameters.split(',').map((each) => each.split('=')))
  const expected = Buffer.from(hash, 'base64')
  const key = await deriveKey(password, {
    nonce: Buffer.from(salt, 'base64'),
    tagLength: expected.length,
    memory: Number(m),
    passes: Number(t),
    parallelism: Number(p),
  })
  return timingSafeEqual(key, expected) && stored !== null
}
