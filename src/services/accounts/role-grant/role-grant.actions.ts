import type {Alert, NewEvent, Tx} from '#core'
import {conflict, forbidden, invalid, newId, orNotFound} from '#lib'
import {addDays, type Day} from '#thai'
import {accountById, findVisibleAccount, hasOtherRoleHolder, invalidateAbility} from '../account/account.store.ts'
import {confirmLinkIssuedWithGrant} from '../link/account-link.actions.ts'
import {listOpenPasswordLinks, revokePasswordLinks} from '../link/account-link.store.ts'
import {unitNames} from '../official/person.store.ts'
import {hasPeerConfirmer} from '../second-person/peer-scope.store.ts'
import {
  assertHumanActor,
  buildAccessGainAlert,
  buildAccountAlert,
  buildRoleRemovalAlert,
  type ConfirmationOverride,
  type ConfirmationRequirement,
  canRejectRoleGrant,
  checkSecondApproverEligibility,
  decideConfirmationRequirement,
  hasAvailableSecondApprover,
} from '../second-person/second-person.ts'
import type {RoleGrantTable} from '../tables.ts'
import {
  findVisibleGrant,
  type GrantConfirmationMethod,
  insertGrant,
  listRoleHolderIds,
  lockUnrevokedGrants,
  updateGrantAtVersion,
} from './role-grant.store.ts'
import {
  getGrantEndDate,
  grantConfirmerRoles,
  grantPeriodsOverlap,
  grantState,
  isPrivilegedRole,
  type NewGrant,
  validateGrantEndDate,
} from './role-grant.ts'

/**
 * Options for granting a role. A grant that takes effect without a second person's confirmation normally raises an
 * alert. Set `inBatch` if the caller will raise one combined alert for several such grants instead. With
 * `alwaysWaits`, the grant awaits confirmation whatever its role, so it raises no alert.
 */
type GrantOptions = ConfirmationOverride & {inBatch?: boolean; alwaysWaits?: boolean}

/**
 * Grants a role to an account and returns the grant's id. A privileged role awaits a second person's confirmation; a
 * grant that takes effect without confirmation raises an alert.
 * @throws Refusal forbidden for the caller's own account; invalid if the account has the same role and scope in an
 * overlapping period
 */
export async function grantRole(tx: Tx, accountId: string, grant: NewGrant, how: GrantOptions = {}): Promise<string> {
  const account = orNotFound(await findVisibleAccount(tx.db, tx.ability, accountId))
  if (accountId === tx.actor.accountId) throw forbidden('identity.grant.notSelf')
  tx.require('grant', 'RoleGrant', {...grant, accountId})
  if (account.closedAt !== null) throw conflict('identity.account.closedAlready')
  const second =
    isPrivilegedRole(grant.role) && !how.alwaysWaits
      ? await decideConfirmationRequirement(tx, await hasConfirmer(tx, accountId, grant), how)
      : {awaitsSecond: how.alwaysWaits ? 1 : 0, waived: null}
  const mayReplace = tx.actor.kind === 'console' && second.awaitsSecond === 0
  let {reason} = grant
  for (const other of await lockUnrevokedGrants(tx.db, accountId)) {
    if (!hasSameRoleAndScope(other, grant) || !grantPeriodsOverlap(other, grant)) continue
    // The server console may replace a grant that is still unconfirmed. Any other overlap violates `grantHeldOnce`.
    if (!mayReplace || grantState(other, tx.today) !== 'waiting') continue
    await applyGrantChange(tx, other, revocationColumns(tx), 'revoked')
    reason ??= other.reason
  }
  const key = second.waived ? 'identity.alert.waived' : 'identity.alert.granted'
  const isQuiet = second.awaitsSecond === 1 || (how.inBatch && !second.waived)
  const alert = isQuiet ? undefined : await buildAccessGainAlert(tx, accountId, key, roleMessageValues(grant))
  const id = await insertGrantWithAuditEvent(tx, accountId, {...grant, reason}, second, alert)
  if ((isPrivilegedRole(grant.role) && account.hasPassword) || (await hasLinkFromHr(tx, accountId)))
    await revokePasswordLinks(tx.db, accountId, tx.now)
  return id
}

/**
 * Whether anyone is available to approve this role assignment. That can be an oversight officer, an HR user who enters
 * the signed appointment order, or another user with the same role.
 */
const hasConfirmer = async (tx: Tx, accountId: string, grant: NewGrant): Promise<boolean> =>
  (await hasAvailableSecondApprover(tx, grantConfirmerRoles, accountId)) ||
  hasPeerConfirmer(tx, grant.role, [grant], accountId)

/**
 * Whether the account has an unused password setup link issued by HR rather than an administrator. HR may issue links
 * only for accounts without a role, so such a link must end when a role is granted.
 */
async function hasLinkFromHr({db, now, today}: Tx, accountId: string): Promise<boolean> {
  const makers = (await listOpenPasswordLinks(db, accountId, now)).flatMap(({createdBy}) => createdBy ?? [])
  if (makers.length === 0) return false
  const administrators = await listRoleHolderIds(db, 'administrator', today)
  return makers.some((id) => !administrators.includes(id))
}

/** Writes a grant with its event. Permission must have been checked before. */
export async function insertGrantWithAuditEvent(
  tx: Tx,
  accountId: string,
  grant: NewGrant,
  second: ConfirmationRequirement,
  alert?: Alert,
) {
  const row: RoleGrantTable = {
    id: newId(),
    accountId,
    ...grant,
    grantedBy: tx.actor.accountId,
    grantedAt: tx.now,
    ...second,
    confirmedBy: null,
    confirmedAt: null,
    revokedBy: null,
    revokedAt: null,
    endedOn: null,
    version: 1,
  }
  await insertGrant(tx.db, row)
  await invalidateAbility(tx.db, accountId)
  const {scopeKind, scopeId, fromDay, toDay, reason} = grant
  const {after, ...grantEvent} = await buildGrantEvent(tx, 'made', row)
  tx.record({
    ...grantEvent,
    alert,
    after: {...after, scopeKind, scopeId, fromDay, toDay, ...second},
    ...(reason ? {reason} : {}),
  })
  return row.id
}

/**
 * Grants a role over a single record and returns the grant's id. The department that owns the record decides this, not
 * the administrator, so the permission is checked against the department's `unitId`.
 * @throws Refusal forbidden for the caller's own account; conflict if the account is closed or has the same role and
 * scope in an overlapping period
 */
export async function grantRecordScopedRole(
  tx: Tx,
  accountId: string,
  grant: NewGrant,
  unitId: string,
): Promise<string> {
  if (accountId === tx.actor.accountId) throw forbidden('identity.grant.notSelf')
  tx.require('grant', 'RoleGrant', {...grant, accountId, unitId})
  const account = orNotFound(await accountById(tx.db, accountId))
  if (account.closedAt !== null) throw conflict('identity.account.closedAlready')
  // The lock makes concurrent grants to one account wait for each other.
  await lockUnrevokedGrants(tx.db, accountId)
  return insertGrantWithAuditEvent(tx, accountId, grant, {awaitsSecond: 0, waived: null})
}

export type RoleAndScope = Pick<NewGrant, 'role' | 'scopeKind' | 'scopeId'>

export const hasSameRoleAndScope = (grant: RoleAndScope, {role, scopeKind, scopeId}: RoleAndScope): boolean =>
  grant.role === role && grant.scopeKind === scopeKind && grant.scopeId === scopeId

export const roleMessageValues = ({role}: Pick<NewGrant, 'role'>) => ({role: {key: `role.${role}`}})

async function buildGrantEvent(tx: Tx, verb: string, {id, scopeKind, scopeId, accountId, role}: RoleGrantTable) {
  const unit = scopeKind === 'unit' ? (await unitNames(tx.db, [scopeId])).get(scopeId ?? '') : undefined
  const grantEvent: NewEvent = {
    type: `identity.role-grant.${verb}`,
    subject: 'RoleGrant',
    subjectId: id,
    unitId: scopeKind === 'unit' ? scopeId : null,
    after: {accountId, role, ...(unit ? {unit} : {})},
  }
  return grantEvent
}

type ExpectedVersion = {version: number}
type Revocation = ExpectedVersion & {
  reason: string
  orderNumber?: string | null
  lastDay?: Day | null
  isMistake?: boolean
}

export const loadGrant = async (tx: Tx, id: string) => {
  return orNotFound(await findVisibleGrant(tx.db, tx.ability, id))
}

/**
 * Confirms a pending role grant as the second person, so that the role takes effect. The actor must be a user account.
 * @throws Refusal forbidden for the server console, the grantor and the grantee
 */
export async function confirmGrant(
  tx: Tx,
  id: string,
  {version}: ExpectedVersion,
  how: GrantConfirmationMethod = 'confirm',
): Promise<void> {
  assertHumanActor(tx)
  const grant = await loadGrant(tx, id)
  if (grantState(grant, tx.today) !== 'waiting') throw conflict('identity.grant.notWaiting')
  tx.require(how, 'RoleGrant', grant)
  const confirmed = {confirmedBy: tx.actor.accountId, confirmedAt: tx.now}
  const alert = await checkSecondApproverEligibility(tx, grant.accountId, `role.${grant.role}`)
  await applyGrantChange(tx, {...grant, version}, confirmed, 'confirmed', {alert})
  await confirmLinkIssuedWithGrant(tx, grant)
}

/**
 * Rejects a role grant as the second person. A pending role never takes effect, and a role that took effect without
 * confirmation ends.
 */
export async function rejectRoleGrant(
  tx: Tx,
  id: string,
  {version, reason}: ExpectedVersion & {reason: string},
): Promise<void> {
  const grant = await loadGrant(tx, id)
  if (!(await canRejectRoleGrant(tx.db, tx.ability, grant)))
    throw grantState(grant, tx.today) === 'waiting' ? forbidden() : conflict('identity.grant.notWaiting')
  const alert = grant.waived
    ? await buildAccountAlert(tx, grant.accountId, 'identity.alert.refused', roleMessageValues(grant))
    : undefined
  await applyGrantChange(tx, {...grant, version}, revocationColumns(tx, grant.fromDay), 'refused', {reason, alert})
}

/**
 * Ends a role immediately, or on a past or future `lastDay`. With `isMistake`, the role counts as never held. For a
 * role that has already ended, this corrects the end date.
 * @throws Refusal invalid; conflict if no other administrator would remain
 */
export async function revokeGrant(tx: Tx, id: string, input: Revocation): Promise<void> {
  const {version, reason, orderNumber, lastDay = null, isMistake = false} = input
  const grant = {...(await loadGrant(tx, id)), version}
  tx.require('revoke', 'RoleGrant', grant)
  const state = grantState(grant, tx.today)
  const hasEnded = state === 'revoked' || state === 'ended'
  if (state === 'refused' || (hasEnded && !lastDay && !isMistake)) throw conflict('identity.grant.overAlready')
  const problems = validateGrantEndDate(grant, input, tx.today)
  if (problems.length > 0) throw invalid(problems)
  const isAhead = lastDay !== null && lastDay >= tx.today
  if (grant.role === 'administrator' && !hasEnded)
    for (const day of isAhead ? [addDays(lastDay, 1), grant.toDay ?? '9999-12-31'] : [tx.today])
      if (!(await hasOtherRoleHolder(tx.db, ['administrator'], [grant.accountId], day)))
        throw conflict('identity.grant.lastAdministrator')
  let alert = await buildRoleRemovalAlert(tx, grant.accountId, state === 'waiting' ? [] : [grant.role], orderNumber)
  if (alert && isMistake) alert = {...alert, key: 'identity.alert.mistake'}
  if (alert && lastDay) alert = {key: 'identity.alert.lastDay', values: {...alert.values, day: lastDay}}
  // Moving the end date later alerts the oversight officers, because documents that this user signed during the added
  // days would then count as validly signed.
  if (lastDay && lastDay > (getGrantEndDate(grant) ?? lastDay))
    alert ??= await buildAccessGainAlert(tx, grant.accountId, 'identity.alert.redated', {
      ...roleMessageValues(grant),
      day: lastDay,
    })
  if (isAhead) return applyGrantChange(tx, grant, {toDay: lastDay}, 'end-set', {reason, alert})
  const endedOn = isMistake ? grant.fromDay : lastDay ? addDays(lastDay, 1) : tx.today
  if (state === 'revoked') return applyGrantChange(tx, grant, {endedOn}, 'end-set', {reason, alert})
  await applyGrantChange(tx, grant, revocationColumns(tx, endedOn), 'revoked', {reason, alert})
}

export const revocationColumns = (tx: Tx, endedOn = tx.today) => ({
  revokedBy: tx.actor.accountId,
  revokedAt: tx.now,
  endedOn,
})

export async function applyGrantChange(
  tx: Tx,
  grant: RoleGrantTable,
  changes: Parameters<typeof updateGrantAtVersion>[2],
  verb: string,
  more: Pick<NewEvent, 'reason' | 'alert' | 'after'> = {},
): Promise<void> {
  if (!(await updateGrantAtVersion(tx.db, grant, changes))) throw conflict('refusal.changed')
  await invalidateAbility(tx.db, grant.accountId)
  const event = await buildGrantEvent(tx, verb, grant)
  const names = (['fromDay', 'toDay', 'endedOn'] as const).filter((name) => name in changes)
  const days = (row: typeof changes) => Object.fromEntries(names.map((name) => [name, row[name]]))
  const before = names.length > 0 && {before: days(grant)}
  tx.record({...event, ...more, ...before, after: {...event.after, ...days(changes), ...more.after}})
}
