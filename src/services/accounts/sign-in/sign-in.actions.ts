import {buildAbility, type Caller, type Deps, findLastRestoreId, type Tx, transact} from '#core'
import {blindIndex, notFound, Refusal, toClientNetwork} from '#lib'
import {findAccountWithPasswordHash, updateOwnAccount} from '../account/account.store.ts'
import {needsSecondFactorStep} from '../mfa/mfa.store.ts'
import {verifyPassword} from '../password/password.ts'
import {endAccountSessions, endSession, endSessionByToken, openSession} from '../session/session.store.ts'
import {addAccountToKnownDeviceCookie, findKnownDeviceId} from './known-device.ts'
import {type BackoffPolicy, signInFailuresIndicatingAttack, signInRateLimits} from './sign-in.ts'
import {
  clearFailedAttempts,
  countRecentFailures,
  type RateLimitKey,
  recordAttemptAndGetWaitSeconds,
} from './sign-in-failure.store.ts'

/** A request's user agent, session token and known-device cookie (`marks`). */
export type BrowserInfo = {agent: string; sessionToken: string | undefined; marks: string | undefined}

/** The result of signing in: the new session token, and the known-device cookie (`marks`) updated for this account. */
export type SignInResult = {token: string; marks: string; accountId: string}

type Owner = {id: string; name: string; officialId: string | null; passwordHash: string | null}

/** Builds the `too-many` error, which states how long to wait before the next attempt. */
export const tooManyAttemptsRefusal = (seconds: number) =>
  new Refusal(
    'too-many',
    seconds < 60
      ? {key: 'identity.signIn.waitSeconds', values: {seconds}}
      : {key: 'identity.signIn.waitMinutes', values: {minutes: Math.ceil(seconds / 60)}},
    [],
    {seconds},
  )

/**
 * Builds the key under which failed sign-ins are counted for the rate limit named `what`. `text` identifies whose
 * failures are counted, and is stored only as a keyed hash.
 */
export const buildRateLimitKey = (
  deps: Pick<Deps, 'keys'>,
  what: keyof typeof signInRateLimits,
  text: string,
): RateLimitKey => ({
  keyHash: blindIndex(deps.keys, 'identity.sign-in-failure', `${what} ${text}`),
  limit: signInRateLimits[what],
})

const wrongCredentials = () => {
  const message = {key: 'identity.signIn.wrong'}
  return new Refusal('invalid', message, [{field: '', message}])
}

/**
 * Signs in with username and password. A failure has the same message, status and timing whether the account is
 * unknown, closed or without a password. The `admit` callback may still reject a user whose password was correct.
 * @throws Refusal invalid; too-many with the seconds to wait
 */
export async function signIn(
  deps: Deps,
  caller: Caller,
  {accountName, password}: {accountName: string; password: string},
  browser: BrowserInfo,
  admit: (tx: Tx, owner: Owner) => Promise<void>,
): Promise<SignInResult> {
  const account = await findAccountWithPasswordHash(deps.db, accountName)
  const restoreId = await findLastRestoreId(deps.db)
  const device = account ? findKnownDeviceId(deps.keys, browser.marks, {...account, restoreId}) : null
  const keys = await transact(deps, caller, (tx) => countSignIn(deps, tx, accountName, device))
  const right = await verifyPassword(account && !account.closedAt ? account.passwordHash : null, password)
  if (!account || !right) throw wrongCredentials()
  return transact(deps, buildNewlyAuthenticatedCaller(caller, account), async (tx) => {
    await admit(tx, account)
    await clearFailedAttempts(tx.db, keys.own, keys.shared, tx.now)
    return startSession(deps, tx, account, browser)
  })
}

/**
 * Counts a sign-in attempt against every rate limit that applies to it.
 * @throws Refusal too-many
 */
async function countSignIn(deps: Deps, tx: Tx, accountName: string, device: string | null) {
  const network = toClientNetwork(tx.caller.address ?? '')
  const account = buildRateLimitKey(deps, 'account', accountName)
  const attacked = (await countRecentFailures(tx.db, account, tx.now)) >= signInFailuresIndicatingAttack
  const pair = buildRateLimitKey(deps, 'pair', `${accountName} ${network}`)
  const limit: BackoffPolicy = attacked ? signInRateLimits.pairUnderAttack : signInRateLimits.pair
  const own = device === null ? [{...pair, limit}] : [buildRateLimitKey(deps, 'device', device)]
  const shared = device === null ? [buildRateLimitKey(deps, 'address', network), account] : []
  const seconds = await recordAttemptAndGetWaitSeconds(tx.db, [...own, ...shared], tx.now)
  if (seconds > 0) throw tooManyAttemptsRefusal(seconds)
  return {own, shared}
}

/** Returns a caller that acts as the account's newly authenticated owner, with no permissions yet. */
export const buildNewlyAuthenticatedCaller = (
  caller: Caller,
  {id, name, officialId}: Omit<Owner, 'passwordHash'>,
): Caller => {
  const actor = {kind: 'account' as const, accountId: id, name, officialId, grants: [], mandates: []}
  return {...caller, actor, ability: buildAbility([], actor, new Map())}
}

/**
 * Starts a new session in place of the browser's previous session, and records the sign-in in the audit trail. If a
 * second factor is required, the session is unusable until the factor is verified.
 */
export async function startSession(
  deps: Pick<Deps, 'keys'>,
  tx: Tx,
  owner: Owner,
  {agent, sessionToken, marks}: BrowserInfo,
  {gated = true} = {},
): Promise<SignInResult> {
  if (sessionToken) await endSessionByToken(tx.db, sessionToken)
  const {now, caller} = tx
  const atGate = gated && (await needsSecondFactorStep(tx.db, owner.id, tx))
  const token = await openSession(tx.db, {accountId: owner.id, now, address: caller.address ?? '', agent, atGate})
  await recordSignIn(tx, owner.id)
  const restoreId = await findLastRestoreId(tx.db)
  return {token, marks: addAccountToKnownDeviceCookie(deps.keys, marks, {...owner, restoreId}), accountId: owner.id}
}

/**
 * Records a sign-in on the account and in the audit trail. Only an account that has signed in at least once counts as
 * available to approve other users' role assignments.
 */
export async function recordSignIn(tx: Tx, accountId: string): Promise<void> {
  await updateOwnAccount(tx.db, accountId, {lastSignInAt: tx.now})
  tx.record({type: 'identity.sign-in.made', subject: 'SignIn', subjectId: accountId})
}

/** Signs out: ends the session of this token, even if it had expired. */
export const signOut = (tx: Tx, token: string) => endSessionByToken(tx.db, token)

/** Ends one of the actor's own sessions. @throws Refusal not-found */
export async function endOwnSession(tx: Tx, accountId: string, id: string): Promise<void> {
  if (!(await endSession(tx.db, accountId, id))) throw notFound()
  tx.record({type: 'identity.account.session-ended', subject: 'Account', subjectId: accountId})
}

/** Ends all sessions of the actor, including this one. */
export async function signOutEverywhere(tx: Tx, accountId: string): Promise<void> {
  await endAccountSessions(tx.db, accountId)
  tx.record({type: 'identity.account.signed-out-everywhere', subject: 'Account', subjectId: accountId})
}
