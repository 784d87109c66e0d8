// Every commit records in `table_change` which tables it wrote, so that all processes can invalidate their caches, also
// on a cluster.
import {CompiledQuery, type DatabaseConnection, sql} from 'kysely'
import {newId, readJson} from '#lib'
import {markStatementReusable} from './cached-texts.ts'
import type {Writer} from './database.ts'
import {cacheInvalidationTableName} from './statement-tables.ts'

/**
 * A row of `table_change`, through which a process tells other processes about its writes. `serial` is incremented by
 * each commit that uses the row. `byTable` holds, for each table, the value of `serial` when the table was last
 * written.
 */
type Row = {id: string; serial: number; byTable: Record<string, number>}

type Access = {
  read<R>(text: string, values: unknown[]): Promise<R[]>
  /** Builds the upsert clause that overwrites these columns. */
  overwriting(columns: string[]): string
  /**
   * Whether an error means that the `table_change` table is missing or inaccessible. In that case, this process does
   * not notify other processes of its writes, and does not cache query results.
   */
  isUnavailable(error: unknown): boolean
}

export type TableChanges = ReturnType<typeof trackTableChanges>

/**
 * Creates the tracker that announces this process's writes and detects those of all processes. Timestamps are values of
 * `performance.now()`.
 */
export function trackTableChanges({read, overwriting, isUnavailable}: Access) {
  /**
   * A pool of this process's idle rows in `table_change`. Each commit borrows one row to record which tables it
   * changed, so concurrent commits do not block or conflict with each other.
   */
  const freeRows: Row[] = []
  const seen = new Map<string, Omit<Row, 'id'>>()
  const changedAt = new Map<string, number>()
  let committedAt = 0
  let lastLook = {at: 0, succeeded: Promise.resolve(false)}

  const noteChange = (table: string) => void changedAt.set(table, performance.now())

  async function look(): Promise<boolean> {
    const rows = await read<Omit<Row, 'byTable'>>('select id, serial from table_change', [])
    for (const known of seen.keys())
      if (!rows.some(({id}) => id === known) && seen.delete(known)) noteChange(cacheInvalidationTableName)
    for (const {id} of rows.filter(({id, serial}) => seen.get(id)?.serial !== serial)) {
      const [row] = await read<{serial: number; json: string}>(
        'select serial, by_table as json from table_change where id = ?',
        [id],
      )
      if (!row) return false
      const byTable = readJson<Row['byTable']>(row.json)
      for (const table in byTable) if (byTable[table] !== seen.get(id)?.byTable[table]) noteChange(table)
      seen.set(id, {serial: row.serial, byTable})
    }
    return true
  }

  function unlessUnavailable(error: unknown): false {
    if (!isUnavailable(error)) throw error
    noteChange(cacheInvalidationTableName)
    return false
  }

  return {
    /**
     * Tells other processes which tables a transaction changed, by writing a `table_change` row as its last statement,
     * and then calls `commit`. These rows are normally reused. A row is not reused after a failed commit, because it
     * may still be locked.
     */
    async announce(connection: DatabaseConnection, tables: Iterable<string>, commit?: () => Promise<void>) {
      const row = freeRows.pop() ?? {id: newId(), serial: 0, byTable: {}}
      row.serial += 1
      for (const table of tables) row.byTable[table] = row.serial
      const text = `insert into table_change (id, serial, by_table) values (?, ?, ?)${overwriting(['serial', 'by_table'])}`
      markStatementReusable(text)
      try {
        const query = CompiledQuery.raw(text, [row.id, row.serial, JSON.stringify(row.byTable)])
        await connection.executeQuery(query).catch(unlessUnavailable)
        await commit?.()
        freeRows.push(row)
      } catch (error) {
        for (const table of tables) noteChange(table)
        throw error
      } finally {
        committedAt = performance.now()
      }
    },

    /**
     * Refreshes this process's knowledge of which tables have changed. Afterwards it covers every commit before
     * `moment`, and every commit of this process. Returns false if the changes cannot be read from the database.
     */
    catchUp(moment: number): Promise<boolean> {
      if (lastLook.at <= Math.max(moment, committedAt))
        lastLook = {at: performance.now(), succeeded: look().catch(unlessUnavailable)}
      return lastLook.succeeded
    },

    hasChanged: (table: string, since: number): boolean => (changedAt.get(table) ?? -1) >= since,
  }
}

/**
 * Empties `table_change`, in which ended processes leave rows behind. Running processes write their rows again. No
 * audit event is needed.
 */
export const clearTableChanges = (db: Writer) => sql`delete from table_change`.execute(db.withoutPlugins())
