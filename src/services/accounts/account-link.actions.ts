import type {Role, Tx} from '#core'
import {conflict, forbidden, hashToken, newId, newToken, orNotFound} from '#lib'
import {overseers} from '#services/alerts'
import {accountById, visibleAccount} from './account.store.ts'
import {changeLink, endLinks, insertLink, loadLink} from './account-link.store.ts'
import {linkEnd, linkState, secondFor} from './account-link.ts'
import {hasPeer, standingPowers} from './peer-scope.store.ts'
import {keyRoles} from './role-grant.ts'
import {standingRoles} from './second-person.store.ts'
import {checkConfirmer, gainAlert, hasSecond, type Override, requirePerson, waitOrWaive} from './second-person.ts'
import type {AccountLinkTable} from './tables.ts'

/**
 * A new password setup link. The token is shown once and never stored. If `waits` is true, a second person must confirm
 * the link before it can be used.
 */
export type MadeLink = {token: string; expiresAt: string; waits: boolean}

/**
 * Creates a one-time link for setting an account's password, and ends its older links. If the account has a privileged
 * role or a mandate, a second person must confirm the link.
 * @throws Refusal forbidden for the user's own account, whose password is changed by entering the old one
 */
export async function linkFor(tx: Tx, accountId: string, override: Override = {}): Promise<MadeLink> {
  const account = orNotFound(await visibleAccount(tx.db, tx.ability, accountId))
  if (accountId === tx.actor.accountId) throw forbidden('identity.link.notSelf')
  tx.require('link', 'Account', account)
  if (account.closedAt !== null) throw conflict('identity.account.closedAlready')
  return writeLink(tx, accountId, linkEnd(tx.now), {...override, alerts: true})
}

/**
 * Builds the oversight alert for access to an account that no second person has confirmed. Returns undefined if the
 * account has no roles and no linked official.
 */
export async function accessAlert(tx: Tx, accountId: string, key: string) {
  const opens =
    (await accountById(tx.db, accountId))?.officialId || (await standingRoles(tx.db, accountId, tx.today)).length > 0
  return opens ? gainAlert(tx, accountId, key) : undefined
}

/** Stores a new password setup link with its audit event. The caller must check the permission. */
export async function writeLink(
  tx: Tx,
  accountId: string,
  expiresAt: string,
  how: Override & {alerts?: boolean} = {},
): Promise<MadeLink> {
  const token = newToken()
  const link = {...(await secondPerson(tx, accountId, how)), ...newLink(tx, accountId, token), expiresAt}
  await endLinks(tx.db, accountId, tx.now)
  await insertLink(tx.db, link)
  const waits = link.awaitsSecond === 1
  const after = {waits, waived: link.waived, expiresAt}
  const alert = how.alerts && !waits ? await accessAlert(tx, accountId, 'identity.alert.link') : undefined
  tx.record({type: 'identity.account.link-made', subject: 'Account', subjectId: accountId, after, alert})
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

/**
 * Determines whether recovering access to this account needs a second person's confirmation, and which role may give
 * it.
 */
export async function secondPerson(
  tx: Tx,
  accountId: string,
  override: Override,
): Promise<Pick<AccountLinkTable, 'awaitsSecond' | 'confirmRole' | 'waived'>> {
  // Future and unconfirmed roles count too, because whoever sets the password today will later hold them.
  const roles = await standingRoles(tx.db, accountId, tx.today)
  const {needed, confirmRole} = secondFor(roles)
  if (!needed) return {awaitsSecond: 0, confirmRole: null, waived: null}
  const hasPeerWith = async (role: Role) =>
    hasPeer(tx, role, await standingPowers(tx.db, [accountId], tx.today), accountId)
  const hasUsual =
    (await hasSecond(tx, overseers, accountId)) || (confirmRole !== null && (await hasPeerWith(confirmRole)))
  // If no usual confirmer exists, as for the only oversight officer, an HR officer may confirm.
  const byOfficer = !hasUsual && roles.some((role) => keyRoles.includes(role)) && (await hasPeerWith('hr-officer'))
  return {
    ...(await waitOrWaive(tx, hasUsual || byOfficer, override)),
    confirmRole: byOfficer ? 'hr-officer' : confirmRole,
  }
}

const load = async (tx: Tx, id: string) => {
  const link = await loadLink(tx.db, tx.ability, id, tx.today)
  if (linkState(link, tx.now) !== 'waiting') throw conflict('identity.link.notWaiting')
  tx.require('confirm', 'AccountLink', link)
  return link
}

/** Confirms a password setup link as the second person. The link becomes usable, and its validity period restarts. */
export async function confirmLink(tx: Tx, id: string, {version}: {version: number}): Promise<void> {
  requirePerson(tx)
  const {accountId} = await load(tx, id)
  const confirmed = {confirmedBy: tx.actor.accountId, confirmedAt: tx.now, expiresAt: linkEnd(tx.now)}
  if (!(await changeLink(tx.db, {id, version}, confirmed))) throw conflict('refusal.changed')
  const alert = await checkConfirmer(tx, accountId, 'identity.link.reset')
  tx.record({type: 'identity.account.link-confirmed', subject: 'Account', subjectId: accountId, alert})
}

/** Rejects a password setup link as the second person, so that it can never be used. */
export async function refuseLink(tx: Tx, id: string, {version, reason}: {version: number; reason: string}) {
  const {accountId} = await load(tx, id)
  if (!(await changeLink(tx.db, {id, version}, {endedAt: tx.now}))) throw conflict('refusal.changed')
  tx.record({type: 'identity.account.link-refused', subject: 'Account', subjectId: accountId, reason})
}
