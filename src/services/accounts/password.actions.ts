import {type Caller, type Deps, transact} from '#core'
import {invalidField, Refusal} from '#lib'
import {accountById, changeOwn, passwordHashOf} from './account.store.ts'
import {endLinks, linkOfToken, useLink} from './account-link.store.ts'
import {linkState} from './account-link.ts'
import {withMark} from './known-device.ts'
import {hashPassword, verifyPassword} from './password.ts'
import {endSessions} from './session.store.ts'
import {asOwner, type Browser, counted, type SignedIn, startSession, tooSoon} from './sign-in.actions.ts'
import {countAttempt, forgive} from './sign-in-failure.store.ts'

/**
 * Builds the error for an unusable password setup link. It does not reveal whether the link is unknown, used, revoked
 * or expired.
 */
export const linkGone = () => new Refusal('not-found', {key: 'identity.link.gone'})

/**
 * Loads a token's password setup link with its account, provided that the link can be used now.
 * @throws Refusal not-found; conflict while the link awaits a second person's confirmation
 */
export async function usableLink(deps: Deps, token: string) {
  const link = await linkOfToken(deps.db, token)
  const state = link ? linkState(link, deps.clock.now()) : 'ended'
  if (link && state === 'waiting') throw new Refusal('conflict', {key: 'identity.link.waits'})
  if (!link || state !== 'open') throw linkGone()
  return link
}

/** Sets the password of the link's account, uses up the link, ends all sessions and starts a new one. */
export async function setPasswordByLink(
  deps: Deps,
  caller: Caller,
  token: string,
  password: string,
  browser: Browser,
): Promise<SignedIn> {
  const link = await usableLink(deps, token)
  const passwordHash = await hashPassword(password)
  const owner = {id: link.accountId, name: link.name, officialId: link.officialId, passwordHash}
  return transact(deps, asOwner(caller, owner), async (tx) => {
    if (!(await useLink(tx.db, link.id, tx.now))) throw linkGone()
    await changeOwn(tx.db, owner.id, {passwordHash})
    await endSessions(tx.db, owner.id)
    await endLinks(tx.db, owner.id, tx.now)
    tx.record({type: 'identity.account.link-used', subject: 'Account', subjectId: owner.id})
    return startSession(deps, tx, owner, browser)
  })
}

type Change = {accountId: string; sessionId: string; oldPassword: string; password: string}

/**
 * Changes the user's own password after verifying the old password, and ends all other sessions and all password setup
 * links. Returns a new known-device cookie value, because the previous value was bound to the old password.
 * @throws Refusal invalid at `oldPassword`; too-many
 */
export async function changePassword(deps: Deps, caller: Caller, change: Change, marks: string | undefined) {
  const {accountId, sessionId, oldPassword, password} = change
  const key = counted(deps, 'code', `old password ${accountId}`)
  await transact(deps, {...caller, submission: null}, async (tx) => {
    const seconds = await countAttempt(tx.db, [key], tx.now)
    if (seconds > 0) throw tooSoon(seconds)
  })
  const right = await verifyPassword(await passwordHashOf(deps.db, accountId), oldPassword)
  const passwordHash = right ? await hashPassword(password) : null
  await transact(deps, caller, async (tx) => {
    // A wrong old password is reported only after the duplicate-submission check. If the form is sent twice, the first
    // request has already changed the password.
    if (passwordHash === null) throw invalidField('oldPassword', 'identity.password.oldWrong')
    const account = await accountById(tx.db, accountId)
    tx.require('settle', 'Account', {...account})
    await forgive(tx.db, [key], [], tx.now)
    await changeOwn(tx.db, accountId, {passwordHash})
    await endSessions(tx.db, accountId, sessionId)
    await endLinks(tx.db, accountId, tx.now)
    tx.record({type: 'identity.account.password-changed', subject: 'Account', subjectId: accountId})
    return '/account'
  })
  return withMark(deps.keys, marks, {id: accountId, passwordHash})
}
