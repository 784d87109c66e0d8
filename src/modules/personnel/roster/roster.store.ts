import {type Reader, rawQuery} from '#core'
import {readJson} from '#lib'
import type {Day} from '#thai'
import type {AsOfAndKnownDates, EntryDetails} from '../entry/entry.ts'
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

const storedColumns = {
  title: 'official.title',
  sex: 'official.sex',
  birthDate: 'official.birth_date',
  enteredOn: 'official.entered_on',
  retiresOn: 'official.retires_on',
  education: 'official.education',
  positionSince: 'official.position_since',
  phone: 'official.phone',
  email: 'official.email',
  salary: 'official.salary',
  nationalIdSealed: 'official.national_id_sealed',
  unitToday: 'official.unit_id',
  nameWithoutTitle: "concat(official.first_name, ' ', official.surname)",
} as const

/**
 * An official's row in a roster, which has only the fields that were asked for. `unitToday` is the current unit, which
 * determines permissions regardless of the roster's date.
 */
export type RosterRow = PastOfficialListRow &
  Pick<OfficialTable, keyof typeof storedColumns & keyof OfficialTable> & {unitToday: string; nameWithoutTitle: string}

export type RosterQuery = Omit<PastOfficialListQuery, 'from' | 'back' | 'limit'>

/** The number of officials per batch, small enough that other requests are served between batches. */
export const rosterBatchSize = 1000

/** Loads some fields of the next batch of officials in name order, as they are today or were at a moment. */
export function loadRosterBatch(
  db: Reader,
  question: RosterQuery,
  moment: AsOfAndKnownDates | null,
  fields: readonly (keyof RosterRow)[],
  from: OfficialListCursor | null,
) {
  const view = moment ? buildPastOfficialsView(moment, question) : currentOfficialsView
  const all = {...view.columns, ...storedColumns}
  const names = [...new Set(['id', 'sortKey', ...fields] as const)]
  const columns = Object.fromEntries(names.map((name) => [name, all[name]])) as typeof all
  const chosen = {...view, name: `${names} of ${view.name}`, columns}
  return listOfficialsWithChosenColumns<RosterRow>(db, {...question, from, back: false, limit: rosterBatchSize}, chosen)
}

/**
 * Placeholders for a full batch of ids, so that each statement is prepared once. The queries below run for every
 * official, and are much faster as handwritten SQL.
 */
const placeholders = Array(rosterBatchSize).fill('?').join(', ')
const padded = (ids: readonly string[]): string[] => [...ids, ...Array(rosterBatchSize - ids.length).fill('')]

/** Loads the stored fields of officials whose rows came from the index of the list. */
export async function loadStoredFields(db: Reader, ids: string[], fields: readonly (keyof RosterRow)[]) {
  const selected = Object.entries(storedColumns).filter(([name]) => fields.includes(name as keyof RosterRow))
  const text = `select id, ${selected.map(([name, column]) => `${column} as ${name}`).join(', ')}
    from official where id in (${placeholders})`
  return new Map((await rawQuery<Partial<RosterRow>>(db, text, padded(ids))).map((row) => [row.id, row]))
}

/** The degrees that these officials had on a day, earliest first. */
export async function loadDegreesOnDate(db: Reader, ids: string[], day: Day) {
  const text = `select official_id as officialId, details from official_entry where official_id in (${placeholders})
    and kind = 'education' and superseded_at is null and coalesce(valid_from, '') <= ? order by valid_from`
  const rows = await rawQuery<{officialId: string; details: string}>(db, text, [...padded(ids), day])
  const degrees = rows.map(({officialId, details}) => ({officialId, details: readJson<EntryDetails>(details)}))
  return Map.groupBy(degrees, ({officialId}) => officialId)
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
