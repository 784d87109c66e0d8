// Queries for the breach counts of past dates, which the overview cards chart.
import {type Kysely, type SqlBool, sql} from 'kysely'
import {type Ability, cached, type Database, forceIndexHint, preventIndexUse, type Reader, SqlCondition} from '#core'
import type {Day} from '#thai'
import type {RuleCatalogueDeps} from './catalogue.ts'
import {countOfficialResults, officialRuleSubjectName} from './official-counts.store.ts'
import {listUrgencyRanksForOutcome} from './result.ts'
import {excludeGoodPracticeCondition} from './result-list.store.ts'
import {buildVisibleUrgentCondition} from './urgent-counts.store.ts'
import {
  buildRecordLookupCondition,
  buildVisibleCurrentResultsCondition,
  ResultIdsCondition,
} from './visible-results.store.ts'

const count = sql<number | string>`count(*)`.as('count')
const breached = sql<SqlBool>`rule_result.outcome = 'breached' and ${excludeGoodPracticeCondition}`

/** A number of breaches that were found on the same date and ended on the same date. Null means that they continue. */
type BreachSpan = {asOf: Day; endedOn: Day | null; count: number | string}

const countCurrentBreaches = cached(async (db, visible: SqlCondition): Promise<BreachSpan[]> => {
  const isUrgent = sql<SqlBool>`urgency in (${sql.join(listUrgencyRanksForOutcome('breached'))})`
  const isById = visible instanceof ResultIdsCondition
  const rows = await db
    .selectFrom('ruleResult')
    .select(['asOf', count])
    .where(isById ? preventIndexUse(isUrgent) : isUrgent)
    .where(excludeGoodPracticeCondition)
    .where(isById ? visible : preventIndexUse(visible))
    .groupBy('asOf')
    .execute()
  return rows.map((row) => ({...row, endedOn: null}))
})

const fromBreachesEndedAfter = (db: Reader, after: Day) =>
  sql`from rule_result_past as rule_result${sql.raw(forceIndexHint(db, 'rule_result_past_ended'))}
    where ended_on > ${after} and ${breached}`

const countEndedBreaches = cached(async (db, visible: SqlCondition, after: Day) => {
  const query = sql<BreachSpan>`select as_of, ended_on, count(*) as count
    ${fromBreachesEndedAfter(db, after)} and ${visible} group by ended_on, as_of`
  return (await query.execute(db as Kysely<Database>)).rows
})

/** Lists the rules that have a breach which ended after a date, without checking permissions. */
const listRulesWithEndedBreaches = cached(async (db, after: Day) => {
  const query = sql<{ruleId: string}>`select distinct rule_id ${fromBreachesEndedAfter(db, after)}`
  return (await query.execute(db as Kysely<Database>)).rows.map(({ruleId}) => ruleId)
})

/** Counts the current breaches that the user may see. Those of officials come from the counts that all users share. */
async function countVisibleCurrentBreaches(
  db: Reader,
  deps: RuleCatalogueDeps,
  ability: Ability,
): Promise<BreachSpan[]> {
  const few = await buildVisibleCurrentResultsCondition(db, deps, ability)
  if (few instanceof ResultIdsCondition) return countCurrentBreaches(db, few)
  const wanted = {outcomes: ['breached']} as const
  const ofOfficials = await countOfficialResults(db, deps, ability, wanted, {byDate: true})
  const withoutSubject = ofOfficials ? officialRuleSubjectName : ''
  const {text, values} = await buildVisibleUrgentCondition(db, deps, ability, wanted, {withoutSubject})
  const ofOthers = new SqlCondition(`rule_result.subject <> ? and ${text}`, [withoutSubject, ...values])
  return [
    ...(ofOfficials ?? []).flatMap(({asOf, missed, count}) => (asOf && !missed ? {asOf, endedOn: null, count} : [])),
    ...(await countCurrentBreaches(db, ofOthers)),
  ]
}

/** Counts the breaches that the user may see and that are current or ended after a date. */
export async function countBreachesByDateRange(
  db: Reader,
  deps: RuleCatalogueDeps,
  ability: Ability,
  after: Day,
): Promise<BreachSpan[]> {
  const visible = buildRecordLookupCondition(db, deps, ability, await listRulesWithEndedBreaches(db, after))
  return [...(await countVisibleCurrentBreaches(db, deps, ability)), ...(await countEndedBreaches(db, visible, after))]
}

/**
 * Counts breaches per date, using the stored results of compliance checks that were run as of a specific date. A date
 * without breaches has no row.
 */
export const countBreachesByCheckDate = cached((db, visible: SqlCondition, from: Day, before: Day) =>
  db
    .selectFrom('ruleResultOfDay as ruleResult')
    .select(['day', count])
    .where('day', '>=', from)
    .where('day', '<', before)
    .where(breached)
    .where(visible)
    .groupBy('day')
    .execute(),
)
