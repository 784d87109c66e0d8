// A job is a row with a lease: any process may run it, the job of a process that died is taken over, and its progress
// is visible from all of them.

import type {Caller, Deps, Tx} from '#core'
import {addMs, dayMs, type Message} from '#lib'

const jobStates = ['waiting', 'running', 'done', 'failed'] as const
export type JobState = (typeof jobStates)[number]

/**
 * `location` (a path of this installation, with `open` as the text of the link) and `said` are shown on the job's page;
 * the rest is for the job itself.
 */
export type JobResult = {location?: string; open?: Message; said?: Message; [more: string]: unknown}

/**
 * What a runner is given. `progress` is 0..1; it may be reported as often as one likes and is stored at most once a
 * second.
 */
export type JobRun = {
  id: string
  payload: Record<string, unknown>
  /** The account that asked, with its ability of today; the system for work that nobody asked for. */
  caller: Caller
  progress(done: number, message?: Message): void
  /**
   * Ends the job within the runner's own transaction, so that the work and its result are committed together: after a
   * crash the work is neither done twice nor reported wrongly. @throws Error when another program has taken the job
   * over
   */
  conclude(tx: Pick<Tx, 'db'>, result: JobResult): Promise<void>
  /** Aborted when the process shuts down or has lost the lease: finish the current step and return null. */
  signal: AbortSignal
}

/**
 * Does the work of one job. What it returns is stored as the job's result; null means that it stopped early and wants
 * to run again. It must tolerate being run again after a crash. A refusal fails the job with its own message; after any
 * other error the job is tried again, three times in all.
 */
export type JobRunner = (deps: Deps, run: JobRun) => Promise<JobResult | null>

/** What `planJob` is given. The name of each kind is the message `job.kind.<kind>`. */
export type JobPlan = {
  kind: string
  payload?: Record<string, unknown>
  /** The account that asked; absent for work that nobody asked for. */
  accountId?: string | null
  /** Only one job waits in each slot; whoever plans another gets the id of the waiting one. */
  slot?: string
  /** Not before this instant. */
  runAt?: string
}

export const mostAttempts = 3

/** How long a job waits before it is tried again after a fault, in milliseconds. */
export const pauseAfter = (attempts: number): number => attempts * 30_000

/** Planned each night, in this order: what changes records comes before the check of all of them. */
export const nightly = [
  'identity.forget',
  'files.forget',
  'jobs.forget',
  'mail.forget',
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
  'monday.mail',
  'compliance.check-all',
  'compliance.forecast',
  'search.index',
  'trail.mail-seal',
  'backup.make',
]

/** The next 01:00 in Bangkok (18:00 UTC) after an instant. */
export function nextNight(now: string): string {
  const tonight = `${now.slice(0, 10)}T18:00:00.000Z`
  return now < tonight ? tonight : addMs(tonight, dayMs)
}

declare module '#core' {
  interface Module {
    /** By job name, which is stored with each planned job. */
    jobs?: Record<string, JobRunner>
  }
}
