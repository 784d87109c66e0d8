import {type Ability, cached, forceIndexHint, type Reader, rawQuery, SqlCondition} from '#core'
import type {Outcome} from '#core/rules'
import type {RuleCatalogueDeps} from './catalogue.ts'
import {countVisibleCurrentResults} from './current-counts.store.ts'
import {countOfficialResults, officialRuleSubjectName} from './official-counts.store.ts'
import {breachNeedsNoActionSql, listUrgencyRanksForOutcome, type ResultCount} from './result.ts'
import type {ResultListQuery} from './result-list.store.ts'
import {
  buildVisibleCurrentResultsCondition,
  buildVisibleResultsCondition,
  ResultIdsCondition,
} from './visible-results.store.ts'

/**
 * Counts the compliance results with the given urgencies for each rule, without checking permissions. The SQL for a
 * rule's permission check is costly to build, so callers use these counts to skip rules that have no results.
 */
const countsByRule = cached(async (db, urgencies: number[], without: string) => {
  const rows = await db
    .selectFrom('ruleResult')
    .select(({fn}) => ['ruleId', fn.countAll().as('count')])
    .where('urgency', 'in', urgencies)
    .where('subject', '<>', without)
    .groupBy('ruleId')
    .execute()
  return new Map(rows.map(({ruleId, count}) => [ruleId, Number(count)]))
})

/**
 * Counts the results that the user may see, optionally only those with certain outcomes. The same rule, unit and
 * outcome can appear in more than one row.
 */
export async function countVisibleResults(
  db: Reader,
  deps: RuleCatalogueDeps,
  ability: Ability,
  among?: readonly Outcome[],
) {
  const urgencies = among?.flatMap(listUrgencyRanksForOutcome)
  const few = urgencies ? null : await buildVisibleCurrentResultsCondition(db, deps, ability)
  if (few instanceof ResultIdsCondition) return loadCachedResultCounts(db, few)
  const ofOfficials = await countOfficialResults(db, deps, ability, urgencies)
  const withoutSubject = ofOfficials ? officialRuleSubjectName : ''
  const counts = urgencies
    ? await loadCachedResultCounts(
        db,
        buildVisibleResultsCondition(db, deps, ability, undefined, await countsByRule(db, urgencies, withoutSubject)),
        urgencies,
      )
    : await countVisibleCurrentResults(db, deps, ability, {withoutSubject})
  return ofOfficials ? [...ofOfficials, ...counts.filter(({subject}) => subject !== officialRuleSubjectName)] : counts
}

/**
 * Builds the SQL condition for the compliance results that the user may see. For speed, it covers only rules that
 * currently have a breach.
 */
export const visibleBreachCondition = async (
  db: Reader,
  deps: RuleCatalogueDeps,
  ability: Ability,
): Promise<SqlCondition> =>
  buildVisibleResultsCondition(
    db,
    deps,
    ability,
    undefined,
    await countsByRule(db, listUrgencyRanksForOutcome('breached'), ''),
  )

export const loadCachedResultCounts = cached(
  async (db, visible: SqlCondition, urgencies?: number[]): Promise<readonly ResultCount[]> => {
    // The urgency index skips the majority of results, which are not urgent.
    const source = urgencies
      ? `rule_result${forceIndexHint(db, 'rule_result_by_urgency')} where urgency in (${urgencies}) and`
      : 'rule_result where'
    const query = `select subject, rule_id as ruleId, unit_id as unitId, outcome, missed, count(*) as count
      from ${source} ${visible.text} group by subject, rule_id, unit_id, outcome, missed`
    return (await rawQuery<ResultCount>(db, query, visible.values)).map((row) => ({...row, count: Number(row.count)}))
  },
)

const finishedByRule = cached(async (db) => {
  const query = `select rule_id as ruleId, count(*) as count from rule_result where ${breachNeedsNoActionSql} group by rule_id`
  const rows = await rawQuery<{ruleId: string; count: number}>(db, query, [])
  return new Map(rows.map(({ruleId, count}) => [ruleId, Number(count)]))
})

/**
 * The numbers of compliance results that still need action. `filter` holds the query parameters that make the results
 * list page show exactly those results.
 */
export type ActionableResultCounts = {counts: readonly ResultCount[]; filter: [string, string][]}

/** Subtracts the duties that were done late or have lapsed from the counts of `countVisibleResults`. */
export async function countResultsNeedingAction(
  db: Reader,
  deps: RuleCatalogueDeps,
  ability: Ability,
  all: readonly ResultCount[],
): Promise<ActionableResultCounts> {
  const breached = new Set(all.flatMap(({ruleId, outcome}) => (outcome === 'breached' ? ruleId : [])))
  const byRule = new Map([...(breached.size > 0 ? await finishedByRule(db) : [])].filter(([id]) => breached.has(id)))
  if (byRule.size === 0) return {counts: all, filter: []}
  const {text, values} = buildVisibleResultsCondition(db, deps, ability, undefined, byRule)
  const finished = await loadCachedResultCounts(
    db,
    new SqlCondition(`${breachNeedsNoActionSql} and ${text}`, values),
    listUrgencyRanksForOutcome('breached'),
  )
  return {
    counts: [...all, ...finished.map((each) => ({...each, count: -each.count}))],
    filter: finished.length > 0 ? [['progress', 'open']] : [],
  }
}

/** Sums the counts that match a filter. Text search and `progress` are not supported. */
export const sumResultCounts = (
  counts: readonly ResultCount[],
  {outcome, missed, rules: among, unit, subject}: Omit<ResultListQuery, 'text' | 'progress'>,
): number =>
  counts
    .filter((each) => outcome === undefined || each.outcome === outcome)
    .filter((each) => missed === undefined || Boolean(each.missed) === (missed === 'yes'))
    .filter((each) => among === undefined || among.includes(each.ruleId))
    .filter((each) => unit === undefined || each.unitId === unit)
    .filter((each) => subject === undefined || each.subject === subject)
    .reduce((sum, {count}) => sum + count, 0)
