import {type Ability, cached, forceIndexHint, type Reader, rawQuery, SqlCondition} from '#core'
import type {RuleCatalogueDeps} from './catalogue.ts'
import {countVisibleCurrentResults} from './current-counts.store.ts'
import {countOfficialResults, officialRuleSubjectName} from './official-counts.store.ts'
import {breachNeedsNoActionSql, listUrgencyRanksForOutcome, problemUrgencyRanks, type ResultCount} from './result.ts'
import type {ResultListQuery} from './result-list.store.ts'
import {
  buildVisibleCurrentResultsCondition,
  buildVisibleResultsCondition,
  ResultIdsCondition,
} from './visible-results.store.ts'

/** Counts the results that the user may see. The same rule, unit and outcome can appear in more than one row. */
export async function countVisibleResults(db: Reader, deps: RuleCatalogueDeps, ability: Ability) {
  const few = await buildVisibleCurrentResultsCondition(db, deps, ability)
  if (few instanceof ResultIdsCondition) return loadCachedResultCounts(db, few)
  const ofOfficials = await countOfficialResults(db, deps, ability, 'all')
  const withoutSubject = ofOfficials ? officialRuleSubjectName : ''
  const others = await countVisibleCurrentResults(db, deps, ability, {withoutSubject})
  return [...(ofOfficials ?? []), ...others.filter(({subject}) => subject !== withoutSubject)]
}

/**
 * Counts the breached and undecided results of each rule, without checking permissions. The SQL for a rule's permission
 * check is costly to build, so callers use these counts to skip rules that have no results.
 */
const countProblemsByRule = cached(async (db) => {
  const query = `select subject, rule_id as ruleId, count(*) as count,
      case when ${breachNeedsNoActionSql} then 'finished' else 'open' end as kind
    from rule_result where urgency in (${problemUrgencyRanks}) group by subject, rule_id, kind`
  return rawQuery<{subject: string; ruleId: string; kind: string; count: number}>(db, query, [])
})

/**
 * Builds the SQL condition for the results that the user may see. For speed, it covers only the rules that have `open`
 * problems, which need action, or those that have `finished` breaches, which do not.
 */
export async function buildVisibleProblemsCondition(
  db: Reader,
  deps: RuleCatalogueDeps,
  ability: Ability,
  kind: 'open' | 'finished',
  withoutSubject = '',
): Promise<SqlCondition> {
  const counts = new Map<string, number>()
  for (const row of await countProblemsByRule(db))
    if (row.kind === kind && row.subject !== withoutSubject)
      counts.set(row.ruleId, Number(row.count) + (counts.get(row.ruleId) ?? 0))
  return buildVisibleResultsCondition(db, deps, ability, undefined, counts)
}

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

/**
 * The numbers of compliance results that still need action. `filter` holds the query parameters that make the results
 * list page show exactly those results.
 */
export type ActionableResultCounts = {counts: readonly ResultCount[]; filter: [string, string][]}

const openOnlyFilter: ActionableResultCounts['filter'] = [['progress', 'open']]

/** Subtracts the duties that were done late or have lapsed from the counts of `countVisibleResults`. */
export async function countResultsNeedingAction(
  db: Reader,
  deps: RuleCatalogueDeps,
  ability: Ability,
  all: readonly ResultCount[],
): Promise<ActionableResultCounts> {
  if (!all.some(({outcome}) => outcome === 'breached')) return {counts: all, filter: []}
  const {text, values} = await buildVisibleProblemsCondition(db, deps, ability, 'finished')
  const finished = await loadCachedResultCounts(
    db,
    new SqlCondition(`${breachNeedsNoActionSql} and ${text}`, values),
    listUrgencyRanksForOutcome('breached'),
  )
  return {
    counts: [...all, ...finished.map((each) => ({...each, count: -each.count}))],
    filter: finished.length > 0 ? openOnlyFilter : [],
  }
}

const hasFinishedBreach = cached(async (db, visible: SqlCondition) => {
  const query = `select 1 as found from rule_result${forceIndexHint(db, 'rule_result_by_urgency')}
    where ${breachNeedsNoActionSql} and ${visible.text} limit 1`
  return (await rawQuery(db, query, visible.values)).length > 0
})

/**
 * Counts the breached and undecided results that the user may see and that need action. The finished breaches, which
 * pile up over the years, are left out before permissions are checked.
 */
export async function countOpenProblems(
  db: Reader,
  deps: RuleCatalogueDeps,
  ability: Ability,
): Promise<ActionableResultCounts> {
  const ofOfficials = await countOfficialResults(db, deps, ability, 'open-problems')
  const withoutSubject = ofOfficials ? officialRuleSubjectName : ''
  const {text, values} = await buildVisibleProblemsCondition(db, deps, ability, 'open', withoutSubject)
  const open = new SqlCondition(`not ${breachNeedsNoActionSql} and ${text}`, values)
  const others = await loadCachedResultCounts(db, open, problemUrgencyRanks)
  const hasFinished = await hasFinishedBreach(db, await buildVisibleProblemsCondition(db, deps, ability, 'finished'))
  return {
    counts: [...(ofOfficials ?? []), ...others.filter(({subject}) => subject !== withoutSubject)],
    filter: hasFinished ? openOnlyFilter : [],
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
