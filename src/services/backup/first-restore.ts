// On the first run, a backup can take the place of the empty installation.
import {type Caller, type Deps, dropTables, isDenied, migrate, openDatabase, tablesOf} from '#core'
import {conflict, invalidField} from '#lib'
import {anyAccount, confirmSetupCode} from '#services/accounts'
import {headOf, type Restored, restoreBackup, whyNot} from './restore.ts'

const ownTables = ['kysely_migration', 'kysely_migration_lock', 'migration_lease']

/** @throws Refusal invalid: wrong code, or a file that cannot be used; conflict: somebody has an account already */
export async function restoreFirst(
  deps: Deps,
  caller: Caller,
  {code, file}: {code: string; file: string},
): Promise<Restored> {
  await confirmSetupCode(deps, caller, code)
  await readThrough(deps, file)
  if (await anyAccount(deps.db)) throw conflict('identity.setup.tooLate')
  const {migrationDatabaseUrl} = deps.config
  const owner = migrationDatabaseUrl ? openDatabase(migrationDatabaseUrl) : deps.db
  try {
    const names = (await tablesOf(owner)).map((line) => line.split(' ')[0] ?? '')
    await dropTables(owner, [...names, ...ownTables])
    return await restoreBackup(owner, deps.keys, file)
  } catch (error) {
    throw isDenied(error) ? conflict('backup.problem.notOwner') : error
  } finally {
    // After a failure this leaves an empty installation again.
    await migrate(owner)
    if (owner !== deps.db) await owner.destroy()
  }
}

/** Validates the whole file first, so that no table is dropped for a backup that cannot be used. */
async function readThrough({db, keys, config}: Deps, file: string): Promise<void> {
  try {
    await headOf(db, keys, file)
  } catch (error) {
    throw invalidField('file', `backup.problem.${whyNot(error) ?? 'noFile'}`, {file, secret: config.secretFile})
  }
}
