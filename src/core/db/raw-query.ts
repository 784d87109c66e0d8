import {CompiledQuery, type Kysely} from 'kysely'
import {noteRead} from './cache.ts'
import {markReusable} from './cached-texts.ts'
import type {Database, Reader} from './database.ts'
import type {ReadAtOnce} from './sqlite/committed-reads.ts'

/**
 * For each embedded database, a function that reads from it without Kysely. Database servers and transactions have no
 * entry.
 */
export const directReaders = new WeakMap<object, ReadAtOnce>()

/**
 * Runs a frequently used handwritten query. It must begin with `select `, and its column names become the row's
 * properties without conversion to camel case.
 */
export async function rawQuery<R>(db: Reader, text: string, values: readonly unknown[]): Promise<R[]> {
  markReusable(text)
  const read = directReaders.get(db)
  if (read) return noteRead(text, await read<R>(text, values))
  return (await plain(db).executeQuery<R>(CompiledQuery.raw(text, [...values]))).rows
}

const plainly = new WeakMap<object, Kysely<Database>>()

/** Returns `db` without its plugins, which would otherwise process every query and row. */
function plain(db: Reader): Kysely<Database> {
  let found = plainly.get(db)
  if (!found) {
    found = (db as Kysely<Database>).withoutPlugins()
    plainly.set(db, found)
  }
  return found
}
