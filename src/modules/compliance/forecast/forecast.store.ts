import {isDeepStrictEqual} from 'node:util'
import {cached, insertMany, type SqlCondition, type Writer} from '#core'
import {newId} from '#lib'
import type {Day} from '#thai'
import {type RecordIdsOrRange, recordRangeConditions} from '../result.store.ts'
import type {RuleForecastTable} from '../tables.ts'

/**
 * Replaces the stored forecast for a range of records. An unchanged forecast is not rewritten, so that cached queries
 * stay valid.
 */
export async function replaceForecast(
  db: Writer,
  subject: string,
  stretch: RecordIdsOrRange,
  breaches: Omit<RuleForecastTable, 'id'>[],
) {
  const stored = await db
    .selectFrom('ruleForecast')
    .selectAll()
    .where('subject', '=', subject)
    .where((where) => where.and(recordRangeConditions(stretch)))
    .execute()
  if (isDeepStrictEqual(new Set(stored.map(({id: _, ...breach}) => breach)), new Set(breaches))) return
  await db
    .deleteFrom('ruleForecast')
    .where('subject', '=', subject)
    .where((where) => where.and(recordRangeConditions(stretch)))
    .execute()
  await insertMany(
    db,
    'ruleForecast',
    breaches.map((breach) => ({id: newId(), ...breach})),
  )
}

/**
 * Lists the stored forecast breaches in a date range, soonest first. `resultId` is null for a record that has no
 * current result yet.
 */
export const listStoredForecast = cached((db, visible: SqlCondition, after: Day, until: Day) =>
  db
    .selectFrom('ruleForecast as ruleResult')
    .leftJoin('unit', 'unit.id', 'ruleResult.unitId')
    .leftJoin('ruleResult as now', (join) =>
      join
        .onRef('now.subject', '=', 'ruleResult.subject')
        .onRef('now.subjectId', '=', 'ruleResult.subjectId')
        .onRef('now.ruleId', '=', 'ruleResult.ruleId')
        .onRef('now.occurrence', '=', 'ruleResult.occurrence'),
    )
    .selectAll('ruleResult')
    .select(['unit.name as unitName', 'now.id as resultId'])
    .where('breachedOn', '>', after)
    .where('breachedOn', '<=', until)
    .where(visible)
    .orderBy('breachedOn')
    .orderBy('ruleResult.subjectId')
    .orderBy('ruleResult.ruleId')
    .$castTo<RuleForecastTable & {unitName: string | null; resultId: string | null}>()
    .execute(),
)

/**
 * Counts the forecast breaches of each rule, without a permission check. Callers use it to build the costly visibility
 * condition only for the few rules that have any.
 */
export const countForecastByRule = cached(async (db): Promise<ReadonlyMap<string, number>> => {
  const rows = await db
    .selectFrom('ruleForecast')
    .select(({fn}) => ['ruleId', fn.countAll().as('count')])
    .groupBy('ruleId')
    .execute()
  return new Map(rows.map(({ruleId, count}) => [ruleId, Number(count)]))
})
