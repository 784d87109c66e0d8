// The name that a unit had when a record was made.
import {type Expression, sql} from 'kysely'
import {type Reader, readInBatches} from '#core'
import type {Day} from '#thai'

/**
 * An SQL expression for the name that the unit joined as `alias` had on a date. It gives the current name if `day` is
 * null or the unit has not changed since.
 */
export function unitNameOn(alias: string, day: Day | null | Expression<unknown>) {
  const states = sql`unit_state as past where past.unit_id = ${sql.ref(`${alias}.id`)} and past.superseded_at is null`
  return sql<string>`coalesce(case when exists (select 1 from ${states} and past.valid_from > ${day})
    then (select past.name from ${states} and coalesce(past.valid_from, '') <= ${day}
      order by past.valid_from desc, past.id desc limit 1) end, ${sql.ref(`${alias}.name`)})`
}

/**
 * An SQL expression for the last day of the Buddhist fiscal year in `column`. A year's records show the unit names
 * valid on that date.
 */
export const fiscalYearEndSql = (column: string) => sql<Day>`concat(${sql.ref(column)} - 543, '-09-30')`

export async function loadFormerUnitNames(db: Reader, ids: string[], on: Day): Promise<Map<string, string>> {
  const rows = await readInBatches(ids, (batch) =>
    db
      .selectFrom('unit')
      .select(['id', 'name', unitNameOn('unit', on).as('former')])
      .where('id', 'in', batch),
  )
  return new Map(rows.filter(({name, former}) => former !== name).map(({id, former}) => [id, former]))
}
