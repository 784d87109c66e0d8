// Queries for the breach counts of past dates, which the overview cards chart.
import {type Kysely, type SqlBool, sql} from 'kysely'
import {type Ability, cached, type Database, forceIndexHint, preventIndexUse, type Reader, SqlCondition} from '#core'
import type {Day} from '#thai'
import type {RuleCatalogueDeps} from './catalogue.ts'
import {countOfficialResults, officialRuleSubjectName} from './official-counts.store.ts'
import {type BreachCount, breachNeedsNoActionSql, buildUrgentResultsSql} from './result.ts'
import {excludeGoodPracticeCondition, repeatedRecordIdSql} from './result-list.store.ts'
import {listRepeatingRuleIds} from './rule-subject.ts'
import {buildVisibleUrgentCondition} from './urgent-counts.store.ts'
import {
  buildRecordLookupCondition,
  buildVisibleCurrentResultsCondition,
  ResultIdsCondition,
} from './visible-results.store.ts'

const count = sql<number | string>`count(*)`.as('count')
const breached = sql<SqlBool>`rule_result.outcome = 'breached' and ${excludeGoodPracticeCondition}`

/** A number of breaches that were found on the same date and ended on the same date. Null means that they continue. */
export type BreachSpan = BreachCount & {asOf: Day; endedOn: Day | null}

/** `open` leaves out the duties that had been done late or had lapsed. */
type Progress = 'open' | undefined

const countCurrentBreaches = cached(
  async (db, visible: SqlCondition, repeatingRules: string[], progress: Progress): Promise<BreachSpan[]> => {
    const isUrgent = sql.raw<SqlBool>(buildUrgentResultsSql({outcomes: ['breached'], progress}))
    const isById = visible instanceof ResultIdsCondition
    const rows = await db
      .selectFrom('ruleResult')
      .select(['asOf', 'ruleId', repeatedRecordIdSql(repeatingRules).as('repeatedId'), count])
      .where(isById ? preventIndexUse(isUrgent) : isUrgent)
      .where(excludeGoodPracticeCondition)
      .where(isById ? visible : preventIndexUse(visible))
      .groupBy(['asOf', 'ruleId', 'repeatedId'])
      .execute()
    return rows.map((row) => ({...row, endedOn: null}))
  },
)

const fromBreachesEndedAfter = (db: Reader, after: Day) =>
  sql`from rule_result_past as rule_result${sql.raw(forceIndexHint(db, 'rule_result_past_ended'))}
    where ended_on > ${after} and ${breached}`

const countEndedBreaches = cached(
  async (db, visible: SqlCondition, after: Day, repeatingRules: string[], progress: Progress) => {
    const hasProgress = sql.raw(progress ? `${breachNeedsNoActionSql} is not true` : '1 = 1')
    const query = sql<BreachSpan>`select as_of, ended_on, rule_id, ${repeatedRecordIdSql(repeatingRules)} as repeated_id,
    count(*) as count ${fromBreachesEndedAfter(db, after)} and ${hasProgress} and ${visible}
    group by ended_on, as_of, rule_id, repeated_id`
    return (await query.execute(db as Kysely<Database>)).rows
  },
)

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
  progress: Progress,
): Promise<BreachSpan[]> {
  const repeatingRules = listRepeatingRuleIds(deps.modules)
  const few = await buildVisibleCurrentResultsCondition(db, deps, ability)
  if (few instanceof ResultIdsCondition) return countCurrentBreaches(db, few, repeatingRules, progress)
  const wanted = {outcomes: ['breached'], progress} as const
  const ofOfficials = await countOfficialResults(db, deps, ability, wanted, {byDate: true})
  const withoutSubject = ofOfficials ? officialRuleSubjectName : ''
  const {text, values} = await buildVisibleUrgentCondition(db, deps, ability, wanted, {withoutSubject})
  const ofOthers = new SqlCondition(`rule_result.subject <> ? and ${text}`, [withoutSubject, ...values])
  return [
    ...(ofOfficials ?? []).flatMap(({asOf, ruleId, missed, count}) =>
      asOf && !missed ? {asOf, endedOn: null, ruleId, repeatedId: null, count} : [],
    ),
    ...(await countCurrentBreaches(db, ofOthers, repeatingRules, progress)),
  ]
}

/** Counts the breaches that the user may see and that are current or ended after a date. */
export async function countBreachesByDateRange(
  db: Reader,
  deps: RuleCatalogueDeps,
  ability: Ability,
  after: Day,
  progress?: Progress,
): Promise<BreachSpan[]> {
  const visible = buildRecordLookupCondition(db, deps, ability, await listRulesWithEndedBreaches(db, after))
  return [
    ...(await countVisibleCurrentBreaches(db, deps, ability, progress)),
    ...(await countEndedBreaches(db, visible, after, listRepeatingRuleIds(deps.modules), progress)),
  ]
}

/**
 * Counts breaches per date, using the stored results of compliance checks that were run as of a specific date. Duties
 * that had been done late are left out. A date without breaches has no row.
 */
export const countBreachesByCheckDate = cached(
  (db, visible: SqlCondition, repeatingRules: string[], from: Day, before: Day) =>
    db
      .selectFrom('ruleResultOfDay as ruleResult')
      .select(['day', 'ruleId', repeatedRecordIdSql(repeatingRules).as('repeatedId'), count])
      .where('day', '>=', from)
      .where('day', '<', before)
      .where(breached)
      .where('late', 'is', null)
      .where(visible)
      .groupBy(['day', 'ruleId', 'repeatedId'])
      .execute(),
)
