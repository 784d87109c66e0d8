import {can, type Role, type Tx} from '#core'
import {conflict, forbidden, hashToken, newId, newToken, orNotFound} from '#lib'
import {overseerRoles} from '#services/alerts'
import {accountById, findVisibleAccount} from '../account/account.store.ts'
import {grantConfirmerRoles} from '../role-grant/role-grant.ts'
import {hasPeerConfirmer, listAccountPrivileges} from '../second-person/peer-scope.store.ts'
import {listUnexpiredRoles} from '../second-person/second-person.store.ts'
import {
  assertHumanActor,
  buildAccessGainAlert,
  type ConfirmationOverride,
  checkSecondApproverEligibility,
  decideConfirmationRequirement,
  hasAvailableSecondApprover,
} from '../second-person/second-person.ts'
import type {AccountLinkTable, RoleGrantTable} from '../tables.ts'
import {
  insertPasswordLink,
  listOpenPasswordLinks,
  loadPasswordLink,
  revokePasswordLinks,
  updatePasswordLink,
} from './account-link.store.ts'
import {getPasswordResetApprovalRule, passwordLinkExpiry, passwordLinkState} from './account-link.ts'

/**
 * A new password setup link. The token is shown once and never stored. If `waits` is true, a second person must confirm
 * the link before it can be used.
 */
export type CreatedPasswordLink = {token: string; expiresAt: string; waits: boolean}

/**
 * Creates a one-time link for setting an account's password, and ends its older links. If the account has a privileged
 * role or a mandate, a second person must confirm the link.
 * @throws Refusal forbidden for the user's own account, whose password is changed by entering the old one
 */
export async function createPasswordLink(
  tx: Tx,
  accountId: string,
  override: ConfirmationOverride = {},
): Promise<CreatedPasswordLink> {
  const account = orNotFound(await findVisibleAccount(tx.db, tx.ability, accountId))
  if (accountId === tx.actor.accountId) throw forbidden('identity.link.notSelf')
  tx.require('link', 'Account', account)
  if (account.closedAt !== null) throw conflict('identity.account.closedAlready')
  return insertPasswordLinkWithAuditEvent(tx, accountId, passwordLinkExpiry(tx.now), {...override, alerts: true})
}

/**
 * Builds the alert that tells oversight officers that someone gained a way into an account, such as a password setup
 * link, without a second person's approval. Returns undefined if the account has no roles and no linked personnel file,
 * since it then exposes nothing.
 */
export async function buildAccountAccessAlert(tx: Tx, accountId: string, key: string) {
  const opens =
    (await accountById(tx.db, accountId))?.officialId ||
    (await listUnexpiredRoles(tx.db, accountId, tx.today)).length > 0
  return opens ? buildAccessGainAlert(tx, accountId, key) : undefined
}

/** Stores a new password setup link with its audit event. The caller must check the permission. */
export async function insertPasswordLinkWithAuditEvent(
  tx: Tx,
  accountId: string,
  expiresAt: string,
  options: ConfirmationOverride & {alerts?: boolean; alwaysWaits?: boolean} = {},
): Promise<CreatedPasswordLink> {
  const token = newToken()
  const link = {
    ...(options.alwaysWaits
      ? {awaitsSecond: 1, confirmRole: null, waived: null}
      : await getAccountRecoveryApprovalRequirement(tx, accountId, options)),
    ...newLink(tx, accountId, token),
    expiresAt,
  }
  await revokePasswordLinks(tx.db, accountId, tx.now)
  await insertPasswordLink(tx.db, link)
  const waits = link.awaitsSecond === 1
  const after = {waits, waived: link.waived, expiresAt}
  const alert =
    options.alerts && !waits ? await buildAccountAccessAlert(tx, accountId, 'identity.alert.link') : undefined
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
export async function getAccountRecoveryApprovalRequirement(
  tx: Tx,
  accountId: string,
  override: ConfirmationOverride,
): Promise<Pick<AccountLinkTable, 'awaitsSecond' | 'confirmRole' | 'waived'>> {
  // The account's roles decide whether a password reset needs a second person's confirmation. Include future and
  // unconfirmed roles, because whoever sets the password today will gain those roles later.
  const roles = await listUnexpiredRoles(tx.db, accountId, tx.today)
  const {needed, confirmRole} = getPasswordResetApprovalRule(roles)
  if (!needed) return {awaitsSecond: 0, confirmRole: null, waived: null}
  const hasPeerWith = async (role: Role) =>
    hasPeerConfirmer(tx, role, await listAccountPrivileges(tx.db, [accountId], tx.today), accountId)
  const hasUsual =
    (await hasAvailableSecondApprover(tx, overseerRoles, accountId)) ||
    (confirmRole !== null && (await hasPeerWith(confirmRole)))
  // A password link normally needs confirmation by an oversight officer or a peer of the account's owner. If there is
  // none, for example when the link is for the only oversight officer, an HR officer may confirm it.
  const byOfficer =
    !hasUsual && roles.some((role) => grantConfirmerRoles.includes(role)) && (await hasPeerWith('hr-officer'))
  return {
    ...(await decideConfirmationRequirement(tx, hasUsual || byOfficer, override)),
    confirmRole: byOfficer ? 'hr-officer' : confirmRole,
  }
}

const requireConfirmableLink = async (tx: Tx, id: string) => {
  const link = await loadPasswordLink(tx.db, tx.ability, id, tx.today)
  if (passwordLinkState(link, tx.now) !== 'waiting') throw conflict('identity.link.notWaiting')
  tx.require('confirm', 'AccountLink', link)
  return link
}

/** Confirms a password setup link as the second person. The link becomes usable, and its validity period restarts. */
export async function confirmPasswordLink(tx: Tx, id: string, {version}: {version: number}): Promise<void> {
  assertHumanActor(tx)
  const {accountId, expiresAt: printedExpiry} = await requireConfirmableLink(tx, id)
  const restarted = passwordLinkExpiry(tx.now)
  const expiresAt = printedExpiry > restarted ? printedExpiry : restarted
  const confirmed = {confirmedBy: tx.actor.accountId, confirmedAt: tx.now, expiresAt}
  if (!(await updatePasswordLink(tx.db, {id, version}, confirmed))) throw conflict('refusal.changed')
  const alert = await checkSecondApproverEligibility(tx, accountId, 'identity.link.reset')
  tx.record({type: 'identity.account.link-confirmed', subject: 'Account', subjectId: accountId, alert})
}

/**
 * Confirms the first password setup link that was issued together with this role, if the actor may confirm links.
 * Whoever vouches for the role vouches for its holder's account.
 */
export async function confirmLinkIssuedWithGrant(tx: Tx, grant: RoleGrantTable): Promise<void> {
  const [link] = await listOpenPasswordLinks(tx.db, grant.accountId, tx.now)
  if (!link || link.createdAt !== grant.grantedAt || link.createdBy !== grant.grantedBy || link.confirmRole !== null)
    return
  if (!can(tx.ability, 'confirm', 'AccountLink', link) || (await accountById(tx.db, grant.accountId))?.hasPassword)
    return
  await confirmPasswordLink(tx, link.id, link)
}

/** Rejects a password setup link as the second person, so that it can never be used. */
export async function rejectPasswordLink(tx: Tx, id: string, {version, reason}: {version: number; reason: string}) {
  const {accountId} = await requireConfirmableLink(tx, id)
  if (!(await updatePasswordLink(tx.db, {id, version}, {endedAt: tx.now}))) throw conflict('refusal.changed')
  tx.record({type: 'identity.account.link-refused', subject: 'Account', subjectId: accountId, reason})
}
