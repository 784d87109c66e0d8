import {type Actor, type Caller, type Deps, isDuplicate, type Tx, transact} from '#core'
import {conflict, invalidField, networkOf} from '#lib'
import type {Lang} from '#thai'
import {anyAccount, insertAccount} from './account.store.ts'
import {hashPassword} from './password.ts'
import {writeGrant} from './role-grant.actions.ts'
import {firstAccountId, isSetupCode} from './setup.ts'
import {type Browser, counted, type SignedIn, startSession, tooSoon} from './sign-in.actions.ts'
import {type Counted, countAttempt, forgive} from './sign-in-failure.store.ts'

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
