import {type SqlBool, sql} from 'kysely'
import {type Ability, cachedQuery, likePattern, type Reader, withoutIndex} from '#core'
import {cacheFor} from '#lib'
import {fiscalYearEnd, fiscalYearStart, writingsOf} from '#thai'
import {may} from '../access.store.ts'
import {atOnce, type ListQuery} from './list.ts'

type Values = Record<string, string | undefined>

/** Converts the list's filters to query parameters. Search terms use the key `word <word index> <spelling index>`. */
export function valuesOf({q, year, after}: ListQuery): Values {
  const words = q.split(' ').filter(Boolean)
  const writings = words.flatMap((word, at) =>
    writingsOf(word.toLowerCase()).map((each, nth) => [`word ${at} ${nth}`, likePattern(each)]),
  )
  const period = year === null ? {} : {from: fiscalYearStart(year), to: fiscalYearEnd(year)}
  return {...period, ...after, ...Object.fromEntries(writings)}
}

function bears(writings: readonly unknown[]) {
  const holds = (column: string) =>
    sql.join(
      writings.map((each) => sql`lower(${sql.ref(column)}) like ${each} escape '!'`),
      sql` or `,
    )
  const accused = sql`select docket_id from accused where removed_reason is null and (${holds('name')})`
  return sql<SqlBool>`(${holds('reference')} or ${holds('title')} or ${holds('against')} or docket.id in (${accused}))`
}

/**
 * Builds the query for one page of dockets plus one extra row, newest first. Other conditions avoid indexes, so that
 * the database uses an index in this sort order.
 */
export function listQuery(
  db: Reader,
  ability: Ability,
  {list, state}: ListQuery,
  {from, to, day, id, ...labels}: Values,
  limit = atOnce + 1,
) {
  let query = db
    .selectFrom('docket')
    .where(withoutIndex(may(ability)))
    .where(withoutIndex(list === 'cases' ? sql`case_on is not null` : sql`case_on is null`))
  if (state === 'open') query = query.where('closedOn', 'is', null)
  if (state === 'ended') query = query.where(withoutIndex(sql`closed_on is not null`))
  if (from && to) query = query.where('receivedOn', '>=', from).where('receivedOn', '<=', to)
  if (day && id)
    query = query
      .where('receivedOn', '<=', day)
      .where((where) => where.or([where('receivedOn', '<', day), where('docket.id', '<', id)]))
  for (const word of Map.groupBy(Object.keys(labels), (name) => name.split(' ')[1]).values())
    query = query.where(bears(word.map((name) => labels[name])))
  const page = query.select('id').orderBy('receivedOn', 'desc').orderBy('id', 'desc').limit(sql.lit(limit))
  const names = sql<
    string | null
  >`(select group_concat(name) from accused where docket_id = docket.id and removed_reason is null)`
  return db
    .selectFrom(page.as('page'))
    .innerJoin('docket', 'docket.id', 'page.id')
    .select([
      'docket.id',
      'reference',
      'kind',
      'title',
      'against',
      'category',
      'receivedOn',
      'state',
      names.as('accused'),
    ])
    .orderBy('receivedOn', 'desc')
    .orderBy('docket.id', 'desc')
}

const queryFor = (ability: Ability, query: ListQuery) =>
  cachedQuery((db, values: Values) => listQuery(db, ability, query, values))

const cache = cacheFor<Ability, ReturnType<typeof queryFor>>(12)

/** Loads a page of the dockets that the user may read, in one query. */
export async function listed(db: Reader, ability: Ability, query: ListQuery) {
  const values = valuesOf(query)
  const shape = `${query.list} ${query.state} ${Object.keys(values)}`
  const found = await cache(ability, shape, () => queryFor(ability, query))(db, values)
  return {rows: found.slice(0, atOnce), more: found.length > atOnce}
}

/** Lists all dockets that match the filters, without pagination. */
export const allListed = (db: Reader, ability: Ability, query: ListQuery) =>
  listQuery(db, ability, query, valuesOf({...query, after: null}), Number.MAX_SAFE_INTEGER).execute()

export type Listed = Awaited<ReturnType<typeof listed>>
