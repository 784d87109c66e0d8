// A user may approve an account recovery (a password reset link or a two-factor reset) for a colleague with the same
// role, but only within the approver's own units (decision 7).
// A recovery request stores no unit, and the account may gain roles while the request is pending. The account's current
// roles are therefore read each time the request is listed, shown or decided.

import {type Ability, can, canSome, type Reader, type Role, type Tx} from '#core'
import {forbidden, notFound, orNotFound} from '#lib'
import type {Day} from '#thai'
import {selectRoleHolders} from '../role-grant/role-grant.store.ts'
import {isPrivilegedRole} from '../role-grant/role-grant.ts'
import {listUnitsInRoleScope} from '../role-grant/unit-reach.store.ts'
import {selectUnexpiredMandates} from './second-person.store.ts'

type Scoped = {scopeId: string | null}
type Recovery = {accountId: string}

/** Lists the privileged roles and mandates that the accounts hold or will hold, each with its unit. */
export async function listAccountPrivileges(db: Reader, accountIds: string[], day: Day) {
  const grants = await db
    .selectFrom('roleGrant')
    .select(['accountId', 'role', 'scopeId'])
    .where('accountId', 'in', accountIds)
    .where('revokedAt', 'is', null)
    .where((where) => where('toDay', 'is', null).or('toDay', '>=', day))
    .execute()
  const mandates = await selectUnexpiredMandates(db, day)
    .select(['accountId', 'office as role', 'unitId as scopeId'])
    .where('accountId', 'in', accountIds)
    .execute()
  return [...grants, ...mandates].filter(({role}) => isPrivilegedRole(role))
}

/**
 * Keeps only the account recoveries (password setup links or second-factor resets) that this user may confirm. The
 * user's authority must cover every privileged role and mandate of the account being recovered.
 */
export async function filterAccountRecoveriesInScope<Row extends Recovery>(
  db: Reader,
  ability: Ability,
  rows: Row[],
  day: Day,
) {
  if (rows.length === 0 || can(ability, 'recover', 'RoleGrant', {})) return rows
  const accountIds = rows.map(({accountId}) => accountId)
  const powers = Map.groupBy(await listAccountPrivileges(db, accountIds, day), ({accountId}) => accountId)
  // A colleague may confirm an account's recovery only if their permission covers every privileged role and mandate of
  // that account. An account that no longer has any is filtered out, because nobody counts as its peer.
  return rows.filter(({accountId}) =>
    powers.get(accountId)?.every((power) => can(ability, 'recover', 'RoleGrant', power)),
  )
}

/**
 * Returns an account recovery (a password setup link or two-factor reset) if the user may confirm recoveries for all of
 * that account's roles.
 * @throws Refusal not-found otherwise; an administrator gets forbidden instead, because no recovery is secret from them
 */
export async function requireAccountRecoveryInScope<Row extends Recovery>(
  db: Reader,
  ability: Ability,
  row: Row | undefined,
  day: Day,
) {
  const [inScope] = await filterAccountRecoveriesInScope(db, ability, [orNotFound(row)], day)
  if (!inScope) throw canSome(ability, 'link', 'Account') ? forbidden() : notFound()
  return inScope
}

/**
 * Whether a colleague is available to approve a change to this account. The colleague must have `role` in all the given
 * units, must have signed in before, and must be neither the current user nor the account's owner.
 */
export async function hasPeerConfirmer(
  {db, actor, today}: Tx,
  role: Role,
  scopes: readonly Scoped[],
  accountId: string,
) {
  const grants = await selectRoleHolders(db, [role], today)
    .innerJoin('account', 'account.id', 'roleGrant.accountId')
    .select(['scopeKind', 'scopeId'])
    .where('account.closedAt', 'is', null)
    .where('account.lastSignInAt', 'is not', null)
    .where('account.id', 'not in', [accountId, actor.accountId ?? ''])
    .execute()
  if (grants.length === 0) return false
  if (grants.some(({scopeKind}) => scopeKind === 'everywhere')) return true
  const reach = await listUnitsInRoleScope(db, {roots: grants.flatMap(({scopeId}) => scopeId ?? [])})
  const includes = (grant: Scoped, wanted: Scoped) =>
    reach.some(({root, unitId}) => root === grant.scopeId && unitId === wanted.scopeId)
  return [...Map.groupBy(grants, (grant) => grant.accountId).values()].some((ownGrants) =>
    scopes.every((wanted) => ownGrants.some((grant) => includes(grant, wanted))),
  )
}
