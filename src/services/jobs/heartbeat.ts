// Keeps a running job's lease alive and stores its progress, outside the job's own transaction.

import type {Deps} from '#core'
import type {Message} from '#lib'
import {systemNow} from '#lib'
import {type JobLease, renewLease} from './job.store.ts'

export type RunningJobProgress = {thousandths: number; said: Message | null}

/**
 * The in-memory progress of the jobs running in this process, by job id. The embedded database has only one write
 * connection, so progress cannot be saved while a job's own transaction is open. Job ids are never reused, so one map
 * serves all jobs.
 */
const progressByJobId = new Map<string, RunningJobProgress>()

/** Returns the progress of a job running in this process, or null for any other job. */
export const getLocalJobProgress = (id: string): RunningJobProgress | null => progressByJobId.get(id) ?? null

export type JobHeartbeat = {
  progress(done: number, message?: Message): void
  /** Aborted when this process shuts down, or when another one has taken the job over. */
  signal: AbortSignal
  release(): Promise<void>
}

const heartbeatMs = 1000

/**
 * Starts a heartbeat that stores a job's progress at most once a second, and renews the lease when a third of it has
 * elapsed.
 */
export function startJobHeartbeat(deps: Deps, lease: JobLease, leaseMs: number, closing: AbortSignal): JobHeartbeat {
  const lost = new AbortController()
  let latest: RunningJobProgress = {thousandths: 0, said: null}
  let written = latest
  let renewed = systemNow()
  let writing: Promise<void> | null = null
  progressByJobId.set(lease.id, latest)

  const write = async () => {
    const now = systemNow()
    const progress = latest
    try {
      const until = new Date(now + leaseMs).toISOString()
      if (!(await renewLease(deps.db, lease, until, progress))) lost.abort()
      renewed = now
      written = progress
    } catch (error) {
      deps.log.warn({err: error, job: lease.id}, 'lease not renewed')
      if (systemNow() - renewed > leaseMs) lost.abort()
    }
    writing = null
  }

  const timer = setInterval(() => {
    if (writing || (latest === written && systemNow() - renewed < leaseMs / 3)) return
    writing = write()
  }, heartbeatMs)

  return {
    progress(done, message) {
      latest = {thousandths: Math.round(Math.min(1, Math.max(0, done)) * 1000), said: message ?? latest.said}
      progressByJobId.set(lease.id, latest)
    },
    signal: AbortSignal.any([closing, lost.signal]),
    async release() {
      clearInterval(timer)
      await writing
      progressByJobId.delete(lease.id)
    },
  }
}
