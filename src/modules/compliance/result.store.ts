import type {Expression, SqlBool} from 'kysely'
import {sql} from 'kysely'
import {
  cached,
  forceIndexHint,
  inBatches,
  insertMany,
  type Reader,
  rawQuery,
  readInBatches,
  upsertManyRows,
  type Writer,
} from '#core'
import type {Outcome} from '#core/rules'
import {newId, pluckIds} from '#lib'
import type {Day} from '#thai'
import {type EvaluatedResult, isSameResult, type ResultDifference} from './result.ts'
import type {RuleResultHistoryTable, RuleResultTable} from './tables.ts'

/**
 * Selects records of one type, either by a list of IDs or by the range `after < id <= through`. A null bound means no
 * limit on that side.
 */
export type RecordIdsOrRange = {ids: readonly string[]} | {after: string | null; through: string | null}

/** The stored results of these records by these rules. */
export const listStoredResults = (db: Reader, subject: string, stretch: RecordIdsOrRange, rules: readonly string[]) =>
  db
    .selectFrom('ruleResult')
    .select(['id', 'subjectId', 'ruleId', 'occurrence', 'dueOn', 'digest'])
    .where('subject', '=', subject)
    .where('ruleId', 'in', rules)
    .where((where) => where.and(recordRangeConditions(stretch)))
    .execute()

/** Builds the SQL conditions that limit rows to a range of records. */
export function recordRangeConditions(stretch: RecordIdsOrRange): Expression<SqlBool>[] {
  const subjectId = sql.ref('subjectId')
  if ('ids' in stretch) return [sql`${subjectId} in (${sql.join([...stretch.ids])})`]
  const {after, through} = stretch
  return [
    ...(after === null ? [] : [sql<SqlBool>`${subjectId} > ${after}`]),
    ...(through === null ? [] : [sql<SqlBool>`${subjectId} <= ${through}`]),
  ]
}

/**
 * Writes the results of a compliance check, and moves each result that they replace into the history. Returns how many
 * results were added, removed or altered.
 */
export async function saveChangedRuleResults(
  db: Writer,
  {added, differing, gone}: ResultDifference,
  at: CheckTime,
): Promise<number> {
  const before = await resultsById(db, [...differing.keys(), ...gone])
  const past: RuleResultHistoryTable[] = []
  const replaced: RuleResultTable[] = []
  for (const row of before) {
    const found = differing.get(row.id)
    const same = found !== undefined && isSameResult(row, found)
    const occurrence = found?.occurrence ?? row.occurrence
    if (!same) past.push(toPastResultRow({...row, occurrence}, found?.outcome ?? null, at))
    if (same) replaced.push(toResultRow(row.id, found, row))
    else if (found)
      replaced.push(toResultRow(row.id, found, toResultDates(at, row.outcome === found.outcome ? row.since : at.asOf)))
  }
  await insertMany(db, 'ruleResultPast', past)
  await upsertManyRows(db, 'ruleResult', replaced)
  await inBatches(gone, (ids) => db.deleteFrom('ruleResult').where('id', 'in', ids).execute())
  const fresh = toResultDates(at, at.asOf)
  await insertMany(
    db,
    'ruleResult',
    added.map((found) => toResultRow(newId(), found, fresh)),
  )
  return added.length + past.length
}

type CheckTime = {asOf: Day; now: string}
type ResultDates = Pick<RuleResultTable, 'since' | 'asOf' | 'judgedAt'>

const toResultDates = ({asOf, now}: CheckTime, since: Day): ResultDates => ({since, asOf, judgedAt: now})

/** Builds a result's row, with its columns always in the same order. */
const toResultRow = (id: string, found: EvaluatedResult, {since, asOf, judgedAt}: ResultDates): RuleResultTable => ({
  id,
  subject: found.subject,
  subjectId: found.subjectId,
  ruleId: found.ruleId,
  occurrence: found.occurrence,
  late: found.late,
  unitId: found.unitId,
  recordUnitId: found.recordUnitId,
  label: found.label,
  urgency: found.urgency,
  outcome: found.outcome,
  missed: found.missed,
  since,
  versionFrom: found.versionFrom,
  fingerprint: found.fingerprint,
  dueOn: found.dueOn,
  nextOn: found.nextOn,
  countsOn: found.countsOn,
  grounds: found.grounds,
  againOn: found.againOn,
  digest: found.digest,
  asOf,
  judgedAt,
})

export function resultsById(db: Reader, ids: string[], outcome?: Outcome): Promise<RuleResultTable[]> {
  return readInBatches(ids, (batch) => {
    const query = db.selectFrom('ruleResult').selectAll().where('id', 'in', batch)
    return outcome ? query.where('outcome', '=', outcome) : query
  })
}

/**
 * Builds the history row of a result that is no longer current. `became` is the next outcome, or null if the record is
 * no longer checked.
 */
function toPastResultRow(row: RuleResultTable, became: Outcome | null, {asOf, now}: CheckTime): RuleResultHistoryTable {
  const {subject, subjectId, ruleId, unitId, label, outcome, missed, since, versionFrom, fingerprint} = row
  const {dueOn, nextOn, countsOn, urgency, grounds, occurrence, late, asOf: foundOn} = row
  const evaluated = {outcome, missed, since, versionFrom, fingerprint, dueOn, nextOn, countsOn, urgency, grounds}
  const copied = {subject, subjectId, ruleId, unitId, label, occurrence, late, ...evaluated, asOf: foundOn}
  return {id: newId(), ...copied, became, endedOn: asOf, recordedAt: now}
}

/** Lists the subjects that have a result whose recheck date has come. */
export async function listSubjectsDueForRecheck(db: Reader, asOf: Day): Promise<string[]> {
  const query = `select distinct subject from rule_result${forceIndexHint(db, 'rule_result_again')} where again_on <= ?`
  return (await rawQuery<{subject: string}>(db, query, [asOf])).map(({subject}) => subject)
}

/** Lists the IDs of the records whose recheck date has come, so that their results may have changed with time alone. */
export async function listRecordsDueForRecheck(db: Reader, subject: string, asOf: Day, rules: readonly string[]) {
  if (rules.length === 0) return []
  const query = `select distinct subject_id as subjectId from rule_result${forceIndexHint(db, 'rule_result_again')}
    where again_on <= ? and subject = ? and rule_id in (${rules.map(() => '?')})`
  const rows = await rawQuery<{subjectId: string}>(db, query, [asOf, subject, ...rules])
  return rows.map(({subjectId}) => subjectId)
}

/** All pairs of subject and rule with stored results. */
export const listSubjectRulePairs = cached((db) =>
  db.selectFrom('ruleResult').select(['subject', 'ruleId']).distinct().execute(),
)

/**
 * Lists up to `limit` result IDs of one subject and rule, in order to remove them after the rule stopped applying to
 * that subject.
 */
export async function listObsoleteResultIds(
  db: Reader,
  {subject, ruleId}: {subject: string; ruleId: string},
  limit: number,
) {
  const rows = await db
    .selectFrom('ruleResult')
    .select('id')
    .where('subject', '=', subject)
    .where('ruleId', '=', ruleId)
    .limit(limit)
    .execute()
  return pluckIds(rows)
}

/** How many current results have each outcome, for one rule or for all, and for how many records. */
export const countCurrentResults = cached(async (db, rule: string | null, without: string[]) => {
  const outcomes = await db
    .selectFrom('ruleResult')
    .select(['outcome', 'missed', (select) => select.fn.countAll<number | string>().as('count')])
    .$if(without.length > 0, (query) => query.where('subject', 'not in', without))
    .$if(rule !== null, (query) => query.where('ruleId', '=', rule ?? ''))
    .groupBy(['outcome', 'missed'])
    .execute()
  const records = await db
    .selectFrom('ruleResult')
    .select((select) => select.fn.count<number | string>('subjectId').distinct().as('count'))
    .$if(without.length > 0, (query) => query.where('subject', 'not in', without))
    .$if(rule !== null, (query) => query.where('ruleId', '=', rule ?? ''))
    .groupBy('subject')
    .execute()
  return {
    outcomes: outcomes.map((row) => ({...row, count: Number(row.count)})),
    subjects: records.reduce((sum, {count}) => sum + Number(count), 0),
  }
})
