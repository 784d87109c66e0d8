import {type Expression, sql} from 'kysely'
import type {Day} from '#thai'

/**
 * An SQL expression for the unit in which the row's `official` served on a date. The earliest posting
 * also applies to any time before its start date.
 */
export function unitOnDaySql(day: Day | Expression<unknown>) {
  const postings = sql`select held.unit_id from official_posting as held
    where held.official_id = official.id and held.superseded_at is null and held.pending <> 1`
  return sql<string>`coalesce(
    (${postings} and coalesce(held.valid_from, '') <= ${day}
      order by held.valid_from desc, held.id desc limit 1),
    (${postings} order by held.valid_from, held.id limit 1),
    official.unit_id)`
}
