// Hides the SQL and error-code differences between embedded SQLite and MariaDB or MySQL, so that other code need not
// check which is in use.
import {dirname} from 'node:path'
import {
  type Expression,
  type Insertable,
  Kysely,
  MysqlAdapter,
  type SelectQueryBuilder,
  type SqlBool,
  sql,
  type Updateable,
} from 'kysely'
import {makePrivateFolder} from '#lib'
import {createQueryCache} from './cache.ts'
import {camelCasePlugin, withSnakeCase} from './camel-case.ts'
import type {Database, Reader, Writer} from './database.ts'
import {type LockableRow, replicateRowLocks} from './mysql/cluster.ts'
import {createMysqlDialect, isGaleraCluster} from './mysql/dialect.ts'
import {isHostUnavailableError, PoolTimeoutError} from './mysql/errors.ts'
import {withoutQueryTimeout} from './mysql/host.ts'
import {rawQuery, rawQueryRunnerByDatabase} from './raw-query.ts'
import {type connectSqlite, createSqliteDialect} from './sqlite/dialect.ts'
import {trackTableChanges} from './table-changes.ts'

export {withoutQueryTimeout}

import {listSearchKeys, listSearchWords, listSpellingVariants} from '#thai'
import {withAtomicTransactions} from './whole-transactions.ts'

/** Opens the database of a `sqlite:` or `mysql:` address. Close it with `destroy()`. */
export function openDatabase(url: string, open?: typeof connectSqlite): Kysely<Database> {
  const file = url.startsWith('sqlite:') ? url.slice('sqlite:'.length) : null
  if (file !== null) makePrivateFolder(dirname(file))
  const {dialect, read} =
    file === null ? {dialect: createMysqlDialect(url), read: null} : createSqliteDialect(file, open)
  const changes = trackTableChanges({
    read: (text, values) => rawQuery(db, text, values),
    overwriting: (columns) => buildUpsertClause(db, 'id', columns),
    isUnavailable: (error) => isMissingTableError(error) || isTableAccessDenied(error),
  })
  // A duplicate key is the only error after which a transaction may continue.
  const whole = withSnakeCase(withAtomicTransactions(dialect, isDuplicateKeyError, changes))
  const db: Kysely<Database> = new Kysely({dialect: whole, plugins: [camelCasePlugin]})
  if (read) rawQueryRunnerByDatabase.set(db, read)
  createQueryCache(db, changes)
  return db
}

export const isDatabaseServer = (db: Pick<Reader, 'getExecutor'>): boolean =>
  db.getExecutor().adapter instanceof MysqlAdapter

type DriverError = {code?: string; errno?: number; errcode?: number; message?: string}

const asDriverError = (error: unknown): DriverError =>
  typeof error === 'object' && error !== null ? (error as DriverError) : {}

/** Whether the error is a violation of a unique key. */
export const isDuplicateKeyError = (error: unknown): boolean => {
  const {code, errcode} = asDriverError(error)
  return code === 'ER_DUP_ENTRY' || errcode === 2067 || errcode === 1555
}

/** Whether the error means that a row cannot be deleted because another row refers to it. */
export const isRowReferencedError = (error: unknown): boolean => {
  const {code, errcode} = asDriverError(error)
  return code === 'ER_ROW_IS_REFERENCED_2' || code === 'ER_ROW_IS_REFERENCED' || errcode === 787 || errcode === 1811
}

/** Whether the error means that a table does not exist. */
export const isMissingTableError = (error: unknown): boolean => {
  const {code, errcode, message} = asDriverError(error)
  return code === 'ER_NO_SUCH_TABLE' || (errcode === 1 && message?.startsWith('no such table') === true)
}

export const isMissingColumnError = (error: unknown): boolean =>
  asDriverError(error).code === 'ER_BAD_FIELD_ERROR' ||
  asDriverError(error).message?.startsWith('no such column') === true

/** Whether the error means that the database user lacks a privilege on a table. */
export const isTableAccessDenied = (error: unknown): boolean =>
  asDriverError(error).code === 'ER_TABLEACCESS_DENIED_ERROR'

/**
 * Whether the error is a deadlock, a lock timeout or a Galera certification failure. The whole transaction can then be
 * retried.
 */
export const isLockConflictError = (error: unknown): boolean => {
  const {code, errno, errcode} = asDriverError(error)
  return code === 'ER_LOCK_DEADLOCK' || code === 'ER_LOCK_WAIT_TIMEOUT' || errno === 1213 || (errcode ?? 0) % 256 === 5
}

/** Whether the error means that the disk or the table space is full. */
export const isDiskFullError = (error: unknown): boolean => {
  const {code, errcode} = asDriverError(error)
  return errcode === 13 || code === 'ER_DISK_FULL' || code === 'ER_RECORD_FILE_FULL' || code === 'ENOSPC'
}

/** Whether the error means that the database is unreachable, possibly only for a short time. */
export const isDatabaseUnavailable = (error: unknown): boolean => {
  const {errcode, message} = asDriverError(error)
  if (error instanceof PoolTimeoutError) return true
  return isHostUnavailableError(error) || errcode === 14 || errcode === 10 || message === 'Pool is closed.'
}

/** Advice for a server on which only privileged users may create triggers; null for any other error. */
export const explainTriggerPrivilegeError = (error: unknown): string | null =>
  asDriverError(error).errno === 1419
    ? 'The database refuses to create triggers (error 1419). Either set log_bin_trust_function_creators=1 on the server ' +
      '(on MySQL: SET PERSIST log_bin_trust_function_creators = 1), or give MIGRATION_DATABASE_URL a user with the SUPER privilege. Example: ' +
      'MIGRATION_DATABASE_URL=mysql://root:secret@127.0.0.1:3306/mukda'
    : null

/** A condition that `column` contains `text`. The characters `%`, `_` and `!` have no special meaning in `text`. */
export const columnContains = (column: Expression<unknown>, text: string) =>
  sql<SqlBool>`${column} like ${likePattern(text)} escape '!'`

/** A condition that a plain-text column contains a user's search text in any of its equivalent spellings. */
export const columnMatchesSearch = (column: Expression<unknown>, text: string) =>
  sql<SqlBool>`(${sql.join(
    listSpellingVariants(text).map((each) => columnContains(column, each)),
    sql` or `,
  )})`

const allOf = (conditions: Expression<SqlBool>[]) =>
  sql<SqlBool>`(${conditions.length > 0 ? sql.join(conditions, sql` and `) : sql`1 = 1`})`

/** A condition that every word of a search is in one of these plain-text columns, in any order and letter case. */
export const columnsMatchWords = (columns: readonly string[], search: string) =>
  allOf(
    listSearchWords(search.toLowerCase()).map((word) => {
      const matches = columns.map((column) => columnMatchesSearch(sql`lower(${sql.ref(column)})`, word))
      return sql<SqlBool>`(${sql.join(matches, sql` or `)})`
    }),
  )

/** A condition that every word of a search is in a column that `buildNormalisedSearchText` has filled. */
export const searchKeyMatchesWords = (column: string, search: string) =>
  allOf(listSearchKeys(search).map((word) => columnContains(sql.ref(column), word)))

/** Builds the escaped pattern for a substring search in handwritten SQL: `column like ? escape '!'`. */
export const likePattern = (text: string): string => `%${text.replace(/[!%_]/g, '!$&')}%`

/** Inserts a row. If its `keys` already exist, sets `changes` on the existing row instead. */
export function upsert<T extends keyof Database & string>(
  db: Pick<Writer, 'insertInto' | 'getExecutor'>,
  table: T,
  row: Insertable<Database[T]>,
  keys: (keyof Database[T] & string)[],
  changes: Updateable<Database[T]>,
) {
  const query = db.insertInto(table).values(row as never)
  return isDatabaseServer(db)
    ? query.onDuplicateKeyUpdate(changes as never)
    : query.onConflict((conflict) => conflict.columns(keys as never).doUpdateSet(changes as never))
}

/** Builds the clause that makes an insert overwrite the row with the same `key`. Column names are in snake case. */
export const buildUpsertClause = (db: Pick<Writer, 'getExecutor'>, key: string, columns: string[]): string =>
  isDatabaseServer(db)
    ? ` on duplicate key update ${columns.map((column) => `${column} = values(${column})`).join(', ')}`
    : ` on conflict (${key}) do update set ${columns.map((column) => `${column} = excluded.${column}`).join(', ')}`

/**
 * Builds the SQL that updates many rows, each with its own values. It has a `?` for every column of every row, the ID
 * first.
 */
export function buildBulkUpdateSql(
  db: Pick<Writer, 'getExecutor'>,
  table: string,
  [id = '', ...columns]: string[],
  rows: number,
): string {
  const set = columns.map((column, at) => `${column} = said.column${at + 2}`).join(', ')
  const others = ', ?'.repeat(columns.length)
  if (!isDatabaseServer(db)) {
    const values = `(?${others})${`, (?${others})`.repeat(rows - 1)}`
    return `update ${table} set ${set} from (values ${values}) as said where ${table}.${id} = said.column1`
  }
  // The ID must have the character set of its column, or the index is not used.
  const first = `select convert(? using ascii) as column1${columns.map((_, at) => `, ? as column${at + 2}`).join('')}`
  const more = ` union all select convert(? using ascii)${others}`.repeat(rows - 1)
  return `update ${table} join (${first}${more}) as said on ${table}.${id} = said.column1 set ${set}`
}

/**
 * Locks rows for the rest of the transaction, on all nodes of a cluster. The embedded database needs no lock, because it
 * has only one writer.
 */
export function lockRow<D, T extends keyof D, Row extends LockableRow>(
  db: Reader,
  query: SelectQueryBuilder<D, T, Row>,
) {
  if (!isDatabaseServer(db)) return query
  const writer = db as Writer
  return isGaleraCluster(db) && writer.isTransaction
    ? query.forUpdate().withPlugin(replicateRowLocks(writer))
    : query.forUpdate()
}

/**
 * Returns the SQL hint that follows a table name and forces the use of an index, for statements that depend on the
 * index's order.
 */
export const forceIndexHint = (db: Pick<Reader, 'getExecutor'>, index: string): string =>
  isDatabaseServer(db) ? ` force index (${index})` : ` indexed by ${index}`

/**
 * Makes a database server join the tables in the order in which the query lists them. Otherwise it tends to start with
 * the smallest table, and then has to sort all rows.
 */
export const forceJoinOrder = <Q extends {modifyFront(modifier: Expression<unknown>): Q}>(
  db: Pick<Reader, 'getExecutor'>,
  query: Q,
): Q => (isDatabaseServer(db) ? query.modifyFront(sql`straight_join`) : query)

/**
 * Returns the SQL placeholder for a parameter that a `union` combines with an ASCII column. On a database server the
 * parameter is converted to ASCII, because MySQL rejects mixed character sets there.
 */
export const getAsciiSqlPlaceholder = (db: Reader): string => (isDatabaseServer(db) ? 'convert(? using ascii)' : '?')

/** The date in Thailand at a stored UTC timestamp. This is `bangkokDay` as an SQL expression. */
export const sqlBangkokDay = (db: Reader, instant: Expression<string | null>) =>
  isDatabaseServer(db)
    ? sql<string>`date_format(replace(left(${instant}, 19), 'T', ' ') + interval 7 hour, '%Y-%m-%d')`
    : sql<string>`date(${instant}, '+7 hours')`
