// Stores confirmed email addresses and pending requests to change them.
import {cachedQuery, type Database, inBatches, lockRow, type Reader, type Writer} from '#core'
import {newId} from '#lib'

const selectConfirmedAddresses = (db: Reader) =>
  db
    .selectFrom('mailAddress')
    .innerJoin('account', 'account.id', 'mailAddress.accountId')
    .select(['accountId', 'address'])
    .where('closedAt', 'is', null)

const queryConfirmedAddresses = cachedQuery((db: Reader, {ids}: {ids: readonly string[]}) =>
  selectConfirmedAddresses(db).where('accountId', 'in', ids),
)

/** Confirmed addresses by account id, for the given open accounts or, by default, for all of them. */
export async function loadMailAddresses(db: Reader, accountIds?: readonly string[]): Promise<Map<string, string>> {
  const rows = accountIds ? [] : await selectConfirmedAddresses(db).execute()
  await inBatches([...(accountIds ?? [])], async (some) =>
    rows.push(...(await queryConfirmedAddresses(db, {ids: some}))),
  )
  return new Map(rows.map(({accountId, address}) => [accountId, address]))
}

/** The id of the open account that has confirmed this address; null when none has, or several share it. */
export async function findAccountIdByEmail(db: Reader, address: string): Promise<string | null> {
  // Lower-case ASCII letters only. `toLowerCase` turns the Unicode Kelvin sign into 'k', so a look-alike address could
  // match another user's address.
  const folded = address.trim().replace(/[A-Z]/g, (letter) => letter.toLowerCase())
  const [one, other] = await selectConfirmedAddresses(db).where('address', '=', folded).limit(2).execute()
  return one && !other ? one.accountId : null
}

export async function saveMailAddress(db: Writer, accountId: string, address: string | null, confirmedAt: string) {
  await db.deleteFrom('mailAddress').where('accountId', '=', accountId).execute()
  if (address) await db.insertInto('mailAddress').values({accountId, address, confirmedAt}).execute()
}

export const lockAccount = (db: Writer, id: string) =>
  lockRow(db, db.selectFrom('account').select('id').where('id', '=', id)).execute()

/** The address in the personnel file of the account's official. */
export async function findPersonnelFileEmail(db: Reader, accountId: string): Promise<string | null> {
  const file = db.selectFrom('account').innerJoin('official', 'official.id', 'account.officialId')
  return (await file.select('official.email').where('account.id', '=', accountId).executeTakeFirst())?.email ?? null
}

/** Lists an account's address change requests made after `since`, oldest first. */
export const listAddressRequestsSince = (db: Reader, accountId: string, since: string) =>
  db
    .selectFrom('mailConfirmation')
    .selectAll()
    .where('accountId', '=', accountId)
    .where('askedAt', '>', since)
    .orderBy('id')
    .execute()

export const insertAddressRequest = (db: Writer, request: Omit<Database['mailConfirmation'], 'id'>) =>
  db
    .insertInto('mailConfirmation')
    .values({...request, id: newId()})
    .execute()

export const invalidateAddressRequests = (db: Writer, accountId: string) =>
  db.updateTable('mailConfirmation').set({tokenHash: null}).where('accountId', '=', accountId).execute()

/** Returns one page of the open accounts without an email address, ordered by username, and their total count. */
export async function listAccountsWithoutEmail(db: Reader, afterName: string, limit: number) {
  const all = db
    .selectFrom('account')
    .where('closedAt', 'is', null)
    .where('id', 'not in', db.selectFrom('mailAddress').select('accountId'))
  const {count} = await all.select(({fn}) => fn.countAll<number | string>().as('count')).executeTakeFirstOrThrow()
  const some = all.select(['id', 'name', 'accountName']).where('accountName', '>', afterName).orderBy('accountName')
  return {count: Number(count), rows: await some.limit(limit).execute()}
}

export const findMailAccount = (db: Reader, id: string) =>
  db
    .selectFrom('account')
    .select(['id', 'name', 'accountName', 'lang', 'officialId', 'closedAt'])
    .where('id', '=', id)
    .executeTakeFirst()
