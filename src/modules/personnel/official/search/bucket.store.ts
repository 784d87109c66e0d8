import type {Writer} from '#core'
import {officialIndex} from '#services/accounts'
import type {OfficialTable} from '../../tables.ts'

type Bucketed = Pick<OfficialTable, 'shelf' | 'searchText'>

/**
 * `bucketsFor` finds the shelves with somebody whose searched text may contain a part; `writeBuckets` must run at the
 * end of a transaction.
 */
const {note, write: writeBuckets, find: bucketsFor, findAll: bucketsForAll} = officialIndex

export {bucketsFor, bucketsForAll, writeBuckets}

/**
 * Notes the officials that a transaction writes, so that the search finds them. `writeBuckets` must follow. `before`
 * are their old rows.
 */
export async function noteBucketed(
  db: Writer,
  rows: readonly Bucketed[],
  before: readonly Bucketed[] = [],
): Promise<void> {
  for (const [at, {shelf: bucket, searchText}] of rows.entries()) {
    const was = before[at]
    if (was?.shelf !== bucket || was.searchText !== searchText) await note(db, bucket, searchText)
  }
}
