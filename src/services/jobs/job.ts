// A job is a database row with a lease. Any process can run a job, read its progress, or take it over from a process
// that died.

import type {Caller, Deps, Tx} from '#core'
import {addMs, dayMs, type Message} from '#lib'

const jobStates = ['waiting', 'running', 'done', 'failed'] as const
export type JobState = (typeof jobStates)[number]

/**
 * The stored result of a job. The job's page displays three properties: `said` is the result message, `location` is the
 * local path to link to, and `open` is the link's label. Other properties are for the job's own use.
 */
export type JobResult = {location?: string; open?: Message; said?: Message; [more: string]: unknown}

/**
 * The context passed to a job runner. `progress` takes a value from 0 to 1; it can be called at any rate and is stored
 * at most once a second.
 */
export type JobRun = {
  id: string
  payload: Record<string, unknown>
  /** The account that requested the job, with its current permissions, or the system for automatic jobs. */
  caller: Caller
  progress(done: number, message?: Message): void
  /**
   * Marks the job as finished inside the transaction that does its work, so that both are committed together. After a
   * crash, the work is then neither repeated nor reported wrongly.
   * @throws Error if another process has taken over the job
   */
  conclude(tx: Pick<Tx, 'db'>, result: JobResult): Promise<void>
  /** Aborted when the process shuts down or has lost the lease: finish the current step and return null. */
  signal: AbortSignal
}

/**
 * Runs one job and returns its result, or null if it stopped early and must run again. A runner must be safe to repeat
 * after a crash. A refusal fails the job with the refusal's message; other errors are retried, for three attempts in
 * total.
 */
export type JobRunner = (deps: Deps, run: JobRun) => Promise<JobResult | null>

/** The input of `scheduleJob`. Each job type needs a label in the message `job.kind.<kind>`. */
export type ScheduleJobInput = {
  kind: string
  payload?: Record<string, unknown>
  /** The account that requested the job. Absent for automatic jobs. */
  accountId?: string | null
  /** A deduplication key. If a job with this key is already waiting, scheduling returns that job's id. */
  slot?: string
  /** The earliest time at which the job may run. */
  runAt?: string
}

export const maxJobAttempts = 3

/** How long a job waits before it is tried again after a fault, in milliseconds. */
export const jobRetryDelayMs = (attempts: number): number => attempts * 30_000

/**
 * The jobs scheduled each night, in running order. Jobs that change records come before the compliance check of all
 * records.
 */
export const nightlyJobKinds = [
  'identity.forget',
  'files.forget',
  'jobs.forget',
  'mail.forget',
  'texts.forget',
  'traffic.forget',
  'personnel.forget-imports',
  'personnel.take-effect',
  'personnel.apply-orders',
  'personnel.hand-over',
  'committee.follow-seats',
  'committee.read-enclosures',
  'performance.follow-officials',
  'salary.recheck',
  'development.follow-superiors',
  'integrity.guard',
  'integrity.follow-members',
  'damrongtham.remind',
  'dispatch.follow',
  'invariants.check-all',
  'monday.mail',
  'compliance.check-all',
  'compliance.forecast',
  'search.index',
  'trail.mail-seal',
  'backup.make',
]

/** The next 01:00 in Bangkok (18:00 UTC) after an instant. */
export function nextNightlyRunTime(now: string): string {
  const tonight = `${now.slice(0, 10)}T18:00:00.000Z`
  return now < tonight ? tonight : addMs(tonight, dayMs)
}

declare module '#core' {
  interface Module {
    /** The module's job runners by job type. The keys are stored with each scheduled job. */
    jobs?: Record<string, JobRunner>
  }
}
