import {cached, type Reader} from '#core'
import type {Day} from '#thai'
import {loadEnteredOfficialsView} from '../official/entered.store.ts'
import {parseOfficialListCursor} from '../official/list/list.ts'
import {inServiceStatusFilterValue} from '../official/official-status.ts'
import {bucketsFor, listOfficialsWithChosenColumns, type OfficialListRow} from '../official/search/index.ts'

/** Above this many units, one scan of the name index is faster than a scan for each unit. */
const maxUnitsForSeparateScans = 12

/**
 * Lists the serving officials of these units in name order. `text` is a normalised search key; former names are not
 * searched.
 */
export const listDirectoryStaff = cached(
  async (db: Reader, units: readonly string[], text: string, after: string | undefined, limit: number, today: Day) => {
    const {from} = parseOfficialListCursor({after})
    const wide = units.length > maxUnitsForSeparateScans
    const shelves = wide && text !== '' ? await bucketsFor(db, text) : null
    const question = {
      units,
      own: null,
      only: {status: inServiceStatusFilterValue},
      text,
      nowOnly: true,
      wide,
      shelves,
      from,
      back: false,
      limit,
    }
    return listOfficialsWithChosenColumns<OfficialListRow>(db, question, await loadEnteredOfficialsView(db, today))
  },
)
