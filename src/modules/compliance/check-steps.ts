import {setImmediate} from 'node:timers/promises'
import {type Caller, type Database, type Deps, type Tx, transact} from '#core'
import {type Outcome, type Rule, type RuleRecord, type RuleSubject, ruleOutcomes} from '#core/rules'
import type {NightlyRotation} from '#services/jobs'
import type {Day} from '#thai'
import {listRulesOfSubject} from './catalogue.ts'
import {acquireCheckLock, type CheckState} from './check.store.ts'
import {type EvaluationRules, evaluateRecords} from './evaluate-records.ts'
import {addBeforeRecordsAnswers} from './follow-up/before-records.store.ts'
import {scheduleChecksAtDeadlines} from './listener.ts'
import type {RecordIdsOrRange} from './result.store.ts'
import type {EvaluatedResult} from './result.ts'

export type CheckOptions = {
  /**
   * The date as of which the rules are checked, by default today. Results for any other date are stored separately from
   * the current results.
   */
  asOf?: Day
  /** The ID of a single rule to check instead of all rules. */
  rule?: string
  /** Check everything, not only what may have changed since the last check. */
  full?: boolean
  /** Limits a full check or a forecast to one night's share of the records that pile up over the years. */
  rotation?: NightlyRotation
  /** The user who requested the check. The default is the system. */
  caller?: Caller
  /** Stops the check after the current step. The results so far are kept, and the next check resumes from there. */
  signal?: AbortSignal
  /** Reports how many records have been checked, and the estimated total. */
  onProgress?(done: number, of: number): void
}

/**
 * The summary of a compliance check. After the check, there are `evaluations` results for `subjects` records, and
 * `outcomes` counts them by outcome. `missed` counts the breaches that only depart from good practice and break no law.
 * `judged` counts the recalculated results, and `changed` those that were added, removed or altered. `standing` is true
 * if the check updated the current results, and false if it checked another date.
 */
export type CheckReport = {
  asOf: Day
  standing: boolean
  subjects: number
  evaluations: number
  outcomes: Record<Outcome, number>
  missed: number
  judged: number
  changed: number
  ms: number
}

export type CheckContext = EvaluationRules & {
  deps: Deps
  caller: Caller
  options: CheckOptions
  /**
   * Set when compliance is checked as of a specific date, separately from the current results. Null for a normal check,
   * which updates the current results.
   */
  on: Day | null
  /** The rule subjects of the modules that the office uses. */
  subjects: RuleSubject[]
  /** The fingerprint of each rule as it now applies, keyed by rule ID. */
  law: Record<string, string>
  before: CheckState
  /** The positions from which an interrupted check resumes. */
  cursors: readonly Database['checkCursor'][]
  done: {records: number; judged: number; changed: number}
}

/** The record type, rules and range of records covered by one batch of a compliance check. */
export type ResultScope = {subject: string; rules: readonly string[]; stretch: RecordIdsOrRange}

/** Stores the results of one batch of a compliance check, and returns how many of them changed. */
export type SaveCheckResults = (tx: Tx, of: ResultScope, found: EvaluatedResult[]) => Promise<number>

/** The counts that one batch adds to the totals of a compliance check. */
type StepCounts = {changed: number; records: number; judged: number}

/** How many results are written in one transaction: few enough that nobody waits long for it. */
export const resultsPerTransaction = 500

export const isCheckAborted = ({options}: CheckContext): boolean => options.signal?.aborted ?? false

/**
 * Lists the rules to evaluate for a record type: all its rules, or only the one rule that the check was asked to run.
 */
export const listRulesToCheck = ({catalogue, options}: CheckContext, ruleSubject: RuleSubject): Rule[] =>
  listRulesOfSubject(catalogue, ruleSubject).filter(({id}) => !options.rule || id === options.rule)

/**
 * Returns the context to use for checking one record type. For a secret type, this is a copy with its own counters, so
 * that neither the check's report nor its progress reveals how many secret records exist.
 */
export const withSeparateCountersIfSecret = (check: CheckContext, {secret}: RuleSubject): CheckContext =>
  secret ? {...check, done: {...check.done}, options: {}} : check

/** Checks all records of a subject, or those after `resumeAfter`, in batches ordered by ID. */
export async function checkAllRecords(
  check: CheckContext,
  ruleSubject: RuleSubject,
  rules: Rule[],
  saveResults: SaveCheckResults,
  resumeAfter: string | null = null,
): Promise<void> {
  const limit = batchSizeFor(rules)
  let after = resumeAfter
  while (!isCheckAborted(check)) {
    const from: string | null = after
    const {through}: {through: string | null} = await runCheckStep(
      withSeparateCountersIfSecret(check, ruleSubject),
      async (tx) => {
        const records = await loadFactsForCheck(check, tx, ruleSubject, {after: from, limit})
        const through = records.length < limit ? null : (records.at(-1)?.id ?? null)
        const found = await evaluateAndYield(check, tx, ruleSubject, rules, records)
        const changed = await saveResults(tx, resultScopeOf(ruleSubject, rules, {after: from, through}), found)
        return {through, changed, records: records.length, judged: records.length * rules.length}
      },
    )
    if (through === null) return
    after = through
  }
}

/** Checks the given records of a subject, in batches. */
export async function checkRecordsByIds(
  check: CheckContext,
  ruleSubject: RuleSubject,
  rules: Rule[],
  ids: string[],
  saveResults: SaveCheckResults,
) {
  const limit = batchSizeFor(rules)
  for (let from = 0; from < ids.length && !isCheckAborted(check); from += limit) {
    const some = ids.slice(from, from + limit)
    await runCheckStep(withSeparateCountersIfSecret(check, ruleSubject), async (tx) => {
      const records = await loadFactsForCheck(check, tx, ruleSubject, {ids: some})
      const found = await evaluateAndYield(check, tx, ruleSubject, rules, records)
      const changed = await saveResults(tx, resultScopeOf(ruleSubject, rules, {ids: some}), found)
      return {changed, records: records.length, judged: records.length * rules.length}
    })
  }
}

/** Loads records' facts as of the check date, then yields to the event loop so that page requests can run. */
export async function loadFactsForCheck(
  {deps, asOf, on}: Pick<CheckContext, 'deps' | 'asOf' | 'on'>,
  {db}: Pick<Deps, 'db'>,
  ruleSubject: RuleSubject,
  which: Parameters<RuleSubject['facts']>[1],
) {
  const isFuture = on !== null && on > deps.clock.today()
  const records = await ruleSubject.facts({...deps, db, clock: {...deps.clock, today: () => asOf}}, which, on, isFuture)
  await setImmediate()
  return addBeforeRecordsAnswers(db, ruleSubject, records)
}

/** Evaluates the rules, then yields to the event loop so that page requests can run before the results are written. */
async function evaluateAndYield(
  check: CheckContext,
  tx: Tx,
  ruleSubject: RuleSubject,
  rules: readonly Rule[],
  records: readonly RuleRecord[],
) {
  if (check.on === null) await scheduleChecksAtDeadlines(tx, records)
  const found = await evaluateRecords(check, ruleSubject, rules, records)
  await setImmediate()
  return found
}

const resultScopeOf = ({subject}: RuleSubject, rules: readonly Rule[], stretch: RecordIdsOrRange): ResultScope => ({
  subject: subject.name,
  rules: rules.map(({id}) => id),
  stretch,
})

const batchSizeFor = (rules: Rule[]): number => Math.max(20, Math.floor(resultsPerTransaction / rules.length))

/**
 * Runs one step of a check in a short transaction, so that others can write between steps. The step holds the check
 * lock while it reads its facts.
 */
export async function runCheckStep<T extends StepCounts>(check: CheckContext, act: (tx: Tx) => Promise<T>): Promise<T> {
  const {deps, caller, done} = check
  const stepped = await transact(deps, caller, async (tx) => {
    await acquireCheckLock(tx.db)
    return act(tx)
  })
  done.judged += stepped.judged
  done.changed += stepped.changed
  await advanceCheckProgress(check, stepped.records)
  return stepped
}

/** Adds `records` to the check's progress, reports the progress, and yields to the event loop. */
export async function advanceCheckProgress({done, before, options}: CheckContext, records: number): Promise<void> {
  done.records += records
  options.onProgress?.(done.records, Math.max(done.records, before.subjects))
  await setImmediate()
}

/** A summary of results: how many have each outcome, for how many records. */
export type ResultTotals = {outcomes: {outcome: Outcome; missed: number | null; count: number}[]; subjects: number}

export function buildCheckReport(
  {asOf, on, done}: CheckContext,
  {outcomes: counted, subjects}: ResultTotals,
): CheckReport {
  const counts = Object.fromEntries(ruleOutcomes.map((outcome) => [outcome, 0])) as Record<Outcome, number>
  for (const {outcome, count} of counted) counts[outcome] += count
  const missed = counted.find((each) => each.missed)?.count ?? 0
  const evaluations = Object.values(counts).reduce((sum, each) => sum + each, 0)
  const {judged, changed} = done
  return {asOf, standing: on === null, subjects, evaluations, outcomes: counts, missed, judged, changed, ms: 0}
}

/** What a check did. The totals of `CheckReport` are present only if the check has counted all stored results. */
export type CheckSummary = Pick<CheckReport, 'asOf' | 'standing' | 'judged' | 'changed'> & Partial<CheckReport>

/**
 * Records the run in the trail, with its counts. A run without totals has its own event type, so that a program that
 * reads `compliance.check.ran` always finds the totals.
 */
export function recordCheckRun(tx: Tx, {ms: _, ...summary}: CheckSummary, rule: string | undefined): void {
  tx.record({
    type: summary.outcomes ? 'compliance.check.ran' : 'compliance.check.updated',
    subject: 'Check',
    subjectId: 'all',
    after: {...summary, rule: rule ?? null},
  })
}
