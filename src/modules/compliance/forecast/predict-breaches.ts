// Finds the first date of each future breach, evaluating only the dates on which a result can change.

import type {RecordBatchSelector} from '#core'
import type {FactChangeDate, Rule, RuleRecord, RuleSubject} from '#core/rules'
import {addDays, type Day, daysBetween} from '#thai'
import {listRulesOfSubject} from '../catalogue.ts'
import {
  advanceCheckProgress,
  type CheckContext,
  isCheckAborted,
  loadFactsForCheck,
  withSeparateCountersIfSecret,
} from '../check-steps.ts'
import {evaluateOutcomeOnly, evaluateRecords} from '../evaluate-records.ts'
import {occurrenceKey, splitByOccurrence} from '../occurrences.ts'
import {type FactsSnapshot, findNextFactChangeDate, nextRecheckDate, snapshotFacts} from '../recheck-date.ts'
import type {RecordIdsOrRange} from '../result.store.ts'
import type {RuleForecastTable} from '../tables.ts'

/**
 * A record's data as the compliance rules will see it, from the date `from` until the next span starts. `record` is
 * undefined if the rules do not check the record during that time.
 */
type FactSpan = {from: Day; record: RuleRecord | undefined}

type RecordsOnDate = {day: Day; records: Map<string, RuleRecord>}

const serializeRecord = ({records}: RecordsOnDate, id: string) => JSON.stringify(records.get(id))

/**
 * Predicts how a batch of records will look on each date from the check date to `until`. Records can change without an
 * edit, for example when a transfer takes effect. Each record is read as of both dates. If the two differ, or a known
 * change date (`turns`) lies between them, a binary search finds the exact dates. The returned `through` is the batch's
 * last ID, or null for the final batch.
 */
export async function predictRecordFactsByPeriod(
  check: CheckContext,
  ruleSubject: RuleSubject,
  which: RecordBatchSelector,
  until: Day,
  turns: FactChangeDate[],
) {
  const {deps, asOf, on} = check
  async function read(day: Day, some: RecordBatchSelector): Promise<RecordsOnDate> {
    const records = await loadFactsForCheck({deps, asOf: day, on: day === asOf ? on : day}, deps, ruleSubject, some)
    return {day, records: new Map(records.map((record) => [record.id, record]))}
  }
  const first = await read(asOf, which)
  const later: RecordsOnDate[] = []
  if (ruleSubject.changesBack)
    for (let day = addDays(asOf, 1); day < until; day = addDays(day, 1)) later.push(await read(day, which))
  later.push(await read(until, which))
  const idLists = [first, ...later].map(({records}) => [...records.keys()])
  const [through = null] = idLists
    .flatMap((ids) => ('limit' in which && ids.length >= which.limit ? ids.slice(-1) : []))
    .sort()
  const isInBatch = (id: string) =>
    'ids' in which ? which.ids.includes(id) : id > (which.after ?? '') && (through === null || id <= through)
  const ownTurns = turns.filter(({id, day}) => day <= until && (id === null || isInBatch(id)))
  // Collect the records that are checked on the forecast's first or last day. Add those known to change in between,
  // because a record that is checked only in the middle of the period would otherwise be missed.
  const ids = [...new Set([...idLists.flat(), ...ownTurns.flatMap(({id}) => id ?? [])])].filter(isInBatch)
  const spans = new Map<string, FactSpan[]>(ids.map((id) => [id, [{from: asOf, record: first.records.get(id)}]]))

  async function findChanges(among: string[], early: RecordsOnDate, late: RecordsOnDate): Promise<void> {
    const differs = (id: string) => serializeRecord(early, id) !== serializeRecord(late, id)
    const days = daysBetween(early.day, late.day)
    if (days <= 1) {
      for (const id of among.filter(differs)) spans.get(id)?.push({from: late.day, record: late.records.get(id)})
      return
    }
    const turning = new Set(ownTurns.filter(({day}) => early.day < day && day <= late.day).map(({id}) => id))
    const open = among.filter((id) => turning.has(null) || turning.has(id) || differs(id))
    if (open.length === 0) return
    const middle = await read(addDays(early.day, Math.floor(days / 2)), {ids: open})
    await findChanges(open, early, middle)
    await findChanges(open, middle, late)
  }
  for (const [at, late] of later.entries()) await findChanges(ids, later[at - 1] ?? first, late)
  return {spans: [...spans.values()], through}
}

export type PredictedBreach = Omit<RuleForecastTable, 'id'>

const batchSize = 200

/** The records with these IDs, or all records whose ID is above `after`. A null `after` selects every record. */
export type ForecastRecords = {ids: string[]} | {after: string | null}

/** Yields, in batches, the results that are not breached on the check date but will be by `until`. */
export async function* predictBreaches(
  check: CheckContext,
  ruleSubject: RuleSubject,
  until: Day,
  which: ForecastRecords = {after: null},
) {
  const ids = 'ids' in which ? which.ids : null
  if (ids?.length === 0) return
  const rules = listRulesOfSubject(check.catalogue, ruleSubject)
  const left = ids && [...ids]
  const few = ids && ids.length <= batchSize ? ids : null
  const turns = (await ruleSubject.turningDays?.(check.deps.db, check.asOf, few)) ?? []
  let after = 'after' in which ? which.after : null
  while (!isCheckAborted(check) && left?.length !== 0) {
    const some = left && {ids: left.splice(0, batchSize)}
    const ahead = await predictRecordFactsByPeriod(check, ruleSubject, some ?? {after, limit: batchSize}, until, turns)
    const breaches: PredictedBreach[] = []
    for (const spans of ahead.spans)
      for (const rule of rulesThatMayChange(check, ruleSubject, rules, spans, until)) {
        const breach = await nextBreach(check, ruleSubject, rule, spans, until)
        if (breach) breaches.push(breach)
      }
    const stretch: RecordIdsOrRange = some ?? {after, through: ahead.through}
    yield {stretch, breaches}
    await advanceCheckProgress(withSeparateCountersIfSecret(check, ruleSubject), ahead.spans.length)
    after = ahead.through
    if (!left && after === null) return
  }
}

/** Returns the rules whose result for a record could change by `until`. For most records there are none. */
function rulesThatMayChange(
  check: CheckContext,
  {subject}: RuleSubject,
  rules: readonly Rule[],
  [first, second]: FactSpan[],
  until: Day,
) {
  if (second || !first?.record) return rules
  const snapshot = snapshotFacts(subject, first.record.facts, check.asOf, check.calendar)
  if (!snapshot) return []
  const event = findNextFactChangeDate(subject, snapshot)
  return rules.filter((rule) => {
    if (first.record?.occurrences?.[rule.id]?.length) return true
    // Always include rules for recurring duties if the office's records have a start date. The duty may have been
    // performed before that date, so its result stays undecided for a while. Only a full `evaluateRecords` can tell for
    // how long.
    if (check.recordsBegin.has(subject.name) && rule.versions.some(({nextOn}) => nextOn.length > 0)) return true
    const day = safeRecheckDate(check, rule, snapshot, event)
    return day !== null && day <= until
  })
}

function safeRecheckDate({periods}: CheckContext, rule: Rule, snapshot: FactsSnapshot, event: Day | null): Day | null {
  try {
    return nextRecheckDate(periods.get(rule.id) ?? [], snapshot, event)
  } catch {
    // Ignore the error. The regular compliance check has already logged that this rule throws, and has marked its
    // result as undecided.
    return null
  }
}

/**
 * Predicts a record's next breach of a rule, up to `until`. If the rule applies to the record several times, returns
 * the earliest breach that has not already happened.
 */
async function nextBreach(check: CheckContext, ruleSubject: RuleSubject, rule: Rule, spans: FactSpan[], until: Day) {
  const split = spans.map(({from, record}) => ({from, occurrences: record ? splitByOccurrence(rule, record) : []}))
  const coming: PredictedBreach[] = []
  for (const key of new Set(split.flatMap(({occurrences}) => occurrences.map(occurrenceKey)))) {
    const own = split.map(({from, occurrences}) => ({
      from,
      record: occurrences.find((each) => occurrenceKey(each) === key),
    }))
    const breach = await firstBreach(check, ruleSubject, rule, own, until)
    if (breach && breach.breachedOn > check.asOf) coming.push(breach)
  }
  return coming.sort((a, b) => a.breachedOn.localeCompare(b.breachedOn))[0]
}

async function firstBreach(
  check: CheckContext,
  ruleSubject: RuleSubject,
  rule: Rule,
  spans: FactSpan[],
  until: Day,
): Promise<PredictedBreach | null> {
  for (const [at, {from, record}] of spans.entries()) {
    const end = spans[at + 1]?.from ?? addDays(until, 1)
    for (let day = from; record && day < end;) {
      const snapshot = snapshotFacts(ruleSubject.subject, record.facts, day, check.calendar)
      if (!snapshot) break
      const isSuspect = evaluateOutcomeOnly(check, rule, snapshot) === 'breached'
      const [found] = isSuspect ? await evaluateRecords({...check, asOf: day}, ruleSubject, [rule], [record]) : []
      if (found?.outcome === 'breached') {
        const {subject, subjectId, ruleId, unitId, label, missed, occurrence} = found
        return {subject, subjectId, ruleId, unitId, label, missed, occurrence, breachedOn: day}
      }
      const next = found
        ? found.againOn
        : safeRecheckDate(check, rule, snapshot, findNextFactChangeDate(ruleSubject.subject, snapshot))
      if (next === null) break
      day = next > day ? next : addDays(day, 1)
    }
  }
  return null
}
