import {type Compilable, CompiledQuery} from 'kysely'
import {cached, cachesStatements} from './cache/cache.ts'
import type {Reader, Writer} from './database.ts'

const rowsOf = cached(
  async (db, text: string, values: unknown[]) =>
    (await (db as Writer).executeQuery(CompiledQuery.raw(text, values))).rows,
)

/** Runs a query that is put together anew each time. A request that only reads gets copies of its rows from the cache. */
export async function cachedRows<R>(db: Reader, query: Compilable<R> & {execute(): Promise<unknown>}): Promise<R[]> {
  if (!cachesStatements(db)) return query.execute() as Promise<R[]>
  const {sql, parameters} = query.compile()
  return (await rowsOf(db, sql, [...parameters])).map((row) => ({...(row as R)}))
}
