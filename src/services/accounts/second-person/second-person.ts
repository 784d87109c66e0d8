// Decides when a second person must confirm a change, who may confirm it, and which alerts the oversight officers get
// when no one does (decision 7).

import {type Ability, type Alert, can, hasRole, type Reader, type Role, type Tx} from '#core'
import {conflict, forbidden, invalidField} from '#lib'
import {hasUnverifiedRoleGrant, initialOverseerRoles} from '#services/alerts'
import {accountById, hasOtherRoleHolder} from '../account/account.store.ts'
import {rolesRequiringOrderToRemove, toRoleMessages} from '../role-grant/role-grant.ts'
import type {ConfirmationWaiver, RoleGrantTable} from '../tables.ts'
import {isInitialSetupPeriod} from './second-person.store.ts'

/**
 * Whether a second person must confirm a change. `waived` gives the reason if a privileged role takes effect without
 * confirmation.
 */
export type ConfirmationRequirement = {awaitsSecond: number; waived: ConfirmationWaiver | null}

/**
 * With `alone`, the server console skips the second person's confirmation. The option has no effect for other actors.
 */
export type ConfirmationOverride = {alone?: boolean | undefined}

type Approver = Pick<Tx, 'actor' | 'today'> & {db: Reader}

/**
 * Whether a holder of one of the roles, other than the actor and the account's owner, could confirm. Users who have
 * never signed in do not count, because they may never do so.
 */
export const hasAvailableSecondApprover = (
  tx: Approver,
  roles: readonly Role[],
  accountId: string | null,
): Promise<boolean> => hasOtherRoleHolder(tx.db, roles, [accountId, tx.actor.accountId], tx.today, {used: true})

/**
 * Decides whether an account change must be confirmed by a second person. During initial setup, confirmation is skipped
 * if nobody could give it. After that, only the server console can skip it, which keeps an office from being locked
 * out.
 */
export async function decideConfirmationRequirement(
  tx: Tx,
  hasConfirmer: boolean,
  {alone}: ConfirmationOverride,
): Promise<ConfirmationRequirement> {
  if (!hasConfirmer && (await isInitialSetupPeriod(tx.db))) return {awaitsSecond: 0, waived: 'nobody-could'}
  if (tx.actor.kind === 'console' && (alone || !hasConfirmer)) return {awaitsSecond: 0, waived: 'console'}
  return {awaitsSecond: 1, waived: null}
}

/**
 * Builds an alert about an account. The alert shows the username beside the display name, because the username cannot
 * be changed.
 */
export async function buildAccountAlert(tx: Tx, id: string, key: string, values: Alert['values'] = {}): Promise<Alert> {
  const account = await accountById(tx.db, id)
  return {key, values: {account: `${account?.name} (${account?.accountName})`, ...values}}
}

/**
 * Builds an alert about access that an account has gained. The account's owner, who may have benefited, cannot
 * acknowledge it.
 */
export const buildAccessGainAlert: typeof buildAccountAlert = async (tx, id, key, values) => ({
  ...(await buildAccountAlert(tx, id, key, values)),
  concerns: id,
})

/**
 * Builds the alert for removing roles from an account, or returns undefined if none of them is a protected role.
 * @throws Refusal invalid if a protected role is removed without an order number
 */
export async function buildRoleRemovalAlert(tx: Tx, id: string, roles: readonly Role[], order?: string | null) {
  const lost = roles.filter((role) => rolesRequiringOrderToRemove.includes(role))
  if (lost.length === 0) return undefined
  if (!order || !/\p{N}/u.test(order)) throw invalidField('orderNumber', 'identity.removal.orderNeeded')
  return buildAccountAlert(tx, id, 'identity.alert.removed', {roles: toRoleMessages(lost), order})
}

/**
 * Throws `forbidden` unless the actor is a user account. Neither the server console nor the system can act as the
 * second person.
 */
export function assertHumanActor(tx: Tx): void {
  if (tx.actor.accountId === null) throw forbidden('identity.grant.needsPerson')
}

/**
 * Whether the user may reject a role grant. A pending grant can be rejected. So can one that took effect without a
 * second person's approval, because nobody has verified the account and it might be a test account.
 */
export const canRejectRoleGrant = async (db: Reader, ability: Ability, grant: RoleGrantTable): Promise<boolean> =>
  can(ability, 'confirm', 'RoleGrant', grant) ||
  (can(ability, 'refuse', 'RoleGrant', grant) && (await hasUnverifiedRoleGrant(db, grant.accountId)))

/**
 * Whether the user may act as the second approver of an account change. If no one ever verified this user's
 * role, the administrator might control the account and be approving their own change. Such a user may therefore
 * approve only as a last resort: as the only head of HR or chief auditor, or before anyone in those roles has signed
 * in.
 */
export async function isEligibleSecondPerson(approver: Approver): Promise<boolean> {
  if (!(await hasUnverifiedRoleGrant(approver.db, approver.actor.accountId))) return true
  const own = initialOverseerRoles.filter((role) => hasRole(approver.actor, role))
  return !(await hasAvailableSecondApprover(approver, own.length > 0 ? own : initialOverseerRoles, null))
}

/**
 * Checks that the current user may act as the second approver of an account change.
 * @returns the alert to raise when an unverified user approves
 * @throws Refusal conflict
 */
export async function checkSecondApproverEligibility(
  tx: Tx,
  accountId: string,
  what: string,
): Promise<Alert | undefined> {
  if (!(await hasUnverifiedRoleGrant(tx.db, tx.actor.accountId))) return undefined
  if (!(await isEligibleSecondPerson(tx))) throw conflict('identity.grant.unchecked')
  return buildAccountAlert(tx, accountId, 'identity.alert.confirmed', {what: {key: what}})
}
