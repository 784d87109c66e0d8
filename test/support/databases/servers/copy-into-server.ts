// Fills the empty tables on a database server from a SQLite file. The rows are transferred once, and later tests load
// them from a copy that stays on the server.
import {hash} from 'node:crypto'
import {sql} from 'kysely'
import {type Deps, openDatabase} from '#core'

type Db = Deps['db']

/**
 * Copies a SQLite file's rows into the server database at `url`.
 * @param name The key of the cached copy. Use the same name for files with the same content.
 */
export async function copyFileIntoServer(url: string, file: string, name = file): Promise<void> {
  const copy = `copy_${hash('md5', name)}`
  const to = openDatabase(url)
  await to.connection().execute(async (connection) => {
    await sql`set foreign_key_checks = 0, unique_checks = 0`.execute(connection)
    await sql`select get_lock(${copy}, 300)`.execute(connection)
    const {rows} = await sql<{name: string}>`select table_name as name from information_schema.tables
      where table_schema = ${copy}`.execute(connection)
    const tables = rows.length > 0 ? rows.map(({name}) => name) : await createCopy(connection, file, copy)
    await sql`select release_lock(${copy})`.execute(connection)
    for (const name of tables) await sql.raw(`insert into ${name} select * from ${copy}.${name}`).execute(connection)
  })
  await to.destroy()
}

/**
 * Fills the cached copy on the server directly from the SQLite file. The rows must not pass through the test's own
 * schema: if the test timed out, the next test would empty that schema during the transfer. The cached copy would then
 * lack rows for all later tests.
 * @returns The tables that have rows.
 */
async function createCopy(to: Db, file: string, copy: string): Promise<string[]> {
  await sql.raw(`create database ${copy}`).execute(to)
  const from = openDatabase(`sqlite:${file}`)
  const {rows: tables} = await sql<{name: string}>`select name from sqlite_schema where type = 'table'
    and name not like 'sqlite%' and name not like 'kysely%' and name <> 'migration_lease'`.execute(from)
  const filled: string[] = []
  for (const {name} of tables) {
    const {rows} = await sql<Record<string, unknown>>`select * from ${sql.table(name)}`.execute(from)
    if (rows.length === 0) continue
    filled.push(name)
    await sql.raw(`create table ${copy}.${name} engine = MyISAM select * from ${name} where false`).execute(to)
    for (let at = 0; at < rows.length; at += 500)
      await to
        .insertInto(`${copy}.${name}` as 'event')
        .values(rows.slice(at, at + 500) as never)
        .execute()
  }
  await from.destroy()
  return filled
}
