// Checks that the encryption keys belong to this database. With other keys, nothing can be decrypted and searches by
// national ID find nobody.

import type {Kysely} from 'kysely'
import {blindIndex, findKeys, type Keys} from '#lib'
import type {Database, Writer} from '../db/database.ts'
import {isDuplicateKeyError, isMissingTableError} from '../db/dialect.ts'
import {isRestoring} from '../db/migration-lease.ts'
import {ExampleKeysError, exampleKeys, hasExampleKey} from './example-keys.ts'

declare module '../db/database.ts' {
  interface Database {
    installation: {fact: string; mark: string}
  }
}

/**
 * Stores a fingerprint of the keys at the first start and compares it at every later start.
 * @throws Error with advice if the database was written with other keys
 */
export async function registerOrVerifyKeys(db: Kysely<Database>, keys: Keys, secretFile: string): Promise<void> {
  if (!(await findKeyFingerprint(db))) await insertKeyFingerprint(db, blindIndex(keys, 'installation', 'keys'))
  await assertKeysMatchDatabase(db, keys, secretFile)
}

/**
 * Checks the encryption keys against the fingerprint stored in the database, if there is one. Unlike
 * `registerOrVerifyKeys`, this function writes nothing and works with any schema version.
 */
export async function assertKeysMatchDatabase(db: Kysely<Database>, keys: Keys, secretFile: string): Promise<void> {
  if (await doKeysMatchDatabase(db, keys)) return
  throw new Error(
    `SECRET_FILE ${secretFile} holds other keys than those this database was written with. ` +
      'Put back the file of the first start. If it is lost for good, see “keys renew” in docs/operating/backup.md',
  )
}

/** Whether the database was written with these keys, or has not registered any. */
export async function doKeysMatchDatabase(db: Kysely<Database>, keys: Keys): Promise<boolean> {
  const known = await findKeyFingerprint(db)
  return !known || known === blindIndex(keys, 'installation', 'keys')
}

type RunningProcess = {db: Kysely<Database>; keys: Keys; config: {secretFile: string}}

/**
 * Reads the key file again if another process has restored a backup with other keys.
 * @returns whether this process now has the database's keys
 */
export async function reloadReplacedKeys({db, keys, config}: RunningProcess): Promise<boolean> {
  if (await doKeysMatchDatabase(db, keys)) return true
  const stored = findKeys(config.secretFile)
  if (!stored || hasExampleKey(stored) || !(await doKeysMatchDatabase(db, stored))) return false
  Object.assign(keys, stored)
  return true
}

/** Whether a process must leave the database alone, because a restore is unfinished or its keys have not arrived here. */
export const isAwaitingRestore = async (running: RunningProcess): Promise<boolean> =>
  (await isRestoring(running.db)) || !(await reloadReplacedKeys(running))

/**
 * Checks that the example's public keys are used only with a database that the demo wrote with them.
 * @throws ExampleKeysError for a new database, and for a database with other keys
 */
export async function assertExampleKeysStayWithExample(db: Kysely<Database>, keys: Keys, secretFile: string) {
  if (hasExampleKey(keys) && (await findKeyFingerprint(db)) !== blindIndex(exampleKeys, 'installation', 'keys'))
    throw new ExampleKeysError(secretFile)
}

const findKeyFingerprint = (db: Kysely<Database>): Promise<string | null> =>
  db
    .selectFrom('installation')
    .select('mark')
    .where('fact', '=', 'keys')
    .executeTakeFirst()
    .then(
      (row) => row?.mark ?? null,
      (error) => (isMissingTableError(error) ? null : Promise.reject(error)),
    )

/** Stores the fingerprint of the keys. If several processes start at once, the first fingerprint stored wins. */
async function insertKeyFingerprint(db: Kysely<Database>, mark: string): Promise<void> {
  try {
    await db.insertInto('installation').values({fact: 'keys', mark}).execute()
  } catch (error) {
    if (!isDuplicateKeyError(error)) throw error
  }
}

/**
 * Replaces the stored fingerprint, so that the database accepts `keys` from now on. Data encrypted with other keys
 * stays unreadable.
 */
export const replaceEncryptionKeyFingerprint = (db: Writer, keys: Keys) =>
  db
    .updateTable('installation')
    .set({mark: blindIndex(keys, 'installation', 'keys')})
    .where('fact', '=', 'keys')
    .execute()
