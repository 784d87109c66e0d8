import {shelvesIn, type Writer} from '#core'
import type {OfficialTable} from '../../tables.ts'

type Shelved = Pick<OfficialTable, 'shelf' | 'searchText'>

/**
 * `shelvesFor` finds the shelves with somebody whose searched text may contain a part; `writeShelves` must run at the
 * end of a transaction.
 */
const {note, write: writeShelves, find: shelvesFor, findAll: shelvesForAll} = shelvesIn('officialTrigram')

export {shelvesFor, shelvesForAll, writeShelves}

/**
 * Notes the officials that a transaction writes, so that the search finds them. `writeShelves` must follow. `before`
 * are their old rows.
 */
export async function noteShelved(
  db: Writer,
  rows: readonly Shelved[],
  before: readonly Shelved[] = [],
): Promise<void> {
  for (const [at, {shelf, searchText}] of rows.entries()) {
    const was = before[at]
    if (was?.shelf !== shelf || was.searchText !== searchText) await note(db, shelf, searchText)
  }
}
