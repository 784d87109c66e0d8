// Hands a role over to a successor, and undoes such a handover.
import {loadRecordEvents, rowById, type Tx} from '#core'
import {conflict, newId, Refusal} from '#lib'
import type {ResponsibilityTransfer} from '#services/handover'
import {addDays, type Day} from '#thai'
import {applyGrantChange, grantRole, hasSameRoleAndScope, loadGrant, revokeGrant} from './role-grant.actions.ts'
import {insertGrant, lockUnrevokedGrants} from './role-grant.store.ts'
import {findUncoveredPeriods, getGrantEndDate, grantPeriodsOverlap} from './role-grant.ts'

/**
 * Hands a role over: grants it to the successor from `day`, except for periods that the successor already holds, and
 * ends the original grant on the day before. For an oversight officer's role, `reason` must cite the order.
 */
export async function handOverGrant(tx: Tx, {id, to, day, reason}: ResponsibilityTransfer): Promise<void> {
  const grant = await loadGrant(tx, id)
  tx.require('revoke', 'RoleGrant', grant)
  if (to) {
    if (!to.accountId) throw new Refusal('conflict', {key: 'identity.grant.noAccount', values: {name: to.name}})
    const {role, scopeKind, scopeId, toDay} = grant
    const own = (await lockUnrevokedGrants(tx.db, to.accountId)).filter((other) => hasSameRoleAndScope(other, grant))
    for (const gap of findUncoveredPeriods({fromDay: day, toDay}, own))
      await grantRole(tx, to.accountId, {role, scopeKind, scopeId, ...gap, reason})
  }
  const lastDay = addDays(day, -1)
  if (grant.revokedAt === null || (getGrantEndDate(grant) ?? day) >= day)
    await revokeGrant(tx, id, {version: grant.version, reason, orderNumber: reason, lastDay})
  // Also shorten the original role assignment's planned end date (`toDay`). Otherwise the role could be offered for
  // handover again, or be restored later so that both the old holder and the successor have it.
  const ended = await loadGrant(tx, id)
  if ((ended.toDay ?? day) >= day) await applyGrantChange(tx, ended, {toDay: lastDay}, 'end-set', {reason})
}

/** Stores the successor's grant as if it were confirmed, in a transaction that the caller rolls back. */
export async function simulateGrantHandover(
  tx: Tx,
  {id, to, day}: Pick<ResponsibilityTransfer, 'id' | 'to' | 'day'>,
): Promise<void> {
  const grant = await rowById(tx.db, 'roleGrant', id)
  if (!grant || !to?.accountId) return
  const inForce = {fromDay: day, toDay: null, awaitsSecond: 0, revokedAt: null, revokedBy: null, endedOn: null}
  await insertGrant(tx.db, {...grant, ...inForce, id: newId(), accountId: to.accountId})
}

/**
 * Undoes `handOverGrant`. The original holder gets a new grant for the remaining period, so a privileged role needs a
 * second person's confirmation again.
 */
export async function undoGrantHandover(tx: Tx, {id, to, day, reason}: ResponsibilityTransfer): Promise<void> {
  const grant = await loadGrant(tx, id)
  const {accountId, role, scopeKind, scopeId} = grant
  const alike = async (of: string) =>
    (await lockUnrevokedGrants(tx.db, of)).filter((other) => hasSameRoleAndScope(other, grant))
  // The handover shortened this role grant, so only its audit event still holds the original end date. The event also
  // holds the handover's reason. The successor's grants have the same reason, which is how they are found below.
  const history = await loadRecordEvents(tx.db, 'RoleGrant', id)
  const cut = history.findLast(({payload}) => payload?.after?.toDay === addDays(day, -1))?.payload
  if (!cut) throw conflict('refusal.changed')
  const rest = {fromDay: day > tx.today ? day : tx.today, toDay: (cut.before?.toDay ?? null) as Day | null}
  for (const gap of findUncoveredPeriods(rest, await alike(accountId)))
    await grantRole(tx, accountId, {role, scopeKind, scopeId, ...gap, reason})
  for (const other of await alike(to?.accountId ?? ''))
    if (other.reason === cut.reason && grantPeriodsOverlap(other, rest))
      await revokeGrant(tx, other.id, {version: other.version, reason, orderNumber: reason})
}
