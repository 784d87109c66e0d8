import {type Reader, rawQuery} from '#core'
import {readJson} from '#lib'
import type {Day} from '#thai'
import type {Details} from '../entry/entry.ts'
import {leftService} from '../official/official-status.ts'
import {listAs, type OfficialThenRow, ofToday, type Place, type ThenQuestion, viewOf} from '../official/search/index.ts'
import type {OfficialTable} from '../tables.ts'

const more = {
  title: 'official.title',
  sex: 'official.sex',
  birthDate: 'official.birth_date',
  enteredOn: 'official.entered_on',
  retiresOn: 'official.retires_on',
  education: 'official.education',
} as const

/**
 * An official's row in a roster. `unitToday` is the current unit, which determines permissions regardless of the
 * roster's date.
 */
export type RosterRow = OfficialThenRow & Pick<OfficialTable, keyof typeof more> & {unitToday: string}

export type RosterQuestion = Omit<ThenQuestion, 'from' | 'back' | 'limit'>

/** The number of officials per batch, small enough that other requests are served between batches. */
export const atOnce = 1000

/** The next officials in name order, as they stand today or, with `asOf`, on that day. */
export function rosterRows(db: Reader, question: RosterQuestion, asOf: Day | null, from: Place | null) {
  const view = asOf === null ? ofToday : viewOf({asOf, knownOn: null}, question.within)
  const columns = {...view.columns, ...more, unitToday: 'official.unit_id'}
  const wider = {...view, name: `roster of ${view.name}`, columns}
  return listAs<RosterRow>(db, {...question, from, back: false, limit: atOnce}, wider)
}

/** Loads the details that no filter needs, such as salary and contact data, which are read only for displayed rows. */
export const detailsOf = (db: Reader, ids: string[]) =>
  db
    .selectFrom('official')
    .select(['id', 'nationalIdSealed', 'salary', 'positionSince', 'phone', 'email'])
    .where('id', 'in', ids)
    .execute()


/**
 * Placeholders for a full batch of ids, so that each statement is prepared once. The two queries below run for every
 * official, and are much faster as handwritten SQL.
 */
const marks = Array(atOnce).fill('?').join(', ')
const padded = (ids: readonly string[]): string[] => [...ids, ...Array(atOnce - ids.length).fill('')]

/** The degrees that these officials had on a day, earliest first. */
export async function degreesOn(db: Reader, ids: string[], day: Day) {
  const text = `select official_id as officialId, details from official_entry where official_id in (${marks})
    and kind = 'education' and superseded_at is null and coalesce(valid_from, '') <= ? order by valid_from`
  const rows = await rawQuery<{officialId: string; details: string}>(db, text, [...padded(ids), day])
  const degrees = rows.map(({officialId, details}) => ({officialId, details: readJson<Details>(details)}))
  return Map.groupBy(degrees, ({officialId}) => officialId)
}

/** The statuses up to a day, earliest first, of those among these officials who have ever left the service. */
export async function statusesOfLeavers(db: Reader, ids: string[], day: Day) {
  const text = `select official_id as officialId, valid_from as validFrom, status, is_elsewhere as isElsewhere
    from official_status where official_id in (select official_id from official_status where official_id in (${marks}) and status = ?)
    and superseded_at is null and coalesce(valid_from, '') <= ? order by valid_from, id`
  type Row = {officialId: string; validFrom: Day | null; status: string; isElsewhere: number | null}
  return Map.groupBy(await rawQuery<Row>(db, text, [...padded(ids), leftService, day]), ({officialId}) => officialId)
}
