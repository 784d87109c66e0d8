// Reads a consistent snapshot of the whole database while other transactions keep writing.
import {DatabaseSync} from 'node:sqlite'
import {type Kysely, sql} from 'kysely'
import {yieldToEventLoop} from './batches.ts'
import type {Database} from './database.ts'
import {isDatabaseServer} from './dialect.ts'

export type RawRow = Record<string, unknown>

/** Calls `act` with a function that streams the rows of a table. All tables are read from one consistent snapshot. */
export const withConsistentSnapshot = <T>(
  db: Kysely<Database>,
  act: (rowsOf: (table: string) => AsyncIterable<RawRow>) => Promise<T>,
): Promise<T> => (isDatabaseServer(db) ? inServerSnapshot(db, act) : inEmbeddedSnapshot(db, act))

async function inServerSnapshot<T>(
  db: Kysely<Database>,
  act: (rowsOf: (table: string) => AsyncIterable<RawRow>) => Promise<T>,
) {
  return db
    .withoutPlugins()
    .connection()
    .execute(async (connection) => {
      await sql`set session transaction isolation level repeatable read`.execute(connection)
      await sql`start transaction with consistent snapshot, read only`.execute(connection)
      async function endSnapshot(): Promise<void> {
        await sql`commit`.execute(connection)
        await sql`set session transaction isolation level read committed`.execute(connection)
      }
      const rowsOf = (table: string) =>
        connection
          .selectFrom(table as 'event')
          .selectAll()
          .stream() as AsyncIterable<RawRow>
      const result = await act(rowsOf).catch(async (error: unknown) => {
        // The connection may be closed by now, and that error must not hide the first one.
        await endSnapshot().catch(() => {})
        throw error
      })
      await endSnapshot()
      return result
    })
}

export async function findSqliteFile(db: Kysely<Database>): Promise<string> {
  const {rows} = await sql<{file: string}>`select file from pragma_database_list where name = 'main'`.execute(db)
  return rows[0]?.file ?? ''
}

const yieldAfterRows = 200

async function inEmbeddedSnapshot<T>(
  db: Kysely<Database>,
  act: (rowsOf: (table: string) => AsyncIterable<RawRow>) => Promise<T>,
) {
  const reader = new DatabaseSync(await findSqliteFile(db), {readOnly: true})
  try {
    reader.exec('begin')
    return await act(async function* (table) {
      let count = 0
      for (const row of reader.prepare(`select * from ${table}`).iterate()) {
        yield row as RawRow
        if (++count % yieldAfterRows === 0) await yieldToEventLoop()
      }
    })
  } finally {
    reader.close()
  }
}
