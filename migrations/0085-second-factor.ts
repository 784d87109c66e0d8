import {
  type AnyDatabase,
  addColumn,
  createTable,
  flag,
  hash,
  id,
  instant,
  name,
  number,
  text,
  version,
  word,
} from './columns.ts'

const nullable = true

/** Second factors and their resets. Sessions that are open await none. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'session', 'awaits_second', flag({nullable}))
  await addColumn(db, 'session', 'proven_at', instant({nullable}))
  await addColumn(db, 'session', 'app_version', number({nullable}))
  await createTable(
    db,
    'account_factor',
    {
      id: id({primary: true}),
      account_id: id({references: 'account.id'}),
      kind: word(),
      name: name({nullable}),
      secret_sealed: text({nullable}),
      last_step: number({nullable}),
      lookup_hash: hash({nullable}),
      credential: text({nullable}),
      created_at: instant(),
      used_at: instant({nullable}),
    },
    {unique: {account_factor_lookup: ['lookup_hash']}, index: {account_factor_account: ['account_id']}},
  )
  await createTable(
    db,
    'account_factor_reset',
    {
      id: id({primary: true}),
      account_id: id({references: 'account.id'}),
      reason: text(),
      created_by: id({nullable, references: 'account.id'}),
      created_at: instant(),
      expires_at: instant(),
      awaits_second: flag(),
      confirm_role: word({nullable}),
      waived: word({nullable}),
      confirmed_by: id({nullable, references: 'account.id'}),
      confirmed_at: instant({nullable}),
      used_at: instant({nullable}),
      ended_at: instant({nullable}),
      seen_at: instant({nullable}),
      version: version(),
    },
    {index: {account_factor_reset_account: ['account_id']}},
  )
}
