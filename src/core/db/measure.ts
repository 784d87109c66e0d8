// What administrators want to know about a database: its version, its size, and whether the trail is protected by
// triggers.
import {hostname} from 'node:os'
import {sql} from 'kysely'
import type {Reader} from './database.ts'
import {isDatabaseServer} from './dialect.ts'

/** Returns the database product and version, for example `MariaDB 10.11.14`, `MySQL 8.4.3` or `SQLite 3.53.0`. */
export async function databaseVersion(db: Reader): Promise<string> {
  const server = isDatabaseServer(db)
  const query = server
    ? sql<{version: string}>`select version() as version`
    : sql<{version: string}>`select sqlite_version() as version`
  const {rows} = await query.execute(db)
  const version = rows[0]?.version ?? ''
  const kind = !server ? 'SQLite' : /mariadb/i.test(version) ? 'MariaDB' : 'MySQL'
  return `${kind} ${/^[\d.]+/.exec(version)?.[0] ?? version}`
}

/** Returns an error message if the database version is too old, or null if it is supported. */
export const validateDatabaseVersion = (version: string): string | null =>
  /^MySQL ([0-7]|8\.[0-3])\./.test(version)
    ? `DATABASE_URL leads to ${version}, which is too old: it may ignore the checks or refuse the triggers that protect the data. ` +
      'Use MySQL 8.4 or MariaDB, or leave DATABASE_URL out for a file'
    : null

/** The folder in which a database server keeps its files, or null if the server runs on another machine. */
export async function findLocalDatabaseDataFolder(db: Reader): Promise<string | null> {
  const query = sql<{host: string; folder: string}>`select @@hostname as host, @@datadir as folder`
  const [server] = (await query.execute(db)).rows
  return server?.host === hostname() ? server.folder : null
}

type TableSize = {table: string; rows: number}
export type DatabaseSize = {bytes: number; tables: TableSize[]}

/** The size of the database on disk, and roughly how many rows each table has. No rows are counted for this. */
export const databaseSize = (db: Reader): Promise<DatabaseSize> =>
  isDatabaseServer(db) ? serverSize(db) : embeddedSize(db)

async function serverSize(db: Reader): Promise<DatabaseSize> {
  const {rows} = await sql<{name: string; estimate: number | string | null; bytes: number | string | null}>`
    select table_name as name, table_rows as estimate, data_length + index_length as bytes
    from information_schema.tables where table_schema = database()`.execute(db)
  const tables = rows.map(({name, estimate}) => ({table: name, rows: Number(estimate ?? 0)}))
  return {bytes: rows.reduce((sum, {bytes}) => sum + Number(bytes ?? 0), 0), tables}
}

async function embeddedSize(db: Reader): Promise<DatabaseSize> {
  const {rows: pages} = await sql<{bytes: number}>`select page_count * page_size as bytes
    from pragma_page_count(), pragma_page_size()`.execute(db)
  const {rows: names} = await sql<{name: string}>`select name from pragma_table_list
    where schema = 'main' and type = 'table' and wr = 0 and name not like 'sqlite_%'`.execute(db)
  // The highest row ID is found immediately, whereas counting would read every row.
  const each = names.map(
    ({name}) => sql`select ${name} as name, (select max(rowid) from ${sql.table(name)}) as estimate`,
  )
  const {rows} = await sql<{name: string; estimate: number | null}>`select * from (${sql.join(
    each,
    sql` union all `,
  )})`.execute(db)
  return {bytes: pages[0]?.bytes ?? 0, tables: rows.map(({name, estimate}) => ({table: name, rows: estimate ?? 0}))}
}

export async function hasTrigger(db: Reader, table: string, trigger: string): Promise<boolean> {
  const query = isDatabaseServer(db)
    ? sql<{name: string}>`select event_object_table as name from information_schema.triggers
        where trigger_schema = database() and trigger_name = ${trigger}`
    : sql<{name: string}>`select tbl_name as name from sqlite_master where type = 'trigger' and name = ${trigger}`
  const [found] = (await query.execute(db)).rows
  if (found || !isDatabaseServer(db)) return found?.name === table
  // MySQL lists a trigger only to users who may drop it. For other users, the error ("denied" or "does not exist")
  // reveals whether it exists.
  try {
    await sql`show create trigger ${sql.id(trigger)}`.execute(db)
  } catch (error) {
    const {code} = error as {code?: string}
    if (code === 'ER_TRG_DOES_NOT_EXIST') return false
    if (code !== 'ER_SPECIFIC_ACCESS_DENIED_ERROR') throw error
  }
  return true
}
