// The only place that writes whole rows of officials, so that the search always finds them.
import {changeMany, insertMany, type Writer} from '#core'
import type {OfficialTable} from '../tables.ts'
import {noteBucketed} from './search/index.ts'

export async function insertRows(db: Writer, rows: readonly OfficialTable[]): Promise<void> {
  await insertMany(db, 'official', rows)
  await noteBucketed(db, rows)
}

/** `row` is the old row, `next` the new one. */
export async function overwriteRows(
  db: Writer,
  changes: readonly {row: OfficialTable; next: OfficialTable}[],
): Promise<void> {
  await changeMany(db, 'official', changes)
  await noteBucketed(
    db,
    changes.map(({next}) => next),
    changes.map(({row}) => row),
  )
}
