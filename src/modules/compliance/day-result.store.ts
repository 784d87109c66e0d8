import {inBatches, insertMany, type Reader, upsert, type Writer} from '#core'
import {newId} from '#lib'
import type {Day} from '#thai'
import type {ResultScope, ResultTotals} from './check-steps.ts'
import {recordRangeConditions} from './result.store.ts'
import type {EvaluatedResult, ResultDifference} from './result.ts'
import type {AsOfDateResultTable} from './tables.ts'

/**
 * Lists the results that were stored for these records and rules the last time that compliance was checked as of `day`.
 */
export const listStoredDayResults = (db: Reader, day: Day, {subject, rules, stretch}: ResultScope) =>
  db
    .selectFrom('ruleResultOfDay')
    .select(['id', 'subjectId', 'ruleId', 'occurrence', 'digest'])
    .where('day', '=', day)
    .where('subject', '=', subject)
    .where('ruleId', 'in', rules)
    .where((where) => where.and(recordRangeConditions(stretch)))
    .execute()

/**
 * Saves the changes to the compliance results that are stored for one date. Returns the number of results added,
 * changed or removed.
 */
export async function writeDayResults(
  db: Writer,
  day: Day,
  {added, differing, gone}: ResultDifference,
): Promise<number> {
  const replaced = [...differing.keys(), ...gone]
  await inBatches(replaced, (ids) => db.deleteFrom('ruleResultOfDay').where('id', 'in', ids).execute())
  const rows = [...added, ...differing.values()].map((found) => toDayResultRow(day, found))
  await insertMany(db, 'ruleResultOfDay', rows)
  return rows.length + gone.length
}

const toDayResultRow = (
  day: Day,
  {
    subject,
    subjectId,
    ruleId,
    unitId,
    label,
    outcome,
    missed,
    countsOn,
    urgency,
    digest,
    occurrence,
    late,
  }: EvaluatedResult,
): AsOfDateResultTable => ({
  id: newId(),
  day,
  subject,
  subjectId,
  ruleId,
  occurrence,
  late,
  unitId,
  label,
  outcome,
  missed,
  countsOn,
  urgency,
  digest,
})

/** Removes that day's results of rules that no longer exist. */
export const deleteObsoleteDayResults = (db: Writer, day: Day, rules: readonly string[]) =>
  db.deleteFrom('ruleResultOfDay').where('day', '=', day).where('ruleId', 'not in', rules).execute()

/**
 * Counts the compliance results stored for a date by outcome, and counts the records that they cover. If `rule` is
 * null, all rules are included.
 */
export async function countResultsAsOfDate(
  db: Reader,
  day: Day,
  rule: string | null,
  without: string[],
): Promise<ResultTotals> {
  const outcomes = await db
    .selectFrom('ruleResultOfDay')
    .select(['outcome', 'missed', (select) => select.fn.countAll<number | string>().as('count')])
    .where('day', '=', day)
    .$if(without.length > 0, (query) => query.where('subject', 'not in', without))
    .$if(rule !== null, (query) => query.where('ruleId', '=', rule ?? ''))
    .groupBy(['outcome', 'missed'])
    .execute()
  const records = await db
    .selectFrom('ruleResultOfDay')
    .select((select) => select.fn.count<number | string>('subjectId').distinct().as('count'))
    .where('day', '=', day)
    .$if(without.length > 0, (query) => query.where('subject', 'not in', without))
    .$if(rule !== null, (query) => query.where('ruleId', '=', rule ?? ''))
    .groupBy('subject')
    .execute()
  return {
    outcomes: outcomes.map((row) => ({...row, count: Number(row.count)})),
    subjects: records.reduce((sum, {count}) => sum + Number(count), 0),
  }
}

/** Records that all rules have been checked as of this date. */
export const markRulesCheckedForDate = (db: Writer, day: Day, checkedAt: string) =>
  upsert(db, 'checkedDay', {day, checkedAt}, ['day'], {checkedAt}).execute()

/** Lists the dates for which a separate as-of check was run, earliest first. */
export const listAsOfCheckDates = (db: Reader) => db.selectFrom('checkedDay').selectAll().orderBy('day').execute()
