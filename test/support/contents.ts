import {hash} from 'node:crypto'
import {type Deps, inSnapshot, seenMigrations, tablesOf, triggersOn} from '#core'

/** For comparing databases: each table with its columns, triggers and a hash of its rows. Instants from `since` on count as one. */
export async function contentsOf(db: Deps['db'], since = '9'): Promise<string[]> {
  const lines = await seenMigrations(db)
  const plain = (value: unknown) => {
    if (value instanceof Uint8Array) return hash('md5', value)
    return typeof value === 'string' && /^[\d-]{10}T[\d:.]{12}Z$/.test(value) && value >= since ? 'now' : value
  }
  await inSnapshot(db, async (rowsOf) => {
    for (const line of await tablesOf(db)) {
      const [table = '', ...columns] = line.split(' ')
      const rows = await Array.fromAsync(rowsOf(table), (row) =>
        JSON.stringify(columns.map((name) => plain(row[name]))),
      )
      lines.push(`${line} ${(await triggersOn(db, table)).sort()} ${rows.length} ${hash('md5', rows.sort().join())}`)
    }
  })
  return lines
}
