// Determines which part of the audit trail a reader may see: the events of every record that they may read.

import type {Expression} from 'kysely'
import {
  type Ability,
  cached,
  compileSqlCondition,
  type Deps,
  isDatabaseServer,
  type Reader,
  type RecordKind,
  rawQuery,
  recordKinds,
  type SqlCondition,
} from '#core'

/**
 * The records of one type that a reader may read. `readable` is a subquery of their ids, and `few` lists the ids if
 * there are at most `maxListedIds`.
 */
export type ReadableRecordSet = {subject: string; kind: RecordKind; readable: Expression<string>; few: string[] | null}

const maxListedIds = 300

/** Returns a subquery of the ids of one record type that the user may read, or null if the user may read none. */
export function selectReadableIds(
  db: Reader,
  ability: Ability,
  kind: RecordKind | undefined,
): Expression<string> | null {
  return (kind?.readable(db, ability) as Expression<string> | null | undefined) ?? null
}

/**
 * Determines, for each record type, which records the user may read. If there are few, their ids are loaded, so that
 * their audit events can be looked up directly. If there are many, only a subquery is returned, which later filters the
 * newest events.
 */
export async function loadReadableRecordSets(
  deps: Pick<Deps, 'modules' | 'db'>,
  ability: Ability,
  only: string | null = null,
): Promise<ReadableRecordSet[]> {
  const kinds = [...recordKinds(deps)].filter(([subject]) => only === null || subject === only)
  const reached = kinds.flatMap(([subject, kind]) => {
    const readable = selectReadableIds(deps.db, ability, kind)
    return readable ? {subject, kind, readable} : []
  })
  const queries = reached.map(({readable}) => compileSqlCondition(deps.db, readable))
  const few = new Map<SqlCondition | undefined, string[] | null>()
  for (const [read, some] of Map.groupBy(queries, (query) =>
    isCostly(query) ? loadSmallIdSetsCached : loadSmallIdSets,
  ))
    for (const batch of batchQueries(deps.db, some))
      for (const [at, ids] of (await read(deps.db, batch)).entries()) few.set(batch[at], ids)
  return reached.map((each, at) => ({...each, few: few.get(queries[at]) ?? null}))
}

/**
 * Returns whether a query is worth caching: a join on `official` may scan all officials to find a few records. Other
 * queries would only crowd the cache.
 */
const isCostly = ({text}: SqlCondition) => / join .official. /.test(text)

const maxValues = 2000

/**
 * Groups queries into batches when a database server is used, because each statement is costly there. The embedded
 * database is faster with short separate statements, which it can reuse for different users.
 */
function batchQueries(db: Reader, queries: SqlCondition[]): Iterable<SqlCondition[]> {
  if (!isDatabaseServer(db)) return queries.map((query) => [query])
  let values = 0
  return Map.groupBy(queries, (query) => {
    values += query.values.length
    return Math.floor(values / maxValues)
  }).values()
}

/** Returns the ids that each query selects, or null for a query with more than `maxListedIds` results. */
async function loadSmallIdSets(db: Reader, queries: SqlCondition[]): Promise<(string[] | null)[]> {
  const selects = queries.map(
    ({text}, at) =>
      `select ${at} as place, id from (select id from ${text} as readable limit ${maxListedIds + 1}) as few`,
  )
  const values = ([] as unknown[]).concat(...queries.map((query) => query.values))
  const ids = queries.map((): string[] => [])
  for (const {place, id} of await rawQuery<{place: number; id: string}>(db, selects.join(' union all '), values))
    ids[place]?.push(id)
  return ids.map((some) => (some.length > maxListedIds ? null : some.sort()))
}

const loadSmallIdSetsCached = cached(loadSmallIdSets)
