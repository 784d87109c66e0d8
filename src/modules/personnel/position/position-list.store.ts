import {type ExpressionBuilder, sql} from 'kysely'
import {
  type Ability,
  type Database,
  type Reader,
  readInBatches,
  runQueryWithCache,
  searchKeyMatchesWords,
  visible,
} from '#core'
import {compareThaiText, type Day, stripThousandsSeparators} from '#thai'
import {inServiceCondition} from '../official/staff.store.ts'
import type {KeysetCursor, PositionFilter} from './position-list.ts'
import type {PositionTable} from './tables.ts'

/** The parameters for listing positions. `units` holds the IDs of the units to include, or null for all units. */
export type PositionListQuery = {filter: PositionFilter; units: string[] | null; today: Day}

/** Builds the SQL condition that a serving official holds the position. */
export const positionOccupiedCondition = (where: ExpressionBuilder<Database, 'position'>, today: Day) =>
  where.exists(
    where
      .selectFrom('official')
      .select('official.id')
      .whereRef('official.positionId', '=', 'position.id')
      .where(inServiceCondition(today)),
  )

/** The posts that match the filter, without abolished ones. */
function filtered(db: Reader, ability: Ability, {filter: {text, ministry, only}, units, today}: PositionListQuery) {
  let query = db
    .selectFrom('position')
    .where('position.abolishedOn', 'is', null)
    .where(visible(ability, 'read', 'Position', 'position'))
  if (units) query = query.where('position.unitId', 'in', units.length > 0 ? units : [''])
  if (ministry) query = query.where('position.ministry', '=', ministry)
  if (only.kind) query = query.where('position.kind', '=', only.kind)
  if (only.type) query = query.where('position.positionType', '=', only.type)
  const {level, state} = only
  if (level)
    query = query.where((where) =>
      where.or([where('position.levelLow', '=', level), where('position.levelHigh', '=', level)]),
    )
  if (state === 'occupied') query = query.where((where) => positionOccupiedCondition(where, today))
  if (state === 'vacant' || state === 'frozen')
    query = query
      .where((where) => where.not(positionOccupiedCondition(where, today)))
      .where('position.frozen', '=', state === 'frozen' ? 1 : 0)
  return text === '' ? query : query.where(searchKeyMatchesWords('position.searchText', stripThousandsSeparators(text)))
}

const sortColumnOf = ({filter}: PositionListQuery) =>
  filter.order === 'title' ? 'position.sortKey' : 'position.numberKey'

/** Lists up to `limit` positions that match the filter, in the chosen sort order, after the cursor `from`. */
export function listPositions(
  db: Reader,
  ability: Ability,
  listQuery: PositionListQuery,
  from: KeysetCursor | null,
  limit: number,
) {
  const column = sortColumnOf(listQuery)
  return runQueryWithCache(
    db,
    filtered(db, ability, listQuery)
      .selectAll('position')
      .$if(from !== null, (query) =>
        query
          .where(column, '>=', from?.key ?? '')
          .where((where) => where.or([where(column, '>', from?.key ?? ''), where('position.id', '>', from?.id ?? '')])),
      )
      .orderBy(column)
      .orderBy('position.id')
      .limit(sql.lit(limit)),
  )
}

/** Lists all positions that match the filter, in the chosen sort order. Fields other than the named ones are absent. */
export const listPositionFields = (
  db: Reader,
  ability: Ability,
  listQuery: PositionListQuery,
  fields: readonly (keyof PositionTable)[],
): Promise<PositionTable[]> =>
  filtered(db, ability, listQuery)
    .select(['id', ...fields])
    .orderBy(sortColumnOf(listQuery))
    .orderBy('position.id')
    .execute()

export const listUnoccupiedPositionIds = (db: Reader, ability: Ability, listQuery: PositionListQuery) =>
  filtered(db, ability, listQuery)
    .select('id')
    .where((where) => where.not(positionOccupiedCondition(where, listQuery.today)))
    .execute()

export const listPositionsByIds = (db: Reader, ids: string[]) =>
  readInBatches(ids, (batch) => db.selectFrom('position').selectAll().where('id', 'in', batch))

export async function countPositions(db: Reader, ability: Ability, listQuery: PositionListQuery): Promise<number> {
  const [row] = await runQueryWithCache(
    db,
    filtered(db, ability, listQuery).select(({fn}) => fn.countAll<number>().as('count')),
  )
  return Number(row?.count)
}

/** The ministries of the posts that a reader may read. */
export async function listPositionMinistries(db: Reader, ability: Ability): Promise<string[]> {
  const rows = await db
    .selectFrom('position')
    .select('ministry')
    .distinct()
    .where(visible(ability, 'read', 'Position', 'position'))
    .execute()
  return rows.map(({ministry}) => ministry).sort(compareThaiText)
}
