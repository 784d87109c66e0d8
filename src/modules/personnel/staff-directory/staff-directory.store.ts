import type {Reader} from '#core'
import {leftService} from '../official/official-status.ts'
import {bucketsFor, listAs, type OfficialListRow, ofToday, type Place} from '../official/search/index.ts'

/** Read anew, because the cached units are renewed only when the trees change. */
export async function unitPhones(db: Reader): Promise<Map<string, string | null | undefined>> {
  const rows = await db.selectFrom('unit').select(['id', 'phone']).execute()
  return new Map(rows.map(({id, phone}) => [id, phone]))
}

const inService = {...ofToday, where: {text: 'official.status <> ?', values: [leftService], leads: false}}

/** For more units than this, one walk along all names is faster than a walk for each. */
const fewUnits = 12

/** Those in service in these units, by name. `text` is a search key; former names are not searched. */
export async function colleagues(
  db: Reader,
  units: readonly string[],
  text: string,
  from: Place | null,
  limit: number,
) {
  const wide = units.length > fewUnits
  const shelves = wide && text !== '' ? await bucketsFor(db, text) : null
  const question = {units, own: null, only: {}, text, nowOnly: true, wide, shelves, from, back: false, limit}
  return listAs<OfficialListRow>(db, question, inService)
}

/** Those in service whose post may be that of a unit's head. */
export const possibleHeads = (db: Reader, units: readonly string[]) =>
  db
    .selectFrom('official')
    .select(['unitId', 'title', 'firstName', 'surname', 'positionTitle', 'positionType', 'positionLevel'])
    .where('unitId', 'in', units)
    .where('status', '<>', leftService)
    .where((where) =>
      where.or([
        where('positionType', 'in', ['บริหาร', 'อำนวยการ']),
        ...['หัวหน้า%', 'ผู้อำนวยการ%', '%จังหวัด%', '%อำเภอ%'].map((title) => where('positionTitle', 'like', title)),
      ]),
    )
    .execute()
