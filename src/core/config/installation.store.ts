// A database works only with the keys it was written with: with others, nothing encrypted opens and nobody is found by
// national id.
import type {Kysely} from 'kysely'
import {blindIndex, type Keys} from '#lib'
import type {Database, Writer} from '../db/database.ts'
import {isDuplicate, isNoTable} from '../db/dialect.ts'

declare module '../db/database.ts' {
  interface Database {
    installation: {fact: string; mark: string}
  }
}

/**
 * Stores a fingerprint of the keys at the first start and compares it at every later one.
 * @throws Error with what to do when the keys are not those of the database
 */
export async function confirmKeys(db: Kysely<Database>, keys: Keys, secretFile: string): Promise<void> {
  if (!(await knownMark(db))) await remember(db, blindIndex(keys, 'installation', 'keys'))
  await compareKeys(db, keys, secretFile)
}

/** `confirmKeys` for a database of any version, to which nothing may be written. */
export async function compareKeys(db: Kysely<Database>, keys: Keys, secretFile: string): Promise<void> {
  const known = await knownMark(db).catch((error) => (isNoTable(error) ? null : Promise.reject(error)))
  if (!known || known === blindIndex(keys, 'installation', 'keys')) return
  throw new Error(
    `SECRET_FILE ${secretFile} holds other keys than those this database was written with. ` +
      'Put back the file of the first start. If it is lost for good, see “keys renew” in docs/operating/backup.md',
  )
}

const knownMark = async (db: Kysely<Database>): Promise<string | null> =>
  (await db.selectFrom('installation').select('mark').where('fact', '=', 'keys').executeTakeFirst())?.mark ?? null

/** When several programs start at once, the mark stored first counts. */
async function remember(db: Kysely<Database>, mark: string): Promise<void> {
  try {
    await db.insertInto('installation').values({fact: 'keys', mark}).execute()
  } catch (error) {
    if (!isDuplicate(error)) throw error
  }
}

/** From now on the database belongs to these keys. What was encrypted with others stays unreadable. */
export const adoptKeys = (db: Writer, keys: Keys) =>
  db
    .updateTable('installation')
    .set({mark: blindIndex(keys, 'installation', 'keys')})
    .where('fact', '=', 'keys')
    .execute()
