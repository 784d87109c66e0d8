import {setImmediate} from 'node:timers/promises'
import {type Caller, type Database, type Deps, type Tx, transact} from '#core'
import {type Outcome, outcomes, type Rule, type RuleRecord, type RuleSubject} from '#core/rules'
import type {Day} from '#thai'
import {rulesOf} from './catalogue.ts'
import {type CheckState, takeTurn} from './check.store.ts'
import {judge, type Law} from './judging.ts'
import type {Stretch} from './result.store.ts'
import type {Found} from './result.ts'

export type CheckOptions = {
  /** The legal day of the check; by default today. Results of any other day are kept apart from the current ones. */
  asOf?: Day
  /** Only this rule. */
  rule?: string
  /** Check everything, not only what may have changed since the last check. */
  full?: boolean
  /** Who asked; by default the system. */
  caller?: Caller
  /** Stops after the present step. What was found stays, and the next check continues from there. */
  signal?: AbortSignal
  /** How many records have been examined, of about how many. */
  onProgress?(done: number, of: number): void
}

/**
 * `subjects` and `evaluations` count what there is after the check, so `outcomes` add up to `evaluations`. Of these,
 * `judged` were worked out anew; `changed` results were added, removed or altered. `standing`: whether these are the
 * current results, or those of a day kept apart. `missed`: how many of the `breached` ones break no law.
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

export type Check = Law & {
  deps: Deps
  caller: Caller
  options: CheckOptions
  /** The day, if it is another than that of the current results; null for these. */
  on: Day | null
  /** Those of the modules that the office uses. */
  subjects: RuleSubject[]
  /** Fingerprints of the present law, by rule. */
  law: Record<string, string>
  before: CheckState
  /** How far an interrupted check came. */
  cursors: readonly Database['checkCursor'][]
  done: {records: number; judged: number; changed: number}
}

/** Which results a step is about. */
export type ResultScope = {subject: string; rules: readonly string[]; stretch: Stretch}

/** Writes what was found and returns how many results changed. */
export type SaveResults = (tx: Tx, of: ResultScope, found: Found[]) => Promise<number>

/** What one step did. */
type Stepped = {changed: number; records: number; judged: number}

/** How many results are written in one transaction: few enough that nobody waits long for it. */
export const resultsInOne = 500

export const stopped = ({options}: Check): boolean => options.signal?.aborted ?? false

/** The rules of a subject that this check is about. */
export const requestedRules = ({catalogue, options}: Check, ruleSubject: RuleSubject): Rule[] =>
  rulesOf(catalogue, ruleSubject).filter(({id}) => !options.rule || id === options.rule)

/** What is done about secret records is counted apart, and so is in no report and no progress. */
export const countedFor = (check: Check, {secret}: RuleSubject): Check =>
  secret ? {...check, done: {...check.done}, options: {}} : check

/** Goes through all records of a subject, or those after `resumeAfter`, in order of id, part by part. */
export async function walk(
  check: Check,
  ruleSubject: RuleSubject,
  rules: Rule[],
  saveResults: SaveResults,
  resumeAfter: string | null = null,
): Promise<void> {
  const limit = stretchFor(rules)
  let after = resumeAfter
  while (!stopped(check)) {
    const from: string | null = after
    const {through}: {through: string | null} = await step(countedFor(check, ruleSubject), async (tx) => {
      const records = await factsFor(check, tx, ruleSubject, {after: from, limit})
      const through = records.length < limit ? null : (records.at(-1)?.id ?? null)
      const found = await evaluateAndYield(check, ruleSubject, rules, records)
      const changed = await saveResults(tx, resultScopeOf(ruleSubject, rules, {after: from, through}), found)
      return {through, changed, records: records.length, judged: records.length * rules.length}
    })
    if (through === null) return
    after = through
  }
}

/** Goes through some records of a subject. */
export async function walkAmong(
  check: Check,
  ruleSubject: RuleSubject,
  rules: Rule[],
  ids: string[],
  saveResults: SaveResults,
) {
  const limit = stretchFor(rules)
  for (let from = 0; from < ids.length && !stopped(check); from += limit) {
    const some = ids.slice(from, from + limit)
    await step(countedFor(check, ruleSubject), async (tx) => {
      const records = await factsFor(check, tx, ruleSubject, {ids: some})
      const found = await evaluateAndYield(check, ruleSubject, rules, records)
      const changed = await saveResults(tx, resultScopeOf(ruleSubject, rules, {ids: some}), found)
      return {changed, records: records.length, judged: records.length * rules.length}
    })
  }
}

/** The facts as of the day of the check. Pages get a turn before the records are judged. */
export async function factsFor(
  {deps, asOf, on}: Pick<Check, 'deps' | 'asOf' | 'on'>,
  {db}: Pick<Deps, 'db'>,
  ruleSubject: RuleSubject,
  which: Parameters<RuleSubject['facts']>[1],
) {
  const records = await ruleSubject.facts({...deps, db, clock: {...deps.clock, today: () => asOf}}, which, on)
  await setImmediate()
  return records
}

/** Pages get another turn before the results are written. */
async function evaluateAndYield(check: Check, ...of: [RuleSubject, readonly Rule[], readonly RuleRecord[]]) {
  const found = await judge(check, ...of)
  await setImmediate()
  return found
}

const resultScopeOf = ({subject}: RuleSubject, rules: readonly Rule[], stretch: Stretch): ResultScope => ({
  subject: subject.name,
  rules: rules.map(({id}) => id),
  stretch,
})

const stretchFor = (rules: Rule[]): number => Math.max(20, Math.floor(resultsInOne / rules.length))

/**
 * Runs one short transaction, between which others can write. Facts are read within it, while nobody else is checking.
 */
export async function step<T extends Stepped>(check: Check, act: (tx: Tx) => Promise<T>): Promise<T> {
  const {deps, caller, done} = check
  const stepped = await transact(deps, caller, async (tx) => {
    await takeTurn(tx.db)
    return act(tx)
  })
  done.judged += stepped.judged
  done.changed += stepped.changed
  await advance(check, stepped.records)
  return stepped
}

/** Reports that so many more records are done, and gives pages a turn. */
export async function advance({done, before, options}: Check, records: number): Promise<void> {
  done.records += records
  options.onProgress?.(done.records, Math.max(done.records, before.subjects))
  await setImmediate()
}

/** A summary of results: how many have each outcome, for how many records. */
export type Counted = {outcomes: {outcome: Outcome; missed: number | null; count: number}[]; subjects: number}

export function reportOf({asOf, on, done}: Check, {outcomes: counted, subjects}: Counted): CheckReport {
  const counts = Object.fromEntries(outcomes.map((outcome) => [outcome, 0])) as Record<Outcome, number>
  for (const {outcome, count} of counted) counts[outcome] += count
  const missed = counted.find((each) => each.missed)?.count ?? 0
  const evaluations = Object.values(counts).reduce((sum, each) => sum + each, 0)
  const {judged, changed} = done
  return {asOf, standing: on === null, subjects, evaluations, outcomes: counts, missed, judged, changed, ms: 0}
}

/** Records the run in the trail, with its counts. */
export function recordRun(tx: Tx, {ms: _, ...summary}: CheckReport, rule: string | undefined): void {
  tx.record({
    type: 'compliance.check.ran',
    subject: 'Check',
    subjectId: 'all',
    after: {...summary, rule: rule ?? null},
  })
}
