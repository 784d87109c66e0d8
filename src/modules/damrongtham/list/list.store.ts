import {type SqlBool, sql} from 'kysely'
import {type Ability, type Action, cachedQuery, likePattern, preventIndexUse, type Reader, visible} from '#core'
import {createObjectCache} from '#lib'
import {buildNormalisedSearchText, maxSimilarityTextLength} from '#thai'
import {type MatterState, matterSubject, openMatterStates} from '../matter/matter.ts'
import type {MatterTable, PetitionerTable} from '../matter/tables.ts'
import {type MatterListQuery, type MatterNumber, matterPageSize, noDistrictFilter, parseMatterNumber} from './list.ts'

const listColumns = [
  'id',
  'number',
  'fiscalYear',
  'receivedOn',
  'title',
  'urgent',
  'topic',
  'district',
  'subdistrict',
  'state',
  'outcome',
  'toldOn',
] as const

export type MatterListRow = Pick<MatterTable, (typeof listColumns)[number]>

const furtherListColumns = ['channel', 'nature', 'importance', 'agencyId', 'closedOn'] as const

/** A row of the list of matters, which can also be counted by these facts. */
export type ListedMatter = MatterListRow & Pick<MatterTable, (typeof furtherListColumns)[number]>

/**
 * Replaces the permission `know` with the stricter `list`, for queries that return individual matters. `know` is meant
 * only for totals, and covers even matters from which the user is barred.
 */
const toRowAction = (action: Action<'Matter'>) => (action === 'know' ? 'list' : action)

/**
 * Builds a query for the matters that the user may access. The permission filter avoids indexes, because nearly all
 * matters belong to the same province.
 */
export const selectVisibleMatters = (db: Reader, ability: Ability, action: Action<'Matter'> = 'read') =>
  db
    .selectFrom('matter')
    .select(listColumns)
    .where(preventIndexUse(visible(ability, toRowAction(action), matterSubject, 'matter')))

type Values = Record<string, string | number | undefined>

const maxSearchWords = 5

/**
 * Converts the matter list's filters to SQL parameter values. Requests that set the same filters share one cached
 * query, even if the values differ.
 */
export function buildMatterQueryValues({q = '', year, state, district, ...same}: MatterListQuery): Values {
  const number = parseMatterNumber(q)
  const words = number ? [] : q.split(' ').filter(Boolean).slice(0, maxSearchWords)
  return {
    ...same,
    ...(year && {year: Number(year)}),
    ...(state && (state === 'open' ? {open: 1} : {state})),
    ...(district && (district === noDistrictFilter ? {unplaced: 1} : {district})),
    ...number,
    ...Object.fromEntries(words.map((word, at) => [`word ${at}`, likePattern(buildNormalisedSearchText(word))])),
  }
}

/**
 * Builds the query for one page of matters plus one extra row, newest first. Filters on content never match a
 * handed-over matter.
 */
export function buildMatterListQuery(db: Reader, ability: Ability, values: Values, limit = matterPageSize) {
  const {before, year, state, open, number, fiscalYear, ...content} = values
  let query = selectVisibleMatters(db, ability, Object.keys(content).length > 0 ? 'read' : 'know').select(
    furtherListColumns,
  )
  const is = (column: string, value: unknown) => sql<SqlBool>`${sql.ref(column)} = ${value}`
  if (number !== undefined)
    query = query.where('unitId', 'in', provinces(db)).where(is('fiscalYear', fiscalYear)).where(is('number', number))
  if (year) query = query.where(is('fiscalYear', year))
  // Nearly all matters are closed, so the index on the year is more selective than the index on the state.
  if (state) query = query.where(year ? preventIndexUse(is('state', state)) : is('state', state))
  if (open) query = query.where('state', 'in', openMatterStates)
  if (before) query = query.where('id', '<', String(before))
  for (const [name, value] of Object.entries(content))
    if (name === 'unplaced') query = query.where('district', 'is', null)
    else if (name === 'concern') query = query.where('concernAskedOn', 'is', null)
    else if (name.startsWith('word')) query = query.where(sql<boolean>`search_text like ${value} escape '!'`)
    else query = query.where(is(name, value))
  // A search by number is left unordered, because ordering by ID would make the database scan the whole year.
  return number === undefined ? query.orderBy('id', 'desc').limit(sql.lit(limit + 1)) : query
}

/** A subquery for the province IDs, needed because the index on matter numbers starts with the province. */
const provinces = (db: Reader) => db.selectFrom('unit').select('id').where('parentId', 'is', null)

const createCachedListQuery = (ability: Ability, limit: number) =>
  cachedQuery((db, values: Values) => buildMatterListQuery(db, ability, values, limit))
const cache = createObjectCache<Ability, ReturnType<typeof createCachedListQuery>>(20)

export function listMattersOnPage(
  db: Reader,
  ability: Ability,
  query: MatterListQuery,
  limit = matterPageSize,
): Promise<ListedMatter[]> {
  const values = buildMatterQueryValues(query)
  return cache(ability, `${limit} ${Object.keys(values)}`, () => createCachedListQuery(ability, limit))(db, values)
}

/** Lists all matters that match the filters, without pagination. */
export const listAllMatchingMatters = (
  db: Reader,
  ability: Ability,
  {before: _, ...query}: MatterListQuery,
): Promise<ListedMatter[]> => buildMatterListQuery(db, ability, buildMatterQueryValues(query)).clearLimit().execute()

export const listMattersByNumber = (
  db: Reader,
  ability: Ability,
  numbers: readonly MatterNumber[],
): Promise<MatterListRow[]> =>
  selectVisibleMatters(db, ability, 'know')
    .where('unitId', 'in', provinces(db))
    .where((where) => where.or(numbers.map((each) => where.and(each))))
    .execute()

export type PetitionerBlindIndexes = Pick<PetitionerTable, 'nameIndex' | 'phoneIndex' | 'otherPhoneIndex'>

/**
 * Lists matters by the blind indexes of a petitioner's name or phone. Matters of confidential petitioners are excluded,
 * because a match would identify the petitioner.
 */
export function listMattersByBlindIndex(db: Reader, ability: Ability, indexes: PetitionerBlindIndexes, limit: number) {
  const phones = [indexes.phoneIndex ?? '', indexes.otherPhoneIndex ?? '']
  const matchingIds = db
    .selectFrom('petitioner')
    .select('matterId')
    .where((where) =>
      where.or([
        where('nameIndex', '=', indexes.nameIndex ?? ''),
        where('phoneIndex', 'in', phones),
        where('otherPhoneIndex', 'in', phones),
      ]),
    )
  return selectVisibleMatters(db, ability, 'edit')
    .select(['unitId', ...furtherListColumns])
    .where('id', 'in', matchingIds)
    .where('petitionerKind', '!=', 'secret')
    .orderBy('id', 'desc')
    .limit(limit)
    .execute()
}

const maxComparedMatters = 300

/**
 * Lists recent matters to compare for similar text, each with the start of its description. If a district is given,
 * includes only matters in that district or with no district.
 */
export const listRecentDistrictMatters = (db: Reader, ability: Ability, district: string | null) =>
  selectVisibleMatters(db, ability)
    .select(sql<string>`substr(what, 1, ${sql.lit(maxSimilarityTextLength)})`.as('what'))
    .where(preventIndexUse(sql`state <> ${'joined' satisfies MatterState}`))
    .$if(district !== null, (query) =>
      query.where((where) => where.or([where('district', '=', district), where('district', 'is', null)])),
    )
    .orderBy('id', 'desc')
    .limit(maxComparedMatters)
    .execute()
