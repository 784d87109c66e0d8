// Reads the establishment table in one query: the number of posts of each kind in every unit, and each vacant post.
import {sql} from 'kysely'
import {type Ability, type Reader, runQueryWithCache, visible} from '#core'
import type {Day} from '#thai'
import {leftServiceStatus} from '../official/official-status.ts'
import type {EstablishmentRow} from './establishment.ts'
import {positionOccupiedCondition} from './position-list.store.ts'

/**
 * The filter of the establishment table. A null `units` means all units, and an empty `kind` means all staff
 * categories.
 */
type EstablishmentQuery = {units: string[] | null; kind: string}

/**
 * Loads the rows of the establishment table. Occupied positions are counted in groups, while each vacant position has
 * its own row with the date it fell vacant.
 */
export function loadEstablishmentRows(db: Reader, ability: Ability, {units, kind}: EstablishmentQuery, today: Day) {
  const each = db
    .selectFrom('position')
    .select(['id', 'unitId', 'kind', 'positionType', 'levelLow', 'levelHigh', 'number', 'title', 'frozen', 'numberKey'])
    .select((where) => where.case().when(positionOccupiedCondition(where, today)).then(1).else(0).end().as('held'))
    .where('abolishedOn', 'is', null)
    .where(visible(ability, 'read', 'Position', 'position'))
    .$if(units !== null, (query) => query.where('unitId', 'in', units?.length ? units : ['']))
    .$if(kind !== '', (query) => query.where('kind', '=', kind))
  const unlessHeld = (column: 'id' | 'number' | 'title' | 'numberKey') =>
    sql<string | null>`case when ${sql.ref('post.held')} = 1 then null else ${sql.ref(`post.${column}`)} end`
  const counted = db
    .selectFrom(each.as('post'))
    .select(['unitId', 'kind', 'positionType', 'levelLow', 'levelHigh', 'held', 'frozen'])
    .select(({fn}) => [
      unlessHeld('id').as('openId'),
      unlessHeld('number').as('number'),
      unlessHeld('title').as('title'),
      unlessHeld('numberKey').as('numberKey'),
      fn.countAll<number>().as('posts'),
    ])
    .groupBy(['unitId', 'kind', 'positionType', 'levelLow', 'levelHigh', 'held', 'frozen'])
    .groupBy([unlessHeld('id'), unlessHeld('number'), unlessHeld('title'), unlessHeld('numberKey')])
  return runQueryWithCache(
    db,
    db.selectFrom(counted.as('counted')).selectAll().select(vacantSinceSql(today).as('since')).orderBy('numberKey'),
  ) as Promise<EstablishmentRow[]>
}

/** The SQL equivalent of `vacantSince`: the latest date on which a holder of the position moved or left the service. */
const vacantSinceSql = (today: Day) => {
  const later = sql`said.superseded_at is null and said.valid_from <= ${today}
    and (held.valid_from is null or said.valid_from > held.valid_from)`
  const elsewhere = sql`(select min(said.valid_from) from official_posting said
    where said.official_id = held.official_id and ${later}
    and (said.position_id is null or said.position_id <> held.position_id))`
  const left = sql`(select min(said.valid_from) from official_status said
    where said.official_id = held.official_id and ${later} and said.status = ${leftServiceStatus})`
  return sql<Day | null>`case when counted.open_id is null then null else (
    select max(case when coalesce(${elsewhere}, '9') < coalesce(${left}, '9') then ${elsewhere} else ${left} end)
    from official_posting held where held.position_id = counted.open_id and held.superseded_at is null) end`
}
