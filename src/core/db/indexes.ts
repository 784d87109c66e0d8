import {sql} from 'kysely'
import type {Writer} from './database.ts'
import {isDatabaseServer} from './dialect.ts'

const minRowsToDeferIndexes = 20_000

/**
 * Describes a bulk insert. `rows` is the number of rows to be added to the first table, and `kept` lists the indexes
 * that must not be dropped. All names are in snake case.
 */
type BulkInsert = {tables: string[]; rows: number; kept: string[]}

type Index = {name: string; statement: string}

/**
 * Speeds up a large first import into SQLite: drops the non-unique indexes of the tables, runs `write`, and rebuilds
 * the indexes. The indexes stay in place if the import is small or the tables are already large. They also stay on a
 * database server, where a schema change would end the transaction. Must be called within a transaction.
 */
export async function withDeferredIndexes<T>(db: Writer, filling: BulkInsert, write: () => Promise<T>): Promise<T> {
  const dropped = await dropIndexes(db, filling)
  const written = await write()
  for (const {statement} of dropped) await sql.raw(statement).execute(db)
  return written
}

async function dropIndexes(db: Writer, {tables, rows, kept}: BulkInsert): Promise<Index[]> {
  if (isDatabaseServer(db) || rows < minRowsToDeferIndexes) return []
  const counted = await sql<{there: number}>`select count(*) as there from ${sql.table(tables[0] ?? '')}`.execute(db)
  if ((counted.rows[0]?.there ?? 0) * 2 > rows) return []
  const indexes = await sql<Index>`select name, sql as statement from sqlite_master where type = 'index'
    and sql like 'create index %' and tbl_name in (${sql.join(tables)}) and name not in (${sql.join(kept)})`.execute(db)
  for (const {name} of indexes.rows) await sql`drop index ${sql.ref(name)}`.execute(db)
  return indexes.rows
}
