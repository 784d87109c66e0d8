// All queries on `account_link`. It holds only hashes of tokens.
import {type Ability, cachedQuery, createRowPrecheck, type Reader, type SqlCondition, visible, type Writer} from '#core'
import {type Clock, hashToken} from '#lib'
import {filterAccountRecoveriesInScope, requireAccountRecoveryInScope} from '../second-person/peer-scope.store.ts'
import type {AccountLinkTable} from '../tables.ts'

/** Finds the password setup link for a token, if its account is open. */
export const findPasswordLinkByToken = (db: Reader, token: string) =>
  db
    .selectFrom('accountLink')
    .innerJoin('account', 'account.id', 'accountLink.accountId')
    .selectAll('accountLink')
    .select(['account.accountName', 'account.name', 'account.lang', 'account.officialId'])
    .where('accountLink.tokenHash', '=', hashToken(token))
    .where('account.closedAt', 'is', null)
    .executeTakeFirst()

/** Links of an account that could still be used or confirmed, newest first. */
export const listOpenPasswordLinks = (db: Reader, accountId: string, now: string) =>
  db
    .selectFrom('accountLink')
    .selectAll()
    .where('accountId', '=', accountId)
    .where('usedAt', 'is', null)
    .where('endedAt', 'is', null)
    .where('expiresAt', '>', now)
    .orderBy('id', 'desc')
    .execute()

/**
 * Loads a password setup link for the user who is to confirm it.
 * @throws Refusal as `requireAccountRecoveryInScope` does
 */
export async function loadPasswordLink(db: Reader, ability: Ability, id: string, today: string) {
  const link = await db
    .selectFrom('accountLink')
    .selectAll()
    .where('id', '=', id)
    .where(visible(ability, 'read', 'AccountLink', 'accountLink'))
    .executeTakeFirst()
  return requireAccountRecoveryInScope(db, ability, link, today)
}

const selectUnconfirmedLinks = cachedQuery((db: Reader, {rows, now}: {rows: SqlCondition; now: string}) =>
  db
    .selectFrom('accountLink')
    .innerJoin('account', 'account.id', 'accountLink.accountId')
    .selectAll('accountLink')
    .where('account.closedAt', 'is', null)
    .where('accountLink.expiresAt', '>', now)
    .where(rows)
    // A first link that was issued with a waiting role is confirmed with that role, and is not listed beside it.
    .where(({not, exists, selectFrom}) =>
      not(
        exists(
          selectFrom('roleGrant')
            .select('roleGrant.id')
            .whereRef('roleGrant.accountId', '=', 'accountLink.accountId')
            .whereRef('roleGrant.grantedAt', '=', 'accountLink.createdAt')
            .whereRef('roleGrant.grantedBy', '=', 'accountLink.createdBy')
            .where('roleGrant.awaitsSecond', '=', 1)
            .where('roleGrant.confirmedAt', 'is', null)
            .where('roleGrant.revokedAt', 'is', null)
            .where('accountLink.confirmRole', 'is', null)
            .where('account.passwordHash', 'is', null),
        ),
      ),
    )
    .orderBy('accountLink.id'),
)

const hasUnconfirmed = createRowPrecheck((db, day) =>
  db
    .selectFrom('accountLink')
    .select('confirmRole')
    .where(({and}) => and({awaitsSecond: 1, confirmedAt: null}))
    .where('expiresAt', '>', day),
)

/** Lists the password setup links that await this user's confirmation, oldest first. */
export async function listPasswordLinksToConfirm(db: Reader, ability: Ability, clock: Clock) {
  const now = clock.now()
  if (!(await hasUnconfirmed(db, ability.rulesFor('confirm', 'AccountLink'), now.slice(0, 10)))) return []
  const rows = await selectUnconfirmedLinks(db, {rows: visible(ability, 'confirm', 'AccountLink', 'accountLink'), now})
  return filterAccountRecoveriesInScope(db, ability, rows, clock.today())
}

export const insertPasswordLink = (db: Writer, link: AccountLinkTable) =>
  db.insertInto('accountLink').values(link).execute()

/**
 * Confirms or ends a password setup link. Returns false if it has changed since `version`, or is already used or ended.
 */
export async function updatePasswordLink(
  db: Writer,
  {id, version}: {id: string; version: number},
  changes: Partial<Pick<AccountLinkTable, 'confirmedBy' | 'confirmedAt' | 'expiresAt' | 'endedAt'>>,
): Promise<boolean> {
  const {numUpdatedRows} = await db
    .updateTable('accountLink')
    .set((row) => ({...changes, version: row('version', '+', 1)}))
    .where('id', '=', id)
    .where('version', '=', version)
    .where('usedAt', 'is', null)
    .where('endedAt', 'is', null)
    .executeTakeFirst()
  return numUpdatedRows > 0n
}

/** Marks a password setup link as used. Returns false if it was already used or ended. */
export async function markPasswordLinkUsed(db: Writer, id: string, now: string): Promise<boolean> {
  const {numUpdatedRows} = await db
    .updateTable('accountLink')
    .set({usedAt: now})
    .where('id', '=', id)
    .where('usedAt', 'is', null)
    .where('endedAt', 'is', null)
    .executeTakeFirst()
  return numUpdatedRows > 0n
}

/** Revokes all of an account's unused password setup links. */
export const revokePasswordLinks = (db: Writer, accountId: string, now: string) =>
  db
    .updateTable('accountLink')
    .set((row) => ({endedAt: now, version: row('version', '+', 1)}))
    .where('accountId', '=', accountId)
    .where('usedAt', 'is', null)
    .where('endedAt', 'is', null)
    .execute()
