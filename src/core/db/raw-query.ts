import {CompiledQuery, type Kysely} from 'kysely'
import {noteRead} from './cache.ts'
import {markReusable} from './cached-texts.ts'
import type {Database, Reader} from './database.ts'
import type {ReadAtOnce} from './sqlite/committed-reads.ts'

/** They read from the embedded database without Kysely. A server has none, nor has a transaction. */
export const directReaders = new WeakMap<object, ReadAtOnce>()

/**
 * Runs a handwritten statement that is used often. It must begin with `select ` and name its columns as the rows should
 * have them.
 */
export async function rawQuery<R>(db: Reader, text: string, values: readonly unknown[]): Promise<R[]> {
  markReusable(text)
  const read = directReaders.get(db)
  if (read) return noteRead(text, await read<R>(text, values))
  return (await plain(db).executeQuery<R>(CompiledQuery.raw(text, [...values]))).rows
}

const plainly = new WeakMap<object, Kysely<Database>>()

/** The same database without plugins, which would process every query and row. */
function plain(db: Reader): Kysely<Database> {
  let found = plainly.get(db)
  if (!found) {
    found = (db as Kysely<Database>).withoutPlugins()
    plainly.set(db, found)
  }
  return found
}
