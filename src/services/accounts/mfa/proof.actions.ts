// Verifies the user's identity at sign-in, and again before factors are changed.

import {type Caller, type Deps, type Tx, transact} from '#core'
import {conflict, hashToken, invalidField, type Message, newToken, toClientNetwork} from '#lib'
import {findPasswordHash} from '../account/account.store.ts'
import {verifyPassword} from '../password/password.ts'
import {buildRateLimitKey, tooManyAttemptsRefusal} from '../sign-in/sign-in.actions.ts'
import {
  clearFailedAttempts,
  type RateLimitKey,
  recordAttemptAndGetWaitSeconds,
} from '../sign-in/sign-in-failure.store.ts'
import {decryptTotpKey, findTotpStep, hashRecoveryCode, isAuthenticatorAppCode} from './codes.ts'
import {
  isSecondFactorRequired,
  lockAccountFactors,
  type MfaSession,
  removeFactors,
  sessionById,
  updateSecondFactor,
  updateSessionRow,
} from './mfa.store.ts'
import {type PasskeyChallenge, verifyPasskeySignature} from './passkey.ts'
import {markFactorResetsSeen} from './reset.store.ts'
import type {AccountFactor} from './tables.ts'

/**
 * The result of verifying a user's identity. `token` is the new session token if the verification completed a sign-in.
 */
export type SessionVerification = {token: string | null; flash?: Message}

export const recordFactorEvent = (tx: Tx, accountId: string, verb: string, more: object = {}): void =>
  tx.record({type: `identity.factor.${verb}`, subject: 'Account', subjectId: accountId, ...more})

/**
 * Locks and returns the second factors of the session's account.
 * @throws Refusal conflict if another request has changed the session
 */
export async function lockSessionFactors(tx: Tx, session: MfaSession): Promise<AccountFactor[]> {
  const factors = await lockAccountFactors(tx.db, session.accountId)
  if ((await sessionById(tx.db, session.id))?.provenAt !== session.provenAt) throw conflict('factor.problem.meanwhile')
  return factors
}

/**
 * Records that the session's user has just been verified. A session that awaited its second factor gets a new token, so
 * that a copy of the old token is useless.
 */
export async function markSessionVerified(tx: Tx, session: MfaSession): Promise<SessionVerification> {
  const token = session.awaitsSecond ? newToken() : null
  const passed = token && {awaitsSecond: 0, tokenHash: hashToken(token)}
  await updateSessionRow(tx.db, session.id, {provenAt: tx.now, lastSeenAt: tx.now, ...passed})
  if (token && (await markFactorResetsSeen(tx.db, session.accountId, tx.now)))
    recordFactorEvent(tx, session.accountId, 'reset-seen')
  return {token}
}

const recordSignInMethod = (tx: Tx, {accountId}: MfaSession, method: string) =>
  tx.record({type: `identity.sign-in.${method}-proven`, subject: 'SignIn', subjectId: accountId})

/**
 * Counts an attempt as failed for rate limiting, before the code or password is checked.
 * @throws Refusal too-many
 */
const enforceRateLimit = (deps: Deps, caller: Caller, key: RateLimitKey) =>
  transact(deps, caller, async (tx) => {
    const seconds = await recordAttemptAndGetWaitSeconds(tx.db, [key], tx.now)
    if (seconds > 0) throw tooManyAttemptsRefusal(seconds)
  })

/**
 * Authenticates the user with an app code or a recovery code. Six-digit app codes can be guessed, so they are
 * rate-limited per account, from any address. Recovery codes are limited per account and network, and passkeys not at
 * all, so that someone who knows the password cannot lock the owner out.
 * @throws Refusal invalid at `code`; too-many
 */
export async function authenticateWithCode(
  deps: Deps,
  caller: Caller,
  session: MfaSession,
  code: string,
): Promise<SessionVerification> {
  const {accountId} = session
  const key = isAuthenticatorAppCode(code)
    ? buildRateLimitKey(deps, 'code', `app ${accountId}`)
    : buildRateLimitKey(deps, 'code', `recovery ${accountId} ${toClientNetwork(caller.address ?? '')}`)
  await enforceRateLimit(deps, caller, key)
  return transact(deps, caller, async (tx) => {
    const factors = await lockSessionFactors(tx, session)
    const message = isAuthenticatorAppCode(code)
      ? await consumeAppCode(deps, tx, factors, code)
      : await consumeRecoveryCode(tx, factors, code)
    await clearFailedAttempts(tx.db, [key], [], tx.now)
    recordSignInMethod(tx, session, isAuthenticatorAppCode(code) ? 'app' : 'recovery')
    return {...(await markSessionVerified(tx, session)), ...(message && {flash: message})}
  })
}

async function consumeAppCode({keys}: Deps, tx: Tx, factors: AccountFactor[], code: string): Promise<null> {
  const app = factors.find(({kind}) => kind === 'app')
  const key = app && decryptTotpKey(keys, app)
  const step = key ? findTotpStep(key, code, tx.now) : null
  if (!app || step === null) throw invalidField('code', 'factor.problem.wrongCode')
  if (step <= (app.lastStep ?? 0)) throw invalidField('code', 'factor.problem.usedCode')
  await updateSecondFactor(tx.db, app.id, {lastStep: step, usedAt: tx.now})
  return null
}

async function consumeRecoveryCode(tx: Tx, factors: AccountFactor[], code: string): Promise<Message> {
  const codes = factors.filter(({kind}) => kind === 'recovery')
  const found = codes.find(({accountId, lookupHash}) => lookupHash === hashRecoveryCode(accountId, code))
  if (!found) throw invalidField('code', 'factor.problem.wrongRecovery')
  await removeFactors(tx.db, found.accountId, {id: found.id})
  recordFactorEvent(tx, found.accountId, 'recovery-used')
  return {key: 'factor.said.recovered', values: {left: codes.length - 1}}
}

/**
 * Authenticates the user with a passkey.
 * @throws Refusal invalid if the WebAuthn response fails verification
 */
export async function authenticateWithPasskey(
  tx: Tx,
  session: MfaSession,
  answer: string,
  passkeyChallenge: PasskeyChallenge | null,
) {
  const factors = await lockSessionFactors(tx, session)
  const signer = passkeyChallenge && (await verifyPasskeySignature(answer, passkeyChallenge, factors))
  if (!signer) throw invalidField('', 'factor.problem.wrongPasskey')
  await updateSecondFactor(tx.db, signer.id, {credential: signer.credential, usedAt: tx.now})
  recordSignInMethod(tx, session, 'passkey')
  return markSessionVerified(tx, session)
}

/**
 * Re-authenticates a user by password, for accounts that have not set up two-factor authentication.
 * @throws Refusal invalid at `password`; too-many
 */
export async function reauthenticateWithPassword(deps: Deps, caller: Caller, session: MfaSession, password: string) {
  const key = buildRateLimitKey(deps, 'code', `old password ${session.accountId}`)
  await enforceRateLimit(deps, caller, key)
  const right = await verifyPassword(await findPasswordHash(deps.db, session.accountId), password)
  if (!right) throw invalidField('password', 'factor.problem.wrongPassword')
  return transact(deps, caller, async (tx) => {
    if (session.awaitsSecond || (await lockSessionFactors(tx, session)).length > 0)
      throw conflict('factor.problem.meanwhile')
    await clearFailedAttempts(tx.db, [key], [], tx.now)
    return markSessionVerified(tx, session)
  })
}

/**
 * Completes the sign-in of a user who has not set up two-factor authentication and is not required to.
 * @throws Refusal conflict
 */
export async function completeSignInWithoutFactor(tx: Tx, session: MfaSession): Promise<SessionVerification> {
  if (
    (await lockSessionFactors(tx, session)).length > 0 ||
    (await isSecondFactorRequired(tx.db, session.accountId, tx.today))
  )
    throw conflict('factor.problem.demanded')
  return markSessionVerified(tx, session)
}
