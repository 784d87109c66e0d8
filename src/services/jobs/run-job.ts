// Claims one job, runs it and records its success, failure or retry.
import {setTimeout as pause} from 'node:timers/promises'
import {
  type Caller,
  type Deps,
  isDatabaseUnavailable,
  listEnabledModules,
  retryOnLockConflict,
  systemActor,
} from '#core'
import {addMs, getTrustedTimeAfterJump, hasClockJumped, type Message, Refusal, readJson} from '#lib'
import {findAccountActor} from '#services/accounts'
import {describeErrorCause, type JobError} from './cause.ts'
import {startJobHeartbeat} from './heartbeat.ts'
import {type ClaimedJob, claimNextJob, failJob, finishJob, type JobLease, requeueJob} from './job.store.ts'
import {type JobResult, type JobRunner, jobRetryDelayMs, maxJobAttempts, nightlyJobKinds} from './job.ts'

export type JobRunners = Map<string, JobRunner>

/** The runners of all modules, by the kind of job. */
export const collectJobRunners = (deps: Pick<Deps, 'modules'>): JobRunners =>
  new Map(deps.modules.flatMap((module) => Object.entries(module.jobs ?? {})))

/** A worker that claims jobs: its id, its lease duration, and the signal that stops it. */
export type JobWorker = {holder: string; leaseMs: number; closing: AbortSignal}

/** Takes one due job and runs it. Returns its id and kind, or null when none is due. */
export async function runNextJob(
  deps: Deps,
  runners: JobRunners,
  worker: JobWorker,
): Promise<{id: string; kind: string} | null> {
  if (hasClockJumped()) return null
  const now = deps.clock.now()
  const until = addMs(now, worker.leaseMs)
  const job = await claimNextJob(deps.db, [...runners.keys()], {holder: worker.holder, now, until})
  const runner = job && runners.get(job.kind)
  if (!job || !runner) return null
  const lease: JobLease = {id: job.id, attempts: job.attempts, holder: worker.holder}
  // Every earlier attempt ended with its process dying, so another attempt would crash this process too.
  if (job.attempts > maxJobAttempts) await fail(deps, lease, {key: 'job.error.interrupted'})
  else await run(deps, job, lease, runner, worker)
  return {id: job.id, kind: job.kind}
}

async function run(deps: Deps, job: ClaimedJob, lease: JobLease, runner: JobRunner, worker: JobWorker): Promise<void> {
  const caller = await loadJobCaller(deps, job)
  if (!caller) return fail(deps, lease, {key: 'job.error.accountClosed'})
  if (isSwitchedOff(deps, job, caller))
    return void (await retryOnLockConflict(() => finishJob(deps.db, lease, {}, deps.clock.now())))
  const hold = startJobHeartbeat(deps, lease, worker.leaseMs, worker.closing)
  const {id} = job
  const payload = readJson(job.payload)
  try {
    const conclude = concludeWith(deps, lease)
    const result = await runner(deps, {id, payload, caller, progress: hold.progress, conclude, signal: hold.signal})
    await hold.release()
    if (result) await retryOnLockConflict(() => finishJob(deps.db, lease, result, deps.clock.now()))
    else await retryOnLockConflict(() => requeueJob(deps.db, lease, deps.clock.now(), lease.attempts - 1))
  } catch (error) {
    await hold.release()
    if (!isPostponed(error) && !(error instanceof Refusal)) deps.log.error({err: error, job: lease.id})
    await retryWhileDatabaseAway(worker, () => storeJobError(deps, lease, error))
  }
}

const reconnectMs = 500

/**
 * Runs `act` again until a restarted database is back, for as long as a lease lasts. After that time the job counts as
 * abandoned, and is claimed again.
 */
async function retryWhileDatabaseAway({leaseMs, closing}: JobWorker, act: () => Promise<void>): Promise<void> {
  const until = performance.now() + leaseMs
  for (;;) {
    try {
      return await act()
    } catch (error) {
      if (!isDatabaseUnavailable(error) || closing.aborted || performance.now() > until) throw error
      await pause(reconnectMs)
    }
  }
}

/**
 * Returns whether a job is the nightly job of a disabled module. The module's other jobs, such as rebuilding keys,
 * still run to keep its data readable.
 */
const isSwitchedOff = (deps: Deps, {kind}: ClaimedJob, caller: Caller): boolean =>
  nightlyJobKinds.includes(kind) && !listEnabledModules(deps, caller).some(({jobs}) => jobs?.[kind])

/**
 * Builds the caller for a job, with the requesting account's current permissions. Returns null if the account is
 * closed.
 */
async function loadJobCaller(deps: Deps, {id, accountId}: ClaimedJob): Promise<Caller | null> {
  const origin = {address: null, requestId: id}
  const actor = accountId ? await findAccountActor(deps.db, accountId, deps.clock.today()) : systemActor
  return actor && {actor, ability: await deps.abilityOf(actor), ...origin}
}

const concludeWith =
  (deps: Deps, lease: JobLease) =>
  async (tx: Parameters<Parameters<JobRunner>[1]['conclude']>[0], result: JobResult): Promise<void> => {
    if (await finishJob(tx.db, lease, result, deps.clock.now())) return
    throw new Error(`job ${lease.id} was taken over by another program`)
  }

const busyMs = 10_000

/** Whether an attempt does not count, because the database was busy with another writer or the clock has jumped. */
const isPostponed = (error: unknown): boolean => hasClockJumped() || (error instanceof Refusal && error.kind === 'busy')

async function storeJobError(deps: Deps, lease: JobLease, error: unknown): Promise<void> {
  if (isPostponed(error)) {
    const soon = getTrustedTimeAfterJump() ?? addMs(deps.clock.now(), busyMs)
    await retryOnLockConflict(() => requeueJob(deps.db, lease, soon, lease.attempts - 1))
    return
  }
  if (error instanceof Refusal) return fail(deps, lease, error.reason)
  const fault: JobError = {key: 'job.error.fault', values: {id: lease.id}, cause: describeErrorCause(error)}
  if (lease.attempts >= maxJobAttempts) return fail(deps, lease, fault)
  const again = addMs(deps.clock.now(), jobRetryDelayMs(lease.attempts))
  await retryOnLockConflict(() => requeueJob(deps.db, lease, again, lease.attempts, fault))
}

const fail = async (deps: Deps, lease: JobLease, why: Message): Promise<void> =>
  void (await retryOnLockConflict(() => failJob(deps.db, lease, why, deps.clock.now())))
