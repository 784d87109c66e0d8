// Verifies the user's identity at sign-in, and again before factors are changed.

import {type Caller, type Deps, type Tx, transact} from '#core'
import {conflict, hashToken, invalidField, type Message, networkOf, newToken} from '#lib'
import {passwordHashOf} from '../account.store.ts'
import {verifyPassword} from '../password.ts'
import {counted, tooSoon} from '../sign-in.actions.ts'
import {type Counted, countAttempt, forgive} from '../sign-in-failure.store.ts'
import {isAppCode, keyOf, recoveryHash, stepOf} from './codes.ts'
import {
  changeFactor,
  changeSession,
  isDemanded,
  lockFactorsOf,
  removeFactors,
  type Session,
  sessionById,
} from './mfa.store.ts'
import {type Asking, signerOf} from './passkey.ts'
import {seeResets} from './reset.store.ts'
import type {Factor} from './tables.ts'

/**
 * The result of verifying a user's identity. `token` is the new session token if the verification completed a sign-in.
 */
export type Proven = {token: string | null; flash?: Message}

export const recordEvent = (tx: Tx, accountId: string, verb: string, more: object = {}): void =>
  tx.record({type: `identity.factor.${verb}`, subject: 'Account', subjectId: accountId, ...more})

/**
 * Locks and returns the second factors of the session's account.
 * @throws Refusal conflict if another request has changed the session
 */
export async function lockFor(tx: Tx, session: Session): Promise<Factor[]> {
  const factors = await lockFactorsOf(tx.db, session.accountId)
  if ((await sessionById(tx.db, session.id))?.provenAt !== session.provenAt) throw conflict('factor.problem.meanwhile')
  return factors
}

/**
 * Records that the session's user has just been verified. A session that awaited its second factor gets a new token, so
 * that a copy of the old token is useless.
 */
export async function proven(tx: Tx, session: Session): Promise<Proven> {
  const token = session.awaitsSecond ? newToken() : null
  const passed = token && {awaitsSecond: 0, tokenHash: hashToken(token)}
  await changeSession(tx.db, session.id, {provenAt: tx.now, lastSeenAt: tx.now, ...passed})
  if (token && (await seeResets(tx.db, session.accountId, tx.now))) recordEvent(tx, session.accountId, 'reset-seen')
  return {token}
}

const passedWith = (tx: Tx, {accountId}: Session, method: string) =>
  tx.record({type: `identity.sign-in.${method}-proven`, subject: 'SignIn', subjectId: accountId})

/**
 * Counts an attempt as failed for rate limiting, before the code or password is checked.
 * @throws Refusal too-many
 */
const count = (deps: Deps, caller: Caller, key: Counted) =>
  transact(deps, caller, async (tx) => {
    const seconds = await countAttempt(tx.db, [key], tx.now)
    if (seconds > 0) throw tooSoon(seconds)
  })

/**
 * Authenticates the user with an app code or a recovery code. Six-digit app codes can be guessed, so they are
 * rate-limited per account, from any address. Recovery codes are limited per account and network, and passkeys not at
 * all, so that someone who knows the password cannot lock the owner out.
 * @throws Refusal invalid at `code`; too-many
 */
export async function proveByCode(deps: Deps, caller: Caller, session: Session, code: string): Promise<Proven> {
  const {accountId} = session
  const key = isAppCode(code)
    ? counted(deps, 'code', `app ${accountId}`)
    : counted(deps, 'code', `recovery ${accountId} ${networkOf(caller.address ?? '')}`)
  await count(deps, caller, key)
  return transact(deps, caller, async (tx) => {
    const factors = await lockFor(tx, session)
    const message = isAppCode(code) ? await takeAppCode(deps, tx, factors, code) : await spend(tx, factors, code)
    await forgive(tx.db, [key], [], tx.now)
    passedWith(tx, session, isAppCode(code) ? 'app' : 'recovery')
    return {...(await proven(tx, session)), ...(message && {flash: message})}
  })
}

async function takeAppCode({keys}: Deps, tx: Tx, factors: Factor[], code: string): Promise<null> {
  const app = factors.find(({kind}) => kind === 'app')
  const key = app && keyOf(keys, app)
  const step = key ? stepOf(key, code, tx.now) : null
  if (!app || step === null) throw invalidField('code', 'factor.problem.wrongCode')
  if (step <= (app.lastStep ?? 0)) throw invalidField('code', 'factor.problem.usedCode')
  await changeFactor(tx.db, app.id, {lastStep: step, usedAt: tx.now})
  return null
}

async function spend(tx: Tx, factors: Factor[], code: string): Promise<Message> {
  const codes = factors.filter(({kind}) => kind === 'recovery')
  const found = codes.find(({accountId, lookupHash}) => lookupHash === recoveryHash(accountId, code))
  if (!found) throw invalidField('code', 'factor.problem.wrongRecovery')
  await removeFactors(tx.db, found.accountId, {id: found.id})
  recordEvent(tx, found.accountId, 'recovery-used')
  return {key: 'factor.said.recovered', values: {left: codes.length - 1}}
}

/**
 * Authenticates the user with a passkey.
 * @throws Refusal invalid if the WebAuthn response fails verification
 */
export async function proveByPasskey(tx: Tx, session: Session, answer: string, asking: Asking | null) {
  const factors = await lockFor(tx, session)
  const signer = asking && (await signerOf(answer, asking, factors))
  if (!signer) throw invalidField('', 'factor.problem.wrongPasskey')
  await changeFactor(tx.db, signer.id, {credential: signer.credential, usedAt: tx.now})
  passedWith(tx, session, 'passkey')
  return proven(tx, session)
}

/** Re-authenticates somebody who has no factor yet. @throws Refusal invalid at `password`; too-many */
export async function proveByPassword(deps: Deps, caller: Caller, session: Session, password: string) {
  const key = counted(deps, 'code', `old password ${session.accountId}`)
  await count(deps, caller, key)
  const right = await verifyPassword(await passwordHashOf(deps.db, session.accountId), password)
  if (!right) throw invalidField('password', 'factor.problem.wrongPassword')
  return transact(deps, caller, async (tx) => {
    if (session.awaitsSecond || (await lockFor(tx, session)).length > 0) throw conflict('factor.problem.meanwhile')
    await forgive(tx.db, [key], [], tx.now)
    return proven(tx, session)
  })
}

/** Completes the sign-in of somebody who has no factor and needs none. @throws Refusal conflict */
export async function goOnWithout(tx: Tx, session: Session): Promise<Proven> {
  if ((await lockFor(tx, session)).length > 0 || (await isDemanded(tx.db, session.accountId, tx.today)))
    throw conflict('factor.problem.demanded')
  return proven(tx, session)
}
