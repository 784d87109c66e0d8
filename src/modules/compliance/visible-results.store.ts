import type {Expression, SqlBool} from 'kysely'
import {sql} from 'kysely'
import type {Ability, Reader, RecordKind} from '#core'
import {compiledCondition, hasId, recordKinds, type SqlCondition} from '#core'
import type {Rule, RuleSubject} from '#core/rules'
import type {Catalogue} from '#core/rules/engine'
import {cacheFor, idsOf} from '#lib'
import {isReadablePeriod} from './calendar-duty/calendar-duty.store.ts'
import {catalogueOf, type LawDeps, rulesOf, shippedCatalogue} from './catalogue.ts'
import {demandedFacts, usedFacts} from './rule-facts.ts'
import {reachOfFields, ruleSubjectsOf} from './rule-subject.ts'

const nothing = sql<SqlBool>`(1 = 0)`

/** For so many results, looking up each one's record is quicker than listing all records that the reader may read. */
const mostOneByOne = 500

/**
 * The rows of `rule_result` this reader may know of: those of records he may read, by rules that demand something of a
 * field he may see there. To know that a rule about absence is breached is to know of the absence. `among`: limits the
 * condition to these subjects, when the results of a few records are asked for. `counts`: limits it to these rules,
 * each with the number of its results that are asked for.
 */
export function visibleResults(
  db: Reader,
  deps: LawDeps,
  ability: Ability,
  among?: readonly string[],
  counts?: ReadonlyMap<string, number>,
): Expression<SqlBool> {
  const build = () => conditionOf(db, deps, ability, among, counts)
  return among || counts ? build() : cachedWhole(ability, catalogueOf(deps).stamp, () => compiledCondition(db, build()))
}

export const mayKnowRule = (db: Reader, deps: LawDeps, ability: Ability, ruleId: string): boolean =>
  conditionOf(db, deps, ability, undefined, new Map([[ruleId, 0]])) !== nothing

/** It has up to 20,000 characters, and one page uses it in six queries. */
const cachedWhole = cacheFor<Ability, SqlCondition>(1)

function conditionOf(
  db: Reader,
  deps: LawDeps,
  ability: Ability,
  among?: readonly string[],
  counts?: ReadonlyMap<string, number>,
): Expression<SqlBool> {
  const catalogue = catalogueOf(deps)
  const kinds = recordKinds(deps)
  const parts = ruleSubjectsOf(deps.modules).flatMap((ruleSubject) => {
    const kind = among && !among.includes(ruleSubject.subject.name) ? undefined : kinds.get(ruleSubject.record)
    if (!kind) return []
    const rules = rulesOf(catalogue, ruleSubject).filter(({id}) => !counts || counts.has(id))
    const oneByOne = counts
      ? rules.reduce((sum, {id}) => sum + (counts.get(id) ?? 0), 0) <= mostOneByOne
      : among !== undefined
    return ofSubject(db, ability, ruleSubject, kind, rules, {oneByOne, shipped: shippedCatalogue(deps)})
  })
  return parts.length > 0 ? sql<SqlBool>`(${sql.join(parts, sql` or `)})` : nothing
}

/** One condition for all rules whose fields this reader may see on the same records; usually one covers them all. */
function ofSubject(
  db: Reader,
  ability: Ability,
  {subject, record, duty}: RuleSubject,
  kind: RecordKind,
  rules: readonly Rule[],
  {oneByOne, shipped}: {oneByOne: boolean; shipped: Catalogue},
): Expression<SqlBool>[] {
  if (rules.length === 0) return []
  if (duty) {
    const readable = isReadablePeriod(db, ability, record, duty, sql.ref('ruleResult.subjectId'))
    const ruleIds = sql.join(idsOf(rules))
    return readable
      ? [sql`(rule_result.subject = ${subject.name} and rule_result.rule_id in (${ruleIds}) and ${readable})`]
      : []
  }
  const reachOf = reachOfFields(ability, record)
  // an added rule could demand an open field only to give a closed one away, so its reader must see them all
  const needsAll = ({id}: Rule) => !shipped.rules.has(id)
  const factsOf = (rule: Rule) => (needsAll(rule) ? usedFacts(rule) : demandedFacts(rule))
  const alike = Map.groupBy(rules, (rule) => [needsAll(rule), ...new Set(factsOf(rule).map(reachOf))].sort().join('|'))
  return [...alike.values()].flatMap((group) => {
    const first = group[0] as Rule
    // one field of those that are under the same permissions
    const fields = [...new Map(factsOf(first).map((field) => [reachOf(field), field])).values()]
    const readable = fields.flatMap((field) => kind.readable(db, ability, field) ?? [])
    if (readable.length === 0 || (needsAll(first) && readable.length < fields.length)) return []
    const id = sql.ref('ruleResult.subjectId')
    const records = readable.map((ids) => (oneByOne ? hasId(ids, id) : sql`${id} in ${ids}`))
    const ruleIds = idsOf(group)
    return sql<SqlBool>`(${sql.ref('ruleResult.subject')} = ${subject.name}
      and ${sql.ref('ruleResult.ruleId')} in (${sql.join(ruleIds)}) and (${sql.join(records, needsAll(first) ? sql` and ` : sql` or `)}))`
  })
}
