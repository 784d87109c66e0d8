import type {Writer} from '#core'
import {officialSearchIndex} from '#services/accounts'
import type {OfficialTable} from '../../tables.ts'

type IndexedColumns = Pick<OfficialTable, 'shelf' | 'searchText'>

/**
 * The search index divides officials into numbered groups (buckets). `bucketsFor` returns the buckets that may contain
 * a match for a search term. `writeBuckets` saves the queued index updates, and must run at the end of the transaction.
 */
const {note, write: writeBuckets, find: bucketsFor, findAll: bucketsForAll} = officialSearchIndex

export {bucketsFor, bucketsForAll, writeBuckets}

/**
 * Queues search index updates for the officials that a transaction writes; `writeBuckets` must run afterwards. `before`
 * holds their old rows.
 */
export async function queueOfficialIndexUpdates(
  db: Writer,
  rows: readonly IndexedColumns[],
  before: readonly IndexedColumns[] = [],
): Promise<void> {
  for (const [at, {shelf: bucket, searchText}] of rows.entries()) {
    const was = before[at]
    if (was?.shelf !== bucket || was.searchText !== searchText) await note(db, bucket, searchText)
  }
}
