import {confirmKeys, confirmTables, type Deps, migrate, openDatabase} from '#core'

/**
 * Brings the database schema up to date, as the user that owns the tables where the settings name one, and checks that
 * it has the tables this version needs and that the keys are those it was written with.
 * @param confirmed false for the command that takes over new keys
 * @throws Error with what to do
 */
export async function prepare(
  {config, db, keys}: Pick<Deps, 'config' | 'db' | 'keys'>,
  {confirmed = true} = {},
): Promise<void> {
  const owner = config.migrationDatabaseUrl ? openDatabase(config.migrationDatabaseUrl) : null
  try {
    await migrate(owner ?? db)
  } finally {
    await owner?.destroy()
  }
  await confirmTables(db)
  if (confirmed) await confirmKeys(db, keys, config.secretFile)
}
