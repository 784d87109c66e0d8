import {type Caller, type Deps, findLastRestoreId, transact} from '#core'
import {invalidField, Refusal} from '#lib'
import {accountById, findPasswordHash, updateOwnAccount} from '../account/account.store.ts'
import {findPasswordLinkByToken, markPasswordLinkUsed, revokePasswordLinks} from '../link/account-link.store.ts'
import {passwordLinkState} from '../link/account-link.ts'
import {endAccountSessions} from '../session/session.store.ts'
import {addAccountToKnownDeviceCookie} from '../sign-in/known-device.ts'
import {
  type BrowserInfo,
  buildNewlyAuthenticatedCaller,
  buildRateLimitKey,
  type SignInResult,
  startSession,
  tooManyAttemptsRefusal,
} from '../sign-in/sign-in.actions.ts'
import {clearFailedAttempts, recordAttemptAndGetWaitSeconds} from '../sign-in/sign-in-failure.store.ts'
import {hashPassword, verifyPassword} from './password.ts'

/**
 * Builds the error for an unusable password setup link. It does not reveal whether the link is unknown, used, revoked
 * or expired.
 */
export const unusablePasswordLinkRefusal = () => new Refusal('not-found', {key: 'identity.link.gone'})

/**
 * Loads a token's password setup link with its account, provided that the link can be used now.
 * @throws Refusal not-found; conflict while the link awaits a second person's confirmation
 */
export async function requireUsablePasswordLink(deps: Deps, token: string) {
  const link = await findPasswordLinkByToken(deps.db, token)
  const state = link ? passwordLinkState(link, deps.clock.now()) : 'ended'
  if (link && state === 'waiting') throw new Refusal('conflict', {key: 'identity.link.waits'})
  if (!link || state !== 'open') throw unusablePasswordLinkRefusal()
  return link
}

/** Sets the password of the link's account, uses up the link, ends all sessions and starts a new one. */
export async function setPasswordByLink(
  deps: Deps,
  caller: Caller,
  token: string,
  password: string,
  browser: BrowserInfo,
): Promise<SignInResult> {
  const link = await requireUsablePasswordLink(deps, token)
  const passwordHash = await hashPassword(password)
  const owner = {id: link.accountId, name: link.name, officialId: link.officialId, passwordHash}
  return transact(deps, buildNewlyAuthenticatedCaller(caller, owner), async (tx) => {
    if (!(await markPasswordLinkUsed(tx.db, link.id, tx.now))) throw unusablePasswordLinkRefusal()
    await updateOwnAccount(tx.db, owner.id, {passwordHash})
    await endAccountSessions(tx.db, owner.id)
    await revokePasswordLinks(tx.db, owner.id, tx.now)
    tx.record({type: 'identity.account.link-used', subject: 'Account', subjectId: owner.id})
    return startSession(deps, tx, owner, browser)
  })
}

type PasswordChange = {accountId: string; sessionId: string; oldPassword: string; password: string}

/**
 * Changes the user's own password after verifying the old password, and ends all other sessions and all password setup
 * links. Returns a new known-device cookie value, because the previous value was bound to the old password.
 * @throws Refusal invalid at `oldPassword`; too-many
 */
export async function changePassword(deps: Deps, caller: Caller, change: PasswordChange, marks: string | undefined) {
  const {accountId, sessionId, oldPassword, password} = change
  const key = buildRateLimitKey(deps, 'code', `old password ${accountId}`)
  await transact(deps, {...caller, submission: null}, async (tx) => {
    const seconds = await recordAttemptAndGetWaitSeconds(tx.db, [key], tx.now)
    if (seconds > 0) throw tooManyAttemptsRefusal(seconds)
  })
  const right = await verifyPassword(await findPasswordHash(deps.db, accountId), oldPassword)
  const passwordHash = right ? await hashPassword(password) : null
  await transact(deps, caller, async (tx) => {
    // Throw inside the transaction, which first checks for a duplicate submission. If the form is sent twice, the first
    // request changes the password. The second must then be reported as a duplicate, not as a wrong old password.
    if (passwordHash === null) throw invalidField('oldPassword', 'identity.password.oldWrong')
    const account = await accountById(tx.db, accountId)
    tx.require('settle', 'Account', {...account})
    await clearFailedAttempts(tx.db, [key], [], tx.now)
    await updateOwnAccount(tx.db, accountId, {passwordHash})
    await endAccountSessions(tx.db, accountId, sessionId)
    await revokePasswordLinks(tx.db, accountId, tx.now)
    tx.record({type: 'identity.account.password-changed', subject: 'Account', subjectId: accountId})
    return '/account'
  })
  const restoreId = await findLastRestoreId(deps.db)
  return addAccountToKnownDeviceCookie(deps.keys, marks, {id: accountId, passwordHash, restoreId})
}
