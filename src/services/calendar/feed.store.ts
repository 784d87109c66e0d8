import {lockRow, type Reader, type Writer} from '#core'

/**
 * An account's calendar feed. `tokenHash` is null once the feed is revoked. Calendar apps need a rising sequence number
 * to notice changes, so `revision` supplies one for entries that have none. It is incremented whenever `digest`, the
 * hash of those entries as last sent, changes. `version` counts how often the owner has created or revoked the feed.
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

export const findAccountFeed = (db: Reader, accountId: string) =>
  feeds(db).where('accountId', '=', accountId).executeTakeFirst()

export const feedByToken = (db: Reader, tokenHash: string) =>
  feeds(db).where('tokenHash', '=', tokenHash).executeTakeFirst()

/**
 * Locks and returns an account's calendar feed. The account row is locked too, because the feed row may not exist yet.
 */
export async function lockAccountFeed(db: Writer, accountId: string): Promise<FeedTable | undefined> {
  await lockRow(db, db.selectFrom('account').select('id').where('id', '=', accountId)).execute()
  return lockRow(db, feeds(db).where('accountId', '=', accountId)).executeTakeFirst()
}

export const insertFeed = (db: Writer, feed: FeedTable) => db.insertInto('calendarFeed').values(feed).execute()

export const updateCalendarFeed = (db: Writer, accountId: string, changes: Partial<FeedTable>) =>
  db.updateTable('calendarFeed').set(changes).where('accountId', '=', accountId).execute()

/**
 * Stores when a feed was last fetched, with its digest and revision. Like session activity, this writes no audit event.
 */
export async function recordFeedUse(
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
