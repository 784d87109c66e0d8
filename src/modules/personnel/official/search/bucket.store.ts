import type {Reader, Writer} from '#core'
import {officialSearchIndex} from '#services/accounts'
import {selectLookupWords} from '#services/search'
import type {OfficialTable} from '../../tables.ts'

type IndexedColumns = Pick<OfficialTable, 'shelf' | 'searchText'>

/**
 * The search index divides officials into numbered groups (buckets). `bucketsForAll` returns the buckets that may
 * contain all search terms. `writeBuckets` saves the queued index updates, and must run at the end of the transaction.
 */
const {note, write: writeBuckets, findAll: bucketsForAll} = officialSearchIndex

export {bucketsForAll, writeBuckets}

/** Finds the buckets for search keys with spaces between them, the longest first. */
export const bucketsFor = (db: Reader, text: string) => bucketsForAll(db, selectLookupWords(text.split(' ')))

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
