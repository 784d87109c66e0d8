// All queries on `account`. The password's hash leaves this file only to be compared.
import {sql} from 'kysely'
import {type Ability, columnsMatchWords, type Reader, type Role, rowById, visible, type Writer} from '#core'
import {selectRoleHolders} from '../role-grant/role-grant.store.ts'
import type {AccountTable} from '../tables.ts'
import type {AccountSearch} from './account.ts'

export type Account = Omit<AccountTable, 'passwordHash'> & {hasPassword: boolean}

const columns = [
  'account.id',
  'account.accountName',
  'account.name',
  'account.officialId',
  'account.lang',
  'account.accessVersion',
  'account.createdAt',
  'account.lastSignInAt',
  'account.closedAt',
  'account.version',
] as const

const withoutPasswordHash = ({passwordHash, ...account}: AccountTable): Account => ({
  ...account,
  hasPassword: passwordHash !== null,
})

/** An account, if this ability may read it. */
export async function findVisibleAccount(db: Reader, ability: Ability, id: string): Promise<Account | null> {
  const row = await db
    .selectFrom('account')
    .selectAll()
    .where('id', '=', id)
    .where(visible(ability, 'read', 'Account', 'account'))
    .executeTakeFirst()
  return row ? withoutPasswordHash(row) : null
}

/** Loads an account without checking permissions, as during sign-in when no ability is known yet. */
export async function accountById(db: Reader, id: string): Promise<Account | null> {
  const row = await rowById(db, 'account', id)
  return row ? withoutPasswordHash(row) : null
}

/** The account a person signs in to, with the hash of its password. */
export const findAccountWithPasswordHash = (db: Reader, accountName: string) =>
  db.selectFrom('account').selectAll().where('accountName', '=', accountName).executeTakeFirst()

export const findPasswordHash = async (db: Reader, id: string): Promise<string | null> =>
  (await db.selectFrom('account').select('passwordHash').where('id', '=', id).executeTakeFirst())?.passwordHash ?? null

/** Whether any account exists. If not, the installation still needs its initial setup. */
export const hasAnyAccount = async (db: Reader): Promise<boolean> =>
  (await db.selectFrom('account').select('id').limit(sql.lit(1)).executeTakeFirst()) !== undefined

/** Accounts in the order of their names; one more than `limit` when there is a next page. */
export function listAccounts(db: Reader, ability: Ability, search: AccountSearch, day: string, limit: number) {
  let query = buildSearchQuery(db, ability, search, day)
    .select(columns)
    .orderBy('account.accountName')
    .limit(sql.lit(limit + 1))
  if (search.after) query = query.where('account.accountName', '>', search.after)
  return query.execute()
}

export async function countAccounts(db: Reader, ability: Ability, search: AccountSearch, day: string): Promise<number> {
  const {count} = await buildSearchQuery(db, ability, search, day)
    .select((count) => count.fn.countAll<number>().as('count'))
    .executeTakeFirstOrThrow()
  return Number(count)
}

function buildSearchQuery(db: Reader, ability: Ability, {q, state, role}: AccountSearch, day: string) {
  let query = db.selectFrom('account').where(visible(ability, 'read', 'Account', 'account'))
  if (q) query = query.where(columnsMatchWords(['account.accountName', 'account.name'], q))
  if (state) query = query.where('account.closedAt', state === 'open' ? 'is' : 'is not', null)
  if (role) query = query.where('account.id', 'in', selectRoleHolders(db, [role], day))
  return query
}

/**
 * Whether any active account holds one of the roles on `day`, ignoring the account IDs in `others`. If `used` is true,
 * accounts that have never signed in are ignored too.
 */
export async function hasOtherRoleHolder(
  db: Reader,
  roles: readonly Role[],
  others: readonly (string | null)[],
  day: string,
  {used = false} = {},
): Promise<boolean> {
  const left = others.filter((id) => id !== null)
  const found = await db
    .selectFrom('account')
    .select('account.id')
    .where('account.closedAt', 'is', null)
    .where('account.id', 'in', selectRoleHolders(db, roles, day))
    .$if(used, (query) => query.where('account.lastSignInAt', 'is not', null))
    .$if(left.length > 0, (query) => query.where('account.id', 'not in', left))
    .limit(sql.lit(1))
    .executeTakeFirst()
  return found !== undefined
}

/** The names of accounts by id, to show who did what. */
export async function accountNames(db: Reader, ids: readonly (string | null)[]): Promise<Map<string, string>> {
  const known = [...new Set(ids.filter((id) => id !== null))]
  if (known.length === 0) return new Map()
  const rows = await db.selectFrom('account').select(['id', 'name']).where('id', 'in', known).execute()
  return new Map(rows.map(({id, name}) => [id, name]))
}

/** Returns the IDs of those officials who have a linked account. */
export async function officialsWithAccount(db: Reader, officialIds: string[]): Promise<string[]> {
  if (officialIds.length === 0) return []
  const rows = await db.selectFrom('account').select('officialId').where('officialId', 'in', officialIds).execute()
  return rows.map(({officialId}) => officialId ?? '')
}

export const insertAccount = (db: Writer, account: AccountTable) => db.insertInto('account').values(account).execute()

/** Updates an account. Returns false if it has changed since `version`. */
export async function updateAccountRow(
  db: Writer,
  {id, version}: {id: string; version: number},
  changes: Partial<Pick<AccountTable, 'name' | 'officialId' | 'closedAt' | 'closedOn'>>,
): Promise<boolean> {
  const {numUpdatedRows} = await db
    .updateTable('account')
    .set((row) => ({...changes, version: row('version', '+', 1), accessVersion: row('accessVersion', '+', 1)}))
    .where('id', '=', id)
    .where('version', '=', version)
    .executeTakeFirst()
  return numUpdatedRows > 0n
}

/** Updates the fields that only the account's owner changes, so no version check is needed. */
export const updateOwnAccount = (
  db: Writer,
  id: string,
  changes: Partial<Pick<AccountTable, 'lang' | 'passwordHash' | 'lastSignInAt'>>,
) => db.updateTable('account').set(changes).where('id', '=', id).execute()

/** Invalidates an account's cached ability in every process. */
export const invalidateAbility = (db: Writer, id: string) =>
  db
    .updateTable('account')
    .set((row) => ({accessVersion: row('accessVersion', '+', 1)}))
    .where('id', '=', id)
    .execute()

/** Ids of the accounts this ability may read, as a subquery. */
export const visibleAccountIds = (db: Reader, ability: Ability) =>
  db
    .selectFrom('account')
    .select('account.id')
    .where(visible(ability, 'read', 'Account', 'account'))

/** Finds the ID of the open account with this username, or null. */
export const findOpenAccountId = async (db: Reader, accountName: string): Promise<string | null> =>
  (
    await db
      .selectFrom('account')
      .select('id')
      .where('accountName', '=', accountName)
      .where('closedAt', 'is', null)
      .executeTakeFirst()
  )?.id ?? null
