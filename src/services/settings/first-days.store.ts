import {type SelectQueryBuilder, sql} from 'kysely'
import type {Day} from '#thai'

/** Enough to look past records that were entered one by one for earlier years. */
const most = 30

/** The earliest days in a column of these rows. */
export async function firstDaysIn<DB, Table extends keyof DB>(
  rows: SelectQueryBuilder<DB, Table, object>,
  column: keyof DB[Table] & string,
): Promise<Day[]> {
  const day = sql.ref<Day>(column)
  const found = await rows
    .select(day.as('day'))
    .distinct()
    .where(day, 'is not', null)
    .orderBy(day)
    .limit(most)
    .$castTo<{day: Day}>()
    .execute()
  return found.map(({day}) => day.slice(0, 10))
}
