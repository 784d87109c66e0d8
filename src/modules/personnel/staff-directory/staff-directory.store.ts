import {cached, type Reader} from '#core'
import {parseOfficialListCursor} from '../official/list/list.ts'
import {leftServiceStatus} from '../official/official-status.ts'
import {
  bucketsFor,
  currentOfficialsView,
  listOfficialsWithChosenColumns,
  type OfficialListRow,
} from '../official/search/index.ts'

const inService = {
  ...currentOfficialsView,
  where: {text: 'official.status <> ?', values: [leftServiceStatus], leads: false},
}

/** Above this many units, one scan of the name index is faster than a scan for each unit. */
const maxUnitsForSeparateScans = 12

/**
 * Lists the serving officials of these units in name order. `text` is a normalised search key; former names are not
 * searched.
 */
export const listDirectoryStaff = cached(
  async (db: Reader, units: readonly string[], text: string, after: string | undefined, limit: number) => {
    const {from} = parseOfficialListCursor({after})
    const wide = units.length > maxUnitsForSeparateScans
    const shelves = wide && text !== '' ? await bucketsFor(db, text) : null
    const question = {units, own: null, only: {}, text, nowOnly: true, wide, shelves, from, back: false, limit}
    return listOfficialsWithChosenColumns<OfficialListRow>(db, question, inService)
  },
)

/** Lists the serving officials whose position type or title suggests that they head a unit. */
export const listUnitHeadCandidates = (db: Reader) =>
  db
    .selectFrom('official')
    .select(['unitId', 'title', 'firstName', 'surname', 'positionTitle', 'positionType', 'positionLevel'])
    .where('status', '<>', leftServiceStatus)
    .where((where) =>
      where.or([
        where('positionType', 'in', ['บริหาร', 'อำนวยการ']),
        ...['หัวหน้า%', 'ผู้อำนวยการ%', '%จังหวัด%', '%อำเภอ%'].map((title) => where('positionTitle', 'like', title)),
      ]),
    )
    .execute()
