// Counts the breached, undecided and due results. They are a small part of all results, and an index on their urgency
// leads to them, so these counts do not read the results that were met in earlier years.
import {type Ability, cached, type Reader, rawQuery, SqlCondition} from '#core'
import type {Outcome} from '#core/rules'
import type {RuleCatalogueDeps} from './catalogue.ts'
import {loadCachedResultCounts} from './current-counts.store.ts'
import {countOfficialResults, officialRuleSubjectName} from './official-counts.store.ts'
import {
  breachNeedsNoActionSql,
  buildUrgentResultsSql,
  type ResultCount,
  repeatedRoundSql,
  type UrgentResults,
} from './result.ts'
import {filterResultCounts} from './result-counts.store.ts'
import {listResults, type ResultRow} from './result-list.store.ts'
import {listRepeatingRuleIds} from './rule-subject.ts'
import {buildVisibleResultsCondition} from './visible-results.store.ts'

type RuleCount = {subject: string; ruleId: string; progress: UrgentResults['progress']; count: number}

/**
 * Counts each rule's results with these outcomes, without checking permissions. The SQL for a rule's permission check is costly
 * to build, so these counts are used to skip the rules that have no results.
 */
const countByRule = cached((db, outcomes: readonly Outcome[]) => {
  const query = `select subject, rule_id as ruleId, count(*) as count,
      case when ${breachNeedsNoActionSql} then 'finished' when due_on is null then 'undated' else 'open' end as progress
    from rule_result where ${buildUrgentResultsSql({outcomes})}
    group by subject, rule_id, progress`
  return rawQuery<RuleCount>(db, query, [])
})

/** Builds the SQL condition for the results that the user may see. It covers only the rules that have `wanted` results. */
export async function buildVisibleUrgentCondition(
  db: Reader,
  deps: RuleCatalogueDeps,
  ability: Ability,
  wanted: UrgentResults,
  {withoutSubject, ruleIds}: {withoutSubject?: string; ruleIds?: readonly string[]} = {},
): Promise<SqlCondition> {
  const counts = new Map<string, number>()
  for (const {subject, ruleId, progress, count} of await countByRule(db, wanted.outcomes)) {
    if (subject === withoutSubject || (ruleIds && !ruleIds.includes(ruleId))) continue
    const hasProgress =
      progress === (wanted.progress ?? progress) || (progress === 'undated' && wanted.progress === 'open')
    if (hasProgress) counts.set(ruleId, (counts.get(ruleId) ?? 0) + Number(count))
  }
  return buildVisibleResultsCondition(db, deps, ability, undefined, counts)
}

/** Counts the wanted results that the user may see. The same rule, unit and outcome can appear in more than one row. */
export async function countVisibleUrgentResults(
  db: Reader,
  deps: RuleCatalogueDeps,
  ability: Ability,
  wanted: UrgentResults,
): Promise<ResultCount[]> {
  const ofOfficials = await countOfficialResults(db, deps, ability, wanted)
  const withoutSubject = ofOfficials ? officialRuleSubjectName : ''
  const {text, values} = await buildVisibleUrgentCondition(db, deps, ability, wanted, {withoutSubject})
  // The subject is tested first, which spares most results the long permission condition.
  const where = new SqlCondition(`${buildUrgentResultsSql(wanted)} and rule_result.subject <> ? and ${text}`, [
    withoutSubject,
    ...values,
  ])
  return [...(ofOfficials ?? []), ...(await loadCachedResultCounts(db, where, 'rule_result_by_urgency'))]
}

/** Counts of results. `filter` holds the query parameters that make the results list show exactly those results. */
export type LinkedResultCounts = {counts: readonly ResultCount[]; filter: [string, string][]}

export const openOnlyFilter: LinkedResultCounts['filter'] = [['progress', 'open']]

const finishedBreaches: UrgentResults = {outcomes: ['breached'], progress: 'finished'}

/** Subtracts the results that the query parameters `filter` hide. If there are none, the links stay as they are. */
const subtractHidden = (all: LinkedResultCounts, hidden: LinkedResultCounts): LinkedResultCounts => ({
  counts: [...all.counts, ...hidden.counts.map((each) => ({...each, count: -each.count}))],
  filter: [...all.filter, ...(hidden.counts.length > 0 ? hidden.filter : [])],
})

/**
 * Counts the missed rounds of a repeating duty once for each record, by subtracting the other rounds.
 * @param progress the progress to which `all` is limited
 */
export async function subtractRepeatedRounds(
  db: Reader,
  deps: RuleCatalogueDeps,
  ability: Ability,
  all: LinkedResultCounts,
  progress?: UrgentResults['progress'],
): Promise<LinkedResultCounts> {
  const breaches = filterResultCounts(all.counts, {outcome: 'breached'})
  const ruleIds = listRepeatingRuleIds(deps.modules).filter((id) => breaches.some(({ruleId}) => ruleId === id))
  if (ruleIds.length === 0) return all
  const wanted: UrgentResults = {outcomes: ['breached'], progress}
  const {text, values} = await buildVisibleUrgentCondition(db, deps, ability, wanted, {ruleIds})
  const where = new SqlCondition(`${buildUrgentResultsSql(wanted)} and ${text} and ${repeatedRoundSql}`, values)
  const repeated = await loadCachedResultCounts(db, where, 'rule_result_by_urgency')
  return subtractHidden(all, {counts: repeated, filter: [['rounds', 'once']]})
}

/** Subtracts the duties that were done late or have lapsed, and repeated rounds, from `countVisibleResults`. */
export async function countResultsNeedingAction(
  db: Reader,
  deps: RuleCatalogueDeps,
  ability: Ability,
  counts: readonly ResultCount[],
): Promise<LinkedResultCounts> {
  if (!counts.some(({outcome}) => outcome === 'breached')) return {counts, filter: []}
  const finished = await countVisibleUrgentResults(db, deps, ability, finishedBreaches)
  const open = subtractHidden({counts, filter: []}, {counts: finished, filter: openOnlyFilter})
  return subtractRepeatedRounds(db, deps, ability, open, 'open')
}

/**
 * Lists the breaches that need action, most urgent first. `counts` shows which rules have such breaches for this user,
 * so that the permissions for other rules need not be checked.
 */
export async function listOpenBreaches(
  db: Reader,
  deps: RuleCatalogueDeps,
  ability: Ability,
  {
    counts,
    missed,
    limit,
    progress = 'open',
  }: {counts: readonly ResultCount[]; missed: 'yes' | 'no'; limit: number; progress?: 'open' | 'undated'},
): Promise<ResultRow[]> {
  const filter = {outcome: 'breached', missed, progress} as const
  const ruleIds = [...new Set(filterResultCounts(counts, filter).map(({ruleId}) => ruleId))]
  if (ruleIds.length === 0) return []
  const visible = await buildVisibleUrgentCondition(db, deps, ability, {outcomes: ['breached'], progress}, {ruleIds})
  return listResults(db, visible, filter, {from: null, limit})
}
