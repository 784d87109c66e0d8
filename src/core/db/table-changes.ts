// Every commit says in `table_change` which tables it wrote, so that all processes learn of it, also on a cluster.
import {CompiledQuery, type DatabaseConnection, sql} from 'kysely'
import {newId, readJson} from '#lib'
import {markReusable} from './cached-texts.ts'
import type {Writer} from './database.ts'
import {changesTable} from './statement-tables.ts'

/** `serial` counts a row's commits, and `byTable` has for each table the last of them that wrote it. */
type Row = {id: string; serial: number; byTable: Record<string, number>}

type Access = {
  read<R>(text: string, values: unknown[]): Promise<R[]>
  /** The end of an insert that overwrites these columns. */
  overwriting(columns: string[]): string
  /** Before its migration and its grant, nothing is announced and nothing cached. */
  isUnavailable(error: unknown): boolean
}

export type TableChanges = ReturnType<typeof tableChanges>

/** All moments are those of `performance.now()`. */
export function tableChanges({read, overwriting, isUnavailable}: Access) {
  /** Commits that are under way together have a row each, so that none waits for another or conflicts with it. */
  const freeRows: Row[] = []
  const seen = new Map<string, Omit<Row, 'id'>>()
  const changedAt = new Map<string, number>()
  let committedAt = 0
  let lastLook = {at: 0, succeeded: Promise.resolve(false)}

  const noteChange = (table: string) => void changedAt.set(table, performance.now())

  async function look(): Promise<boolean> {
    const rows = await read<Omit<Row, 'byTable'>>('select id, serial from table_change', [])
    for (const known of seen.keys())
      if (!rows.some(({id}) => id === known) && seen.delete(known)) noteChange(changesTable)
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
    noteChange(changesTable)
    return false
  }

  return {
    /** Writes the announcement as the last statement before `commit`. A row whose commit failed may be locked, and is left. */
    async announce(connection: DatabaseConnection, tables: Iterable<string>, commit?: () => Promise<void>) {
      const row = freeRows.pop() ?? {id: newId(), serial: 0, byTable: {}}
      row.serial += 1
      for (const table of tables) row.byTable[table] = row.serial
      const text = `insert into table_change (id, serial, by_table) values (?, ?, ?)${overwriting(['serial', 'by_table'])}`
      markReusable(text)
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

    /** Learns of all that was committed before `moment`, and of all this process's commits. False if that is not possible. */
    catchUp(moment: number): Promise<boolean> {
      if (lastLook.at <= Math.max(moment, committedAt))
        lastLook = {at: performance.now(), succeeded: look().catch(unlessUnavailable)}
      return lastLook.succeeded
    },

    hasChanged: (table: string, since: number): boolean => (changedAt.get(table) ?? -1) >= since,
  }
}

/** Every process that has ended leaves its rows behind. Those that run write theirs again. It is no change for the trail. */
export const clearTableChanges = (db: Writer) => sql`delete from table_change`.execute(db.withoutPlugins())
