// Ends the roles of an official who has left a position, and restores them if that entry is corrected or withdrawn.
import type {Tx} from '#core'
import {addDays, type Day} from '#thai'
import {hasOtherRoleHolder} from '../account/account.store.ts'
import {revokePasswordLinks} from '../link/account-link.store.ts'
import {wasPasswordLinkUsedAfter} from '../second-person/second-person.store.ts'
import {buildAccountAlert} from '../second-person/second-person.ts'
import type {RoleGrantTable} from '../tables.ts'
import {applyGrantChange, revocationColumns, roleMessageValues} from './role-grant.actions.ts'
import {lockUnrevokedGrants} from './role-grant.store.ts'
import {grantState, isSingleRecordRole, rolesRequiringOrderToRemove} from './role-grant.ts'

export type OfficialPositionEndInput = {
  on: Day
  reason: string
  officialId: string
  /**
   * Whether a role or delegated authority should be kept although the official has left a position. It is kept if it
   * was granted for another position, such as the official's new one.
   */
  stays(fromDay: Day, givenAt: string): boolean
  /**
   * Returns the ID of the user who entered the official's transfer or departure. The roles may be revoked later by a
   * background job, so the transaction's actor may not be that user. That user may not acknowledge the resulting
   * oversight alert.
   */
  enteredBy(): Promise<string | null>
}

/**
 * Revokes an official's roles after the official has left the position for which they were granted. This is automatic,
 * so no permission is checked. Roles limited to a single record are not revoked here. Neither is the role of the last
 * administrator, because nobody could grant it again.
 */
export async function revokeGrantsForEndedDuty(
  tx: Tx,
  accountId: string,
  {on, stays, reason, officialId, enteredBy}: OfficialPositionEndInput,
): Promise<void> {
  const unrevoked = (await lockUnrevokedGrants(tx.db, accountId)).filter(
    (grant) =>
      !isSingleRecordRole(grant.role) &&
      grantState(grant, tx.today) !== 'ended' &&
      !stays(grant.fromDay, grant.grantedAt),
  )
  for (const grant of unrevoked) {
    if (grant.role === 'administrator' && !(await hasOtherRoleHolder(tx.db, ['administrator'], [accountId], tx.today)))
      continue
    const isProtected = rolesRequiringOrderToRemove.includes(grant.role)
    const alert = isProtected
      ? {
          ...(await buildAccountAlert(tx, accountId, 'identity.alert.ended', roleMessageValues(grant))),
          concerns: await enteredBy(),
        }
      : undefined
    await applyGrantChange(tx, grant, revocationColumns(tx, on), 'revoked', {reason, alert, after: {officialId}})
  }
}

/** Returns the later date on which a role or mandate should start, or null if it stays as it is. */
export type FindPostponedStart = (period: {fromDay: Day; toDay: Day | null}, grantedAt: string) => Day | null

/** Moves the start of an account's roles to the official's arrival. This is automatic, so no permission is checked. */
export async function postponeGrants(tx: Tx, accountId: string, findStart: FindPostponedStart): Promise<void> {
  for (const grant of await lockUnrevokedGrants(tx.db, accountId)) {
    const fromDay = isSingleRecordRole(grant.role) ? null : findStart(grant, grant.grantedAt)
    if (fromDay) await applyGrantChange(tx, grant, {fromDay}, 'postponed')
  }
}

/**
 * Revokes an account's password setup links before a role or signing authority is given back to it. Returns false if
 * such a link was used after the event `sinceEventId`. Someone else may then have taken over the account without a
 * second person's confirmation.
 */
export async function secureAccountBeforeRoleRestore(
  tx: Tx,
  accountId: string,
  sinceEventId: string,
): Promise<boolean> {
  if (await wasPasswordLinkUsedAfter(tx.db, accountId, sinceEventId)) return false
  await revokePasswordLinks(tx.db, accountId, tx.now)
  return true
}

/**
 * Gives an account back a role that `revokeGrantsForEndedDuty` revoked. Does nothing if a link to set the password was
 * used since then, because someone else may now control the account.
 */
export async function restoreRevokedGrant(tx: Tx, grant: RoleGrantTable, revocationId: string): Promise<void> {
  // If the role was granted again in the meantime, the account already has it, so a held restoration needs no task.
  await tx.applyOrHold(async () => {
    if (!(await secureAccountBeforeRoleRestore(tx, grant.accountId, revocationId))) return
    const alert = await buildAccountAlert(tx, grant.accountId, 'identity.alert.restored', roleMessageValues(grant))
    await applyGrantChange(tx, grant, {revokedBy: null, revokedAt: null, endedOn: null}, 'restored', {alert})
  })
}

/** Updates a revoked role's end date after the date of the transfer or departure that ended it was corrected. */
export async function correctGrantEndDate(tx: Tx, grant: RoleGrantTable, endedOn: Day): Promise<void> {
  if (endedOn === grant.endedOn) return
  const alert = rolesRequiringOrderToRemove.includes(grant.role)
    ? await buildAccountAlert(tx, grant.accountId, 'identity.alert.redated', {
        ...roleMessageValues(grant),
        day: addDays(endedOn, -1),
      })
    : undefined
  await applyGrantChange(tx, grant, {endedOn}, 'end-set', {alert})
}
