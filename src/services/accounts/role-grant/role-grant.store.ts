// All queries on `role_grant`.

import type {Expression, ExpressionBuilder, SqlBool} from 'kysely'
import {
  type Ability,
  cachedQuery,
  createRowPrecheck,
  type Database,
  type Grant,
  lockRow,
  type Reader,
  type Role,
  type SqlCondition,
  visible,
  type Writer,
} from '#core'
import type {Day} from '#thai'
import type {RoleGrantTable} from '../tables.ts'
import {isGrantHeldOn} from './role-grant.ts'

/**
 * The SQL condition for grants that currently give access: confirmed if required, not revoked, and within their period.
 * For past dates, use `listGrantsHeldOn`.
 */
const inForce =
  (day: string) =>
  (where: ExpressionBuilder<Database, 'roleGrant'>): Expression<SqlBool> =>
    where.and([
      where('roleGrant.revokedAt', 'is', null),
      where.or([where('roleGrant.awaitsSecond', '=', 0), where('roleGrant.confirmedAt', 'is not', null)]),
      where('roleGrant.fromDay', '<=', day),
      where.or([where('roleGrant.toDay', 'is', null), where('roleGrant.toDay', '>=', day)]),
    ])

const grantsOn = cachedQuery((db: Reader, {accountId, day}: {accountId: string; day: string}) =>
  db
    .selectFrom('roleGrant')
    .select(['id', 'role', 'scopeKind', 'scopeId', 'fromDay', 'toDay'])
    .where('accountId', '=', accountId)
    .where(inForce(day)),
)

/** The grants of an account that are in force on the day. */
export async function grantsInForce(db: Reader, accountId: string, day: string): Promise<Grant[]> {
  const rows = await grantsOn(db, {accountId, day})
  return rows.map(({fromDay, toDay, ...grant}) => ({...grant, from: fromDay, to: toDay}))
}

export const allGrantsInForce = (db: Reader, day: string) =>
  db.selectFrom('roleGrant').select(['id', 'accountId', 'role', 'scopeKind', 'scopeId']).where(inForce(day)).execute()

/** Accounts that hold one of the roles on a day, as a subquery. */
export const selectRoleHolders = (db: Reader, roles: readonly Role[], day: string) =>
  db.selectFrom('roleGrant').select('roleGrant.accountId').where('roleGrant.role', 'in', roles).where(inForce(day))

/** Accounts that hold a role on a day. */
export async function listRoleHolderIds(db: Reader, role: Role, day: string): Promise<string[]> {
  const rows = await selectRoleHolders(db, [role], day).distinct().execute()
  return rows.map(({accountId}) => accountId)
}

/** Lists every grant ever made of these roles, with the holder's account details, latest start date first. */
export const listGrantsForRoles = cachedQuery((db: Reader, {roles}: {roles: readonly Role[]}) =>
  db
    .selectFrom('roleGrant')
    .innerJoin('account', 'account.id', 'roleGrant.accountId')
    .leftJoin('unit', 'unit.id', 'roleGrant.scopeId')
    .selectAll('roleGrant')
    .select(['account.name', 'account.officialId', 'account.closedAt', 'account.closedOn', 'unit.provinceId'])
    .where('roleGrant.role', 'in', roles)
    .orderBy('roleGrant.fromDay', 'desc')
    .orderBy('roleGrant.id'),
)

/**
 * Lists the grants of a role that were held on a date, even if the role has since ended or the account has been closed.
 */
export const listGrantsHeldOn = async (db: Reader, role: Role, day: string) =>
  (await listGrantsForRoles(db, {roles: [role]})).filter((grant) => isGrantHeldOn(grant, day))

export const grantsOfAccount = cachedQuery((db: Reader, {accountId}: {accountId: string}) =>
  db.selectFrom('roleGrant').selectAll().where('accountId', '=', accountId).orderBy('id'),
)

/** The days after `from`, up to `to`, on which somebody began to hold a role. */
export async function listRoleStartDates(db: Reader, role: Role, from: string, to: string): Promise<string[]> {
  const rows = await db
    .selectFrom('roleGrant')
    .select('fromDay')
    .distinct()
    .where('role', '=', role)
    .where('fromDay', '>', from)
    .where('fromDay', '<=', to)
    .execute()
  return rows.map(({fromDay}) => fromDay)
}

/** Roles in force on a day, by account. */
export async function loadRolesByAccount(db: Reader, accountIds: string[], day: string): Promise<Map<string, Role[]>> {
  const roles = new Map<string, Role[]>()
  if (accountIds.length === 0) return roles
  const rows = await db
    .selectFrom('roleGrant')
    .select(['accountId', 'role'])
    .where('accountId', 'in', accountIds)
    .where(inForce(day))
    .orderBy('id')
    .execute()
  for (const {accountId, role} of rows) {
    const known = roles.get(accountId) ?? []
    if (!known.includes(role)) roles.set(accountId, [...known, role])
  }
  return roles
}

const grantsAmong = cachedQuery((db: Reader, {rows, accountId}: {rows: SqlCondition; accountId: string}) =>
  db.selectFrom('roleGrant').selectAll().where('accountId', '=', accountId).where(rows).orderBy('id', 'desc'),
)

/** All grants of an account that this ability may read, newest first. */
export const listVisibleAccountGrants = (db: Reader, ability: Ability, accountId: string) =>
  grantsAmong(db, {rows: visible(ability, 'read', 'RoleGrant', 'roleGrant'), accountId})

export const findVisibleGrant = (db: Reader, ability: Ability, id: string) =>
  db
    .selectFrom('roleGrant')
    .selectAll()
    .where('id', '=', id)
    .where(visible(ability, 'read', 'RoleGrant', 'roleGrant'))
    .executeTakeFirst()

/** Locks and returns an account's unrevoked grants, so that they cannot change while another grant is being decided. */
export const lockUnrevokedGrants = (db: Writer, accountId: string) =>
  lockRow(
    db,
    db.selectFrom('roleGrant').selectAll().where('accountId', '=', accountId).where('revokedAt', 'is', null),
  ).execute()

/** Lists the unrevoked grants of the accounts that hold the given grants. */
export const listUnrevokedGrantsOfHolders = (db: Reader, grantIds: string[]) =>
  db
    .selectFrom('roleGrant')
    .selectAll()
    .where('accountId', 'in', db.selectFrom('roleGrant').select('accountId').where('id', 'in', grantIds))
    .where('revokedAt', 'is', null)
    .execute()

/** Lists every grant ever made of one role over one record. */
export const listGrantsOverRecord = (db: Reader, {role, scopeId}: Pick<RoleGrantTable, 'role' | 'scopeId'>) =>
  db.selectFrom('roleGrant').selectAll().where('role', '=', role).where('scopeId', '=', scopeId).orderBy('id').execute()

const unconfirmed = cachedQuery((db: Reader, {rows, day}: {rows: SqlCondition; day: string}) =>
  db
    .selectFrom('roleGrant')
    .innerJoin('account', 'account.id', 'roleGrant.accountId')
    .selectAll('roleGrant')
    .where('account.closedAt', 'is', null)
    .where((where) => where.or([where('roleGrant.toDay', 'is', null), where('roleGrant.toDay', '>=', day)]))
    .where(rows)
    .orderBy('roleGrant.id'),
)

/**
 * How a role grant is confirmed: by the second person on screen (`confirm`), or recorded from a signed order
 * (`record`).
 */
export type GrantConfirmationMethod = 'confirm' | 'record'

const hasUnconfirmed = createRowPrecheck((db) =>
  db
    .selectFrom('roleGrant')
    .select('role')
    .where(({and}) => and({awaitsSecond: 1, confirmedAt: null, revokedAt: null})),
)

/** Lists the pending role grants that the user may confirm on a date, oldest first. */
export const listRoleGrantsToConfirm = async (
  db: Reader,
  ability: Ability,
  day: string,
  how: GrantConfirmationMethod = 'confirm',
) =>
  (await hasUnconfirmed(db, ability.rulesFor(how, 'RoleGrant')))
    ? unconfirmed(db, {rows: visible(ability, how, 'RoleGrant', 'roleGrant'), day})
    : []

/** Builds a query for the role assignments that were approved by entering an order signed on paper, newest first. */
export const selectGrantsConfirmedByOrder = (db: Reader, ability: Ability) =>
  db
    .selectFrom('roleGrant')
    .innerJoin('signature', 'signature.subjectId', 'roleGrant.id')
    .selectAll('roleGrant')
    .select(['doneOn', 'paperNumber', 'signer'])
    .where(visible(ability, 'follow', 'RoleGrant', 'roleGrant'))
    .$narrowType<{doneOn: Day}>()
    .orderBy('signature.id', 'desc')

const grantsWithoutSuccessor = cachedQuery((db: Reader, {since, day}: {since: string; day: string}) =>
  db
    .selectFrom('roleGrant')
    .selectAll()
    .where('scopeKind', '=', 'unit')
    .where((where) => where('revokedAt', '>=', since).or(where('toDay', '>=', since).and('toDay', '<', day)))
    .where(({not, exists, selectFrom}) =>
      not(
        exists(
          selectFrom('roleGrant as other')
            .innerJoin('account', 'account.id', 'other.accountId')
            .select('other.id')
            .whereRef('other.role', '=', 'roleGrant.role')
            .whereRef('other.scopeId', '=', 'roleGrant.scopeId')
            .where('account.closedAt', 'is', null)
            .where('other.revokedAt', 'is', null)
            .where((where) => where.or([where('other.toDay', 'is', null), where('other.toDay', '>=', day)])),
        ),
      ),
    )
    .orderBy(({fn}) => fn.coalesce('revokedAt', 'toDay'), 'desc'),
)

/**
 * Lists the unit roles that have ended since `since` and have no new holder, latest first. Their duties are unattended
 * until the role is granted again.
 */
export async function listRolesVacatedSince(db: Reader, since: string, day: string): Promise<RoleGrantTable[]> {
  // The query takes a date instead of a timestamp, so that its result can be cached.
  const rows = (await grantsWithoutSuccessor(db, {since: since.slice(0, 10), day})).filter(
    ({revokedAt, toDay}) => (revokedAt ?? '') >= since || (toDay !== null && toDay >= since && toDay < day),
  )
  return [...new Map(rows.toReversed().map((row) => [`${row.role} ${row.scopeId}`, row])).values()].toReversed()
}

export const insertGrant = (db: Writer, grant: RoleGrantTable) => db.insertInto('roleGrant').values(grant).execute()

/** Changes a grant seen at `version`; false when somebody else changed it first. */
export async function updateGrantAtVersion(
  db: Writer,
  {id, version}: {id: string; version: number},
  changes: Partial<
    Pick<RoleGrantTable, 'confirmedBy' | 'confirmedAt' | 'revokedBy' | 'revokedAt' | 'endedOn' | 'fromDay' | 'toDay'>
  >,
): Promise<boolean> {
  const {numUpdatedRows} = await db
    .updateTable('roleGrant')
    .set((row) => ({...changes, version: row('version', '+', 1)}))
    .where('id', '=', id)
    .where('version', '=', version)
    .executeTakeFirst()
  return numUpdatedRows > 0n
}

/** Ids of the grants this ability may read, as a subquery. */
export const visibleGrantIds = (db: Reader, ability: Ability) =>
  db
    .selectFrom('roleGrant')
    .select('roleGrant.id')
    .where(visible(ability, 'read', 'RoleGrant', 'roleGrant'))

/** The names of the accounts that hold these grants, by grant id. */
export async function loadGranteeNames(db: Reader, ids: string[]): Promise<Map<string, string>> {
  if (ids.length === 0) return new Map()
  const rows = await db
    .selectFrom('roleGrant')
    .innerJoin('account', 'account.id', 'roleGrant.accountId')
    .select(['roleGrant.id', 'account.name'])
    .where('roleGrant.id', 'in', ids)
    .execute()
  return new Map(rows.map(({id, name}) => [id, name]))
}

/**
 * Returns the distinct roles ever granted to each account. They are used to show officials in which role someone viewed
 * their personnel file.
 */
export async function loadRolesEverGranted(db: Reader, accountIds: readonly string[]): Promise<Map<string, string[]>> {
  const ids = [...new Set(accountIds)]
  if (ids.length === 0) return new Map()
  const rows = await db
    .selectFrom('roleGrant')
    .select(['accountId', 'role'])
    .distinct()
    .where('accountId', 'in', ids)
    .execute()
  return new Map([...Map.groupBy(rows, ({accountId}) => accountId)].map(([id, own]) => [id, own.map(({role}) => role)]))
}
