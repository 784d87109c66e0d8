import type {Kysely} from 'kysely'
import {sql} from 'kysely'
import {type Ability, byIndex, cachedQuery, type Database, type Reader} from '#core'
import type {Outcome} from '#core/rules'
import {cacheWhile} from '#lib'
import {catalogueOf, type LawDeps} from './catalogue.ts'
import {byUrgency, urgenciesOf} from './result.ts'
import type {ResultListQuery} from './result-list.store.ts'
import {visibleResults} from './visible-results.store.ts'

/** The number of results of one rule in one unit with one outcome, among those a reader may know of. */
export type ResultCount = {
  subject: string
  ruleId: string
  unitId: string | null
  outcome: Outcome
  missed: number | null
  count: number
}

const checkState = cachedQuery((db: Reader) =>
  db.selectFrom('checkState').select(['turn', sql<string | null>`(select max(id) from check_pending)`.as('mark')]),
)

/** Every check counts its turns and every changed record leaves a mark. While both are the same, the counts are too. */
const stampOf = async (db: Reader) => JSON.stringify(await checkState(db, {}))

const cache = new WeakMap<Ability, {stamp: string; by: Map<string, unknown>}>()

/** Caches what was read of the results for a reader, as long as none of them can have changed. */
export async function cachedWhileUnchanged<T>(
  db: Reader,
  ability: Ability,
  name: string,
  read: (stamp: string) => Promise<T>,
): Promise<T> {
  const stamp = await stampOf(db)
  const before = cache.get(ability)
  const known = before?.stamp === stamp ? before : {stamp, by: new Map<string, unknown>()}
  if (known !== before) cache.set(ability, known)
  if (!known.by.has(name)) known.by.set(name, await read(stamp))
  return known.by.get(name) as T
}

const cachedRules = cacheWhile<Map<string, number>>(byUrgency.length)

/** Such results of all readers. Few rules have any, and a reader's condition is costly to build for each rule. */
const countsByRule = (db: Reader, urgencies: number[], stamp: string) =>
  cachedRules(db, urgencies.join(), stamp, async () => {
    const rows = await db
      .selectFrom('ruleResult')
      .select(({fn}) => ['ruleId', fn.countAll().as('count')])
      .where('urgency', 'in', urgencies)
      .groupBy('ruleId')
      .execute()
    return new Map(rows.map(({ruleId, count}) => [ruleId, Number(count)]))
  })

/**
 * Counts of all results a reader may know of, or of those with some outcomes. Counting all goes through every result, and
 * the same reader asks again and again.
 */
export const knownCounts = (
  db: Reader,
  deps: LawDeps,
  ability: Ability,
  among: readonly Outcome[] = byUrgency,
): Promise<readonly ResultCount[]> =>
  cachedWhileUnchanged(db, ability, `counts ${among} ${catalogueOf(deps).stamp}`, async (stamp) => {
    const urgencies = among.flatMap(urgenciesOf)
    const isPart = among.length < byUrgency.length
    const byRule = isPart ? await countsByRule(db, urgencies, stamp) : undefined
    const visible = visibleResults(db, deps, ability, undefined, byRule)
    // an index has the urgent results together, and most are not urgent
    const source = isPart
      ? sql`rule_result${sql.raw(byIndex(db, 'rule_result_by_urgency'))} where urgency in (${sql.join(urgencies)}) and`
      : sql`rule_result where`
    const {rows} = await sql<ResultCount>`select subject, rule_id, unit_id, outcome, missed, count(*) as count
      from ${source} ${visible} group by subject, rule_id, unit_id, outcome, missed`.execute(db as Kysely<Database>)
    return rows.map((row) => ({...row, count: Number(row.count)}))
  })

/** How many of these a filter lets through; counts do not cover a search. */
export const countOf = (
  counts: readonly ResultCount[],
  {outcome, missed, rules: among, unit, subject}: Omit<ResultListQuery, 'text'>,
): number =>
  counts
    .filter((each) => outcome === undefined || each.outcome === outcome)
    .filter((each) => missed === undefined || Boolean(each.missed) === (missed === 'yes'))
    .filter((each) => among === undefined || among.includes(each.ruleId))
    .filter((each) => unit === undefined || each.unitId === unit)
    .filter((each) => subject === undefined || each.subject === subject)
    .reduce((sum, {count}) => sum + count, 0)
