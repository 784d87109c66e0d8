import type {Expression, Kysely, RawBuilder, SqlBool} from 'kysely'
import {sql} from 'kysely'
import {type Ability, cached, type Database, forceIndexHint, type Reader, type SqlCondition} from '#core'
import type {Outcome} from '#core/rules'
import type {Day} from '#thai'
import type {RuleCatalogueDeps} from './catalogue.ts'
import {countResultsFoundBy, seesManyResults} from './current-counts.store.ts'
import {nonRecordRemovalCauses} from './removal/removal.ts'
import {excludeGoodPracticeCondition} from './result-list.store.ts'
import {buildRecordLookupCondition, buildVisibleResultsCondition} from './visible-results.store.ts'

/** How many results of one compliance rule have a given outcome, such as 'breached'. */
export type YearlyRuleOutcomeCount = {ruleId: string; outcome: Outcome; missed: number | null; count: number}

/**
 * A compliance result in the listing of one year. `on` is the date on which the result was found or ended. `resultId`
 * is the ID of the current result, or null if there no longer is one.
 */
export type YearlyRuleResultRow = {
  ruleId: string
  label: string
  on: Day | null
  became: Outcome | null
  resultId: string | null
}

/** A source of results for a query: a table, aliased as `rule_result` for the visibility condition, and its filters. */
export type RuleResultQuerySource = {from: RawBuilder<unknown>; where: Expression<SqlBool>[]}

export const currentResultSource: RuleResultQuerySource = {from: sql`rule_result`, where: []}

/**
 * Builds the FROM and WHERE parts of a query for current compliance breaches. It forces the urgency index, in which
 * breaches sort first, so that no other results are read.
 */
const currentBreachSource = (db: Reader): RuleResultQuerySource => ({
  from: sql`rule_result${sql.raw(forceIndexHint(db, 'rule_result_by_urgency'))}`,
  where: [sql`rule_result.urgency <= 0`],
})

const pastResultTable = (db: Reader): RawBuilder<unknown> =>
  sql`rule_result_past as rule_result${sql.raw(forceIndexHint(db, 'rule_result_past_ended'))}`

/** A query source for the compliance results that applied on `day` but have since been replaced or removed. */
export const buildSupersededResultSource = (db: Reader, day: Day): RuleResultQuerySource => ({
  from: pastResultTable(db),
  where: [sql`rule_result.ended_on > ${day}`, sql`rule_result.as_of <= ${day}`],
})

/**
 * Returns the tables and conditions to query for the compliance results as they stood on `day`. These are the current
 * results that already existed then, plus the results replaced since. `day` must not be before the first compliance
 * check.
 */
const currentOn = (db: Reader, day: Day, now: RuleResultQuerySource): RuleResultQuerySource[] => [
  {from: now.from, where: [...now.where, sql`rule_result.as_of <= ${day}`]},
  buildSupersededResultSource(db, day),
]

export const selectRetrospectiveResults = (day: Day): RuleResultQuerySource => ({
  from: sql`rule_result_of_day as rule_result`,
  where: [sql`rule_result.day = ${day}`],
})

/** The SQL condition for a breach of law, which excludes departures from good practice. */
const breached: Expression<SqlBool> = sql`rule_result.outcome = 'breached' and ${excludeGoodPracticeCondition}`

/**
 * Returns the tables and filters that select the breaches that began between `from` and `to`. A breach can have several
 * history rows, so only its first row is selected. A row that was replaced on the day it was written is skipped.
 */
const begunWithin = (db: Reader, from: Day, to: Day): RuleResultQuerySource[] => {
  const now = currentBreachSource(db)
  const begun = [
    breached,
    sql<SqlBool>`rule_result.since = rule_result.as_of`,
    sql<SqlBool>`rule_result.since <= ${to}`,
  ]
  return [
    {from: now.from, where: [...now.where, sql`rule_result.since >= ${from}`, ...begun]},
    {
      from: pastResultTable(db),
      where: [
        sql`rule_result.ended_on > ${from}`,
        sql`rule_result.since >= ${from}`,
        sql`rule_result.ended_on > rule_result.as_of`,
        ...begun,
      ],
    },
  ]
}

/** Breaches that were put right within a period: followed by a decided outcome other than a breach. */
const resolvedWithin = (db: Reader, from: Day, to: Day): RuleResultQuerySource[] => [
  {
    from: pastResultTable(db),
    where: [
      sql`rule_result.ended_on >= ${from}`,
      sql`rule_result.ended_on <= ${to}`,
      breached,
      sql`rule_result.ended_on > rule_result.since`,
      sql`rule_result.became in ('met', 'due', 'not-applicable')`,
      // A breach that ended because the rules changed does not count as resolved.
      sql`not exists (select 1 from removed_breach as removed where removed.subject_id = rule_result.subject_id
        and removed.rule_id = rule_result.rule_id and removed.removed_on = rule_result.ended_on
        and removed.occurrence = rule_result.occurrence and removed.cause in (${sql.join([...nonRecordRemovalCauses])}))`,
    ],
  },
]

const byRule = sql`rule_result.rule_id, rule_result.outcome, rule_result.missed`

async function countFromSources(db: Reader, visible: Expression<SqlBool>, sources: RuleResultQuerySource[]) {
  const counts: YearlyRuleOutcomeCount[] = []
  for (const {from, where} of sources) {
    const query = sql<YearlyRuleOutcomeCount>`
      select ${byRule}, count(*) as count from ${from}
      where ${sql.join([...where, visible], sql` and `)}
      group by ${byRule}`
    const {rows} = await query.execute(db as Kysely<Database>)
    counts.push(...rows.map((row) => ({...row, count: Number(row.count)})))
  }
  return counts
}

/**
 * Reads up to `limit` rows from each source, merges them by date (newest first if `latest`), and returns the first
 * `limit`.
 */
async function listFromSources(
  db: Reader,
  visible: Expression<SqlBool>,
  sources: RuleResultQuerySource[],
  {on, became, latest}: ListOptions,
  limit: number,
) {
  const found: YearlyRuleResultRow[] = []
  for (const {from, where} of sources) {
    const order = latest ? sql`${on} desc, rule_result.id desc` : sql`${on}, rule_result.id`
    const query = sql<YearlyRuleResultRow>`
      select rule_result.rule_id, rule_result.label, ${on} as ${sql.ref('on')}, ${became} as became, now.id as result_id
      from ${from} left join rule_result as now on now.subject = rule_result.subject
        and now.subject_id = rule_result.subject_id and now.rule_id = rule_result.rule_id
        and now.occurrence = rule_result.occurrence
      where ${sql.join([...where, visible], sql` and `)} order by ${order} limit ${sql.lit(limit)}`
    found.push(...(await query.execute(db as Kysely<Database>)).rows)
  }
  const inOrder = found.sort((left, right) => ((left.on ?? '') < (right.on ?? '') ? -1 : left.on === right.on ? 0 : 1))
  return (latest ? inOrder.reverse() : inOrder).slice(0, limit)
}

type ListOptions = {on: RawBuilder<unknown>; became: RawBuilder<unknown>; latest: boolean}

const none = sql`null`

const countSupersededOrRetrospective = cached((db, visible: SqlCondition, day: Day, source: 'kept' | 'checked') =>
  countFromSources(db, visible, [
    source === 'kept' ? buildSupersededResultSource(db, day) : selectRetrospectiveResults(day),
  ]),
)

/**
 * Counts the compliance results that the user may see as of a past date. The source `kept` uses the results that were
 * stored at the time. `checked` uses a retrospective check that was run for that date.
 */
export async function countResultsOnDate(
  db: Reader,
  deps: RuleCatalogueDeps,
  ability: Ability,
  day: Day,
  source: 'kept' | 'checked',
): Promise<YearlyRuleOutcomeCount[]> {
  const visible = buildVisibleResultsCondition(db, deps, ability)
  if (source === 'checked') return countSupersededOrRetrospective(db, visible, day, source)
  const seesMany = await seesManyResults(db, deps, ability, day)
  return [
    ...(await countResultsFoundBy(db, deps, ability, day)),
    ...(await countSupersededOrRetrospective(
      db,
      seesMany ? buildRecordLookupCondition(db, deps, ability) : visible,
      day,
      source,
    )),
  ]
}

/** The breaches on a day, oldest first where that is known. */
export function listBreachesOnDate(
  db: Reader,
  visible: Expression<SqlBool>,
  day: Day,
  source: 'kept' | 'checked',
  limit: number,
) {
  const sources = source === 'kept' ? currentOn(db, day, currentBreachSource(db)) : [selectRetrospectiveResults(day)]
  const on = source === 'kept' ? sql`rule_result.since` : none
  const which = sources.map(({from, where}) => ({from, where: [...where, breached]}))
  return listFromSources(db, visible, which, {on, became: none, latest: false}, limit)
}

/** Counts the breaches that began within a period, and lists the latest ones. */
export async function loadNewBreaches(db: Reader, visible: Expression<SqlBool>, [from, to]: [Day, Day], limit: number) {
  const sources = begunWithin(db, from, to)
  const shown = {on: sql`rule_result.since`, became: none, latest: true}
  return {
    counts: await countFromSources(db, visible, sources),
    rows: await listFromSources(db, visible, sources, shown, limit),
  }
}

/** Counts the breaches that were resolved within a period, and lists the latest ones. */
export async function loadResolvedBreaches(
  db: Reader,
  visible: Expression<SqlBool>,
  [from, to]: [Day, Day],
  limit: number,
) {
  const sources = resolvedWithin(db, from, to)
  const shown = {on: sql`rule_result.ended_on`, became: sql`rule_result.became`, latest: true}
  return {
    counts: await countFromSources(db, visible, sources),
    rows: await listFromSources(db, visible, sources, shown, limit),
  }
}
