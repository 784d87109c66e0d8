// Selects the results that a user may see. The database applies the same conditions as in the records' own lists, and
// never a stored copy of the permissions.
import type {Expression, SqlBool} from 'kysely'
import {sql} from 'kysely'
import {
  type Ability,
  cached,
  compileSqlCondition,
  listPermissionRowFilters,
  preventIndexUse,
  type Reader,
  type RecordKind,
  rawQuery,
  recordKinds,
  SqlCondition,
  subqueryHasId,
} from '#core'
import type {Rule, RuleSubject} from '#core/rules'
import type {Catalogue} from '#core/rules/engine'
import {createObjectCache, pluckIds} from '#lib'
import {buildReadableDutyPeriodCondition} from './calendar-duty/calendar-duty.store.ts'
import {
  currentRuleCatalogue,
  listRulesOfSubject,
  loadBuiltInRuleCatalogue,
  type RuleCatalogueDeps,
} from './catalogue.ts'
import {requiredRuleFacts, usedRuleFacts} from './rule-facts.ts'
import {createFieldVisibilityKeyLookup, listRuleSubjects} from './rule-subject.ts'

/**
 * Up to this many results, looking up each result's record is faster than listing all records that the user may read.
 */
export const maxIndividualLookups = 500

const maxListedUnits = 20

/**
 * Whether the user may read officials in more than `maxListedUnits` units. If so, checking access for each compliance
 * result is cheaper than first listing every readable official.
 */
const readsManyOfficials = (ability: Ability, field: string): boolean =>
  listPermissionRowFilters(ability, 'read', 'Official', field)?.some(({values}) => values.length > maxListedUnits) ??
  false

/**
 * Builds the SQL condition for the `rule_result` rows that the user may see. The user must be able to read the record
 * and a field that the rule tests, because a result reveals that field: a breached rule about absence reveals the
 * absence.
 * @param among limits the condition to these subjects, when the results of a few records are wanted
 * @param counts limits the condition to these rules, each with the number of its results that are wanted
 */
export function buildVisibleResultsCondition(
  db: Reader,
  deps: RuleCatalogueDeps,
  ability: Ability,
  among?: readonly string[],
  counts?: ReadonlyMap<string, number>,
): SqlCondition {
  return joinWithOr(
    among ? buildVisibilityParts(db, deps, ability, among, counts) : cachedVisibilityParts(db, deps, ability, counts),
  )
}

const joinWithOr = (parts: SqlCondition[]) =>
  new SqlCondition(`(${parts.map(({text}) => text).join(' or ') || '1 = 0'})`, valuesOf(parts))

/**
 * Like `buildVisibleResultsCondition`, but with a condition of its own for each subject in `largeSubjects`. A database
 * server answers each condition from an index, but reads all results if they are joined with `or`.
 */
export function listVisibleResultsConditions(
  db: Reader,
  deps: RuleCatalogueDeps,
  ability: Ability,
  counts: ReadonlyMap<string, number>,
  largeSubjects: readonly string[],
): SqlCondition[] {
  const parts = cachedVisibilityParts(db, deps, ability, counts)
  const groups = Map.groupBy(parts, ({subject}) => largeSubjects.find((each) => each === subject))
  return [...groups.values()].map(joinWithOr)
}

/**
 * An SQL condition that looks up the record of each result that it is asked about. It offers no index to the query
 * planner, so a query that receives one must narrow the results by another condition.
 */
export class RecordLookupCondition extends SqlCondition {}

const cachedLookupCondition = createObjectCache<Ability, RecordLookupCondition>(2)

/**
 * Like `buildVisibleResultsCondition`, for a query that reads only some results, such as the breaches of one year. The
 * condition never lists all the records that the user may read, whose number grows every year.
 * @param ruleIds limits the condition to these rules
 */
export const buildRecordLookupCondition = (
  db: Reader,
  deps: RuleCatalogueDeps,
  ability: Ability,
  ruleIds?: readonly string[],
) =>
  cachedLookupCondition(ability, `${currentRuleCatalogue(deps).stamp} ${ruleIds}`, () => {
    const subjects = listRuleSubjects(deps.modules).map(({subject}) => subject.name)
    const counts = ruleIds && new Map(ruleIds.map((id) => [id, 0]))
    const visible = buildVisibleResultsCondition(db, deps, ability, subjects, counts)
    const {text, values} = compileSqlCondition(db, preventIndexUse(visible))
    return new RecordLookupCondition(text, values)
  })

/**
 * Lists the groups of rules whose results the user may see, among the given subjects and rules. A group's `readable`
 * condition tests only `rule_result.subject_id` and `rule_result.unit_id`.
 */
export const listRecordLookups = (
  db: Reader,
  deps: RuleCatalogueDeps,
  ability: Ability,
  subjects: readonly string[],
  counts: ReadonlyMap<string, number>,
) =>
  listVisibleRuleGroups(db, deps, ability, subjects, new Map([...counts.keys()].map((id) => [id, 0]))).map((group) => ({
    ...group,
    readable: compileSqlCondition(db, group.readable),
  }))

export const canSeeRuleResults = (db: Reader, deps: RuleCatalogueDeps, ability: Ability, ruleId: string): boolean =>
  buildVisibilityParts(db, deps, ability, undefined, new Map([[ruleId, 0]])).length > 0

/**
 * An SQL condition that selects compliance results by an explicit list of IDs. A query that receives one should look
 * the rows up by ID and not use another index.
 */
export class ResultIdsCondition extends SqlCondition {}

/** Adds a further condition to one that selects visible results. A list of IDs stays recognisable as such. */
export function narrowVisibleResults(visible: SqlCondition, further: SqlCondition): SqlCondition {
  const Condition = visible instanceof ResultIdsCondition ? ResultIdsCondition : SqlCondition
  return new Condition(`(${further.text} and ${visible.text})`, valuesOf([further, visible]))
}

const maxIds = 500

/**
 * Like `buildVisibleResultsCondition`, but only for current results. If the user may see few, the condition lists their IDs, which
 * avoids scanning all other results.
 */
export const buildVisibleCurrentResultsCondition = async (
  db: Reader,
  deps: RuleCatalogueDeps,
  ability: Ability,
): Promise<SqlCondition> =>
  (await findFewResultIds(db, cachedVisibilityParts(db, deps, ability))) ??
  buildVisibleResultsCondition(db, deps, ability)

/**
 * Returns an SQL condition of the form `id in (…)` for the compliance results that the user may see, or null if there
 * are too many. The permission conditions are combined with `union all`, because `or` would make a database server scan
 * all results. Each part has its own limit, because a database server reads all parts before it applies the outer one.
 */
const findFewResultIds = cached(async (db, parts: SqlCondition[]) => {
  if (parts.length === 0) return null
  const selects = parts.map(
    ({text}) => `select id from (select rule_result.id from rule_result where ${text} limit ${maxIds + 1}) as part`,
  )
  const rows = await rawQuery<{id: string}>(db, `${selects.join(' union all ')} limit ${maxIds + 1}`, valuesOf(parts))
  if (rows.length > maxIds) return null
  return new ResultIdsCondition(
    rows.length > 0 ? `rule_result.id in (${rows.map(() => '?')})` : '1 = 0',
    pluckIds(rows).sort(),
  )
})

const valuesOf = (parts: SqlCondition[]) => ([] as unknown[]).concat(...parts.map(({values}) => values))

/** An SQL condition that selects only results of one rule subject. */
class SubjectCondition extends SqlCondition {
  readonly subject: string

  constructor(subject: string, {text, values}: SqlCondition) {
    super(text, values)
    this.subject = subject
  }
}

/**
 * Caches a user's visibility conditions, which can be 20,000 characters long and are used in several queries of one
 * page.
 */
const cachedParts = createObjectCache<Ability, SubjectCondition[]>(8)

const cachedVisibilityParts = (
  db: Reader,
  deps: RuleCatalogueDeps,
  ability: Ability,
  counts?: ReadonlyMap<string, number>,
) =>
  cachedParts(ability, `${currentRuleCatalogue(deps).stamp} ${counts && [...counts]}`, () =>
    buildVisibilityParts(db, deps, ability, undefined, counts),
  )

/**
 * Builds the SQL conditions that together select the user's visible results. No result matches more than one of them.
 */
function buildVisibilityParts(
  db: Reader,
  deps: RuleCatalogueDeps,
  ability: Ability,
  among?: readonly string[],
  counts?: ReadonlyMap<string, number>,
): SubjectCondition[] {
  return listVisibleRuleGroups(db, deps, ability, among, counts).map(({subject, ruleIds, readable}) => {
    const condition = sql`(rule_result.subject = ${subject} and rule_result.rule_id in (${sql.join(ruleIds)}) and ${readable})`
    return new SubjectCondition(subject, compileSqlCondition(db, condition))
  })
}

/** Rules of one subject whose results the user may see for the same records, which `readable` selects. */
type VisibleRuleGroup = {subject: string; ruleIds: string[]; readable: Expression<SqlBool>}

function listVisibleRuleGroups(
  db: Reader,
  deps: RuleCatalogueDeps,
  ability: Ability,
  among?: readonly string[],
  counts?: ReadonlyMap<string, number>,
): VisibleRuleGroup[] {
  const catalogue = currentRuleCatalogue(deps)
  const kinds = recordKinds(deps)
  return listRuleSubjects(deps.modules).flatMap((ruleSubject) => {
    const kind = among && !among.includes(ruleSubject.subject.name) ? undefined : kinds.get(ruleSubject.record)
    if (!kind) return []
    const rules = listRulesOfSubject(catalogue, ruleSubject).filter(({id}) => !counts || counts.has(id))
    const oneByOne = counts
      ? rules.reduce((sum, {id}) => sum + (counts.get(id) ?? 0), 0) <= maxIndividualLookups
      : among !== undefined
    return buildSubjectConditions(db, ability, ruleSubject, kind, rules, {
      oneByOne,
      shipped: loadBuiltInRuleCatalogue(deps),
    })
  })
}

/**
 * Determines which record fields (facts) a user must be allowed to read in order to see a rule's results. For a
 * built-in rule, any one of its required facts is enough. For a rule that the office added, the user needs every fact
 * that the rule uses.
 */
export function ruleVisibilityRequirements(shipped: Catalogue) {
  // To see the results of a rule that the office added, a user must be allowed to read every field that the rule uses.
  // Otherwise someone could write a rule on a public and a restricted field, and infer the restricted value from its
  // results.
  const needsAll = ({id}: Rule) => !shipped.rules.has(id)
  return {needsAll, factsOf: (rule: Rule) => (needsAll(rule) ? usedRuleFacts(rule) : requiredRuleFacts(rule))}
}

export const resultsStayWithUnit = ({staysWithUnit}: RuleSubject, ruleId: string): boolean =>
  staysWithUnit !== undefined && (staysWithUnit.rules?.includes(ruleId) ?? true)

/**
 * Builds the SQL condition that a result names no unit or one in which the user may read `field`, or concerns the user's own
 * record. Returns null if the user's access is not defined by units.
 */
function buildResultUnitCondition(db: Reader, ability: Ability, {record, staysWithUnit}: RuleSubject, field: string) {
  const filters = listPermissionRowFilters(ability, 'read', record, field)
  if (!filters || !staysWithUnit) return null
  const conditions = filters
    .filter(({values}) => values.length > 0)
    .map((filter) =>
      filter.field === 'id'
        ? subqueryHasId(staysWithUnit.selectRecordIds(db, filter.values), sql.ref('ruleResult.subjectId'))
        : sql`rule_result.unit_id in (${sql.join(filter.values)})`,
    )
  return preventIndexUse(sql<SqlBool>`(${sql.join([sql`rule_result.unit_id is null`, ...conditions], sql` or `)})`)
}

/**
 * Builds the SQL conditions for the compliance results that the user may see on one type of record. Rules share a
 * condition if the user has the same access to the fields that they test. There is usually only one condition.
 */
function buildSubjectConditions(
  db: Reader,
  ability: Ability,
  ruleSubject: RuleSubject,
  kind: RecordKind,
  rules: readonly Rule[],
  {oneByOne, shipped}: {oneByOne: boolean; shipped: Catalogue},
): VisibleRuleGroup[] {
  const {subject, record, duty} = ruleSubject
  if (rules.length === 0) return []
  if (duty) {
    const readable = buildReadableDutyPeriodCondition(db, ability, record, duty, sql.ref('ruleResult.subjectId'))
    return readable ? [{subject: subject.name, ruleIds: pluckIds(rules), readable: sql<SqlBool>`(${readable})`}] : []
  }
  const reachOf = createFieldVisibilityKeyLookup(ability, record)
  const {needsAll, factsOf} = ruleVisibilityRequirements(shipped)
  const alike = Map.groupBy(rules, (rule) =>
    [needsAll(rule), `stays ${resultsStayWithUnit(ruleSubject, rule.id)}`, ...new Set(factsOf(rule).map(reachOf))]
      .sort()
      .join('|'),
  )
  return [...alike.values()].flatMap((group) => {
    const first = group[0] as Rule
    // Fields with identical permissions would give identical SQL conditions, so only one field of each such group is
    // used.
    const fields = [...new Map(factsOf(first).map((field) => [reachOf(field), field])).values()]
    const readable = fields.flatMap((field) => {
      const ids = kind.readable(db, ability, field)
      return ids ? [{ids, field}] : []
    })
    if (readable.length === 0 || (needsAll(first) && readable.length < fields.length)) return []
    const id = sql.ref('ruleResult.subjectId')
    const looksUp = oneByOne || (record === 'Official' && fields.some((field) => readsManyOfficials(ability, field)))
    const records = readable.map(({ids, field}) => {
      const ofRecord = looksUp ? subqueryHasId(ids, id) : sql`${id} in ${ids}`
      const ofUnit =
        resultsStayWithUnit(ruleSubject, first.id) && buildResultUnitCondition(db, ability, ruleSubject, field)
      return ofUnit ? sql`(${ofRecord} and ${ofUnit})` : ofRecord
    })
    const condition = sql<SqlBool>`(${sql.join(records, needsAll(first) ? sql` and ` : sql` or `)})`
    return [{subject: subject.name, ruleIds: pluckIds(group), readable: condition}]
  })
}
