import {
  type Ability,
  cachedQuery,
  inBatches,
  type Reader,
  type SqlCondition,
  type Tx,
  visible,
  type Writer,
} from '#core'
import {pluckIds} from '#lib'
import type {OfficialRow} from '../official/official-row.ts'
import type {ComparisonDifference} from './tables.ts'

/** Selects all officials whose personnel files the user maintains, sorted by name. */
export const listOfficialsToCompare = (db: Reader, ability: Ability) =>
  db
    .selectFrom('official')
    .selectAll()
    .where(visible(ability, 'export', 'Official', 'official'))
    .orderBy('sortKey')
    .execute() as Promise<OfficialRow[]>

export type DifferenceFilter = {comparisonId?: string; state: ComparisonDifference['state']; about?: string}

const visibleDifferences = (db: Reader, ability: Ability) =>
  db.selectFrom('difference').where(visible(ability, 'read', 'Comparison', 'difference'))

/**
 * Builds the query for the differences that the user may see, ordered so that each person's differences are together.
 */
export const selectDifferences = (db: Reader, ability: Ability, which: DifferenceFilter) =>
  visibleDifferences(db, ability)
    .selectAll()
    .where((where) => where.and(which))
    .orderBy('comparisonId')
    .orderBy('place')

type CountQuery = {
  rows: SqlCondition
  comparisonId: string | undefined
  state: DifferenceFilter['state'] | undefined
  officialId: string
}

const countByState = cachedQuery((db: Reader, {rows, officialId, ...which}: CountQuery) =>
  db
    .selectFrom('difference')
    .select(({fn, eb}) => [
      'state',
      'about',
      fn.countAll().as('count'),
      fn.count(eb.case().when('officialId', '=', officialId).then(1).end()).as('own'),
    ])
    .where(rows)
    .where((where) => where.and(which))
    .groupBy(['state', 'about']),
)

/** Counts differences by status and field. `own` is the number that concern the official `officialId`. */
export async function countDifferences(
  db: Reader,
  ability: Ability,
  {comparisonId, state}: Partial<Omit<DifferenceFilter, 'about'>>,
  officialId?: string | null,
) {
  const rows = visible(ability, 'read', 'Comparison', 'difference')
  const counts = await countByState(db, {rows, comparisonId, state, officialId: officialId ?? ''})
  return counts.map((row) => ({...row, count: Number(row.count), own: Number(row.own)}))
}

export async function countOpenDifferences(db: Reader, ability: Ability): Promise<Map<string, number>> {
  const rows = await visibleDifferences(db, ability)
    .select(({fn}) => ['comparisonId', fn.countAll().as('count')])
    .where('state', '=', 'open')
    .groupBy('comparisonId')
    .execute()
  return new Map(rows.map(({comparisonId, count}) => [comparisonId, Number(count)]))
}

export const hasDecidedDifferences = async (db: Reader, comparisonId: string): Promise<boolean> =>
  (await db
    .selectFrom('difference')
    .select('id')
    .where('comparisonId', '=', comparisonId)
    .where('settledOn', 'is not', null)
    .limit(1)
    .executeTakeFirst()) !== undefined

export const deleteComparisonDifferences = (db: Writer, comparisonId: string) =>
  db.deleteFrom('difference').where('comparisonId', '=', comparisonId).execute()

/**
 * Sets the status of differences, skipping any whose status has changed since they were read.
 * @returns the number of rows updated
 */
export async function updateDifferenceStates(
  tx: Tx,
  rows: ComparisonDifference[],
  state: ComparisonDifference['state'],
): Promise<number> {
  let count = 0
  await inBatches(rows, async (batch) => {
    const done = await tx.db
      .updateTable('difference')
      .set({state, settledOn: tx.today, settledByName: tx.actor.name, personSealed: null})
      .where('id', 'in', pluckIds(batch))
      .where('state', '=', batch[0]!.state)
      .executeTakeFirst()
    count += Number(done.numUpdatedRows)
  })
  return count
}

export async function loadComparedSystemNames(db: Reader, ids: string[]): Promise<Map<string, string>> {
  const rows =
    ids.length > 0 ? await db.selectFrom('comparison').select(['id', 'system']).where('id', 'in', ids).execute() : []
  return new Map(rows.map(({id, system}) => [id, system]))
}
