import type {Reader, Writer} from '#core'

declare module '#core' {
  interface Database {
    /** Accounts that want the briefing by mail. */
    mondayWish: {accountId: string}
  }
}

export const listBriefingSubscribers = async (db: Reader): Promise<string[]> =>
  (await db.selectFrom('mondayWish').select('accountId').execute()).map(({accountId}) => accountId)

export async function saveBriefingSubscription(db: Writer, accountId: string, wanted: boolean): Promise<void> {
  await db.deleteFrom('mondayWish').where('accountId', '=', accountId).execute()
  if (wanted) await db.insertInto('mondayWish').values({accountId}).execute()
}
