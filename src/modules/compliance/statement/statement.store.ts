// Queries that count compliance check results for the annual compliance statement.
import {type Expression, type Kysely, type SqlBool, sql} from 'kysely'
import {cached, type Database, type Reader, type SqlCondition} from '#core'
import {type Day, fiscalYearEnd, fiscalYearStart} from '#thai'
import {breachCoveredByExceptionCondition} from '../follow-up/follow-up.store.ts'
import {listUrgencyRanksForOutcome, remediableBreachUrgencyRank} from '../result.ts'
import {repeatedRecordIdSql} from '../result-list.store.ts'
import {RecordLookupCondition} from '../visible-results.store.ts'
import {
  buildSupersededResultSource,
  currentResultSource,
  type RuleResultQuerySource,
  selectRetrospectiveResults,
  type YearlyRuleOutcomeCount,
} from '../year.store.ts'
import type {ComplianceYear} from '../year.ts'

type Period = Omit<ComplianceYear, 'checkedAt'>

/** The flags by which results are grouped. `isLater` means that the result was found after the year ended. */
type Flag = 'isOlder' | 'isExcepted' | 'isLate' | 'isOpen' | 'isLater' | 'isDraft'

/**
 * The number of compliance results in one group. `groupId` is a unit's ID when the results are grouped by unit, and a
 * record's ID when they are grouped by record. The rounds of a repeating duty are also grouped by their record, whose ID
 * is `repeatedId`.
 */
export type GroupedResultCount = YearlyRuleOutcomeCount &
  Record<Flag, number> & {subject: string; groupId: string | null; repeatedId: string | null}

type Source = RuleResultQuerySource &
  Record<'isLate' | 'isOpen' | 'isLater' | 'isDraft', Expression<SqlBool>> & {day: Expression<unknown>}

/**
 * Builds the SQL for the date that decides which fiscal year a result belongs to. If the result has no date of its own,
 * a breach belongs to the year in which it was found, and any other result to no year.
 */
function countingDateSql(table: string) {
  const row = sql.raw(table)
  return sql`coalesce(${row}.counts_on, ${row}.due_on, case when ${row}.outcome = 'breached' then ${row}.since end)`
}

const isOwed = sql<SqlBool>`(rule_result.urgency = ${remediableBreachUrgencyRank} or rule_result.outcome = 'due')`

/**
 * Selects the current compliance results that belong to a year. They take precedence over the results stored at the
 * year's end, so that the statement reflects duties performed, entered or corrected since then.
 */
function currentResults({year, asOf, source}: Period, isDraft: SqlCondition): Source {
  const day = countingDateSql('rule_result')
  const isLater = source === 'standing' ? sql<SqlBool>`1 = 0` : sql<SqlBool>`rule_result.as_of > ${asOf}`
  return {
    ...currentResultSource,
    where: source === 'standing' ? [] : [sql`${day} <= ${fiscalYearEnd(year)}`],
    day,
    isLater,
    isDraft,
    isLate: sql`rule_result.late = 1`,
    isOpen: isOwed,
  }
}

/**
 * Builds an SQL test for whether a current compliance result exists for the same record and rule as the outer query's
 * row. That result must also meet `condition`, which refers to it by the alias `other`.
 */
const hasCurrent = (condition: Expression<unknown>) => sql<SqlBool>`exists (select 1 from rule_result as other
  where other.subject = rule_result.subject and other.subject_id = rule_result.subject_id
  and other.rule_id = rule_result.rule_id and (${condition}))`

/**
 * Selects the results that were stored on the last day of a finished year and have no equivalent among the current
 * results, for example because the official has since left.
 */
function yearEndResults(
  db: Reader,
  {year, asOf, source}: Period,
  isDraft: SqlCondition,
  repeatingRules: string[],
): Source {
  const isSeparate = source === 'checked'
  const {from, where} = isSeparate ? selectRetrospectiveResults(asOf) : buildSupersededResultSource(db, asOf)
  const ownDay = isSeparate ? sql`rule_result.counts_on` : sql`coalesce(rule_result.counts_on, rule_result.due_on)`
  const foundDay = isSeparate ? sql`rule_result.day` : sql`rule_result.since`
  const isSameOccurrence = sql`other.occurrence = rule_result.occurrence`
  // Whether the year-end result and the current result (`other`) concern the same instance of a recurring duty.
  // Comparing their `occurrence` keys is not enough, because some rules used to store one result for all instances.
  // Such an old result has an empty key, or the key of the instance that inherited it.
  const isSameDuty = sql`(${isSameOccurrence} or rule_result.occurrence = '' or other.occurrence = ''
    or other.counts_on = ${ownDay} or rule_result.outcome <> 'breached')`
  const todaysDay = countingDateSql('other')
  // Whether a current result (`other`) takes the place of this year-end result in the year's count. Take a year-end
  // breach that has no date of its own and has since been fixed. It is replaced only if the fix is dated within that
  // year, and otherwise still counts as a breach.
  const isCountedToday = sql`${isSameDuty} and ${todaysDay} <= ${asOf}
    and (${ownDay} is not null or other.outcome = 'breached' or ${todaysDay} >= ${fiscalYearStart(year)})`
  // Detect a recurring duty that reuses one result row for all periods. That row now describes the next period, rather
  // than the period that was checked at the end of the year.
  const isRenewed = sql`(other.occurrence = '' and other.next_on is not null)`
  const isDatedToday = sql`${isSameOccurrence} and not ${isRenewed}
    and (${ownDay} is not null or (other.outcome = 'breached' and other.counts_on is not null))`
  // Older Mukda releases stored one result, with an empty `occurrence`, for all instances of a recurring duty. If the
  // duty now has a result per instance, those cover its whole history and replace the old result.
  // The same holds for the rounds of a repeating duty. They cannot be matched by their numbers, which shift with a
  // backdated entry or a new start date of the records.
  const isSplit = sql`other.occurrence <> ''
    and (rule_result.occurrence = '' or rule_result.rule_id in (${sql.join(['', ...repeatingRules])}))`
  const isReplaced = hasCurrent(
    sql`other.outcome <> 'not-applicable' and ((${isCountedToday}) or (${isDatedToday}) or (${isSplit}))`,
  )
  const isDoneSince = hasCurrent(sql`${isSameOccurrence}
    and (other.late = 1 or (other.outcome in ('met', 'due') and ${ownDay} is not null))`)
  return {
    from,
    // `isSeparate` means that these results come from a check that was run later, as of the year's last day. Count only
    // its 'breached' and 'due' results. The rest are either among the current results already, or concern records that
    // are no longer checked.
    where: [
      ...where,
      sql`not ${isReplaced}`,
      ...(isSeparate ? [sql<SqlBool>`rule_result.outcome in ('breached', 'due')`] : []),
    ],
    isDraft,
    day: sql`coalesce(${ownDay}, case when rule_result.outcome = 'breached' then ${foundDay} end)`,
    isLater: sql`1 = 0`,
    isLate: sql`rule_result.late = 1 or (${isOwed} and ${isDoneSince})`,
    isOpen: sql`${isOwed} and ${hasCurrent(sql`${isSameOccurrence} and other.urgency = ${remediableBreachUrgencyRank}`)}`,
  }
}

/**
 * Selects the current results that can count in a year, which are all breaches and the results dated in that year. The
 * condition repeats part of `isCounted` in a form that indexes can answer, so the results of other years are not read.
 */
function breachedOrDatedIn(year: number): Expression<SqlBool> {
  const inYear = sql`between ${fiscalYearStart(year)} and ${fiscalYearEnd(year)}`
  return sql`(rule_result.urgency in (${sql.join(listUrgencyRanksForOutcome('breached'))})
    or rule_result.counts_on ${inYear} or (rule_result.counts_on is null and rule_result.due_on ${inYear}))`
}

type GroupBy = 'unit_id' | 'subject_id'

async function countSource(
  db: Reader,
  among: SqlCondition,
  {year, asOf}: Period,
  source: Source,
  by: GroupBy,
  repeatingRules: string[],
) {
  const {from, where, day, isLate, isOpen, isLater, isDraft} = source
  const flag = (condition: Expression<unknown>) => sql`case when ${condition} then 1 else 0 end`
  const firstDay = fiscalYearStart(year)
  const isCounted = sql`(rule_result.outcome = 'breached'
    or (rule_result.outcome <> 'not-applicable' and ${day} between ${firstDay} and ${fiscalYearEnd(year)}))`
  const group = sql`subject, rule_id, group_id, repeated_id, outcome, missed,
    is_older, is_excepted, is_late, is_open, is_later, is_draft`
  const query = sql<GroupedResultCount>`select ${group}, count(*) as count from (
    select rule_result.subject, rule_result.rule_id, rule_result.${sql.raw(by)} as group_id,
      case when rule_result.outcome in ('breached', 'due') then ${repeatedRecordIdSql(repeatingRules)} end as repeated_id,
      rule_result.outcome, rule_result.missed, ${flag(sql`${day} < ${firstDay}`)} as is_older,
      ${flag(breachCoveredByExceptionCondition(sql`1 = 1`, asOf))} as is_excepted,
      ${flag(isLate)} as is_late, ${flag(isOpen)} as is_open, ${flag(isLater)} as is_later, ${flag(isDraft)} as is_draft
    from ${from} where ${sql.join([isCounted, ...where, among], sql` and `)}
  ) as counted group by ${group} order by ${group}`
  return (await query.execute(db as Kysely<Database>)).rows
}

/**
 * Counts the compliance results for a year's statement. They cover the duties that were due or performed in that year,
 * and the breaches from earlier years.
 */
export const countStatementResults = cached(
  async (
    db,
    among: SqlCondition,
    year: number,
    asOf: Day,
    source: ComplianceYear['source'],
    by: GroupBy,
    isDraft: SqlCondition,
    wasDraftAtYearEnd: SqlCondition,
    repeatingRules: string[] = [],
  ): Promise<GroupedResultCount[]> => {
    const period = {year, asOf, source}
    const now = currentResults(period, isDraft)
    const where = among instanceof RecordLookupCondition ? [breachedOrDatedIn(year), ...now.where] : now.where
    const current = await countSource(db, among, period, {...now, where}, by, repeatingRules)
    if (source === 'standing') return current
    const yearEnd = yearEndResults(db, period, wasDraftAtYearEnd, repeatingRules)
    return [...current, ...(await countSource(db, among, period, yearEnd, by, repeatingRules))]
  },
)
