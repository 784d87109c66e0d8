import {type Ability, cachedQuery, createRowPrecheck, type Deps, type Reader} from '#core'
import {hashToken} from '#lib'
import type {Day} from '#thai'
import {apiTokens} from './token.ts'

const selectActiveTokens = (db: Reader, today: Day) =>
  db.selectFrom('apiToken').where('endedAt', 'is', null).where('lastDay', '>=', today)

export const listActiveTokens = (db: Reader, accountId: string, today: Day) =>
  selectActiveTokens(db, today).selectAll().where('accountId', '=', accountId).execute()

export const listActiveTokenOwners = (db: Reader, today: Day) =>
  selectActiveTokens(db, today).select('accountId').distinct().execute()

/**
 * Finds the token for a secret, together with its owner, provided that the token is valid today and the account is
 * open.
 */
export const findUsableToken = (db: Reader, secret: string, today: Day) =>
  selectActiveTokens(db, today)
    .innerJoin('account', 'account.id', 'apiToken.accountId')
    .selectAll('apiToken')
    .select(['account.name as ownerName', 'account.lang', 'account.officialId'])
    .where('tokenHash', '=', hashToken(secret))
    .where('account.closedAt', 'is', null)
    .executeTakeFirst()

export async function updateTokenLastUsedAt(db: Deps['db'], id: string, now: string): Promise<void> {
  await db.updateTable('apiToken').set({lastUsedAt: now}).where('id', '=', id).execute()
}

const maxPastTokens = 50

/**
 * Lists the active and unacknowledged tokens, followed by the latest revoked or expired tokens. A null `accountId`
 * includes all accounts.
 */
export async function listVisibleTokens(db: Reader, ability: Ability, accountId: string | null, today: Day) {
  const seen = apiTokens.all(db, ability).orderBy('id', 'desc')
  const some = accountId === null ? seen : seen.where('accountId', '=', accountId)
  const current = await some
    .where(({or, and, eb}) =>
      or([eb('knownAt', 'is', null), and([eb('endedAt', 'is', null), eb('lastDay', '>=', today)])]),
    )
    .execute()
  const past = await some
    .where('knownAt', 'is not', null)
    .where(({or, eb}) => or([eb('endedAt', 'is not', null), eb('lastDay', '<', today)]))
    .limit(maxPastTokens)
    .execute()
  return [...current, ...past]
}

const unacknowledgedTokens = cachedQuery((db: Reader, {accountId}: {accountId: string}) =>
  db.selectFrom('apiToken').select('id').where('accountId', '=', accountId).where('knownAt', 'is', null),
)

const hasUnacknowledged = createRowPrecheck((db) =>
  db.selectFrom('apiToken').select('accountId').where('knownAt', 'is', null),
)

export const listUnacknowledgedTokens = async (db: Reader, accountId: string) =>
  (await hasUnacknowledged(db, {accountId})) ? unacknowledgedTokens(db, {accountId}) : []
