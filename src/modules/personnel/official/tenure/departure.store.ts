// When somebody whom a record names left the service or his office. Records ask the register each time and store no
// copy, so that a departure which is entered late, corrected or withdrawn holds for all of them.
import {type Expression, type SqlBool, sql} from 'kysely'
import {type Reader, readInBatches} from '#core'
import type {Day} from '#thai'
import {leftService} from '../official-status.ts'

/** A value, or a column of the outer query. As `since`, an instant stands for its day. */
type Operand = string | Expression<string | null>

/** The first day out of service, apart from times whose beginning (`gone`) and end (`back`) match `isPast`. */
const firstDayOut = (officialId: Operand, isPast: Expression<unknown>) =>
  sql<Day | null>`(select min(coalesce(gone.valid_from, substr(gone.recorded_at, 1, 10))) from official_status as gone
    where gone.official_id = ${officialId} and gone.superseded_at is null and gone.status = ${leftService}
    and not exists (select 1 from official_status as back
      where back.official_id = gone.official_id and back.superseded_at is null and back.status <> gone.status
      and back.valid_from > coalesce(gone.valid_from, '') and ${isPast}))`

/** When somebody who is named from `since` leaves, which may be still to come. He may have been named before he arrived. */
export const leavingDay = (officialId: Operand, since: Operand) =>
  firstDayOut(officialId, sql`coalesce(gone.valid_from, '') < ${since}`)

export const isOutOfService = (officialId: Operand, day: Day) =>
  sql<SqlBool>`coalesce(${firstDayOut(officialId, sql`back.valid_from <= ${day}`)} <= ${day}, 0)`

const isAround = (alias: string, unitId: Operand) =>
  sql`exists (select 1 from unit as centre where centre.id = ${unitId}
    and (${sql.ref(`${alias}.id`)} in (centre.id, centre.parent_id, centre.reports_to_id)
      or ${sql.ref(`${alias}.parentId`)} = centre.id))`

/**
 * The first day after `since` in another office. Going between an office and its group is no move, nor is a merger.
 * `awayFrom`: only a move that takes him away from this unit.
 */
export const movingDay = (officialId: Operand, since: Operand, awayFrom?: Operand) =>
  sql<Day | null>`(select min(arrival.valid_from) from official_posting as arrival
    join unit as new_unit on new_unit.id = arrival.unit_id
    join unit as old_unit on old_unit.id = (select former.unit_id from official_posting as former
      where former.official_id = arrival.official_id and former.superseded_at is null
      and coalesce(former.valid_from, '') < arrival.valid_from order by former.valid_from desc limit 1)
    where arrival.official_id = ${officialId} and arrival.superseded_at is null and arrival.valid_from > ${since}
    and old_unit.id not in (new_unit.id, coalesce(new_unit.parent_id, ''))
    and coalesce(old_unit.parent_id, '') <> new_unit.id and coalesce(old_unit.closed_on, '') <> arrival.valid_from
    ${awayFrom ? sql`and ${isAround('oldUnit', awayFrom)} and not ${isAround('newUnit', awayFrom)}` : sql``})`

/** Those who are out of service on a day. With `moved`, also those who have moved by then. */
export async function departedAmong(
  db: Reader,
  officialIds: readonly string[],
  day: Day,
  moved?: {since: string; awayFrom?: string},
): Promise<Set<string>> {
  const rows = await readInBatches(new Set(officialIds), (batch) =>
    db
      .selectFrom('official')
      .select('id')
      .where('id', 'in', batch)
      .where(({eb, or, ref}) =>
        or([
          isOutOfService(ref('official.id'), day),
          ...(moved ? [eb(movingDay(ref('official.id'), moved.since, moved.awayFrom), '<=', day)] : []),
        ]),
      ),
  )
  return new Set(rows.map(({id}) => id))
}
