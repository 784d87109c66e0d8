// A pool of SQLite databases that are reused between tests. Reading the schema, preparing statements and closing would
// take a fifth of the total test time, so the connections stay open and only the rows are deleted.
import {constants, DatabaseSync} from 'node:sqlite'
import {type Deps, openDatabase} from '#core'
import {connectSqlite} from '#core/db/sqlite/dialect.ts'
import type {SqliteHandle} from '#core/db/sqlite/statements.ts'

/**
 * The number of pages by which a database may grow and still be reused. Deleted rows leave free pages in the file, so a
 * test that simulates a full disk must run `vacuum` first.
 */
const maxGrowth = 2500

/** False if a test has left a transaction, a temporary table or a limit of the file's size on the connection. */
const isAsNew = ({db}: SqliteHandle): boolean =>
  !db.isTransaction &&
  !db.prepare('select 1 from sqlite_temp_schema').get() &&
  Number(db.prepare('pragma max_page_count').get()?.max_page_count) > 2 ** 31

/**
 * Wraps a connection for one test. After it is closed, code that the test left running cannot reach the next test's
 * rows.
 */
function lent(connection: SqliteHandle): SqliteHandle {
  let isClosed = false
  return {
    db: connection.db,
    statement: Object.assign(
      (text: string) => {
        if (isClosed) throw new Error('database is not open')
        return connection.statement(text)
      },
      {clear: connection.statement.clear},
    ),
    close() {
      isClosed = true
    },
  }
}

function reusable(file: string) {
  const connections = new Map<string, SqliteHandle>()
  const cleaner = new DatabaseSync(file, {enableForeignKeyConstraints: false})
  cleaner.exec('pragma secure_delete = on')
  // Append-only tables have triggers that block deletion with `select raise(…)`. This connection must empty those
  // tables between tests, so it skips every SELECT inside a trigger.
  cleaner.setAuthorizer((action, _table, _column, _schema, trigger) =>
    trigger && action === constants.SQLITE_SELECT ? constants.SQLITE_IGNORE : constants.SQLITE_OK,
  )
  const tables = cleaner
    .prepare(`select name from sqlite_schema where type = 'table' and name not like 'kysely%'`)
    .all()
  const filled = cleaner.prepare(
    tables.map(({name}) => `select '${name}' as name where exists (select 1 from ${name})`).join(' union all '),
  )
  const measure = cleaner.prepare('select * from pragma_schema_version, pragma_page_count')
  const sizeNow = () => measure.get() as {schema_version: number; page_count: number}
  const first = sizeNow()
  return {
    open: () =>
      openDatabase(`sqlite:${file}`, (_, pragmas) =>
        lent(connections.getOrInsertComputed(pragmas, () => connectSqlite(file, pragmas))),
      ),
    isAsNew(): boolean {
      const {schema_version, page_count} = sizeNow()
      const isSameFile = schema_version === first.schema_version && page_count <= first.page_count + maxGrowth
      return isSameFile && connections.values().every(isAsNew)
    },
    empty(): void {
      const deletions = filled.all().map(({name}) => `delete from ${name};`)
      cleaner.exec(`begin; ${deletions.join('')} commit; pragma wal_checkpoint(truncate)`)
    },
    close(): void {
      for (const each of [...connections.values(), cleaner]) each.close()
    },
  }
}

const idle: ReturnType<typeof reusable>[] = []

/** Closes the pooled databases, because Windows cannot delete an open database file. */
export function closeIdleDatabases(): void {
  for (const each of idle.splice(0)) each.close()
}

/**
 * Returns an empty database from the pool, and a function that releases it.
 * @param newFile Creates an empty, migrated file if the pool has no idle database.
 */
export async function borrowDatabase(newFile: () => Promise<string>): Promise<[Deps['db'], () => Promise<void>]> {
  const reused = idle.pop() ?? reusable(await newFile())
  const db = reused.open()
  async function giveBack() {
    await db.destroy()
    if (!reused.isAsNew()) return reused.close()
    reused.empty()
    idle.push(reused)
  }
  return [db, giveBack]
}
