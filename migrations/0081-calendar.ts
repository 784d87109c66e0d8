import {type AnyDatabase, createTable, hash, id, instant, number, version} from './columns.ts'

/** The address under which somebody's calendar program fetches his entries. */
export async function up(db: AnyDatabase) {
  await createTable(
    db,
    'calendar_feed',
    {
      account_id: id({primary: true, references: 'account.id'}),
      token_hash: hash({nullable: true}),
      made_at: instant(),
      used_at: instant({nullable: true}),
      digest: hash({nullable: true}),
      revision: number(),
      version: version(),
    },
    {unique: {calendar_feed_by_token: ['token_hash']}},
  )
}
