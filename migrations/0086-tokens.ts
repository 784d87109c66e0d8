import {type AnyDatabase, createTable, day, hash, id, instant, json, name, word} from './columns.ts'

/** Tokens with which programs act for an account. */
export async function up(db: AnyDatabase) {
  await createTable(
    db,
    'api_token',
    {
      id: id({primary: true}),
      token_hash: hash(),
      account_id: id({references: 'account.id'}),
      name: name(),
      areas: json(),
      access: word(),
      last_day: day(),
      last_used_at: instant({nullable: true}),
      known_at: instant({nullable: true}),
      ended_at: instant({nullable: true}),
      recorded_at: instant(),
      recorded_by_name: name(),
    },
    {unique: {api_token_by_hash: ['token_hash']}, index: {api_token_of_account: ['account_id']}},
  )
}
