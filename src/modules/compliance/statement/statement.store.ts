// Counts the results that a year's statement is about.
import {type Expression, type Kysely, type SqlBool, sql} from 'kysely'
import {cached, type Database, type Reader, type SqlCondition} from '#core'
import {type Day, fiscalYearEnd, fiscalYearStart} from '#thai'
import {exceptedBreachCondition} from '../follow-up/follow-up.store.ts'
import {remediableBreachUrgencyRank} from '../result.ts'
import {
  currentResultSource,
  type RuleResultQuerySource,
  resultsReplacedSince,
  selectRetrospectiveResults,
  type YearlyRuleOutcomeCount,
} from '../year.store.ts'
import type {ComplianceYear} from '../year.ts'

type Period = Omit<ComplianceYear, 'checkedAt'>

/** The flags by which results are grouped. `isLater` means that the result was found after the year ended. */
type Flag = 'isOlder' | 'isExcepted' | 'isLate' | 'isOpen' | 'isLater' | 'isDraft'

/**
 * The count of one group of results. `groupId` is the ID of the unit or of the record, whichever they were grouped by.
 */
export type ResultGroup = YearlyRuleOutcomeCount & Record<Flag, number> & {subject: string; groupId: string | null}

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

/** Whether the same record and rule have a current result, called `other`, that meets the condition. */
const hasCurrent = (condition: Expression<unknown>) => sql<SqlBool>`exists (select 1 from rule_result as other
  where other.subject = rule_result.subject and other.subject_id = rule_result.subject_id
  and other.rule_id = rule_result.rule_id and (${condition}))`

/**
 * Selects the results that were stored on the last day of a finished year and have no equivalent among the current
 * results, for example because the official has since left.
 */
function yearEndResults(db: Reader, {year, asOf, source}: Period, isDraft: SqlCondition): Source {
  const isSeparate = source === 'checked'
  const {from, where} = isSeparate ? selectRetrospectiveResults(asOf) : resultsReplacedSince(db, asOf)
  const ownDay = isSeparate ? sql`rule_result.counts_on` : sql`coalesce(rule_result.counts_on, rule_result.due_on)`
  const foundDay = isSeparate ? sql`rule_result.day` : sql`rule_result.since`
  const isSameOccurrence = sql`other.occurrence = rule_result.occurrence`
  // Decides whether the year-end result and the current result (`other`) are about the same instance of a duty. Their
  // `occurrence` keys may differ: a result from before the rule had one result per repetition has an empty key, or the
  // key of the repetition that took it over.
  const isSameDuty = sql`(${isSameOccurrence} or rule_result.occurrence = '' or other.occurrence = ''
    or other.counts_on = ${ownDay} or rule_result.outcome <> 'breached')`
  const todaysDay = countingDateSql('other')
  // A breach without a date of its own still counts against its year after it has been corrected, unless the correction
  // is dated within that year.
  const isCountedToday = sql`${isSameDuty} and ${todaysDay} <= ${asOf}
    and (${ownDay} is not null or other.outcome = 'breached' or ${todaysDay} >= ${fiscalYearStart(year)})`
  // Some recurring duties have a single result instead of one per period. Their current result is about the next
  // period, not the one that was checked at the year's end.
  const isRenewed = sql`(other.occurrence = '' and other.next_on is not null)`
  const isDatedToday = sql`${isSameOccurrence} and not ${isRenewed}
    and (${ownDay} is not null or (other.outcome = 'breached' and other.counts_on is not null))`
  // An earlier Mukda release stored one result where there is now one for each repetition of the duty. The new results
  // cover the duty's whole history, so they replace the old one.
  const isSplit = sql`rule_result.occurrence = '' and other.occurrence <> ''`
  const isReplaced = hasCurrent(
    sql`other.outcome <> 'not-applicable' and ((${isCountedToday}) or (${isDatedToday}) or (${isSplit}))`,
  )
  const isDoneSince = hasCurrent(sql`${isSameOccurrence}
    and (other.late = 1 or (other.outcome in ('met', 'due') and ${ownDay} is not null))`)
  return {
    from,
    // If the year's last day was checked retrospectively, only the breached and due results of that check are added.
    // Its other results either also exist among the current results, or are about records that are no longer checked.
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

type GroupBy = 'unit_id' | 'subject_id'

async function countSource(db: Reader, among: SqlCondition, {year, asOf}: Period, source: Source, by: GroupBy) {
  const {from, where, day, isLate, isOpen, isLater, isDraft} = source
  const flag = (condition: Expression<unknown>) => sql`case when ${condition} then 1 else 0 end`
  const firstDay = fiscalYearStart(year)
  const isCounted = sql`(rule_result.outcome = 'breached'
    or (rule_result.outcome <> 'not-applicable' and ${day} between ${firstDay} and ${fiscalYearEnd(year)}))`
  const group = sql`subject, rule_id, group_id, outcome, missed, is_older, is_excepted, is_late, is_open, is_later, is_draft`
  const query = sql<ResultGroup>`select ${group}, count(*) as count from (
    select rule_result.subject, rule_result.rule_id, rule_result.${sql.raw(by)} as group_id,
      rule_result.outcome, rule_result.missed, ${flag(sql`${day} < ${firstDay}`)} as is_older,
      ${flag(exceptedBreachCondition(sql`1 = 1`, asOf))} as is_excepted,
      ${flag(isLate)} as is_late, ${flag(isOpen)} as is_open, ${flag(isLater)} as is_later, ${flag(isDraft)} as is_draft
    from ${from} where ${sql.join([isCounted, ...where, among], sql` and `)}
  ) as counted group by ${group} order by ${group}`
  return (await query.execute(db as Kysely<Database>)).rows
}

/** Counts what was due or done in the year, and the breaches of earlier years. */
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
  ): Promise<ResultGroup[]> => {
    const period = {year, asOf, source}
    const current = await countSource(db, among, period, currentResults(period, isDraft), by)
    if (source === 'standing') return current
    return [...current, ...(await countSource(db, among, period, yearEndResults(db, period, wasDraftAtYearEnd), by))]
  },
)
