import {timingSafeEqual} from 'node:crypto'
import {type Actor, type Caller, type Deps, isDuplicate, type Tx, transact} from '#core'
import {blindIndex, conflict, invalidField, type Keys, networkOf} from '#lib'
import type {Lang} from '#thai'
import {anyAccount, insertAccount} from './account.store.ts'
import {hashPassword} from './password.ts'
import {writeGrant} from './role-grant.actions.ts'
import {type Browser, counted, type SignedIn, startSession, tooSoon} from './sign-in.actions.ts'
import {type Counted, countAttempt, forgive} from './sign-in-failure.store.ts'

// The first run: whoever can read the console creates the first account.

/** Without I, L, O and U, which are easily mistaken when copied from a screen. */
const letters = '0123456789ABCDEFGHJKMNPQRSTVWXYZ'

/**
 * The one-time code of an installation without accounts: ten letters, 50 bits, derived from its keys. It is therefore
 * stored nowhere, the same after a restart and for every program that shares the keys, and nobody without them can work
 * it out.
 */
function setupCode(keys: Pick<Keys, 'index'>): string {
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

type First = {code: string; accountName: string; name: string; password: string; lang: Lang}

/** The actor written in the trail, as nobody has an account yet. */
const firstRun: Actor = {
  kind: 'nobody',
  accountId: null,
  name: 'การติดตั้งครั้งแรก (first run)',
  officialId: null,
  grants: [],
  mandates: [],
}

/**
 * Creates the first account, an administrator granted by nobody, and signs it in.
 * @throws Refusal invalid when the code is wrong; too-many; conflict when somebody else was faster
 */
export async function setUp(deps: Deps, caller: Caller, first: First, browser: Browser): Promise<SignedIn> {
  const key = await confirmSetupCode(deps, caller, first.code)
  const passwordHash = await hashPassword(first.password)
  return transact(deps, {...caller, actor: firstRun}, async (tx) => {
    await forgive(tx.db, [key], [], tx.now)
    await makeFirst(tx, first, passwordHash)
    const {accountName: _, password: __, code: ___, ...owner} = first
    return startSession(deps, tx, {id: firstAccountId, officialId: null, passwordHash, ...owner}, browser)
  })
}

/**
 * Checks the code shown on the server's console. Attempts are rate-limited.
 * @returns the key under which the attempts are counted
 * @throws Refusal invalid, too-many
 */
export async function confirmSetupCode(deps: Deps, caller: Caller, code: string): Promise<Counted> {
  const key = counted(deps, 'code', `setup ${networkOf(caller.address ?? '')}`)
  await transact(deps, {...caller, submission: null}, async (tx) => {
    const seconds = await countAttempt(tx.db, [key], tx.now)
    if (seconds > 0) throw tooSoon(seconds)
  })
  if (!isSetupCode(deps.keys, code)) throw invalidField('code', 'identity.setup.wrongCode')
  return key
}

async function makeFirst(tx: Tx, {accountName, name, lang}: First, passwordHash: string): Promise<void> {
  if (await anyAccount(tx.db)) throw conflict('identity.setup.tooLate')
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
    throw isDuplicate(error) ? conflict('identity.setup.tooLate') : error
  })
  tx.record({type: 'identity.account.created', subject: 'Account', subjectId: account.id, after: {accountName, name}})
  const grant = {
    role: 'administrator',
    scopeKind: 'everywhere',
    scopeId: null,
    fromDay: tx.today,
    toDay: null,
  } as const
  await writeGrant(tx, account.id, {...grant, reason: null}, {awaitsSecond: 0, waived: 'first-run'})
}

/** The one-time code for the console while there is no account; null afterwards. */
export const firstRunCode = async (deps: Pick<Deps, 'db' | 'keys'>): Promise<string | null> =>
  (await anyAccount(deps.db)) ? null : setupCode(deps.keys)
