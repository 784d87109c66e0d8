// Claims one job, runs it and records its success, failure or retry.
import {type Caller, type Deps, modulesFor, system, tryAgain} from '#core'
import {addMs, believedInstant, hasClockLeapt, type Message, Refusal, readJson} from '#lib'
import {actorOfAccount} from '#services/accounts'
import {causeOf, type JobError} from './cause.ts'
import {holdJob} from './hold.ts'
import {failJob, finishJob, type Lease, returnJob, type TakenJob, takeJob} from './job.store.ts'
import {type JobResult, type JobRunner, mostAttempts, nightly, pauseAfter} from './job.ts'

export type Runners = Map<string, JobRunner>

/** The runners of all modules, by the kind of job. */
export const runnersOf = (deps: Pick<Deps, 'modules'>): Runners =>
  new Map(deps.modules.flatMap((module) => Object.entries(module.jobs ?? {})))

/** A worker that claims jobs: its id, its lease duration, and the signal that stops it. */
export type Taker = {holder: string; leaseMs: number; closing: AbortSignal}

/** Takes one due job and runs it. Returns its id and kind, or null when none is due. */
export async function runNext(deps: Deps, runners: Runners, taker: Taker): Promise<{id: string; kind: string} | null> {
  if (hasClockLeapt()) return null
  const now = deps.clock.now()
  const until = addMs(now, taker.leaseMs)
  const job = await takeJob(deps.db, [...runners.keys()], {holder: taker.holder, now, until})
  const runner = job && runners.get(job.kind)
  if (!job || !runner) return null
  const lease: Lease = {id: job.id, attempts: job.attempts, holder: taker.holder}
  // Every earlier attempt ended with its process dying, so another attempt would crash this process too.
  if (job.attempts > mostAttempts) await fail(deps, lease, {key: 'job.error.interrupted'})
  else await run(deps, job, lease, runner, taker)
  return {id: job.id, kind: job.kind}
}

async function run(deps: Deps, job: TakenJob, lease: Lease, runner: JobRunner, taker: Taker): Promise<void> {
  const caller = await callerOf(deps, job)
  if (!caller) return fail(deps, lease, {key: 'job.error.accountClosed'})
  if (isSwitchedOff(deps, job, caller))
    return void (await tryAgain(() => finishJob(deps.db, lease, {}, deps.clock.now())))
  const hold = holdJob(deps, lease, taker.leaseMs, taker.closing)
  const {id} = job
  const payload = readJson(job.payload)
  try {
    const conclude = concludeWith(deps, lease)
    const result = await runner(deps, {id, payload, caller, progress: hold.progress, conclude, signal: hold.signal})
    await hold.release()
    if (result) await tryAgain(() => finishJob(deps.db, lease, result, deps.clock.now()))
    else await tryAgain(() => returnJob(deps.db, lease, deps.clock.now(), lease.attempts - 1))
  } catch (error) {
    await hold.release()
    await ended(deps, lease, error)
  }
}

/**
 * Returns whether a job is the nightly job of a disabled module. The module's other jobs, such as rebuilding keys,
 * still run to keep its data readable.
 */
const isSwitchedOff = (deps: Deps, {kind}: TakenJob, caller: Caller): boolean =>
  nightly.includes(kind) && !modulesFor(deps, caller).some(({jobs}) => jobs?.[kind])

/**
 * Builds the caller for a job, with the requesting account's current permissions. Returns null if the account is
 * closed.
 */
async function callerOf(deps: Deps, {id, accountId}: TakenJob): Promise<Caller | null> {
  const origin = {address: null, requestId: id}
  const actor = accountId ? await actorOfAccount(deps.db, accountId, deps.clock.today()) : system
  return actor && {actor, ability: await deps.abilityOf(actor), ...origin}
}

const concludeWith =
  (deps: Deps, lease: Lease) =>
  async (tx: Parameters<Parameters<JobRunner>[1]['conclude']>[0], result: JobResult): Promise<void> => {
    if (await finishJob(tx.db, lease, result, deps.clock.now())) return
    throw new Error(`job ${lease.id} was taken over by another program`)
  }

const busyMs = 10_000

async function ended(deps: Deps, lease: Lease, error: unknown): Promise<void> {
  // The database was busy with another writer, or the clock has jumped, so this attempt does not count.
  if (hasClockLeapt() || (error instanceof Refusal && error.kind === 'busy')) {
    const soon = believedInstant() ?? addMs(deps.clock.now(), busyMs)
    await tryAgain(() => returnJob(deps.db, lease, soon, lease.attempts - 1))
    return
  }
  if (error instanceof Refusal) return fail(deps, lease, error.reason)
  deps.log.error({err: error, job: lease.id})
  const fault: JobError = {key: 'job.error.fault', values: {id: lease.id}, cause: causeOf(error)}
  if (lease.attempts >= mostAttempts) return fail(deps, lease, fault)
  const again = addMs(deps.clock.now(), pauseAfter(lease.attempts))
  await tryAgain(() => returnJob(deps.db, lease, again, lease.attempts, fault))
}

const fail = async (deps: Deps, lease: Lease, why: Message): Promise<void> =>
  void (await tryAgain(() => failJob(deps.db, lease, why, deps.clock.now())))
