// Queries for the staff list, the most visited page. The SQL is written by hand for each query shape, so that any page
// costs one index scan in name order, however far down the list it is.

import {type SqlBool, sql} from 'kysely'
import {
  buildConcatenatedQuery,
  cachedConcatenatedQuery,
  forceIndexHint,
  isDatabaseServer,
  type Reader,
  runConcatenatedQuery,
  type SortedBucketNumbers,
} from '#core'
import {englishTitles, listSearchKeys} from '#thai'
import {type AsOfAndKnownDates, thaiEndOfDayTimestamp} from '../../entry/entry.ts'
import {
  inServiceStatusFilterValue,
  leftServiceStatus,
  notAppointedStatus,
  servingElsewhereStatus,
} from '../official-status.ts'
import {batchSearchBuckets} from './bucket.ts'

export type OfficialListCursor = {sortKey: string; id: string}

export type OfficialListRow = {
  id: string
  name: string
  personnelType: string
  positionNumber: string | null
  positionTitle: string | null
  positionType: string | null
  positionLevel: string | null
  status: string
  unitId: string
  sortKey: string
}

/** The columns that a list can be filtered by. They are all in the indexes that lists use. */
const filterColumns = ['personnelType', 'positionType', 'positionLevel', 'status'] as const
export type OfficialFilterColumn = (typeof filterColumns)[number]

export type OfficialListQuery = {
  /** The units whose people are shown; null for all units. */
  units: readonly string[] | null
  /**
   * Adds the user's own personnel file to the results, even if it is outside `units`. If `within` is not null, the file
   * is added only if it belongs to one of the units in `within`.
   */
  own: {id: string; within: readonly string[] | null} | null
  only: Partial<Record<OfficialFilterColumn, string>>
  /** Parts of a name, position title or position number, as search keys with spaces between; '' for no search. */
  text: string
  /** Whether the search leaves out former names. */
  nowOnly?: boolean
  /**
   * Limits the search to those groups of officials (buckets, see `bucket.ts`) in which `text` may occur. Null scans all
   * officials.
   */
  shelves?: SortedBucketNumbers | null
  /** The pagination cursor to continue from, in either direction, or null for the first page. */
  from: OfficialListCursor | null
  back: boolean
  limit: number
  /** Whether to scan the index of all names instead of each unit's index. This is faster if most officials match. */
  wide: boolean
}

/**
 * The SQL fragments from which a query for a list of officials is built. A current list reads only each official's own
 * row. A list for a past date also joins the history rows of that date. Each `?` in a fragment is bound to the matching
 * item of its `values`.
 */
type View<R> = {
  name: string
  columns: {readonly [name in keyof R & string]: string}
  kinds: Record<OfficialFilterColumn, string>
  joins: SqlFragment
  /**
   * An extra WHERE condition. Set `leads` if it matches so few rows that the database should evaluate it first. The
   * query then omits its usual index hint.
   */
  where: SqlFragment & {leads: boolean}
}

type SqlFragment = {text: string; values: readonly unknown[]}
type Conditions = Pick<View<OfficialListCursor>, 'kinds' | 'where'>

const emptyFragment = {text: '', values: []}

/** The SQL equivalent of `resolveOfficialStatus`. */
const statusSql = (table: string, isElsewhere: string) =>
  `(case when ${table}.status = '${leftServiceStatus}' then case ${isElsewhere} when 1 then '${servingElsewhereStatus}' when 0 then '${notAppointedStatus}' else ${table}.status end else ${table}.status end)`

/**
 * An SQL expression for the separator between title and first name: a space after an English title, and otherwise
 * nothing. This matches `fullName`.
 */
const spaceAfterTitle = `case when official.title in ('${englishTitles.join("', '")}') then ' ' else '' end`

/** The SQL expressions for the list's columns, read from an official's current row. */
export const officialListColumns = {
  id: 'official.id',
  name: `concat(official.title, ${spaceAfterTitle}, official.first_name, ' ', official.surname)`,
  personnelType: 'official.personnel_type',
  positionNumber: 'official.position_number',
  positionTitle: 'official.position_title',
  positionType: 'official.position_type',
  positionLevel: 'official.position_level',
  // The status of an official who has left depends on `is_elsewhere`, which is not in the staff list's indexes. A
  // subquery fetches that column from the full row, for those officials only.
  status: statusSql('official', '(select whole.is_elsewhere from official whole where whole.id = official.id)'),
  unitId: 'official.unit_id',
  sortKey: 'official.sort_key',
} as const satisfies Record<keyof OfficialListRow, string>

export const currentOfficialsView: View<OfficialListRow> = {
  name: 'officials',
  columns: officialListColumns,
  kinds: officialListColumns,
  joins: emptyFragment,
  where: {...emptyFragment, leads: false},
}

/** Loads up to `limit` officials in name order, or in reverse order when paging backwards. */
export const listOfficials = (db: Reader, question: OfficialListQuery): Promise<OfficialListRow[]> =>
  listOfficialsWithChosenColumns(db, question, currentOfficialsView)

/** Loads a page of officials in name order, with the columns and joins that `view` defines. */
export async function listOfficialsWithChosenColumns<R extends OfficialListCursor>(
  db: Reader,
  question: OfficialListQuery,
  view: View<R>,
): Promise<R[]> {
  if (question.units?.length === 0 && question.own === null) return []
  const {shelves: buckets} = question
  if (!buckets) return runListQuery(db, question, view)
  const found: R[] = []
  for (const some of batchSearchBuckets(buckets, question)) {
    found.push(...(await runListQuery(db, {...question, shelves: some}, view)))
    if (found.length >= question.limit) return found.slice(0, question.limit)
  }
  return found
}

function runListQuery<R extends OfficialListCursor>(
  db: Reader,
  question: OfficialListQuery,
  view: View<R>,
): Promise<R[]> {
  const {wide, units, own, text, shelves: buckets, from, back, limit} = question
  const isInService = question.only.status === inServiceStatusFilterValue
  const only = filterColumns.filter((kind) => question.only[kind] !== undefined && !(kind === 'status' && isInService))
  const walks = planIndexScans(question)
  // In two cases the database must collect the matches before it can sort them: a union on MariaDB, and a text search,
  // whose buckets are not in name order. To keep that cheap, select only the keys first, and then load full rows for
  // just one page.
  const isGathered = Boolean(buckets) || (walks.length > 1 && isDatabaseServer(db))
  const joinsEarly = !isGathered || view.where.leads || only.length > 0 || isInService
  const shape = `${view.name}|${view.where.text}|${isDatabaseServer(db)}|${wide}|${units?.length}|${own ? (own.within?.length ?? 'any') : ''}|${only}|${isInService}|${splitKeys(text).length}|${question.nowOnly}|${buckets?.length}|${from !== null}|${back}|${limit}`
  const query = cachedConcatenatedQuery(shape, () => {
    const direction = back ? ' desc' : ''
    const order = `order by sortKey${direction}, id${direction} limit ${limit}`
    const joined = joinsEarly ? view.joins.text : ''
    const walked = walks.map(({index, where}) => {
      const all = [...where(), ...conditionsOf(question, only, view)]
      return `official${index && !view.where.leads ? forceIndexHint(db, index) : ''}${joined}${all.length > 0 ? ` where ${all.join(' and ')}` : ''}`
    })
    const keys = walked.map((walk) => `select official.id as id, official.sort_key as sortKey from ${walk} ${order}`)
    const gathered = keys.length > 1 ? `${keys.map((each) => `(${each})`).join(' union all ')} ${order}` : keys[0]
    return buildConcatenatedQuery<R>(db, {columns: view.columns, order: ['sortKey', 'id']}, (selected) =>
      isGathered
        ? `select ${selected} from (${gathered}) as shown join official on official.id = shown.id${view.joins.text}
          order by shown.sortKey${direction}, shown.id${direction} limit ${limit}`
        : `${walked.map((walk) => `select ${selected} from ${walk}`).join(' union all ')} ${order}`,
    )
  })
  const shared = sharedValues(question, only, view)
  const values = walks.flatMap((walk) => [...(joinsEarly ? view.joins.values : []), ...walk.values, ...shared])
  return runConcatenatedQuery(db, query, isGathered ? [...values, ...view.joins.values] : values)
}

/** One index scan in the list query. `where` is called only when the SQL is built, once per query shape. */
type IndexScan = {index: string | null; where: () => string[]; values: Iterable<unknown>}

const byName = 'official_by_name'

function planIndexScans({units, own, shelves: buckets, wide}: OfficialListQuery): IndexScan[] {
  const one = own ? ownRecordScan(own, units ?? []) : null
  if (buckets) {
    const on = `official.shelf in (${placeholders(buckets)})`
    const reach = `official.unit_id in (${placeholders(units ?? [])})`
    const index = 'official_by_shelf'
    if (units === null) return [{index, where: () => [on], values: buckets}]
    if (!one) return [{index, where: () => [on, reach], values: [...buckets, ...units]}]
    const either = () => [on, `(${units.length > 0 ? `${reach} or ` : ''}${one.where().join(' and ')})`]
    return [{index, where: either, values: [...buckets, ...units, ...one.values]}]
  }
  if (units === null) return [{index: byName, where: () => [], values: []}]
  const all = {index: byName, where: () => [`official.unit_id in (${placeholders(units)})`], values: units}
  const each = (unit: string) => ({index: 'official_by_unit', where: () => ['official.unit_id = ?'], values: [unit]})
  return [...(wide && units.length > 0 ? [all] : units.map(each)), ...(one ? [one] : [])]
}

function ownRecordScan({id, within}: NonNullable<OfficialListQuery['own']>, units: readonly string[]): IndexScan {
  const where = (more: string[]) => () => ['official.id = ?', ...more]
  if (within)
    return {index: null, where: where([`official.unit_id in (${placeholders(within)})`]), values: [id, ...within]}
  const elsewhere = units.length > 0 ? [`official.unit_id not in (${placeholders(units)})`] : []
  return {index: null, where: where(elsewhere), values: [id, ...units]}
}

const placeholders = ({length}: {length: number}): string => Array(length).fill('?').join(', ')

/**
 * In `search_text`, an official's former names come after the first space. This SQL fragment requires a match to start
 * before that space, so that former names are not searched.
 */
const beforeFormer = "between 1 and instr(concat(official.search_text, ' '), ' ')"

/** Officials whose present name, position title or position number contains every word of a search. */
export function matchesCurrentOfficialText(search: string) {
  const matches = listSearchKeys(search).map(
    (word) => sql`instr(official.search_text, ${word}) ${sql.raw(beforeFormer)}`,
  )
  return sql<SqlBool>`(${sql.join([sql`1 = 1`, ...matches], sql` and `)})`
}

const splitKeys = (text: string): string[] => text.split(' ').filter(Boolean)

const conditionsOf = (question: OfficialListQuery, only: OfficialFilterColumn[], view: Conditions): string[] => {
  const {text, nowOnly, from, back} = question
  const isNotGone = `coalesce(${view.kinds.status}, '') not in ('${leftServiceStatus}', '${servingElsewhereStatus}', '${notAppointedStatus}')`
  const beyond = back ? '<' : '>'
  return [
    ...(view.where.text === '' ? [] : [view.where.text]),
    ...only.map((kind) => `${view.kinds[kind]} = ?`),
    ...(question.only.status === inServiceStatusFilterValue ? [isNotGone] : []),
    ...splitKeys(text).map(() => `instr(official.search_text, ?) ${nowOnly ? beforeFormer : '> 0'}`),
    ...(from ? [`official.sort_key ${beyond}= ? and (official.sort_key ${beyond} ? or official.id ${beyond} ?)`] : []),
  ]
}

function sharedValues(
  {only: chosen, text, from}: OfficialListQuery,
  only: OfficialFilterColumn[],
  {where}: Conditions,
): unknown[] {
  const values = [...where.values, ...only.map((kind) => chosen[kind])]
  values.push(...splitKeys(text))
  if (from) values.push(from.sortKey, from.sortKey, from.id)
  return values
}

/** Finds an official by the blind index of their national ID. */
export const findOfficialByBlindIndex = (db: Reader, index: string) =>
  db.selectFrom('official').select(['id', 'unitId']).where('nationalIdIndex', '=', index).executeTakeFirst()

/** A row of the staff list as of a past date. Values unknown for that date are null. */
export type PastOfficialListRow = Omit<OfficialListRow, 'unitId' | 'status'> & {
  unitId: string | null
  status: string | null
}

/**
 * The options for listing staff with the posting and status that they had on a past date. `units` and `own` say which
 * officials the user may see today. `within` keeps only those who were in these units on the past date; null means any
 * unit. `without` holds the ids of officials to leave out. `orders` adds the issued orders that are not yet applied.
 */
export type PastOfficialListQuery = OfficialListQuery & {
  within: readonly string[] | null
  without?: readonly string[]
  orders?: OrdersOverlay | null
}

/** The SQL by which unapplied orders replace the stored values. `status` yields null if no order changes the status. */
type OrdersOverlay = {
  cancelledRowIds: SqlFragment
  joins: SqlFragment
  columns: Partial<Record<keyof OfficialListRow, string>>
  status: string
}

const pastColumns = {
  ...officialListColumns,
  personnelType: 'coalesce(posting.former_personnel_type, official.personnel_type)',
  positionNumber: 'posting.position_number',
  positionTitle: 'posting.position_title',
  positionType: 'posting.position_type',
  positionLevel: 'posting.position_level',
  status: statusSql('status', 'status.is_elsewhere'),
  unitId: 'posting.unit_id',
}

export async function listPastOfficials(
  db: Reader,
  question: PastOfficialListQuery,
  moment: AsOfAndKnownDates,
): Promise<PastOfficialListRow[]> {
  if (question.within?.length === 0) return []
  return listOfficialsWithChosenColumns(db, question, buildPastOfficialsView(moment, question))
}

export function buildPastOfficialsView(
  {asOf, knownOn}: AsOfAndKnownDates,
  {within, without = [], orders}: Pick<PastOfficialListQuery, 'within' | 'without' | 'orders'>,
): View<PastOfficialListRow> {
  const end = knownOn === null ? null : thaiEndOfDayTimestamp(knownOn)
  const known =
    end === null
      ? 'dated.superseded_at is null'
      : 'dated.recorded_at < ? and (dated.superseded_at is null or dated.superseded_at >= ?)'
  const ordered = (end === null && orders) || null
  const values = end === null ? [asOf, ...(ordered?.cancelledRowIds.values ?? [])] : [end, end, asOf]
  const notCancelled = (name: string) =>
    ordered
      ? `and ${name === 'status' ? 'dated.id' : 'coalesce(dated.line_id, dated.id)'} not in (${ordered.cancelledRowIds.text})`
      : ''
  // Join each official to their latest posting or status row that had started by `asOf` and was recorded by `knownOn`.
  // The subquery uses the index on official and date.
  const joined = (name: string) => ` left join official_${name} ${name} on ${name}.id = (select dated.id
    from official_${name} dated where dated.official_id = official.id and ${known}
    and (dated.valid_from is null or dated.valid_from <= ?) ${notCancelled(name)}
    order by dated.valid_from desc, dated.id desc limit 1)`
  const there = end === null ? 'official.entered_on <= ?' : 'official.entered_on <= ? and official.created_at < ?'
  const units = within ? `(${within.map(() => '?').join(', ')})` : ''
  const status = ordered ? `coalesce(${ordered.status}, ${pastColumns.status})` : pastColumns.status
  const columns = {...pastColumns, ...ordered?.columns, status}
  // First use an index to narrow the search to officials who were ever posted or ordered to these units.
  const everOrdered = ordered ? ` union select official_id from personnel_order_line where to_unit_id in ${units}` : ''
  const stood = ` and official.id in (select ever.official_id from official_posting ever where ever.unit_id in ${units}${everOrdered})
    and ${columns.unitId} in ${units}`
  const unitValues = within ? [...within, ...(ordered ? within : []), ...within] : []
  return {
    name: `officials then ${end === null} ${ordered !== null}`,
    columns,
    kinds: columns,
    joins: {
      text: joined('posting') + joined('status') + (ordered?.joins.text ?? ''),
      values: [...values, ...values, ...(ordered?.joins.values ?? [])],
    },
    where: {
      text:
        there +
        (within ? stood : '') +
        (without.length > 0 ? ` and official.id not in (${placeholders(without)})` : ''),
      values: [asOf, ...(end === null ? [] : [end]), ...unitValues, ...without],
      leads: within !== null,
    },
  }
}
