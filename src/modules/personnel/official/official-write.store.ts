// All writes of whole official rows go through this file, which keeps the search index up to date.
import {insertMany, updateManyRows, type Writer} from '#core'
import type {OfficialTable} from '../tables.ts'
import {queueOfficialIndexUpdates} from './search/index.ts'

export async function insertOfficialRows(db: Writer, rows: readonly OfficialTable[]): Promise<void> {
  await insertMany(db, 'official', rows)
  await queueOfficialIndexUpdates(db, rows)
}

/** Updates officials and their search index entries. In each change, `row` is the old row and `next` is the new row. */
export async function updateOfficialRows(
  db: Writer,
  changes: readonly {row: OfficialTable; next: OfficialTable}[],
): Promise<void> {
  await updateManyRows(db, 'official', changes)
  await queueOfficialIndexUpdates(
    db,
    changes.map(({next}) => next),
    changes.map(({row}) => row),
  )
}
