import {type Caller, type Deps, type Tx, transact, translator} from '#core'
import {conflict, newId, orNotFound, pluckIds} from '#lib'
import {type JobRunner, scheduleJob} from '#services/jobs'
import type {EngagementTable} from '../../fieldwork/engagement/tables.ts'
import {lockEngagementForWorkingPapers} from '../../fieldwork/paper/working-paper.actions.ts'
import {requireTeamMember} from '../../fieldwork/team/team.ts'
import {assertAuditorIndependent} from '../../fieldwork/team/unimpaired.ts'
import {ledgers} from '../ledger/ledger.store.ts'
import {getLedgerUntestableReason} from '../ledger/ledger.ts'
import type {LedgerTable} from '../ledger/tables.ts'
import {
  type AnalysisQuery,
  isSampleKind,
  type LedgerTestKind,
  ledgerTestJobName,
  ledgerTestsPath,
  resultPath,
  type SampleKind,
} from './analysis.ts'
import {getLedgerKindAndFields} from './book.store.ts'
import {ledgerTests, listAvailableLedgerTests} from './ledger-tests.ts'
import {type AnalysisOutcome, runLedgerAnalyses} from './outcome.ts'
import {
  ledgerResultRows,
  ledgerResultsByIds,
  listLedgerResults,
  loadLedgerTestDefaults,
  loadResultProgress,
} from './result.store.ts'
import {
  describeAnalysis,
  describeAnalysisOutcome,
  formatAnalysisName,
  parseAnalysisQuery,
  serialiseAnalysisOutcome,
} from './result.ts'

const th = translator('th')

/**
 * Locks and returns a ledger's engagement, after checking that the user may test the ledger: the user is on the team,
 * has no impairment, and working papers can still be written.
 * @throws Refusal not-found, forbidden; conflict if it is too early or too late to test
 */
export async function lockEngagementForLedgerTests(tx: Tx, ledger: LedgerTable): Promise<EngagementTable> {
  const engagement = await lockEngagementForWorkingPapers(tx, ledger.engagementId, 'work')
  tx.require('work', 'Ledger', ledger)
  await requireTeamMember(tx, engagement)
  await assertAuditorIndependent(tx, engagement)
  const why = getLedgerUntestableReason(await ledgers.locked(tx, ledger.id, null))
  if (why) throw conflict(why)
  return engagement
}

const buildResultRow = ({id, unitId}: LedgerTable, {kind, parameters}: AnalysisQuery) => ({
  ledgerId: id,
  unitId,
  kind,
  parameters: JSON.stringify(parameters),
})

/** Records the tests with their parameters, and has a job run them. @returns the ids of their results */
export async function queueLedgerTests(
  tx: Tx,
  ledger: LedgerTable,
  queries: readonly AnalysisQuery<LedgerTestKind>[],
): Promise<string[]> {
  await lockEngagementForLedgerTests(tx, ledger)
  const runs = queries.map((each) => ({...each, id: newId()}))
  const ids = pluckIds(runs)
  const payload = {ledgerId: ledger.id, ids}
  const jobId = await scheduleJob(tx.db, {kind: ledgerTestJobName, payload, accountId: tx.actor.accountId})
  for (const run of runs) await ledgerResultRows.insert(tx, {...buildResultRow(ledger, run), jobId}, run.id)
  const analysis = queries.map((each) =>
    queries.length > 1 ? formatAnalysisName(each.kind, th) : describeAnalysis(ledger, each, th),
  )
  ledgerResultRows.tell(tx, {ledgerId: ledger.id, unitId: ledger.unitId}, 'asked', {after: {analysis}})
  return ids
}

/**
 * Queues every test that applies to the ledger, with default parameters.
 * @throws Refusal conflict if tests are already running
 */
export async function queueAllLedgerTests(tx: Tx, ledger: LedgerTable): Promise<string[]> {
  await lockEngagementForLedgerTests(tx, ledger)
  const waiting = (await listLedgerResults(tx.db, ledger.id)).find(({hitCount}) => hitCount === null)
  const progress = await loadResultProgress(tx.db, waiting)
  if (progress && progress.state !== 'failed') throw conflict('analysis.problem.running')
  const usual = await loadLedgerTestDefaults(tx.db, ledger, tx.today)
  const all = listAvailableLedgerTests(getLedgerKindAndFields(ledger)).map((kind) => ({
    kind,
    parameters: ledgerTests[kind].defaults?.(usual) ?? {},
  }))
  return queueLedgerTests(tx, ledger, all)
}

/** The job that runs a batch of queued ledger tests. All results are stored in one transaction. */
export const runQueuedLedgerTests: JobRunner = async (deps, {payload, caller, progress, conclude, signal}) => {
  const ledger = orNotFound(await ledgers.one(deps.db, caller.ability, String(payload.ledgerId)))
  const rows = await ledgerResultsByIds(deps.db, payload.ids as string[])
  const outcomes = await runLedgerAnalyses(deps.db, ledger, rows.map(parseAnalysisQuery), (share) => {
    signal.throwIfAborted()
    progress(share)
  }).catch((error) => {
    if (!signal.aborted) throw error
  })
  if (!outcomes) return null
  return transact(deps, caller, async (tx) => {
    const done = rows.map((row, at) => ({row, outcome: outcomes[at] as AnalysisOutcome}))
    for (const {row, outcome} of done) await ledgerResultRows.update(tx, row, serialiseAnalysisOutcome(outcome))
    const notable = done.filter(({outcome}) => outcome.hitCount > 0 || outcome.coverage.untested.length > 0)
    const lines = notable.map(
      ({row: {kind}, outcome}) =>
        `${formatAnalysisName(kind, th)} ${describeAnalysisOutcome(ledger, {kind, ...serialiseAnalysisOutcome(outcome)}, th)}`,
    )
    const after = {analysisFound: lines.length > 0 ? lines : th('analysis.found.none')}
    ledgerResultRows.tell(tx, {ledgerId: ledger.id, unitId: ledger.unitId}, 'ended', {after})
    const result = {location: ledgerTestsPath(ledger), said: {key: 'analysis.said.ended'}}
    await conclude(tx, result)
    return result
  })
}

/**
 * Draws and stores a sample. The ledger is read before the transaction begins, so that other writers are not blocked.
 * @returns the path of the result page
 * @throws Refusal as `lockEngagementForLedgerTests` does; invalid if the ledger does not allow such a sample
 */
export async function drawAndSaveLedgerSample(
  deps: Deps,
  caller: Caller,
  ledger: LedgerTable,
  params: AnalysisQuery<SampleKind>,
): Promise<string> {
  const [outcome] = (await runLedgerAnalyses(deps.db, ledger, [params])) as [AnalysisOutcome]
  return transact(deps, caller, async (tx) => resultPath(ledger, await saveLedgerResult(tx, ledger, params, outcome)))
}

/**
 * Stores a test or sample result that was calculated without a background job.
 * @returns the result's id
 * @throws Refusal as `lockEngagementForLedgerTests` does
 */
export async function saveLedgerResult(
  tx: Tx,
  ledger: LedgerTable,
  params: AnalysisQuery,
  outcome: AnalysisOutcome,
): Promise<string> {
  await lockEngagementForLedgerTests(tx, ledger)
  const row = {...buildResultRow(ledger, params), ...serialiseAnalysisOutcome(outcome)}
  const after = {
    analysis: describeAnalysis(ledger, params, th),
    analysisFound: describeAnalysisOutcome(ledger, row, th),
  }
  return ledgerResultRows.add(tx, row, isSampleKind(params.kind) ? 'sampled' : 'ended', {after})
}
