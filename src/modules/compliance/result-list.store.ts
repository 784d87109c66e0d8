import type {Expression, Kysely, SqlBool} from 'kysely'
import {sql} from 'kysely'
import {
  cached,
  cachedQuery,
  columnsMatchWords,
  type Database,
  forceIndexHint,
  preventIndexUse,
  type Reader,
  readInBatches,
  runQueryWithCache,
  type SqlCondition,
  sqlFalse,
} from '#core'
import type {Outcome} from '#core/rules'
import {addDays, type Day} from '#thai'
import {
  actionableOutcomes,
  breachNeedsNoActionSql,
  buildUrgentResultsSql,
  listUrgencyRanksForOutcome,
  noUnitFilterValue,
  repeatedRoundSql,
} from './result.ts'
import type {RuleResultTable} from './tables.ts'
import {ResultIdsCondition} from './visible-results.store.ts'

/**
 * The filters of a result query. With none, it matches all results that the user may see. An empty `rules` list matches
 * nothing.
 */
export type ResultListQuery = {
  outcome?: Outcome
  /** `yes` matches only departures from good practice, which break no law. `no` matches all other results. */
  missed?: 'yes' | 'no'
  /**
   * Filters compliance results by the progress of the duty. `open` excludes duties that were done late or have lapsed.
   * `undated` also excludes the results that have a deadline. `late` keeps only duties that were done late.
   */
  progress?: 'open' | 'undated' | 'late'
  rules?: readonly string[]
  /** The repeating duties of which only one missed round is matched for each record. */
  oncePerRecord?: readonly string[]
  unit?: string
  subject?: string
  /** Part of the record's name. */
  text?: string
}

/** A paging cursor in the list of results, which is sorted by urgency. */
export type ResultCursor = Pick<RuleResultTable, 'urgency' | 'since' | 'id'>

export type ResultRow = RuleResultTable & {unitName: string | null}

/** The columns by which results are usually counted. The index `rule_result_by_urgency` holds them all. */
export type ResultSummary = Pick<
  RuleResultTable,
  'id' | 'subject' | 'ruleId' | 'unitId' | 'outcome' | 'missed' | 'since'
>

const summarySelection = sql`rule_result.id, rule_result.subject, rule_result.rule_id, rule_result.unit_id,
  rule_result.outcome, rule_result.missed, rule_result.since`

/** Adds the dates of a result, and what decides whether a reader may see them. */
export type DatedResult = ResultSummary &
  Pick<RuleResultTable, 'subjectId' | 'recordUnitId' | 'urgency' | 'dueOn' | 'nextOn'>

const datedSelection = sql`${summarySelection}, rule_result.subject_id, rule_result.record_unit_id, rule_result.urgency,
  rule_result.due_on, rule_result.next_on`

const selectResultsWithUnit = (db: Reader) =>
  db
    .selectFrom('ruleResult')
    .leftJoin('unit', 'unit.id', 'ruleResult.unitId')
    .selectAll('ruleResult')
    .select('unit.name as unitName')

/**
 * Queries results with an index hint, unless their IDs are already known. Without statistics, the query planner would
 * start from every record that the user may read.
 */
function queryResultsByIndex<Row = ResultRow>(
  db: Reader,
  index: string,
  visible: Expression<SqlBool>,
  where: readonly Expression<SqlBool>[],
  order: Expression<unknown>,
  limit: number,
  selection?: Expression<unknown>,
): Promise<Row[]> {
  const byId = visible instanceof ResultIdsCondition
  const conditions = [...(byId ? where.map(preventIndexUse) : where), visible]
  const query = sql<Row>`select ${selection ?? sql`rule_result.*, unit.name as unit_name`}
    from rule_result${sql.raw(byId ? '' : forceIndexHint(db, index))}
    ${sql.raw(selection ? '' : 'left join unit on unit.id = rule_result.unit_id')}
    where ${sql.join(conditions, sql` and `)} order by ${order} limit ${sql.lit(limit)}`
  return runQueryWithCache(db, {compile: () => query.compile(db)})
}

const queryByUrgency = <Row>(
  db: Reader,
  visible: Expression<SqlBool>,
  filter: ResultListQuery,
  {from, limit}: {from: ResultCursor | null; limit: number},
  selection?: Expression<unknown>,
) =>
  queryResultsByIndex<Row>(
    db,
    filter.text ? 'rule_result_counted' : 'rule_result_by_urgency',
    visible,
    [...buildFilterConditions(filter, filter.text ? 'outcome' : 'urgency'), ...(from ? [afterCursor(from)] : [])],
    sql`${sql.ref('ruleResult.urgency')}, ${sql.ref('ruleResult.since')} desc, ${sql.ref('ruleResult.id')}`,
    limit,
    selection,
  )

/**
 * Lists compliance results, most urgent first and then newest first. `visible` is the SQL condition for the results
 * that the user may see.
 */
export const listResults = (
  db: Reader,
  visible: Expression<SqlBool>,
  filter: ResultListQuery,
  page: {from: ResultCursor | null; limit: number},
) => queryByUrgency<ResultRow>(db, visible, filter, page)

/** Like `listResults`, for all results of the filter and with only a few columns. */
export const listResultSummaries = (db: Reader, visible: Expression<SqlBool>, filter: ResultListQuery) =>
  queryByUrgency<ResultSummary>(db, visible, filter, {from: null, limit: Number.MAX_SAFE_INTEGER}, summarySelection)

export const listDatedResults = (db: Reader, visible: Expression<SqlBool>, filter: ResultListQuery) =>
  queryByUrgency<DatedResult>(db, visible, filter, {from: null, limit: Number.MAX_SAFE_INTEGER}, datedSelection)

/** Reads results without a permission check, in no particular order. */
export const listResultsByIds = (
  db: Reader,
  ids: readonly string[],
  visible?: Expression<SqlBool>,
): Promise<ResultRow[]> =>
  readInBatches(new Set(ids), (some) => {
    const query = selectResultsWithUnit(db).where('ruleResult.id', 'in', some)
    return visible ? query.where(visible) : query
  })

export async function hasResultAmong(db: Reader, ids: readonly string[], visible: Expression<SqlBool>) {
  const query = db.selectFrom('ruleResult').select('ruleResult.id').where(visible).limit(sql.lit(1))
  return (await readInBatches(ids, (some) => query.where('ruleResult.id', 'in', some))).length > 0
}

/**
 * Lists the compliance results whose outcome will change by `until` if nobody acts. Either a duty reaches its deadline,
 * or a requirement that is met now needs renewing.
 */
export const listUpcomingResults = (db: Reader, visible: Expression<SqlBool>, until: Day, limit: number) =>
  queryResultsByIndex(
    db,
    'rule_result_again',
    visible,
    [
      sql`${sql.ref('ruleResult.againOn')} <= ${until}`,
      sql`(${sql.ref('ruleResult.outcome')} = 'due' and ${sql.ref('ruleResult.dueOn')} < ${until}
        or ${sql.ref('ruleResult.outcome')} = 'met' and ${sql.ref('ruleResult.nextOn')} < ${until})`,
    ],
    sql`${sql.ref('ruleResult.againOn')}, ${sql.ref('ruleResult.id')}`,
    limit,
  )

/** Lists the distinct rules and dates of the duties that fall due or must be renewed by a date. */
export async function listUpcomingRuleDeadlines(db: Reader, visible: Expression<SqlBool>, until: Day) {
  const query = sql<{ruleId: string; day: Day | null}>`select distinct rule_result.rule_id,
      case when rule_result.outcome = 'due' then rule_result.due_on else rule_result.next_on end as day
    from rule_result${sql.raw(forceIndexHint(db, 'rule_result_again'))}
    where rule_result.again_on <= ${addDays(until, 1)} and rule_result.outcome in ('due', 'met') and ${visible}`
  return (await query.execute(db as Kysely<Database>)).rows
}

const afterCursor = ({urgency, since, id}: ResultCursor) => sql<SqlBool>`(${sql.ref('ruleResult.urgency')} > ${urgency}
  or (${sql.ref('ruleResult.urgency')} = ${urgency} and (${sql.ref('ruleResult.since')} < ${since}
  or (${sql.ref('ruleResult.since')} = ${since} and ${sql.ref('ruleResult.id')} > ${id}))))`

/**
 * Builds the SQL conditions of a result query. `by` chooses whether the outcome is matched on the `outcome` or the
 * `urgency` column, to suit the index in use.
 */
const buildFilterConditions = (
  {outcome, missed, progress, rules, oncePerRecord, unit, subject, text}: ResultListQuery,
  by: 'outcome' | 'urgency',
): Expression<SqlBool>[] => [
  ...(by === 'outcome' || !outcome
    ? equal('ruleResult.outcome', outcome)
    : [sql<SqlBool>`rule_result.urgency in (${sql.join(listUrgencyRanksForOutcome(outcome))})`]),
  ...(missed ? [missed === 'yes' ? sql<SqlBool>`rule_result.missed = 1` : excludeGoodPracticeCondition] : []),
  ...(progress ? [byProgress[progress]] : []),
  ...(rules ? [amongRules(rules)] : []),
  ...(oncePerRecord ? [sql<SqlBool>`not (${amongRules(oncePerRecord)} and ${sql.raw(repeatedRoundSql)})`] : []),
  ...(unit === noUnitFilterValue ? [sql<SqlBool>`rule_result.unit_id is null`] : equal('ruleResult.unitId', unit)),
  ...equal('ruleResult.subject', subject),
  ...(text ? [columnsMatchWords(['ruleResult.label'], text)] : []),
]

const byProgress = {
  open: sql<SqlBool>`rule_result.outcome in (${sql.join(actionableOutcomes)}) and not ${sql.raw(breachNeedsNoActionSql)}`,
  undated: sql.raw<SqlBool>(buildUrgentResultsSql({outcomes: actionableOutcomes, progress: 'undated'})),
  late: sql<SqlBool>`rule_result.urgency = 0 and rule_result.late = 1`,
}

export const excludeGoodPracticeCondition = sql<SqlBool>`rule_result.missed is null`

const equal = (column: string, value: string | number | undefined) =>
  value === undefined ? [] : [sql<SqlBool>`${sql.ref(column)} = ${value}`]

const amongRules = (rules: readonly string[]) =>
  rules.length === 0 ? sql<SqlBool>`1 = 0` : sql<SqlBool>`${sql.ref('ruleResult.ruleId')} in (${sql.join([...rules])})`

/** Selects the ID of a result's record if the result is a round of one of these repeating duties, and otherwise null. */
export const repeatedRecordIdSql = (repeatingRules: readonly string[]) =>
  sql<string | null>`case when ${amongRules(repeatingRules)} then rule_result.subject_id end`

/** Counts the matching results, and stops counting at `maxCount`. */
export async function countResults(
  db: Reader,
  visible: Expression<SqlBool>,
  filter: ResultListQuery,
  maxCount: number,
) {
  const query = sql<{count: number | string}>`select count(*) as count
    from (select 1 from rule_result${sql.raw(forceIndexHint(db, 'rule_result_counted'))}
      where ${sql.join([...buildFilterConditions(filter, 'outcome'), visible], sql` and `)} limit ${sql.lit(maxCount)}) as found`
  const [row] = (await query.execute(db as Kysely<Database>)).rows
  return Number(row?.count ?? 0)
}

export const findResultRecordType = (db: Reader, id: string) =>
  db.selectFrom('ruleResult').select('subject').where('id', '=', id).executeTakeFirst()

/** Finds a result by its ID, if the user may see it. */
export const resultById = (db: Reader, visible: Expression<SqlBool>, id: string): Promise<ResultRow | undefined> =>
  selectResultsWithUnit(db).where(visible).where('ruleResult.id', '=', id).executeTakeFirst()

/**
 * Limits a query for compliance results. `subjects` lists the record types to include, and `visible` is the SQL
 * condition for the results that the user may see.
 */
export type ResultVisibilityFilter = {subjects: readonly string[]; visible: SqlCondition}

/**
 * Selects the records whose compliance results should be loaded. `ids` is one record ID or a subquery of IDs. `known`
 * gives the record types and limits the results to those that the user may see.
 */
export type ResultRecordFilter = {known: ResultVisibilityFilter; ids: string | Expression<unknown>}

/**
 * The maximum number of results on a record's page, where the most urgent come first. An order's annex can list
 * thousands of people.
 */
export const maxResultsOnRecordPage = 60

const selectByUrgency = (db: Reader, {subjects, visible}: ResultVisibilityFilter) =>
  selectResultsWithUnit(db)
    .where(visible)
    .where('ruleResult.subject', 'in', subjects)
    .orderBy('ruleResult.urgency')
    .orderBy('ruleResult.subjectId')
    .orderBy('ruleResult.ruleId')
    .orderBy('ruleResult.dueOn')
    .limit(sql.lit(maxResultsOnRecordPage))

const singleRecordQuery = cachedQuery((db, {id, ...known}: ResultVisibilityFilter & {id: string}) =>
  selectByUrgency(db, known).where('ruleResult.subjectId', '=', id),
)

const maxListedRecordIds = 500

async function listSelectionResults(db: Reader, {known, ids}: ResultRecordFilter): Promise<ResultRow[]> {
  if (typeof ids === 'string') return singleRecordQuery(db, {...known, id: ids})
  // The IDs are read first. Given a subquery, a database server may go through the results of all records instead.
  const query = sql<Record<string, string>>`select * from ${ids} as chosen limit ${sql.lit(maxListedRecordIds + 1)}`
  const listed = (await query.execute(db as Kysely<Database>)).rows.flatMap((row) => Object.values(row))
  if (listed.length === 0) return []
  return selectByUrgency(db, known)
    .where('ruleResult.subjectId', 'in', listed.length > maxListedRecordIds ? (ids as Expression<string>) : listed)
    .execute()
}

/** Lists the compliance results of the given records, most urgent first, up to `maxResultsOnRecordPage`. */
export async function resultsOfRecords(db: Reader, records: readonly ResultRecordFilter[]): Promise<ResultRow[]> {
  const found: ResultRow[] = []
  for (const some of records)
    if (some.known.visible.text !== sqlFalse.text) found.push(...(await listSelectionResults(db, some)))
  return found.sort((one, other) => one.urgency - other.urgency).slice(0, maxResultsOnRecordPage)
}

export const loadUnitNamesById = cached(async (db, ids: readonly string[]): Promise<ReadonlyMap<string, string>> => {
  if (ids.length === 0) return new Map()
  const rows = await db.selectFrom('unit').select(['id', 'name']).where('id', 'in', ids).execute()
  return new Map(rows.map(({id, name}) => [id, name]))
})

/**
 * Lists the history of one compliance result, newest first. A rule that now gives one result per repetition of a duty
 * may once have given a single result per record. That older history, stored with an empty `occurrence`, is included.
 */
export const listResultHistory = (
  db: Reader,
  {subject, subjectId, ruleId, occurrence}: RuleResultTable,
  limit: number,
) =>
  db
    .selectFrom('ruleResultPast')
    .selectAll()
    .where('subject', '=', subject)
    .where('subjectId', '=', subjectId)
    .where('ruleId', '=', ruleId)
    .where('occurrence', 'in', [occurrence, ''])
    .orderBy('id', 'desc')
    .limit(sql.lit(limit))
    .execute()
