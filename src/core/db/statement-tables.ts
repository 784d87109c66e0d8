// Which tables a statement reads or writes.
import {once} from '#lib'
import {expectedLines} from './table-columns.ts'

/** They change all the time, or their rows are large. Their changes are not announced, and nothing of them is cached. */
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

/** Every answer depends on it, because a change may be lost with its rows. */
export const changesTable = 'table_change'

const tables = once(
  () => new Set([...expectedLines().map((line) => line.split(' ', 1)[0]), ...uncachedTables, changesTable]),
)

/** A word beside a full stop is an alias or a column. Any other column with a table's name only ends an answer early. */
export const tablesRead = (sql: string): string[] =>
  (sql.match(/(?<![\w.]|\.["`])\w+\b(?!["`]?\.)/g) ?? []).filter((word) => tables().has(word))

const writing =
  /^\s*(?:(?:insert|replace)\b[\w\s]*?\binto|update|delete\s+from|drop table(?: if exists)?)\s+["`]?(\w+)/i

/** Null also if no row was written, and for a table that is not cached. */
export function tableWritten(sql: string, rows?: bigint): string | null {
  if (rows === 0n && !sql.startsWith('drop')) return null
  const table = writing.exec(sql)?.[1]
  return table && tables().has(table) && !uncachedTables.has(table) ? table : null
}
