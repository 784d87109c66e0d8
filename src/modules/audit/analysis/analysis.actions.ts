import {type Caller, type Deps, inWork, translator, type Work} from '#core'
import {conflict, newId, notFound} from '#lib'
import {type JobRunner, planJob} from '#services/jobs'
import type {EngagementTable} from '../engagement/tables.ts'
import {ledgers} from '../ledger/ledger.store.ts'
import type {LedgerTable} from '../ledger/tables.ts'
import {writtenEngagement} from '../paper/working-paper.actions.ts'
import {requireTeam} from '../team/team.ts'
import {requireUnimpaired} from '../team/unimpaired.ts'
import {
  type Asked,
  isSample,
  resultAddress,
  type SampleKind,
  type TestKind,
  testLedgerJob,
  testsAddress,
} from './analysis.ts'
import {shapeOf} from './book.store.ts'
import {ledgerTests, offeredTests} from './ledger-tests.ts'
import {type Outcome, outcomesOf} from './outcome.ts'
import {progressOf, results, resultsById, resultsOf} from './result.store.ts'
import {askedOf, nameOf, outcomeText, sentenceOf, storedOutcome} from './result.ts'
import {usualFor} from './usual.store.ts'

const th = translator('th')

/**
 * The ledger's engagement, locked, for somebody who may test it: of the team, not impaired, while papers are written.
 * @throws Refusal not-found, forbidden; conflict: too early or too late
 */
export async function testedEngagement(work: Work, ledger: LedgerTable): Promise<EngagementTable> {
  const engagement = await writtenEngagement(work, ledger.engagementId, 'work')
  work.require('work', 'Ledger', ledger)
  await requireTeam(work, engagement)
  await requireUnimpaired(work, engagement)
  if (ledger.state !== 'confirmed') throw conflict('analysis.problem.notConfirmed')
  return engagement
}

const rowOf = ({id, unitId}: LedgerTable, {kind, parameters}: Asked) => ({
  ledgerId: id,
  unitId,
  kind,
  parameters: JSON.stringify(parameters),
})

/** Records the tests with their parameters, and has a job run them. @returns the ids of their results */
export async function askTests(work: Work, ledger: LedgerTable, asked: readonly Asked<TestKind>[]): Promise<string[]> {
  await testedEngagement(work, ledger)
  const runs = asked.map((each) => ({...each, id: newId()}))
  const ids = runs.map(({id}) => id)
  const payload = {ledgerId: ledger.id, ids}
  const jobId = await planJob(work.db, {kind: testLedgerJob, payload, accountId: work.actor.accountId})
  for (const run of runs) await results.insert(work, {...rowOf(ledger, run), jobId}, run.id)
  const analysis = asked.map((each) => (asked.length > 1 ? nameOf(each.kind, th) : sentenceOf(ledger, each, th)))
  results.tell(work, {ledgerId: ledger.id, unitId: ledger.unitId}, 'asked', {after: {analysis}})
  return ids
}

/** Asks for every test that the ledger allows, with its defaults. @throws Refusal conflict: tests are running */
export async function askAllTests(work: Work, ledger: LedgerTable): Promise<string[]> {
  await testedEngagement(work, ledger)
  const waiting = (await resultsOf(work.db, ledger.id)).find(({hitCount}) => hitCount === null)
  const progress = await progressOf(work.db, waiting)
  if (progress && progress.state !== 'failed') throw conflict('analysis.problem.running')
  const usual = await usualFor(work.db, ledger, work.today)
  const all = offeredTests(shapeOf(ledger)).map((kind) => ({
    kind,
    parameters: ledgerTests[kind].defaults?.(usual) ?? {},
  }))
  return askTests(work, ledger, all)
}

/** Runs the tests that were asked for together. Their results are stored at once, or not at all. */
export const testLedger: JobRunner = async (deps, {payload, caller, progress, conclude, signal}) => {
  const ledger = await ledgers.one(deps.db, caller.ability, String(payload.ledgerId))
  if (!ledger) throw notFound()
  const rows = await resultsById(deps.db, payload.ids as string[])
  const outcomes = await outcomesOf(deps.db, ledger, rows.map(askedOf), (share) => {
    signal.throwIfAborted()
    progress(share)
  }).catch((error) => {
    if (!signal.aborted) throw error
  })
  if (!outcomes) return null
  return inWork(deps, caller, async (work) => {
    const done = rows.map((row, at) => ({row, outcome: outcomes[at] as Outcome}))
    for (const {row, outcome} of done) await results.update(work, row, storedOutcome(outcome))
    const notable = done.filter(({outcome}) => outcome.hitCount > 0 || outcome.coverage.untested.length > 0)
    const lines = notable.map(
      ({row: {kind}, outcome}) => `${nameOf(kind, th)} ${outcomeText(ledger, {kind, ...storedOutcome(outcome)}, th)}`,
    )
    const after = {analysisFound: lines.length > 0 ? lines : th('analysis.found.none')}
    results.tell(work, {ledgerId: ledger.id, unitId: ledger.unitId}, 'ended', {after})
    const result = {location: testsAddress(ledger), said: {key: 'analysis.said.ended'}}
    await conclude(work, result)
    return result
  })
}

/**
 * Draws a sample and keeps it. The ledger is read before the unit of work begins, so that nobody waits to write.
 * @returns its address @throws Refusal as `testedEngagement`; invalid: the ledger allows no such sample
 */
export async function sampleLedger(
  deps: Deps,
  caller: Caller,
  ledger: LedgerTable,
  asked: Asked<SampleKind>,
): Promise<string> {
  const [outcome] = (await outcomesOf(deps.db, ledger, [asked])) as [Outcome]
  return inWork(deps, caller, async (work) => resultAddress(ledger, await keepResult(work, ledger, asked, outcome)))
}

/** Keeps a result that took no job. @returns its id @throws Refusal as `testedEngagement` */
export async function keepResult(work: Work, ledger: LedgerTable, asked: Asked, outcome: Outcome): Promise<string> {
  await testedEngagement(work, ledger)
  const row = {...rowOf(ledger, asked), ...storedOutcome(outcome)}
  const after = {analysis: sentenceOf(ledger, asked, th), analysisFound: outcomeText(ledger, row, th)}
  return results.add(work, row, isSample(asked.kind) ? 'sampled' : 'ended', {after})
}
