// Calculates stored keys for searching and sorting anew, after a version has changed how they are made.
import {anyTable, changeMany, type Deps, differs, inWork, lockRow, type RowOf, type Table, type Work} from '#core'
import type {JobRun} from './job.ts'

const atOnce = 500

type Renewed<T extends Table> = {row: RowOf<T>; next: RowOf<T>}

/** Nothing that people entered changes, so versions stay. It may be stopped and begun again. @returns how many rows it wrote */
export async function renewKeys<T extends Table>(
  deps: Deps,
  run: JobRun,
  table: T,
  keysOf: (row: RowOf<T>) => Partial<RowOf<T>>,
  write = (db: Work['db'], changes: Renewed<T>[]) => changeMany(db, table, changes as never),
): Promise<number> {
  let renewed = 0
  for (let after = ''; !run.signal.aborted; ) {
    const {last, count} = await inWork(deps, run.caller, async (work) => {
      const some = anyTable(work.db)
        .selectFrom(table as 'any')
        .selectAll()
        .where('id', '>', after)
        .orderBy('id')
        .limit(atOnce)
      const rows = (await lockRow(work.db, some).execute()) as unknown as RowOf<T>[]
      const changes = rows
        .map((row) => ({row, next: {...row, ...keysOf(row)}}))
        .filter(({row, next}) => differs(row, next))
      await write(work.db, changes)
      if (changes.length > 0)
        work.record({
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
