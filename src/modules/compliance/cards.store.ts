// Queries for the breach counts of past dates, which the overview cards chart.
import {type Expression, type Kysely, type SqlBool, sql} from 'kysely'
import {type Database, forceIndexHint, preventIndexUse, type Reader} from '#core'
import type {Day} from '#thai'
import {listUrgencyRanksForOutcome} from './result.ts'
import {excludeGoodPracticeCondition} from './result-list.store.ts'
import {ResultIdsCondition} from './visible-results.store.ts'

const count = sql<number | string>`count(*)`.as('count')
const breached = sql<SqlBool>`rule_result.outcome = 'breached' and ${excludeGoodPracticeCondition}`

/**
 * Counts the breaches that are current or ended after a date, grouped by the dates on which they were found and ended.
 */
export async function countBreachesByDateRange(
  db: Reader,
  visible: Expression<SqlBool>,
  after: Day,
  current = visible,
) {
  const isUrgent = sql<SqlBool>`urgency in (${sql.join(listUrgencyRanksForOutcome('breached'))})`
  const [ongoing, ended] = await Promise.all([
    db
      .selectFrom('ruleResult')
      .select(['asOf', count])
      .where(current instanceof ResultIdsCondition ? preventIndexUse(isUrgent) : isUrgent)
      .where(excludeGoodPracticeCondition)
      .where(current)
      .groupBy('asOf')
      .execute(),
    sql<{asOf: Day; endedOn: Day; count: number | string}>`select as_of, ended_on, count(*) as count
      from rule_result_past as rule_result${sql.raw(forceIndexHint(db, 'rule_result_past_ended'))}
      where ended_on > ${after} and ${breached} and ${visible} group by ended_on, as_of`.execute(
      db as Kysely<Database>,
    ),
  ])
  return [...ongoing.map((row) => ({...row, endedOn: null})), ...ended.rows]
}

/**
 * Counts breaches per date, using the stored results of compliance checks that were run as of a specific date. A date
 * without breaches has no row.
 */
export const countBreachesByCheckDate = (db: Reader, visible: Expression<SqlBool>, from: Day, before: Day) =>
  db
    .selectFrom('ruleResultOfDay as ruleResult')
    .select(['day', count])
    .where('day', '>=', from)
    .where('day', '<', before)
    .where(breached)
    .where(visible)
    .groupBy('day')
    .execute()
