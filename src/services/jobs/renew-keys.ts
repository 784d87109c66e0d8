// Recalculates stored search and sort keys after a release has changed how they are generated.
import {
  asUntypedDatabase,
  type Deps,
  hasChangedFields,
  lockRow,
  type RowOf,
  type TableName,
  type Tx,
  transact,
  updateManyRows,
} from '#core'
import type {JobRun} from './job.ts'

const batchSize = 500

type Renewed<T extends TableName> = {row: RowOf<T>; next: RowOf<T>}

/**
 * Recalculates the search and sort keys of a table's rows in batches. Row versions are unchanged, because no user data
 * changes. Safe to stop and run again.
 * @returns the number of rows updated
 */
export async function rebuildDerivedKeys<T extends TableName>(
  deps: Deps,
  run: JobRun,
  table: T,
  keysOf: (row: RowOf<T>) => Partial<RowOf<T>>,
  write = (db: Tx['db'], changes: Renewed<T>[]) => updateManyRows(db, table, changes as never),
): Promise<number> {
  let renewed = 0
  for (let after = ''; !run.signal.aborted;) {
    const {last, count} = await transact(deps, run.caller, async (tx) => {
      const some = asUntypedDatabase(tx.db)
        .selectFrom(table as 'any')
        .selectAll()
        .where('id', '>', after)
        .orderBy('id')
        .limit(batchSize)
      const rows = (await lockRow(tx.db, some).execute()) as unknown as RowOf<T>[]
      const changes = rows
        .map((row) => ({row, next: {...row, ...keysOf(row)}}))
        .filter(({row, next}) => hasChangedFields(row, next))
      await write(tx.db, changes)
      if (changes.length > 0)
        tx.record({
          type: 'jobs.keys.renewed',
          subject: 'Job',
          subjectId: run.id,
          unitId: null,
          after: {rows: changes.length},
        })
      return {last: rows.at(-1), count: changes.length}
    })
    renewed += count
    if (!last) break
    after = last.id
  }
  return renewed
}
