// Counts the current compliance results of all years. A user such as the head of HR may read nearly every record, so
// it is cheaper to count all results in index order and then subtract the few that the user may not see.
// The counts still take longer with every year, because each record's permission is checked once.
import {type Ability, cached, forceIndexHint, type Reader, rawQuery, SqlCondition} from '#core'
import type {Day} from '#thai'
import {currentRuleCatalogue, listRulesOfSubject, type RuleCatalogueDeps} from './catalogue.ts'
import type {ResultCount} from './result.ts'
import {listRuleSubjects} from './rule-subject.ts'
import {
  buildVisibleCurrentResultsCondition,
  listRecordLookups,
  listVisibleResultsConditions,
  maxIndividualLookups,
  ResultIdsCondition,
} from './visible-results.store.ts'

type CountOptions = {
  /** Counts only the results of this rule. */
  ruleId?: string
  /** Counts only the results that had been found by this date. */
  foundBy?: Day
  /** Leaves out the results of this rule subject. */
  withoutSubject?: string
}

/** If the user may not read more records of a subject than this, the visible results are counted directly. */
const maxHiddenRecords = 500

/** Counts the results that match `where`, reading them through `index` if one is named. */
export const loadCachedResultCounts = cached(
  async (db, where: SqlCondition, index?: string): Promise<readonly ResultCount[]> => {
    const query = `select subject, rule_id as ruleId, unit_id as unitId, outcome, missed, count(*) as count
    from rule_result${index ? forceIndexHint(db, index) : ''} where ${where.text}
    group by unit_id, subject, rule_id, outcome, missed`
    return (await rawQuery<ResultCount>(db, query, where.values)).map((row) => ({...row, count: Number(row.count)}))
  },
)

const limitToFoundBy = ({text, values}: SqlCondition, day?: Day) =>
  day ? new SqlCondition(`rule_result.as_of <= ? and ${text}`, [day, ...values]) : new SqlCondition(text, values)

const placeholders = (values: readonly unknown[]) => values.map(() => '?').join()

/** Counts results without checking permissions. */
async function countAllResults(
  db: Reader,
  deps: RuleCatalogueDeps,
  {ruleId, foundBy}: CountOptions,
): Promise<readonly ResultCount[]> {
  if (ruleId === undefined)
    return loadCachedResultCounts(db, limitToFoundBy(new SqlCondition('1 = 1'), foundBy), 'rule_result_totals')
  // A rule can be checked for several subjects, because one subject may borrow the rule of another.
  const subjects = listRuleSubjects(deps.modules)
    .filter((each) => listRulesOfSubject(currentRuleCatalogue(deps), each).some(({id}) => id === ruleId))
    .map(({subject}) => subject.name)
  if (subjects.length === 0) return []
  const ofRule = new SqlCondition(`subject in (${placeholders(subjects)}) and rule_id = ?`, [...subjects, ruleId])
  return loadCachedResultCounts(db, limitToFoundBy(ofRule, foundBy), 'rule_result_counted')
}

/**
 * Lists the records of a subject that have a result which fails the condition `readable`, including deleted records.
 * Returns null if there are more than `maxHiddenRecords`.
 */
const findHiddenRecordIds = cached(async (db, subject: string, readable: SqlCondition) => {
  const query = `select subject_id as id
    from (select distinct subject_id, unit_id from rule_result where subject = ?) as rule_result
    where (${readable.text}) is not true limit ${maxHiddenRecords + 1}`
  const rows = await rawQuery<{id: string}>(db, query, [subject, ...readable.values])
  return rows.length > maxHiddenRecords ? null : rows.map(({id}) => id)
})

/** Lists the subjects that have more than `maxIndividualLookups` results, without reading more than that of each. */
const listLargeSubjects = cached(async (db, subjects: string[]) => {
  const probe = `select subject from (select subject from rule_result where subject = ?
    limit 1 offset ${maxIndividualLookups}) as beyond`
  const rows = await rawQuery<{subject: string}>(db, subjects.map(() => probe).join(' union all '), subjects)
  return rows.map(({subject}) => subject)
})

/** Lists the large subjects in which too many records are hidden from the user for totals to be of any use. */
async function listMostlyHiddenSubjects(db: Reader, deps: RuleCatalogueDeps, ability: Ability, among: string[]) {
  const large = among.length > 0 ? await listLargeSubjects(db, among) : []
  const allRules = new Map([...currentRuleCatalogue(deps).rules.keys()].map((id) => [id, 0]))
  const mostlyHidden = new Set(large)
  for (const {subject, readable} of listRecordLookups(db, deps, ability, large, allRules))
    if (await findHiddenRecordIds(db, subject, readable)) mostlyHidden.delete(subject)
  return [...mostlyHidden]
}

/** Counts the results of these subjects without checking permissions. Naming the units lets the index skip the rest. */
async function countResultsOfSubjects(db: Reader, subjects: string[]): Promise<ResultCount[]> {
  if (subjects.length === 0) return []
  const counts = ['unit_id in (select id from unit)', 'unit_id is null'].map((ofUnits) => {
    const where = new SqlCondition(`${ofUnits} and subject in (${placeholders(subjects)})`, subjects)
    return loadCachedResultCounts(db, where, 'rule_result_totals')
  })
  return (await Promise.all(counts)).flat()
}

const groupKey = ({subject, ruleId, unitId, outcome, missed}: ResultCount) =>
  [subject, ruleId, unitId, outcome, missed].join(' ')

const sumCounts = (counts: readonly ResultCount[]) => counts.reduce((sum, {count}) => sum + count, 0)

const sumCountsByRule = (counts: readonly ResultCount[]) =>
  new Map([...Map.groupBy(counts, ({ruleId}) => ruleId)].map(([id, of]) => [id, sumCounts(of)]))

/** Subtracts the hidden results from the totals, and drops the groups of which nothing is left. */
function subtractCounts(totals: readonly ResultCount[], hidden: readonly ResultCount[]): ResultCount[] {
  const hiddenByGroup = new Map(hidden.map((each) => [groupKey(each), each.count]))
  return totals
    .map((each) => ({...each, count: each.count - (hiddenByGroup.get(groupKey(each)) ?? 0)}))
    .filter(({count}) => count > 0)
}

/** Counts the current results that the user may see, ordered by subject, rule, unit and outcome. */
export async function countVisibleCurrentResults(
  db: Reader,
  deps: RuleCatalogueDeps,
  ability: Ability,
  options: CountOptions = {},
): Promise<ResultCount[]> {
  const {ruleId, foundBy, withoutSubject} = options
  const subjects = listRuleSubjects(deps.modules).filter(({subject}) => subject.name !== withoutSubject)
  const names = subjects.map(({subject}) => subject.name)
  const skipped = ruleId || foundBy ? [] : await listMostlyHiddenSubjects(db, deps, ability, names)
  const totals =
    skipped.length > 0
      ? await countResultsOfSubjects(
          db,
          names.filter((name) => !skipped.includes(name)),
        )
      : (await countAllResults(db, deps, options)).filter(({subject}) => subject !== withoutSubject)
  const largeSubjects = [...Map.groupBy(totals, ({subject}) => subject)]
    .filter(([, of]) => sumCounts(of) > maxIndividualLookups)
    .map(([subject]) => subject)
  const counts: ResultCount[] = []
  const counted = new Set<string>()
  const isUncounted = ({subject, ruleId}: ResultCount) => !counted.has(`${subject} ${ruleId}`)
  const lookups = listRecordLookups(db, deps, ability, largeSubjects, sumCountsByRule(totals))
  for (const {subject, ruleIds, readable} of lookups) {
    const hiddenIds = await findHiddenRecordIds(db, subject, readable)
    if (!hiddenIds) continue
    const ofHidden = new SqlCondition(
      `subject = ? and subject_id in (${placeholders(hiddenIds)}) and (${readable.text}) is not true`,
      [subject, ...hiddenIds, ...readable.values],
    )
    const hidden =
      hiddenIds.length > 0
        ? await loadCachedResultCounts(db, limitToFoundBy(ofHidden, foundBy), 'rule_result_counted')
        : []
    const ofRules = totals.filter((each) => each.subject === subject && ruleIds.includes(each.ruleId))
    counts.push(...subtractCounts(ofRules, hidden))
    for (const id of ruleIds) counted.add(`${subject} ${id}`)
  }
  const uncounted = sumCountsByRule(totals.filter(isUncounted))
  for (const ruleSubject of subjects.filter(({subject}) => skipped.includes(subject.name)))
    for (const {id} of listRulesOfSubject(currentRuleCatalogue(deps), ruleSubject))
      uncounted.set(id, maxIndividualLookups + 1)
  for (const visible of listVisibleResultsConditions(db, deps, ability, uncounted, [...largeSubjects, ...skipped]))
    counts.push(...(await loadCachedResultCounts(db, limitToFoundBy(visible, foundBy))).filter(isUncounted))
  return counts.sort((one, other) => (groupKey(one) < groupKey(other) ? -1 : 1))
}

/** Like `countVisibleCurrentResults`, but reads no other results if the user may see only a few. */
export async function countResultsFoundBy(db: Reader, deps: RuleCatalogueDeps, ability: Ability, foundBy?: Day) {
  const few = await buildVisibleCurrentResultsCondition(db, deps, ability)
  return few instanceof ResultIdsCondition
    ? loadCachedResultCounts(db, limitToFoundBy(few, foundBy))
    : countVisibleCurrentResults(db, deps, ability, {foundBy})
}

/**
 * Whether the user may see more than a quarter of the results that had been found by a date. For such a user, a query
 * about one year is faster if it starts from that year's results than if it starts from the readable records.
 */
export async function seesManyResults(db: Reader, deps: RuleCatalogueDeps, ability: Ability, foundBy?: Day) {
  const visible = sumCounts(await countResultsFoundBy(db, deps, ability, foundBy))
  return visible > maxIndividualLookups && visible * 4 > sumCounts(await countAllResults(db, deps, {foundBy}))
}
