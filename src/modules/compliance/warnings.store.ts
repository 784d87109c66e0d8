import {type Kysely, sql} from 'kysely'
import {type Database, getAsciiSqlPlaceholder, type Reader, rawQuery, type SqlCondition} from '#core'
import {pluckIds} from '#lib'
import type {EvaluatedResult} from './result.ts'
import type {ResultRecordFilter} from './result-list.store.ts'

export async function resolveRecordIds(db: Reader, {ids}: ResultRecordFilter): Promise<string[]> {
  if (typeof ids === 'string') return [ids]
  const query = sql<{id: string}>`select part.id from ${ids} as part order by part.id`
  return pluckIds((await query.execute(db as Kysely<Database>)).rows)
}

/** The maximum number of terms in one SQL union, which the database limits. */
const maxTerms = 200

/** Filters in-memory results with the SQL condition that decides which stored results the user may see. */
export async function filterVisibleResults<
  Result extends Pick<EvaluatedResult, 'subject' | 'subjectId' | 'ruleId' | 'unitId'>,
>(db: Reader, visible: SqlCondition, results: Result[]): Promise<Result[]> {
  const places = new Set<number>()
  const key = getAsciiSqlPlaceholder(db)
  for (let from = 0; from < results.length; from += maxTerms) {
    const batch = results.slice(from, from + maxTerms)
    // The first `select` of the union returns no rows. It only makes the union's columns take their types and
    // collations from `rule_result`.
    const query = `select place from (select 0 as place, subject, subject_id, rule_id, unit_id from rule_result where 1 = 0
      ${batch.map((_, at) => `union all select ${from + at}, ${key}, ${key}, ${key}, ${key}`).join(' ')}) as rule_result where ${visible.text}`
    const keys = batch.flatMap(({subject, subjectId, ruleId, unitId}) => [subject, subjectId, ruleId, unitId])
    for (const {place} of await rawQuery<{place: number}>(db, query, [...keys, ...visible.values]))
      places.add(Number(place))
  }
  return results.filter((_, at) => places.has(at))
}
