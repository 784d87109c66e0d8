import type {Tx} from '#core'
import {conflict, forbidden, hashToken, newId, newToken, notFound} from '#lib'
import {visibleAccount} from './account.store.ts'
import {changeLink, endLinks, insertLink, visibleLink} from './account-link.store.ts'
import {linkEnd, linkState, secondFor} from './account-link.ts'
import {hasSecond, requirePerson} from './role-grant.actions.ts'
import {standingGrants} from './role-grant.store.ts'
import {confirmingRoles, grantState, keyRoles, orderKeepers} from './role-grant.ts'
import type {AccountLinkTable} from './tables.ts'

/** The token is shown once and never stored. `waits`: a second person must confirm the link before it can be used. */
export type MadeLink = {token: string; expiresAt: string; waits: boolean}

/**
 * Makes a one-time link for an account, to set its first password or another one. All its older links end. The link of
 * an account with a powerful role waits for a second person, unless nobody could confirm it.
 * @throws Refusal forbidden for one's own account: the password page asks for the old password instead
 */
export async function linkFor(tx: Tx, accountId: string): Promise<MadeLink> {
  const account = await visibleAccount(tx.db, tx.ability, accountId)
  if (!account) throw notFound()
  if (accountId === tx.actor.accountId) throw forbidden('identity.link.notSelf')
  tx.require('link', 'Account', account)
  if (account.closedAt !== null) throw conflict('identity.account.closedAlready')
  return writeLink(tx, accountId, linkEnd(tx.now))
}

/** Writes a link with its event. Permission must have been checked before. */
export async function writeLink(tx: Tx, accountId: string, expiresAt: string): Promise<MadeLink> {
  const token = newToken()
  const link = {...(await secondPerson(tx, accountId)), ...newLink(tx, accountId, token), expiresAt}
  await endLinks(tx.db, accountId, tx.now)
  await insertLink(tx.db, link)
  const waits = link.awaitsSecond === 1
  const after = {waits, waived: link.waived, expiresAt}
  tx.record({type: 'identity.account.link-made', subject: 'Account', subjectId: accountId, after})
  return {token, expiresAt, waits}
}

const newLink = (tx: Tx, accountId: string, token: string) => ({
  id: newId(),
  tokenHash: hashToken(token),
  accountId,
  createdBy: tx.actor.accountId,
  createdAt: tx.now,
  confirmedBy: null,
  confirmedAt: null,
  usedAt: null,
  endedAt: null,
  version: 1,
})

/** Whether taking over this account needs a second person, and who may be that. */
export async function secondPerson(
  tx: Tx,
  accountId: string,
): Promise<Pick<AccountLinkTable, 'awaitsSecond' | 'confirmRole' | 'waived'>> {
  // roles that have not begun or are not confirmed count too: whoever sets the password today will hold them
  const grants = (await standingGrants(tx.db, accountId)).filter((grant) => grantState(grant, tx.today) !== 'ended')
  const {needed, confirmRole} = secondFor(grants.map((grant) => grant.role))
  if (!needed) return {awaitsSecond: 0, confirmRole: null, waived: null}
  const wanted = [...confirmingRoles, ...(confirmRole ? [confirmRole] : [])]
  if (await hasSecond(tx, wanted, accountId)) return {awaitsSecond: 1, confirmRole, waived: null}
  // Otherwise the administrator could take the account of a governor who never came, and confirm everything with it.
  for (const keeper of grants.some(({role}) => keyRoles.includes(role)) ? orderKeepers : [])
    if (await hasSecond(tx, [keeper], accountId)) return {awaitsSecond: 1, confirmRole: keeper, waived: null}
  return {awaitsSecond: 0, confirmRole, waived: 'nobody-could'}
}

const load = async (tx: Tx, id: string) => {
  const link = await visibleLink(tx.db, tx.ability, id)
  if (!link) throw notFound()
  if (linkState(link, tx.now) !== 'waiting') throw conflict('identity.link.notWaiting')
  tx.require('confirm', 'AccountLink', link)
  return link
}

/** The second person agrees: the link can be used, and its time starts anew. */
export async function confirmLink(tx: Tx, id: string, {version}: {version: number}): Promise<void> {
  requirePerson(tx)
  const {accountId} = await load(tx, id)
  const confirmed = {confirmedBy: tx.actor.accountId, confirmedAt: tx.now, expiresAt: linkEnd(tx.now)}
  if (!(await changeLink(tx.db, {id, version}, confirmed))) throw conflict('refusal.changed')
  tx.record({type: 'identity.account.link-confirmed', subject: 'Account', subjectId: accountId})
}

/** The second person refuses: the link can never be used. */
export async function refuseLink(tx: Tx, id: string, {version, reason}: {version: number; reason: string}) {
  const {accountId} = await load(tx, id)
  if (!(await changeLink(tx.db, {id, version}, {endedAt: tx.now}))) throw conflict('refusal.changed')
  tx.record({type: 'identity.account.link-refused', subject: 'Account', subjectId: accountId, reason})
}
