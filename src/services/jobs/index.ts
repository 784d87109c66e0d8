// Background jobs: a queue in the database, the nightly schedule, and the pages that show their progress.
import {hasRole, type Module} from '#core'
import {addMs, dayMs} from '#lib'
import {deleteFinishedJobs} from './job.store.ts'
import type {JobRunner} from './job.ts'

declare module '#core' {
  interface Permissions {
    Job: 'read' | 'oversee'
  }
}

export {describeErrorCause, formatJobFailure} from './cause.ts'
export {jobRow} from './job.page.ts'
export {isJobDueOrRunning, scheduleJob} from './job.store.ts'
export type {JobResult, JobRun, JobRunner} from './job.ts'
export {countJobsByState, countProblemJobs, findLastJobAttempt, listUnfinishedJobs} from './job-list.store.ts'
export {isJobActive, type JobProgress, loadJobProgress} from './job-progress.ts'
export {type LegalHoldTable, listActiveLegalHolds, skipUnderLegalHold} from './legal-hold.store.ts'
export {getNightlyRotation, isInNightlyRotation, type NightlyRotation} from './nightly-rotation.ts'
export {rebuildDerivedKeys} from './renew-keys.ts'
export {runJobs, scheduleNightlyJobsNow, startJobs} from './start-jobs.ts'

const retentionDays = 90

/** Deletes finished jobs after the retention period, because their payloads and results may name people. */
const deleteOldJobs: JobRunner = async (deps) => {
  const before = addMs(deps.clock.now(), -retentionDays * dayMs)
  return {forgotten: await deleteFinishedJobs(deps.db, before)}
}

export const jobs: Module = {
  name: 'jobs',
  pages: {under: ['jobs'], read: async () => (await import('./job.routes.ts')).jobRoutes},
  lists: async () => [(await import('./job.list.ts')).jobList],
  abilities({actor, allow}) {
    if (actor.accountId) allow('read', 'Job', {accountId: actor.accountId})
    if (hasRole(actor, 'administrator')) allow('oversee', 'Job')
  },
  jobs: {'jobs.forget': deleteOldJobs},
}
