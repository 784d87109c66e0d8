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
  nameKey: 'official.sort_key',
  nameWithoutTitle: "concat(official.first_name, ' ', official.surname)",
} as const

/**
 * An official's row in a roster, which has only the fields that were asked for. `unitToday` is the current unit, which
 * determines permissions regardless of the roster's date.
 */
export type RosterRow = PastOfficialListRow &
  Pick<OfficialTable, keyof typeof storedColumns & keyof OfficialTable> &
  Record<'unitToday' | 'nameKey' | 'nameWithoutTitle', string>

export type RosterQuery = Omit<PastOfficialListQuery, 'from' | 'back' | 'limit'>

/** The number of officials per batch, small enough that other requests are served between batches. */
export const rosterBatchSize = 1000

/**
 * Whether a query covers so many officials that it reads all of them in the order of their ids, which is how they are
 * stored. That is several times faster than to fetch each row in the order of names.
 */
export const readsAllOfficials = ({wide, text, within}: RosterQuery): boolean => wide && text === '' && within === null

/**
 * Loads some fields of the next batch of officials, as they are today or were at a moment. If `readsAllOfficials`, the
 * caller must drop those of other units, and sort the rest by `nameKey`.
 */
export function loadRosterBatch(
  db: Reader,
  question: RosterQuery,
  moment: AsOfAndKnownDates | null,
  fields: readonly (keyof RosterRow)[],
  from: OfficialListCursor | null,
) {
  const view = moment ? buildPastOfficialsView(moment, question) : currentOfficialsView
  const byId = readsAllOfficials(question)
  const all = {...view.columns, ...storedColumns, ...(byId && {sortKey: 'official.id'})}
  const names = [...new Set(['id', 'sortKey', ...fields] as const)]
  const columns = Object.fromEntries(names.map((name) => [name, all[name]])) as typeof all
  const chosen = {...view, name: `${names} of ${view.name}`, columns}
  const place = {from, back: false, limit: rosterBatchSize}
  if (!byId) return listOfficialsWithChosenColumns<RosterRow>(db, {...question, ...place}, chosen)
  const where = {
    text: [view.where.text, 'official.id > ?'].filter(Boolean).join(' and '),
    values: [...view.where.values, from?.id ?? ''],
    leads: true,
  }
  return listOfficialsWithChosenColumns<RosterRow>(
    db,
    {...question, ...place, units: null, from: null},
    {...chosen, where},
  )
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

const datedColumns = {salary: 'salary from official_salary', positionSince: 'position_since from official_posting'}

/** Loads the values that were in force on a day, without the orders that are yet to be applied. */
export async function loadFieldsOnDate(db: Reader, ids: string[], fields: (keyof typeof datedColumns)[], day: Day) {
  const selected = fields.map(
    (name) => `(select dated.${datedColumns[name]} dated where dated.official_id = official.id
      and dated.superseded_at is null and (dated.valid_from is null or dated.valid_from <= ?)
      order by dated.valid_from desc, dated.id desc limit 1) as ${name}`,
  )
  const text = `select id, ${selected.join(', ')} from official where id in (${placeholders})`
  const rows = await rawQuery<Partial<RosterRow>>(db, text, [...fields.map(() => day), ...padded(ids)])
  return new Map(rows.map((row) => [row.id, row]))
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
