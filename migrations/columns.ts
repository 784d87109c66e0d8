// Migrations say what a column means; this file gives its type and checks in each database. The embedded database is as
// strict as the server.
import {type Kysely, MysqlAdapter, type RawBuilder, sql} from 'kysely'

type Meaning =
  | 'id'
  | 'name'
  | 'word'
  | 'key'
  | 'text'
  | 'instant'
  | 'day'
  | 'flag'
  | 'money'
  | 'number'
  | 'json'
  | 'bytes'
  | 'hash'
  | 'version'

type Column = {meaning: Meaning; nullable?: true; primary?: true; references?: string; emptyByDefault?: true}

const column =
  (meaning: Meaning) =>
  (more: Omit<Column, 'meaning'> = {}): Column => ({meaning, ...more})

export const id = column('id')
export const name = column('name')
/** A word from a fixed list, short enough for an index with other columns. */
export const word = column('word')
/** Printable ASCII that sorts in the wanted order when compared as text. */
export const key = column('key')
export const text = column('text')
export const instant = column('instant')
export const day = column('day')
export const flag = column('flag')
export const money = column('money')
export const number = column('number')
export const json = column('json')
export const bytes = column('bytes')
/** 64 hexadecimal characters. */
export const hash = column('hash')
export const version = column('version')

const ascii = 'character set ascii collate ascii_bin'

const serverTypes: Record<Meaning, string> = {
  id: `char(26) ${ascii}`,
  name: 'varchar(255)',
  word: 'varchar(60)',
  key: `varchar(255) ${ascii}`,
  text: 'mediumtext',
  instant: `varchar(24) ${ascii}`,
  day: `char(10) ${ascii}`,
  flag: 'tinyint',
  money: 'bigint',
  number: 'int',
  json: 'longtext',
  bytes: 'mediumblob',
  hash: `char(64) ${ascii}`,
  version: 'int',
}

const embeddedTypes: Record<Meaning, string> = {
  id: 'text',
  name: 'text',
  word: 'text',
  key: 'text',
  text: 'text',
  instant: 'text',
  day: 'text',
  flag: 'integer',
  money: 'integer',
  number: 'integer',
  json: 'text',
  bytes: 'blob',
  hash: 'text',
  version: 'integer',
}

/**
 * The same guarantees in both databases: lengths, trimmed text, days in the right format. The server pads texts when it
 * compares them, hence `not like '% '`.
 */
const checks: Partial<Record<Meaning, (column: string) => string>> = {
  id: (it) => `length(${it}) = 26`,
  name: (it) => `length(${it}) <= 1020 and ${it} not like '% '`,
  word: (it) => `length(${it}) <= 240 and ${it} not like '% '`,
  key: (it) => `length(${it}) <= 255 and ${it} not like '% '`,
  text: (it) => `${it} not like '% '`,
  day: (it) => `${it} like '____-__-__'`,
  flag: (it) => `${it} in (0, 1)`,
  hash: (it) => `length(${it}) = 64`,
}

/** The embedded database pads nothing, and comparing the last character takes a fifth of the time of a pattern. */
const trimmed = (column: string) => `substr(${column}, -1) <> ' '`

const embeddedChecks: Partial<Record<Meaning, (column: string) => string>> = {
  ...checks,
  name: (it) => `length(${it}) <= 255 and ${trimmed(it)}`,
  word: (it) => `length(${it}) <= 60 and ${trimmed(it)}`,
  key: (it) => `length(${it}) <= 255 and ${trimmed(it)}`,
  text: trimmed,
  money: (it) => `typeof(${it}) in ('integer', 'null')`,
  number: (it) => `typeof(${it}) in ('integer', 'null')`,
}

type Keys = {
  primary?: string[]
  unique?: Record<string, string[]>
  index?: Record<string, string[]>
  /** Stores rows in the order of their key, as the server does: for tables that grow at the end and are read by key. */
  clustered?: true
  /** Conditions over several columns, in SQL that both databases understand. */
  check?: string[]
}

// biome-ignore lint/suspicious/noExplicitAny: a migration knows no later shape of the database
export type AnyDatabase = Kysely<any>

export const onServer = (db: AnyDatabase): boolean => db.getExecutor().adapter instanceof MysqlAdapter

/** Creates a table if it does not exist yet, so that an interrupted migration can simply run again. */
export async function createTable(db: AnyDatabase, table: string, columns: Record<string, Column>, keys: Keys = {}) {
  const server = onServer(db)
  const lines = Object.entries(columns).map(([label, it]) => columnLine(server, label, it))
  if (keys.primary) lines.push(`primary key (${keys.primary.join(', ')})`)
  for (const [label, it] of Object.entries(columns))
    if (it.references) lines.push(`foreign key (${label}) references ${it.references.replace('.', ' (')})`)
  for (const condition of keys.check ?? []) lines.push(`check (${condition})`)
  for (const [label, on] of Object.entries(keys.unique ?? {}))
    lines.push(server ? `unique key ${label} (${on.join(', ')})` : `constraint ${label} unique (${on.join(', ')})`)
  const index = Object.entries(keys.index ?? {})
  if (server) lines.push(...index.map(([label, on]) => `index ${label} (${on.join(', ')})`))
  const options = server
    ? ' engine=InnoDB default charset=utf8mb4 collate=utf8mb4_bin'
    : keys.clustered
      ? ' strict, without rowid'
      : ' strict'
  await raw(`create table if not exists ${table} (\n  ${lines.join(',\n  ')}\n)${options}`).execute(db)
  if (server) return
  for (const [label, on] of index) await createIndex(db, table, label, on)
}

function columnLine(server: boolean, label: string, it: Column): string {
  const type = (server ? serverTypes : embeddedTypes)[it.meaning]
  // MySQL reserves more words, such as `system`
  const quoted = server ? `\`${label}\`` : label
  const check = (server ? checks : embeddedChecks)[it.meaning]?.(quoted)
  const constraints = [
    !it.nullable && 'not null',
    it.emptyByDefault && "default ''",
    it.primary && 'primary key',
    check && `check (${check})`,
  ]
  return [quoted, type, ...constraints].filter(Boolean).join(' ')
}

/** Makes a table append-only: rows can never be changed, and only be removed if `removable` is set. */
export async function appendOnly(db: AnyDatabase, table: string, key: string, options: {removable?: true} = {}) {
  const refuse = onServer(db)
    ? `signal sqlstate '45000' set message_text = '${table} is append-only'`
    : `begin select raise(abort, '${table} is append-only'); end`
  const verbs = options.removable ? ['update'] : ['update', 'delete']
  for (const verb of verbs)
    await raw(
      `create trigger if not exists ${table}_no_${verb} before ${verb} on ${table} for each row ${refuse}`,
    ).execute(db)
  if (onServer(db)) return
  // INSERT OR REPLACE fires neither of these triggers
  await raw(
    `create trigger if not exists ${table}_no_replace before insert on ${table}
     when exists (select 1 from ${table} where ${key} = new.${key}) ${refuse}`,
  ).execute(db)
}

/** Adds a column that is nullable or has a default. An interrupted migration can simply run again. */
export async function addColumn(db: AnyDatabase, table: string, label: string, it: Column) {
  if (await hasColumn(db, table, label)) return
  await raw(`alter table ${table} add column ${columnLine(onServer(db), label, it)}`).execute(db)
}

export const allowNull = (db: AnyDatabase, table: string, label: string, it: Column): Promise<void> =>
  widenColumn(db, table, label, it, {...it, nullable: true})

/** Replaces a column's definition by one that accepts all of its values. */
export async function widenColumn(db: AnyDatabase, table: string, label: string, it: Column, wider: Column) {
  const line = columnLine(onServer(db), label, wider)
  if (onServer(db)) {
    const drops = (await separateChecks(db, table, label)).map((check) => `drop check ${check.name}, `)
    await raw(`alter table ${table} ${drops.join('')}modify ${line}`).execute(db)
    return
  }
  await copyEmbeddedTable(db, table, (definition) => definition.replace(columnLine(false, label, it), line))
}

/** Gives a unique key other columns. */
export async function replaceUnique(db: AnyDatabase, table: string, label: string, on: string[]): Promise<void> {
  const columns = `(${on.join(', ')})`
  if (onServer(db)) {
    await raw(`alter table ${table} drop index ${label}, add unique key ${label} ${columns}`).execute(db)
    return
  }
  const former = new RegExp(`(?<=constraint ${label} unique )\\([^)]*\\)`)
  await copyEmbeddedTable(db, table, (definition) => definition.replace(former, columns))
}

/** The embedded database cannot alter a constraint, so the table is created again with an edited definition. */
async function copyEmbeddedTable(db: AnyDatabase, table: string, edit: (definition: string) => string): Promise<void> {
  const schema = db.selectFrom('sqlite_schema').select('sql').where('sql', 'is not', null)
  const definitions = await schema.where('tbl_name', '=', table).orderBy('rowid').execute()
  await db.transaction().execute(async (tx) => {
    const run = (statement: string) => raw(statement).execute(tx)
    await run('pragma defer_foreign_keys = on')
    await run(`create table ${table}_copy as select * from ${table}`)
    await run(`drop table ${table}`)
    for (const each of definitions) await run(edit(each.sql))
    await run(`insert into ${table} select * from ${table}_copy`)
    await run(`drop table ${table}_copy`)
  })
}

/** MySQL renames no column that has a check. It is replaced in the same statement, so that no interruption loses it. */
export async function renameColumn(db: AnyDatabase, table: string, from: string, to: string) {
  if (!(await hasColumn(db, table, from))) return
  const replacements = (await separateChecks(db, table, from)).map(
    (check) => `, drop check ${check.name}, add check ${check.condition.replaceAll(`\`${from}\``, `\`${to}\``)}`,
  )
  await sql`alter table ${sql.id(table)} rename column ${sql.id(from)} to ${sql.id(to)}
    ${raw(replacements.join(''))}`.execute(db)
}

/** The checks of this column alone, which only MySQL stores apart from the column. */
async function separateChecks(db: AnyDatabase, table: string, column: string) {
  if (!onServer(db)) return []
  const {rows} = await sql<Record<string, string>>`show create table ${sql.id(table)}`.execute(db.withoutPlugins())
  return [...String(rows[0]?.['Create Table']).matchAll(/CONSTRAINT `(\w+_chk_\d+)` CHECK (.*\))/g)]
    .map(([, name = '', condition = '']) => ({name, condition}))
    .filter(({condition}) => condition.match(/`\w+`/g)?.every((each) => each === `\`${column}\``))
}

export async function dropColumn(db: AnyDatabase, table: string, column: string) {
  if (await hasColumn(db, table, column)) await db.schema.alterTable(table).dropColumn(column).execute()
}

async function hasColumn(db: AnyDatabase, table: string, column: string): Promise<boolean> {
  const columns = onServer(db)
    ? sql`select column_name from information_schema.columns where table_schema = database() and table_name = ${table}
        and column_name = ${column}`
    : sql`select name from pragma_table_info(${table}) where name = ${column}`
  return (await columns.execute(db)).rows.length > 0
}

async function hasIndex(db: AnyDatabase, table: string, label: string): Promise<boolean> {
  const indexes = onServer(db)
    ? sql`show index from ${sql.id(table)} where key_name = ${label}`
    : sql`select name from sqlite_schema where type = 'index' and name = ${label}`
  return (await indexes.execute(db)).rows.length > 0
}

const raw = (text: string): RawBuilder<unknown> => sql.raw(text)

/** Adds an index to a table that has rows already. */
export async function createIndex(db: AnyDatabase, table: string, label: string, on: string[]): Promise<void> {
  if (!(await hasIndex(db, table, label))) await raw(`create index ${label} on ${table} (${on.join(', ')})`).execute(db)
}

/** Drops an index that another one makes superfluous. */
export async function dropIndex(db: AnyDatabase, table: string, label: string): Promise<void> {
  if (await hasIndex(db, table, label))
    await raw(`drop index ${label}${onServer(db) ? ` on ${table}` : ''}`).execute(db)
}
