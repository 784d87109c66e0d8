import {type SqlBool, sql} from 'kysely'
import {type Ability, cachedQuery, likePattern, preventIndexUse, type Reader} from '#core'
import {createObjectCache} from '#lib'
import {fiscalYearEnd, fiscalYearStart, listSpellingVariants} from '#thai'
import {docketAccessCondition} from '../access.store.ts'
import {type DocketListQuery, docketPageSize} from './list.ts'

type Values = Record<string, string | undefined>

/**
 * Converts the docket list's filters to SQL parameter values. Each spelling variant of a search word gets its own key.
 * For example, `word 0 1` is the second spelling of the first word.
 */
export function buildDocketQueryValues({q, year, after}: DocketListQuery): Values {
  const words = q.split(' ').filter(Boolean)
  const spellings = words.flatMap((word, at) =>
    listSpellingVariants(word.toLowerCase()).map((each, nth) => [`word ${at} ${nth}`, likePattern(each)]),
  )
  const period = year === null ? {} : {from: fiscalYearStart(year), to: fiscalYearEnd(year)}
  return {...period, ...after, ...Object.fromEntries(spellings)}
}

function searchWordCondition(spellings: readonly unknown[]) {
  const holds = (column: string) =>
    sql.join(
      spellings.map((each) => sql`lower(${sql.ref(column)}) like ${each} escape '!'`),
      sql` or `,
    )
  const accused = sql`select docket_id from accused where removed_reason is null and (${holds('name')})`
  return sql<SqlBool>`(${holds('reference')} or ${holds('title')} or ${holds('against')} or docket.id in (${accused}))`
}

/**
 * Builds the query for one page of dockets, newest first. It fetches one extra row to detect a next page. Some filters
 * are wrapped in `preventIndexUse`, so that the database picks the index that matches the sort order.
 */
export function buildDocketListQuery(
  db: Reader,
  ability: Ability,
  {list, state}: DocketListQuery,
  {from, to, day, id, ...labels}: Values,
  limit = docketPageSize + 1,
) {
  let query = db.selectFrom('docket').where(preventIndexUse(docketAccessCondition(ability)))
  if (list !== 'both')
    query = query.where(preventIndexUse(list === 'cases' ? sql`case_on is not null` : sql`case_on is null`))
  if (state === 'open') query = query.where('closedOn', 'is', null)
  if (state === 'ended') query = query.where(preventIndexUse(sql`closed_on is not null`))
  if (from && to) query = query.where('receivedOn', '>=', from).where('receivedOn', '<=', to)
  if (day && id)
    query = query
      .where('receivedOn', '<=', day)
      .where((where) => where.or([where('receivedOn', '<', day), where('docket.id', '<', id)]))
  for (const word of Map.groupBy(Object.keys(labels), (name) => name.split(' ')[1]).values())
    query = query.where(searchWordCondition(word.map((name) => labels[name])))
  const page = query.select('id').orderBy('receivedOn', 'desc').orderBy('id', 'desc').limit(sql.lit(limit))
  const ofAccused = (column: string) =>
    sql<string | null>`(select group_concat(${sql.ref(column)}) from accused
      where docket_id = docket.id and removed_reason is null)`
  return db
    .selectFrom(page.as('page'))
    .innerJoin('docket', 'docket.id', 'page.id')
    .select([
      'docket.id',
      'docket.unitId',
      'reference',
      'kind',
      'title',
      'against',
      'category',
      'receivedOn',
      'state',
      'channel',
      'caseOn',
      'closedOn',
      ofAccused('name').as('accused'),
      ofAccused('agencyId').as('agencyIds'),
    ])
    .orderBy('receivedOn', 'desc')
    .orderBy('docket.id', 'desc')
}

const createCachedListQuery = (ability: Ability, query: DocketListQuery, limit: number) =>
  cachedQuery((db, values: Values) => buildDocketListQuery(db, ability, query, values, limit + 1))

const cache = createObjectCache<Ability, ReturnType<typeof createCachedListQuery>>(12)

/** Loads a page of the dockets that the user may read, in one query. */
export async function listDocketsOnPage(db: Reader, ability: Ability, query: DocketListQuery, limit = docketPageSize) {
  const values = buildDocketQueryValues(query)
  const shape = `${query.list} ${query.state} ${limit} ${Object.keys(values)}`
  const found = await cache(ability, shape, () => createCachedListQuery(ability, query, limit))(db, values)
  return {rows: found.slice(0, limit), more: found.length > limit}
}

/** Lists all dockets that match the filters, without pagination. */
export const listAllMatchingDockets = (db: Reader, ability: Ability, query: DocketListQuery) =>
  buildDocketListQuery(
    db,
    ability,
    query,
    buildDocketQueryValues({...query, after: null}),
    Number.MAX_SAFE_INTEGER,
  ).execute()

export type ListedDocket = Awaited<ReturnType<typeof listAllMatchingDockets>>[number]
