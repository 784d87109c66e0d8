// Fills the empty tables of a server from a database file. The rows travel once; later tests get them from a copy that
// stays on the server.
import {hash} from 'node:crypto'
import {sql} from 'kysely'
import {type Deps, openDatabase} from '#core'

type Db = Deps['db']

/** @param name the same for files with the same content */
export async function copyInto(url: string, file: string, name = file): Promise<void> {
  const copy = `copy_${hash('md5', name)}`
  const to = openDatabase(url)
  await to.connection().execute(async (connection) => {
    await sql`set foreign_key_checks = 0, unique_checks = 0`.execute(connection)
    await sql`select get_lock(${copy}, 300)`.execute(connection)
    const {rows: tables} = await sql<{name: string}>`select table_name as name from information_schema.tables
      where table_schema = ${copy}`.execute(connection)
    if (tables.length === 0) await saveCopy(connection, await sendRows(connection, file), copy)
    await sql`select release_lock(${copy})`.execute(connection)
    for (const {name} of tables) await sql.raw(`insert into ${name} select * from ${copy}.${name}`).execute(connection)
  })
  await to.destroy()
}

/** @returns the tables that have rows */
async function sendRows(to: Db, file: string): Promise<string[]> {
  const from = openDatabase(`sqlite:${file}`)
  const {rows: tables} = await sql<{name: string}>`select name from sqlite_schema where type = 'table'
    and name not like 'sqlite%' and name not like 'kysely%' and name <> 'migration_lease'`.execute(from)
  const filled: string[] = []
  for (const {name} of tables) {
    const {rows} = await sql<Record<string, unknown>>`select * from ${sql.table(name)}`.execute(from)
    if (rows.length > 0) filled.push(name)
    for (let at = 0; at < rows.length; at += 500)
      await to
        .insertInto(name as 'event')
        .values(rows.slice(at, at + 500) as never)
        .execute()
  }
  await from.destroy()
  return filled
}

async function saveCopy(db: Db, tables: readonly string[], copy: string): Promise<void> {
  await sql.raw(`create database ${copy}`).execute(db)
  for (const name of tables)
    await sql.raw(`create table ${copy}.${name} engine = MyISAM select * from ${name}`).execute(db)
}
