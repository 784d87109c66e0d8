import {timingSafeEqual} from 'node:crypto'
import {type Actor, type Caller, type Deps, isDuplicateKeyError, type Tx, transact} from '#core'
import {blindIndex, conflict, invalidField, type Keys, toClientNetwork} from '#lib'
import type {Lang} from '#thai'
import {hasAnyAccount, insertAccount} from '../account/account.store.ts'
import {hashPassword} from '../password/password.ts'
import {insertGrantWithAuditEvent} from '../role-grant/role-grant.actions.ts'
import {
  type BrowserInfo,
  buildRateLimitKey,
  type SignInResult,
  startSession,
  tooManyAttemptsRefusal,
} from '../sign-in/sign-in.actions.ts'
import {clearFailedAttempts, recordAttemptAndGetWaitSeconds} from '../sign-in/sign-in-failure.store.ts'

/** The characters used in the setup code. I, L, O and U are omitted, because they are easily misread from a screen. */
const setupCodeAlphabet = '0123456789ABCDEFGHJKMNPQRSTVWXYZ'

/**
 * Derives the one-time setup code (ten characters, 50 bits) from the installation's keys. The code therefore needs no
 * storage, is identical across restarts and server processes, and cannot be calculated without the keys.
 */
function setupCode(keys: Pick<Keys, 'index'>): string {
  const bytes = Buffer.from(blindIndex(keys, 'identity.first-run', 'code'), 'hex')
  const code = [...bytes.subarray(0, 10)].map((byte) => setupCodeAlphabet[byte % 32]).join('')
  return `${code.slice(0, 5)}-${code.slice(5)}`
}

/** Whether the entered text is the setup code, ignoring case and dashes. */
export function isSetupCode(keys: Pick<Keys, 'index'>, typed: string): boolean {
  const plain = (code: string) => code.toUpperCase().replace(/[^0-9A-Z]/g, '')
  const bytesOf = (code: string) => Buffer.from(plain(code).padEnd(10).slice(0, 40))
  const input = bytesOf(typed)
  const right = bytesOf(setupCode(keys))
  return input.length === right.length && timingSafeEqual(input, right)
}

/** The id of the first account. It is fixed, so that the second of two concurrent setups fails on the duplicate key. */
export const firstAccountId = '0'.repeat(26)

type FirstAccountInput = {code: string; accountName: string; name: string; password: string; lang: Lang}

/** The actor recorded in the audit trail during initial setup, when no account exists yet. */
export const setupActor: Actor = {
  kind: 'nobody',
  accountId: null,
  name: 'การติดตั้งครั้งแรก (first run)',
  officialId: null,
  grants: [],
  mandates: [],
}

/**
 * Creates the first account as an administrator and signs it in. This requires the setup code shown on the server
 * console.
 * @throws Refusal invalid if the code is wrong; too-many; conflict if an account already exists
 */
export async function setUpFirstAccount(
  deps: Deps,
  caller: Caller,
  first: FirstAccountInput,
  browser: BrowserInfo,
): Promise<SignInResult> {
  await confirmSetupCode(deps, caller, first.code)
  const passwordHash = await hashPassword(first.password)
  return transact(deps, {...caller, actor: setupActor}, async (tx) => {
    await createFirstAdministrator(tx, first, passwordHash)
    const {accountName: _, password: __, code: ___, ...owner} = first
    return startSession(deps, tx, {id: firstAccountId, officialId: null, passwordHash, ...owner}, browser)
  })
}

/**
 * Checks the code shown on the server's console. Wrong attempts are rate-limited.
 * @throws Refusal invalid, too-many
 */
export async function confirmSetupCode(deps: Deps, caller: Caller, code: string): Promise<void> {
  const key = buildRateLimitKey(deps, 'code', `setup ${toClientNetwork(caller.address ?? '')}`)
  await transact(deps, {...caller, submission: null}, async (tx) => {
    const seconds = await recordAttemptAndGetWaitSeconds(tx.db, [key], tx.now)
    if (seconds > 0) throw tooManyAttemptsRefusal(seconds)
  })
  if (!isSetupCode(deps.keys, code)) throw invalidField('code', 'identity.setup.wrongCode')
  await transact(deps, {...caller, submission: null}, (tx) => clearFailedAttempts(tx.db, [key], [], tx.now))
}

async function createFirstAdministrator(
  tx: Tx,
  {accountName, name, lang}: FirstAccountInput,
  passwordHash: string,
): Promise<void> {
  if (await hasAnyAccount(tx.db)) throw conflict('identity.setup.tooLate')
  const account = {
    id: firstAccountId,
    accountName,
    name,
    passwordHash,
    officialId: null,
    lang,
    accessVersion: 1,
    createdAt: tx.now,
    lastSignInAt: null,
    closedAt: null,
    version: 1,
  }
  await insertAccount(tx.db, account).catch((error: unknown) => {
    throw isDuplicateKeyError(error) ? conflict('identity.setup.tooLate') : error
  })
  tx.record({type: 'identity.account.created', subject: 'Account', subjectId: account.id, after: {accountName, name}})
  const grant = {
    role: 'administrator',
    scopeKind: 'everywhere',
    scopeId: null,
    fromDay: tx.today,
    toDay: null,
  } as const
  await insertGrantWithAuditEvent(tx, account.id, {...grant, reason: null}, {awaitsSecond: 0, waived: 'first-run'})
}

/** Returns the setup code to print on the server console, or null once an account exists. */
export const getInitialSetupCode = async (deps: Pick<Deps, 'db' | 'keys'>): Promise<string | null> =>
  (await hasAnyAccount(deps.db)) ? null : setupCode(deps.keys)
