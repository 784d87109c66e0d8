// An installation that nobody has used yet may be replaced by a backup, and may change its keys.
import {setTimeout as pause} from 'node:timers/promises'
import {
  columnsOfTable,
  type Deps,
  doKeysMatchDatabase,
  isMissingTableError,
  isRestoring,
  isTableAccessDenied,
  openDatabase,
  type Reader,
  readSchemaLines,
  rebuildDatabase,
} from '#core'
import {systemClock} from '#lib'
import {hasAnyAccount} from '#services/accounts'
import {hasAnyOfficial, isAnyJobRunning} from './backup.store.ts'

/**
 * Whether a database is empty, or has only Mukda's tables with no accounts and no officials (the command line can
 * import officials without any account). It waits for running jobs, which would otherwise continue on the new tables.
 */
export async function isDatabaseUnused(db: Reader): Promise<boolean> {
  const tables = (await readSchemaLines(db)).map((line) => line.split(' ')[0] ?? '')
  if (tables.length === 0) return true
  if (!tables.every(columnsOfTable)) return false
  try {
    for (;;) {
      if ((await hasAnyAccount(db)) || (await hasAnyOfficial(db))) return false
      if (!(await isAnyJobRunning(db, systemClock().now()))) return true
      await pause(200)
    }
  } catch (error) {
    if (isMissingTableError(error)) return false
    throw error
  }
}

/** Runs `act` with a connection of the database user who may change tables. */
export async function asTableOwner<T>({config, db}: Deps, act: (owner: Deps['db']) => Promise<T>): Promise<T> {
  if (!config.migrationDatabaseUrl) return act(db)
  const owner = openDatabase(config.migrationDatabaseUrl)
  return act(owner).finally(() => owner.destroy())
}

/**
 * Lets an unused installation start with a key file that replaced its own. The database is created again, because its
 * events and seals would not verify with the new keys. Any other database is left for the key check to refuse.
 */
export async function adoptKeysIfUnused(deps: Deps): Promise<void> {
  const {db, keys} = deps
  if ((await doKeysMatchDatabase(db, keys)) || (await isRestoring(db)) || !(await isDatabaseUnused(db))) return
  await asTableOwner(deps, (owner) => rebuildDatabase(owner, null, () => isDatabaseUnused(owner))).catch((error) => {
    if (!isTableAccessDenied(error)) throw error
  })
}
