// Which tables a statement reads or writes.
import {createObjectCache, once} from '#lib'
import {expectedSchemaLines} from './schema-file.ts'

/**
 * Tables that are never cached, because they change constantly or have large rows. Writes to them are not announced to
 * other processes.
 */
export const uncachedTables = new Set([
  'file_chunk',
  'file_rendition',
  'import_row',
  'issued_paper',
  'job',
  'ledger_row',
  'mail',
  'mail_lease',
  'mail_piece',
  'migration_lease',
  'session',
  'session_mark',
  'sign_in_failure',
  'submission',
  'traffic_line',
  'trail_seal',
  'trusted_time',
])

/**
 * The table in which each commit records which tables it wrote, so that other processes can invalidate their caches.
 * Deleting its rows could hide such a write, so a change to this table invalidates every cache entry.
 */
export const cacheInvalidationTableName = 'table_change'

const tables = once(
  () =>
    new Set([
      ...expectedSchemaLines().map((line) => line.split(' ', 1)[0]),
      ...uncachedTables,
      cacheInvalidationTableName,
    ]),
)

/** Searching a statement's text takes longer than running most statements. */
const cachedReadTables = createObjectCache<object, readonly string[]>(1000)

/**
 * Lists the table names that occur in an SQL text, skipping words next to a dot (aliases and qualified columns). A
 * column named like a table only causes an unnecessary cache invalidation.
 */
export const listReadTables = (sql: string): readonly string[] =>
  cachedReadTables(tables(), sql, () =>
    (sql.match(/(?<![\w.]|\.["`])\w+\b(?!["`]?\.)/g) ?? []).filter((word) => tables().has(word)),
  )

const writeStatementPattern =
  /^\s*(?:(?:insert|replace)\b[\w\s]*?\binto|update|delete\s+from|drop table(?: if exists)?)\s+["`]?(\w+)/i

/**
 * Returns the cached table that a statement wrote to. Null if the statement changed no rows or the table is not cached.
 */
export function findWrittenTable(sql: string, rows?: bigint): string | null {
  if (rows === 0n && !sql.startsWith('drop')) return null
  const table = writeStatementPattern.exec(sql)?.[1]
  return table && tables().has(table) && !uncachedTables.has(table) ? table : null
}
