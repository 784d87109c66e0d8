// Counts the results that a year's statement is about.
import {type Expression, type SqlBool, sql} from 'kysely'
import type {Reader} from '#core'
import {fiscalYearEnd, fiscalYearStart} from '#thai'
import {type Arm, breachesStanding, count, currentOn, foundOn, standing, type YearCount} from '../year.store.ts'
import type {Year} from '../year.ts'

type Period = Omit<Year, 'checkedAt'>

/** `isLater`: it was found after the year had ended. */
export type UnitCount = YearCount & {subject: string; unitId: string | null; urgency: number | null; isLater: boolean}

const byUnit = sql`rule_result.subject, rule_result.unit_id, rule_result.urgency,
  rule_result.rule_id, rule_result.outcome, rule_result.missed`

/** The conditions on a row of one of the tables of results. A separate check keeps fewer days than the others. */
function conditionsOn(table: string, isSeparate: boolean, {year, asOf}: Period) {
  const row = sql.raw(table)
  const isBreach = sql`${row}.outcome = 'breached'`
  // a wrong state counts in the year in which it was found
  const day = isSeparate
    ? sql`coalesce(${row}.counts_on, case when ${isBreach} then ${row}.day end, '0001-01-01')`
    : sql`coalesce(${row}.counts_on, ${row}.due_on, case when ${isBreach} then ${row}.since end, '0001-01-01')`
  const hasLapsed = isSeparate ? sql`1 = 0` : sql`${row}.next_on is not null and ${row}.next_on < ${asOf}`
  const lastDay = fiscalYearEnd(year)
  const from = fiscalYearStart(year)
  return {
    ofYear: sql<SqlBool>`(${day} >= ${from} and (${day} <= ${lastDay} or ${isBreach}))`,
    older: sql<SqlBool>`(${isBreach} and ${day} < ${from})`,
    isFoundAfterwards: sql<SqlBool>`${day} <= ${lastDay} and ${row}.as_of > ${asOf}`,
    // what only missed the office's own day breaks the law once the year has ended without it
    yieldsTo: (newer: string) => sql<SqlBool>`(${row}.outcome = 'due' or (${hasLapsed}) or (${row}.missed is not null
      and ${sql.raw(newer)}.outcome = 'breached' and ${sql.raw(newer)}.missed is null))`,
  }
}

const sameResult = sql`other.subject = rule_result.subject and other.subject_id = rule_result.subject_id
  and other.rule_id = rule_result.rule_id and other.occurrence = rule_result.occurrence`

const narrowed = (arms: Arm[], ...more: Expression<SqlBool>[]): Arm[] =>
  arms.map(({from, where}) => ({from, where: [...where, ...more]}))

/**
 * What was settled at the end of a year stays so. The rest is taken from the current results: a duty of the last day is
 * not breached before the next, a paper may be entered later, and the server may have been off.
 */
function armsOf(db: Reader, year: Period, part: 'ofYear' | 'older'): {kept: Arm[]; later: Arm[]} {
  const {source, asOf} = year
  const isSeparate = source === 'checked'
  const then = conditionsOn('rule_result', isSeparate, year)
  const current = part === 'older' ? breachesStanding(db) : standing
  if (source === 'standing') return {kept: narrowed([current], then[part]), later: []}

  function isNewer(table: string) {
    const now = conditionsOn(table, false, year)
    return sql<SqlBool>`${now[part]} and ${now.isFoundAfterwards}`
  }
  const hasNewer = sql`exists (select 1 from rule_result as other where ${sameResult} and ${isNewer('other')}
    and ${then.yieldsTo('other')})`
  const other = conditionsOn('other', isSeparate, year)
  const atEnd = isSeparate
    ? sql`rule_result_of_day as other where other.day = ${asOf}`
    : sql`rule_result_past as other where other.as_of <= ${asOf} and other.ended_on > ${asOf}`
  const wasSettled = sql`exists (select 1 from ${atEnd} and ${sameResult}
    and (${other.ofYear} or ${other.older}) and not ${other.yieldsTo('rule_result')})`
  const kept = isSeparate ? foundOn(asOf) : currentOn(db, asOf, current)
  return {
    kept: narrowed(kept, then[part], sql`not ${hasNewer}`),
    later: narrowed([current], isNewer('rule_result'), sql`not ${wasSettled}`),
  }
}

/** What was due or done in the year, and the breaches of earlier years that stood at its end. */
export async function statementCounts(db: Reader, visible: Expression<SqlBool>, year: Period) {
  const counted = async (arms: Arm[], isLater: boolean) =>
    (await count<UnitCount>(db, visible, arms, byUnit)).map((row) => ({...row, isLater}))
  const both = async ({kept, later}: ReturnType<typeof armsOf>) => [
    ...(await counted(kept, false)),
    ...(await counted(later, true)),
  ]
  return {ofYear: await both(armsOf(db, year, 'ofYear')), older: await both(armsOf(db, year, 'older'))}
}
