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
import {idsOf} from '#lib'
import type {OfficialRow} from '../official/official-row.ts'
import type {Difference} from './tables.ts'

/** Selects all officials whose personnel files the user maintains, sorted by name. */
export const editableOfficials = (db: Reader, ability: Ability) =>
  db
    .selectFrom('official')
    .selectAll()
    .where(visible(ability, 'export', 'Official', 'official'))
    .orderBy('sortKey')
    .execute() as Promise<OfficialRow[]>

export type Which = {comparisonId?: string; state: Difference['state']; about?: string}

const seen = (db: Reader, ability: Ability) =>
  db.selectFrom('difference').where(visible(ability, 'read', 'Comparison', 'difference'))

/**
 * Builds the query for the differences that the user may see, ordered so that each person's differences are together.
 */
export const differencesFor = (db: Reader, ability: Ability, which: Which) =>
  seen(db, ability)
    .selectAll()
    .where((where) => where.and(which))
    .orderBy('comparisonId')
    .orderBy('place')

type Counted = {
  rows: SqlCondition
  comparisonId: string | undefined
  state: Which['state'] | undefined
  officialId: string
}

const countByState = cachedQuery((db: Reader, {rows, officialId, ...which}: Counted) =>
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
  {comparisonId, state}: Partial<Omit<Which, 'about'>>,
  officialId?: string | null,
) {
  const rows = visible(ability, 'read', 'Comparison', 'difference')
  const counts = await countByState(db, {rows, comparisonId, state, officialId: officialId ?? ''})
  return counts.map((row) => ({...row, count: Number(row.count), own: Number(row.own)}))
}

export async function openByComparison(db: Reader, ability: Ability): Promise<Map<string, number>> {
  const rows = await seen(db, ability)
    .select(({fn}) => ['comparisonId', fn.countAll().as('count')])
    .where('state', '=', 'open')
    .groupBy('comparisonId')
    .execute()
  return new Map(rows.map(({comparisonId, count}) => [comparisonId, Number(count)]))
}

export const isBegun = async (db: Reader, comparisonId: string): Promise<boolean> =>
  (await db
    .selectFrom('difference')
    .select('id')
    .where('comparisonId', '=', comparisonId)
    .where('settledOn', 'is not', null)
    .limit(1)
    .executeTakeFirst()) !== undefined

export const dropDifferences = (db: Writer, comparisonId: string) =>
  db.deleteFrom('difference').where('comparisonId', '=', comparisonId).execute()

/**
 * Sets the status of differences, skipping any whose status has changed since they were read.
 * @returns the number of rows updated
 */
export async function settle(tx: Tx, rows: Difference[], state: Difference['state']): Promise<number> {
  let count = 0
  await inBatches(rows, async (batch) => {
    const done = await tx.db
      .updateTable('difference')
      .set({state, settledOn: tx.today, settledByName: tx.actor.name, personSealed: null})
      .where('id', 'in', idsOf(batch))
      .where('state', '=', batch[0]!.state)
      .executeTakeFirst()
    count += Number(done.numUpdatedRows)
  })
  return count
}

export async function systemsOf(db: Reader, ids: string[]): Promise<Map<string, string>> {
  const rows =
    ids.length > 0 ? await db.selectFrom('comparison').select(['id', 'system']).where('id', 'in', ids).execute() : []
  return new Map(rows.map(({id, system}) => [id, system]))
}
