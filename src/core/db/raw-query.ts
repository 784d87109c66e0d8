import {CompiledQuery, type Kysely} from 'kysely'
import {trackTableReads} from './cache.ts'
import {markStatementReusable} from './cached-texts.ts'
import type {Database, Reader} from './database.ts'
import type {RawCommittedSqlReader} from './sqlite/committed-reads.ts'

/**
 * For each embedded database, a function that reads from it without Kysely. Database servers and transactions have no
 * entry.
 */
export const rawQueryRunnerByDatabase = new WeakMap<object, RawCommittedSqlReader>()

/**
 * Runs a frequently used handwritten query. It must begin with `select `, and its column names become the row's
 * properties without conversion to camel case.
 */
export async function rawQuery<R>(db: Reader, text: string, values: readonly unknown[]): Promise<R[]> {
  markStatementReusable(text)
  const read = rawQueryRunnerByDatabase.get(db)
  if (read) return trackTableReads(text, await read<R>(text, values))
  return (await stripPlugins(db).executeQuery<R>(CompiledQuery.raw(text, [...values]))).rows
}

const databasesWithoutPlugins = new WeakMap<object, Kysely<Database>>()

/** Returns `db` without its plugins, which would otherwise process every query and row. */
function stripPlugins(db: Reader): Kysely<Database> {
  let found = databasesWithoutPlugins.get(db)
  if (!found) {
    found = (db as Kysely<Database>).withoutPlugins()
    databasesWithoutPlugins.set(db, found)
  }
  return found
}
