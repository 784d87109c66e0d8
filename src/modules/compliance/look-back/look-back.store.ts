import {type Expression, type SqlBool, sql} from 'kysely'
import {forceIndexHint, type Reader, runQueryWithCache} from '#core'
import type {Outcome} from '#core/rules'
import type {Day} from '#thai'
import {actionableOutcomes, listUrgencyRanksForOutcome} from '../result.ts'
import type {ResultRefColumns} from '../tables.ts'

export const pastResultComparisonViews = ['differences', 'known-then', 'known-now'] as const
export type PastResultComparisonView = (typeof pastResultComparisonViews)[number]

/**
 * A result's outcome for a past date, in two versions: as stored at that time, and as recalculated from today's
 * records. An outcome is null if the record was not checked in that version.
 */
type ComparedResult = Omit<ResultRefColumns, 'id' | 'unitId'> &
  Record<'knownThen' | 'knownNow', Outcome | 'missed' | null>

const outcomeNameSql = sql`case when rule_result.missed = 1 then 'missed' else rule_result.outcome end`
const resultKeyColumns = sql`rule_result.subject, rule_result.subject_id, rule_result.rule_id, rule_result.occurrence, rule_result.label,
  rule_result.unit_id`
const isOpen = sql`rule_result.outcome in ('breached', 'undecided', 'due')`
const sameResult = sql`rule_result.subject = pair.subject and rule_result.subject_id = pair.subject_id
  and rule_result.rule_id = pair.rule_id and rule_result.occurrence = pair.occurrence`

const viewConditions = {
  differences: sql`coalesce(known_then, '') <> coalesce(known_now, '')`,
  'known-then': sql`known_then in ('breached', 'missed')`,
  'known-now': sql`known_now in ('breached', 'missed')`,
}

/**
 * Compares two views of compliance on a past date: the results stored at the time, and the results recalculated with
 * what is known now. Includes only results that are breached, due or undecided in at least one view.
 */
export function compareStoredAndRecalculatedResults(
  db: Reader,
  visible: Expression<SqlBool>,
  day: Day,
  view: PastResultComparisonView,
  {offset, limit}: {offset: number; limit: number},
) {
  const current = sql`rule_result where rule_result.as_of <= ${day}`
  const past = sql`rule_result_past as rule_result where rule_result.as_of <= ${day} and rule_result.ended_on > ${day}`
  const anew = sql`rule_result_of_day as rule_result where rule_result.day = ${day}`
  // A view of breaches needs no other stored results. The index hints keep the query from reading results that are met.
  const outcomesThen: readonly Outcome[] = view === 'known-then' ? ['breached'] : actionableOutcomes
  const open = [
    sql`rule_result${sql.raw(forceIndexHint(db, 'rule_result_by_urgency'))} where rule_result.as_of <= ${day}
      and rule_result.urgency in (${sql.join(outcomesThen.flatMap(listUrgencyRanksForOutcome))})`,
    sql`rule_result_past as rule_result${sql.raw(forceIndexHint(db, 'rule_result_past_ended'))}
      where rule_result.as_of <= ${day} and rule_result.ended_on > ${day}
      and rule_result.outcome in (${sql.join([...outcomesThen])})`,
    sql`${anew} and ${isOpen}`,
  ].map((source) => sql`select ${resultKeyColumns} from ${source}`)
  const outcomeIn = (source: typeof current) => sql`(select ${outcomeNameSql} from ${source} and ${sameResult} limit 1)`
  const query = sql<ComparedResult>`select * from (
      select pair.*, coalesce(${outcomeIn(current)}, ${outcomeIn(past)}) as known_then, ${outcomeIn(anew)} as known_now
      from (select subject, subject_id, rule_id, occurrence, max(label) as label
        from (${sql.join(open, sql` union all `)}) as rule_result where ${visible}
        group by subject, subject_id, rule_id, occurrence) as pair
    ) as compared where ${viewConditions[view]} order by rule_id, subject_id, occurrence limit ${sql.lit(limit)} offset ${sql.lit(offset)}`
  return runQueryWithCache(db, {compile: () => query.compile(db)})
}
