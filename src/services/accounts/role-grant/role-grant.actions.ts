import {type Alert, loadRecordEvents, type NewEvent, type Tx} from '#core'
import {conflict, forbidden, invalid, invalidField, newId, orNotFound, Refusal} from '#lib'
import type {ResponsibilityTransfer} from '#services/handover'
import {addDays, type Day} from '#thai'
import {accountById, findVisibleAccount, hasOtherRoleHolder, invalidateAbility} from '../account/account.store.ts'
import {listOpenPasswordLinks, revokePasswordLinks} from '../link/account-link.store.ts'
import {unitNames} from '../official/person.store.ts'
import {hasPeerConfirmer} from '../second-person/peer-scope.store.ts'
import {wasPasswordLinkUsedAfter} from '../second-person/second-person.store.ts'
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
  findUncoveredPeriods,
  getGrantEndDate,
  grantConfirmerRoles,
  grantPeriodsOverlap,
  grantState,
  isPrivilegedRole,
  isSingleRecordRole,
  type NewGrant,
  rolesRequiringOrderToRemove,
  validateGrantEndDate,
} from './role-grant.ts'

/**
 * Options for granting a role. A grant that takes effect without a second person's confirmation normally raises an
 * alert. Set `inBatch` if the caller will raise one combined alert for several such grants instead.
 */
type GrantOptions = ConfirmationOverride & {inBatch?: boolean}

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
  const second = isPrivilegedRole(grant.role)
    ? await decideConfirmationRequirement(tx, await hasConfirmer(tx, accountId, grant), how)
    : {awaitsSecond: 0, waived: null}
  for (const other of await lockUnrevokedGrants(tx.db, accountId)) {
    if (!hasSameRoleAndScope(other, grant) || !grantPeriodsOverlap(other, grant)) continue
    // An overlapping grant is an error, except that the server console may replace a grant that is still unconfirmed.
    if (second.waived !== 'console' || grantState(other, tx.today) !== 'waiting')
      throw invalidField('role', 'identity.grant.hasAlready')
    await applyGrantChange(tx, other, revocationColumns(tx), 'revoked')
  }
  const key = second.waived ? 'identity.alert.waived' : 'identity.alert.granted'
  const isQuiet = second.awaitsSecond === 1 || (how.inBatch && !second.waived)
  const alert = isQuiet ? undefined : await buildAccessGainAlert(tx, accountId, key, roleMessageValues(grant))
  const id = await insertGrantWithAuditEvent(tx, accountId, grant, second, alert)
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
  const unrevoked = await lockUnrevokedGrants(tx.db, accountId)
  if (unrevoked.some((other) => hasSameRoleAndScope(other, grant) && grantPeriodsOverlap(other, grant)))
    throw conflict('identity.grant.hasAlready')
  return insertGrantWithAuditEvent(tx, accountId, grant, {awaitsSecond: 0, waived: null})
}

type RoleAndScope = Pick<NewGrant, 'role' | 'scopeKind' | 'scopeId'>

export const hasSameRoleAndScope = (grant: RoleAndScope, {role, scopeKind, scopeId}: RoleAndScope): boolean =>
  grant.role === role && grant.scopeKind === scopeKind && grant.scopeId === scopeId

/**
 * Revokes, with immediate effect, all of an account's grants of one role for one record. `over` identifies the role and
 * the record.
 */
export async function endRecordScopedGrants(
  tx: Tx,
  accountId: string,
  over: RoleAndScope,
  {unitId, reason}: {unitId: string; reason: string},
): Promise<void> {
  const grants = (await lockUnrevokedGrants(tx.db, accountId)).filter((grant) => hasSameRoleAndScope(grant, over))
  for (const grant of grants) {
    tx.require('revoke', 'RoleGrant', {...grant, unitId})
    await applyGrantChange(tx, grant, revocationColumns(tx), 'revoked', {reason})
  }
}

const roleMessageValues = ({role}: Pick<NewGrant, 'role'>) => ({role: {key: `role.${role}`}})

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

const loadGrant = async (tx: Tx, id: string) => {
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
  if (!(await secureAccountBeforeRoleRestore(tx, grant.accountId, revocationId))) return
  const alert = await buildAccountAlert(tx, grant.accountId, 'identity.alert.restored', roleMessageValues(grant))
  await applyGrantChange(tx, grant, {revokedBy: null, revokedAt: null, endedOn: null}, 'restored', {alert})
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

const revocationColumns = (tx: Tx, endedOn = tx.today) => ({revokedBy: tx.actor.accountId, revokedAt: tx.now, endedOn})

async function applyGrantChange(
  tx: Tx,
  grant: RoleGrantTable,
  changes: Parameters<typeof updateGrantAtVersion>[2],
  verb: string,
  more: Pick<NewEvent, 'reason' | 'alert' | 'after'> = {},
): Promise<void> {
  if (!(await updateGrantAtVersion(tx.db, grant, changes))) throw conflict('refusal.changed')
  await invalidateAbility(tx.db, grant.accountId)
  const event = await buildGrantEvent(tx, verb, grant)
  const names = (['toDay', 'endedOn'] as const).filter((name) => name in changes)
  const days = (row: typeof changes) => Object.fromEntries(names.map((name) => [name, row[name]]))
  const before = names.length > 0 && {before: days(grant)}
  tx.record({...event, ...more, ...before, after: {...event.after, ...days(changes), ...more.after}})
}
