import {hash} from 'node:crypto'
import {sql} from 'kysely'
import {type Deps, listAppliedMigrations, readSchemaLines, withConsistentSnapshot} from '#core'
import {isDatabaseServer} from '#core/db/dialect.ts'
import {credentialTables} from '#services/backup/restored-credentials.ts'

/**
 * Summarises a database for comparison: its migrations, its triggers, and each table with a hash of its rows. All
 * timestamps from `since` on are treated as equal.
 */
export async function summariseDatabase(db: Deps['db'], since = '9'): Promise<string[]> {
  const query = isDatabaseServer(db)
    ? 'select trigger_name as name from information_schema.triggers where trigger_schema = database()'
    : `select name from sqlite_schema where type in ('trigger', 'index') and tbl_name not like 'kysely%'`
  const names = (await sql.raw<{name: string}>(query).execute(db)).rows.map(({name}) => name)
  const lines = [...(await listAppliedMigrations(db)), ...names.sort()]
  const plain = (value: unknown) => {
    if (value instanceof Uint8Array) return hash('md5', value)
    return typeof value === 'string' && /^[\d-]{10}T[\d:.]{12}Z$/.test(value) && value >= since ? 'now' : value
  }
  await withConsistentSnapshot(db, async (rowsOf) => {
    for (const line of await readSchemaLines(db)) {
      const [table = '', ...columns] = line.split(' ')
      const rows = await Array.fromAsync(rowsOf(table), (row) =>
        JSON.stringify(columns.map((name) => plain(row[name]))),
      )
      lines.push(`${line} ${rows.length} ${hash('md5', rows.sort().join())}`)
    }
  })
  return lines
}

/**
 * Reduces a summary to what a restore must preserve. A restore ends credentials and adds one event, so the trail is
 * only counted, without the events of `restores` restores.
 */
export const keepRestorableLines = (lines: string[], restores = 0): string[] =>
  lines.flatMap((line) => {
    const [table = '', ...rest] = line.split(' ')
    if (table in credentialTables) return []
    return ['event', 'event_payload'].includes(table) ? `${table} ${Number(rest.at(-2)) - restores}` : line
  })
