import {type Reader, rawQuery} from '#core'
import {readJson} from '#lib'
import type {Day} from '#thai'
import type {EntryDetails} from '../entry/entry.ts'
import {leftServiceStatus} from '../official/official-status.ts'
import {
  buildPastOfficialsView,
  currentOfficialsView,
  listOfficialsWithChosenColumns,
  type OfficialListCursor,
  type PastOfficialListQuery,
  type PastOfficialListRow,
} from '../official/search/index.ts'
import type {LevelPosting} from '../official/tenure/index.ts'
import type {OfficialTable} from '../tables.ts'

const extraColumns = {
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
export type RosterRow = PastOfficialListRow & Pick<OfficialTable, keyof typeof extraColumns> & {unitToday: string}

export type RosterQuery = Omit<PastOfficialListQuery, 'from' | 'back' | 'limit'>

/** The number of officials per batch, small enough that other requests are served between batches. */
export const rosterBatchSize = 1000

/**
 * Loads the next batch of a roster's officials in name order, with today's values or, if `asOf` is given, the values on
 * that date.
 */
export function loadRosterBatch(db: Reader, question: RosterQuery, asOf: Day | null, from: OfficialListCursor | null) {
  const view = asOf === null ? currentOfficialsView : buildPastOfficialsView({asOf, knownOn: null}, question)
  const columns = {...view.columns, ...extraColumns, unitToday: 'official.unit_id'}
  const wider = {...view, name: `roster of ${view.name}`, columns}
  return listOfficialsWithChosenColumns<RosterRow>(db, {...question, from, back: false, limit: rosterBatchSize}, wider)
}

/** Loads the details that no filter needs, such as salary and contact data, which are read only for displayed rows. */
export const selectRosterDetails = (db: Reader, ids: string[]) =>
  db
    .selectFrom('official')
    .select(['id', 'nationalIdSealed', 'salary', 'positionSince', 'phone', 'email'])
    .where('id', 'in', ids)
    .execute()

/**
 * Placeholders for a full batch of ids, so that each statement is prepared once. The queries below run for every
 * official, and are much faster as handwritten SQL.
 */
const placeholders = Array(rosterBatchSize).fill('?').join(', ')
const padded = (ids: readonly string[]): string[] => [...ids, ...Array(rosterBatchSize - ids.length).fill('')]

/** The degrees that these officials had on a day, earliest first. */
export async function loadDegreesOnDate(db: Reader, ids: string[], day: Day) {
  const text = `select official_id as officialId, details from official_entry where official_id in (${placeholders})
    and kind = 'education' and superseded_at is null and coalesce(valid_from, '') <= ? order by valid_from`
  const rows = await rawQuery<{officialId: string; details: string}>(db, text, [...padded(ids), day])
  const degrees = rows.map(({officialId, details}) => ({officialId, details: readJson<EntryDetails>(details)}))
  return Map.groupBy(degrees, ({officialId}) => officialId)
}

/**
 * Loads the service status history up to a date, earliest first. Only officials who have left the service at some time
 * are included.
 */
export async function loadStatusHistoryOfLeavers(db: Reader, ids: string[], day: Day) {
  const text = `select official_id as officialId, valid_from as validFrom, status, is_elsewhere as isElsewhere
    from official_status where official_id in (select official_id from official_status where official_id in (${placeholders}) and status = ?)
    and superseded_at is null and coalesce(valid_from, '') <= ? order by valid_from, id`
  type Row = {officialId: string; validFrom: Day | null; status: string; isElsewhere: number | null}
  return Map.groupBy(
    await rawQuery<Row>(db, text, [...padded(ids), leftServiceStatus, day]),
    ({officialId}) => officialId,
  )
}

/** Loads the last day of each official's latest training up to a date. A training that still runs counts as that date. */
export async function loadLastTrainingDays(db: Reader, ids: string[], day: Day) {
  const text = `select official_id as officialId, max(coalesce(valid_to, valid_from)) as lastDay from official_entry
    where official_id in (${placeholders}) and kind = 'training' and superseded_at is null and valid_from <= ?
    group by official_id`
  const rows = await rawQuery<{officialId: string; lastDay: Day}>(db, text, [...padded(ids), day])
  return new Map(rows.map(({officialId, lastDay}) => [officialId, lastDay < day ? lastDay : day]))
}

/** A posting is `pending` while its order is not yet applied. */
export type RosterPosting = LevelPosting & {officialId: string; pending: number}

/** Loads the postings of these officials up to a date, latest first. */
export async function loadPostingsUpToDate(db: Reader, ids: string[], day: Day) {
  const text = `select official_id as officialId, valid_from as validFrom, position_since as positionSince,
    position_type as positionType, position_level as positionLevel, pending from official_posting
    where official_id in (${placeholders}) and superseded_at is null and coalesce(valid_from, '') <= ?
    order by valid_from desc, id desc`
  return Map.groupBy(await rawQuery<RosterPosting>(db, text, [...padded(ids), day]), ({officialId}) => officialId)
}
