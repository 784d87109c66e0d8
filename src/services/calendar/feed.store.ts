import {lockRow, type Reader, type Writer} from '#core'

/**
 * `tokenHash` is null once the feed is revoked. `digest` is the hash of the entries without a sequence of their own as
 * they were last sent, and `revision` counts their changes. `version` counts the owner's changes.
 */
export type FeedTable = {
  accountId: string
  tokenHash: string | null
  madeAt: string
  usedAt: string | null
  digest: string | null
  revision: number
  version: number
}

declare module '#core' {
  interface Database {
    calendarFeed: FeedTable
  }
}

const feeds = (db: Reader) => db.selectFrom('calendarFeed').selectAll()

export const feedOf = (db: Reader, accountId: string) => feeds(db).where('accountId', '=', accountId).executeTakeFirst()

export const feedByToken = (db: Reader, tokenHash: string) =>
  feeds(db).where('tokenHash', '=', tokenHash).executeTakeFirst()

/** Locks the account row too, because there may be no feed row yet. */
export async function lockedFeed(db: Writer, accountId: string): Promise<FeedTable | undefined> {
  await lockRow(db, db.selectFrom('account').select('id').where('id', '=', accountId)).execute()
  return lockRow(db, feeds(db).where('accountId', '=', accountId)).executeTakeFirst()
}

export const insertFeed = (db: Writer, feed: FeedTable) => db.insertInto('calendarFeed').values(feed).execute()

export const changeFeed = (db: Writer, accountId: string, changes: Partial<FeedTable>) =>
  db.updateTable('calendarFeed').set(changes).where('accountId', '=', accountId).execute()

/** Using a feed, like using a session, is not logged in the trail. */
export async function noteUse(
  db: Pick<Writer, 'updateTable'>,
  {accountId, version}: FeedTable,
  use: Pick<FeedTable, 'usedAt' | 'digest' | 'revision'>,
): Promise<void> {
  await db
    .updateTable('calendarFeed')
    .set(use)
    .where('accountId', '=', accountId)
    .where('version', '=', version)
    .execute()
}
