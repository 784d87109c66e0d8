import {type Caller, type Deps, type Tx, transact, translator} from '#core'
import {conflict, idsOf, newId, orNotFound} from '#lib'
import {type JobRunner, planJob} from '#services/jobs'
import type {EngagementTable} from '../../fieldwork/engagement/tables.ts'
import {writtenEngagement} from '../../fieldwork/paper/working-paper.actions.ts'
import {requireTeam} from '../../fieldwork/team/team.ts'
import {requireUnimpaired} from '../../fieldwork/team/unimpaired.ts'
import {ledgers} from '../ledger/ledger.store.ts'
import {whyUntestable} from '../ledger/ledger.ts'
import type {LedgerTable} from '../ledger/tables.ts'
import {
  type AnalysisQuery,
  isSample,
  resultPath,
  type SampleKind,
  type TestKind,
  testLedgerJob,
  testsPath,
} from './analysis.ts'
import {shapeOf} from './book.store.ts'
import {ledgerTests, offeredTests} from './ledger-tests.ts'
import {type Outcome, outcomesOf} from './outcome.ts'
import {progressOf, results, resultsById, resultsOf, usualFor} from './result.store.ts'
import {analysisQueryOf, nameOf, outcomeText, sentenceOf, storedOutcome} from './result.ts'

const th = translator('th')

/**
 * Locks and returns a ledger's engagement, after checking that the user may test the ledger: the user is on the team,
 * has no impairment, and working papers can still be written.
 * @throws Refusal not-found, forbidden; conflict if it is too early or too late to test
 */
export async function testedEngagement(tx: Tx, ledger: LedgerTable): Promise<EngagementTable> {
  const engagement = await writtenEngagement(tx, ledger.engagementId, 'work')
  tx.require('work', 'Ledger', ledger)
  await requireTeam(tx, engagement)
  await requireUnimpaired(tx, engagement)
  const why = whyUntestable(await ledgers.locked(tx, ledger.id, null))
  if (why) throw conflict(why)
  return engagement
}

const rowOf = ({id, unitId}: LedgerTable, {kind, parameters}: AnalysisQuery) => ({
  ledgerId: id,
  unitId,
  kind,
  parameters: JSON.stringify(parameters),
})

/** Records the tests with their parameters, and has a job run them. @returns the ids of their results */
export async function askTests(
  tx: Tx,
  ledger: LedgerTable,
  queries: readonly AnalysisQuery<TestKind>[],
): Promise<string[]> {
  await testedEngagement(tx, ledger)
  const runs = queries.map((each) => ({...each, id: newId()}))
  const ids = idsOf(runs)
  const payload = {ledgerId: ledger.id, ids}
  const jobId = await planJob(tx.db, {kind: testLedgerJob, payload, accountId: tx.actor.accountId})
  for (const run of runs) await results.insert(tx, {...rowOf(ledger, run), jobId}, run.id)
  const analysis = queries.map((each) => (queries.length > 1 ? nameOf(each.kind, th) : sentenceOf(ledger, each, th)))
  results.tell(tx, {ledgerId: ledger.id, unitId: ledger.unitId}, 'asked', {after: {analysis}})
  return ids
}

/**
 * Queues every test that applies to the ledger, with default parameters.
 * @throws Refusal conflict if tests are already running
 */
export async function askAllTests(tx: Tx, ledger: LedgerTable): Promise<string[]> {
  await testedEngagement(tx, ledger)
  const waiting = (await resultsOf(tx.db, ledger.id)).find(({hitCount}) => hitCount === null)
  const progress = await progressOf(tx.db, waiting)
  if (progress && progress.state !== 'failed') throw conflict('analysis.problem.running')
  const usual = await usualFor(tx.db, ledger, tx.today)
  const all = offeredTests(shapeOf(ledger)).map((kind) => ({
    kind,
    parameters: ledgerTests[kind].defaults?.(usual) ?? {},
  }))
  return askTests(tx, ledger, all)
}

/** The job that runs a batch of queued ledger tests. All results are stored in one transaction. */
export const testLedger: JobRunner = async (deps, {payload, caller, progress, conclude, signal}) => {
  const ledger = orNotFound(await ledgers.one(deps.db, caller.ability, String(payload.ledgerId)))
  const rows = await resultsById(deps.db, payload.ids as string[])
  const outcomes = await outcomesOf(deps.db, ledger, rows.map(analysisQueryOf), (share) => {
    signal.throwIfAborted()
    progress(share)
  }).catch((error) => {
    if (!signal.aborted) throw error
  })
  if (!outcomes) return null
  return transact(deps, caller, async (tx) => {
    const done = rows.map((row, at) => ({row, outcome: outcomes[at] as Outcome}))
    for (const {row, outcome} of done) await results.update(tx, row, storedOutcome(outcome))
    const notable = done.filter(({outcome}) => outcome.hitCount > 0 || outcome.coverage.untested.length > 0)
    const lines = notable.map(
      ({row: {kind}, outcome}) => `${nameOf(kind, th)} ${outcomeText(ledger, {kind, ...storedOutcome(outcome)}, th)}`,
    )
    const after = {analysisFound: lines.length > 0 ? lines : th('analysis.found.none')}
    results.tell(tx, {ledgerId: ledger.id, unitId: ledger.unitId}, 'ended', {after})
    const result = {location: testsPath(ledger), said: {key: 'analysis.said.ended'}}
    await conclude(tx, result)
    return result
  })
}

/**
 * Draws and stores a sample. The ledger is read before the transaction begins, so that other writers are not blocked.
 * @returns the path of the result page
 * @throws Refusal as `lockTestableEngagement` does; invalid if the ledger does not allow such a sample
 */
export async function sampleLedger(
  deps: Deps,
  caller: Caller,
  ledger: LedgerTable,
  params: AnalysisQuery<SampleKind>,
): Promise<string> {
  const [outcome] = (await outcomesOf(deps.db, ledger, [params])) as [Outcome]
  return transact(deps, caller, async (tx) => resultPath(ledger, await saveResult(tx, ledger, params, outcome)))
}

/**
 * Stores a test or sample result that was calculated without a background job.
 * @returns the result's id
 * @throws Refusal as `lockTestableEngagement` does
 */
export async function saveResult(
  tx: Tx,
  ledger: LedgerTable,
  params: AnalysisQuery,
  outcome: Outcome,
): Promise<string> {
  await testedEngagement(tx, ledger)
  const row = {...rowOf(ledger, params), ...storedOutcome(outcome)}
  const after = {analysis: sentenceOf(ledger, params, th), analysisFound: outcomeText(ledger, row, th)}
  return results.add(tx, row, isSample(params.kind) ? 'sampled' : 'ended', {after})
}
