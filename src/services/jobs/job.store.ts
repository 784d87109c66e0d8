// The job queue. A worker claims a job with a conditional update, so only one worker holds a job at a time.
import type {Kysely} from 'kysely'
import {sql} from 'kysely'
import {decodeTime} from 'ulid'
import {cachedQuery, type Database, isDuplicateKeyError, type Reader, retryOnLockConflict, type Writer} from '#core'
import {addMs, type Message, maxBackwardClockJumpMs, newId, systemNow} from '#lib'
import type {JobError} from './cause.ts'
import type {JobResult, ScheduleJobInput} from './job.ts'
import type {JobTable} from './tables.ts'

type Planner = Pick<Kysely<Database>, 'insertInto' | 'selectFrom' | 'updateTable' | 'isTransaction'>

/**
 * Queues a job, which starts after the transaction commits. If a job with the same `slot` is already waiting, returns
 * that job's id, and that job runs at the earlier of the two times.
 */
export const scheduleJob = (db: Planner, plan: ScheduleJobInput): Promise<string> =>
  // Retry on a lock conflict only if the job has a deduplication key (`slot`), so that a retry cannot queue it twice.
  // Inside a transaction, the whole transaction is retried instead.
  plan.slot && !db.isTransaction ? retryOnLockConflict(() => insertJob(db, plan)) : insertJob(db, plan)

async function insertJob(db: Planner, plan: ScheduleJobInput): Promise<string> {
  for (;;) {
    const id = newId()
    try {
      await db.insertInto('job').values(buildJobRow(id, plan)).execute()
      return id
    } catch (error) {
      if (!plan.slot || !isDuplicateKeyError(error)) throw error
    }
    const waiting = await advanceWaitingJob(db, plan.slot, plan.runAt ?? instantOf(id))
    if (waiting) return waiting
  }
}

/** Returns the creation time encoded in an id. */
const instantOf = (id: string): string => new Date(decodeTime(id)).toISOString()

const buildJobRow = (id: string, {kind, payload = {}, accountId = null, slot, runAt}: ScheduleJobInput): JobTable => ({
  id,
  kind,
  state: 'waiting',
  payload: JSON.stringify(payload),
  result: null,
  error: null,
  progress: 0,
  said: null,
  accountId,
  slot: slot ?? null,
  createdAt: instantOf(id),
  runAt: runAt ?? instantOf(id),
  leaseUntil: null,
  leasedBy: null,
  attempts: 0,
  finishedAt: null,
})

async function advanceWaitingJob(db: Planner, slot: string, runAt: string): Promise<string | null> {
  const waiting = await db.selectFrom('job').select(['id', 'runAt']).where('slot', '=', slot).executeTakeFirst()
  if (!waiting) return null
  if (waiting.runAt > runAt)
    await db.updateTable('job').set({runAt}).where('id', '=', waiting.id).where('state', '=', 'waiting').execute()
  return waiting.id
}

/** Whether a job of this kind is running or waits for a worker. A job that is planned for later does not count. */
export async function isJobDueOrRunning(db: Reader, kind: string): Promise<boolean> {
  const job = await db
    .selectFrom('job')
    .select('id')
    .where('state', 'in', ['waiting', 'running'])
    .where('runAt', '<=', instantOf(newId()))
    .where('kind', '=', kind)
    .limit(1)
    .executeTakeFirst()
  return job !== undefined
}

/** Identifies the worker that holds a job; updates from any other are ignored. */
export type JobLease = Pick<JobTable, 'id' | 'attempts'> & {holder: string}

export type ClaimedJob = Pick<JobTable, 'id' | 'kind' | 'payload' | 'accountId' | 'attempts'>

type Db = Kysely<Database>

/**
 * Claims the next job of these types that is due, or that another worker abandoned (its lease has expired). Returns
 * null if there is no such job. An abandoned attempt is recorded as failed, because its own worker could not record it.
 */
export async function claimNextJob(
  db: Db,
  kinds: string[],
  lease: {holder: string; now: string; until: string},
): Promise<ClaimedJob | null> {
  if (kinds.length === 0) return null
  for (;;) {
    const [next] = await nextJob(db, {kinds, now: lease.now})
    if (!next) return null
    const attempts = next.attempts + 1
    const failure = next.state === 'running' && {error: JSON.stringify(buildAbandonedError(next.id))}
    const {numUpdatedRows} = await retryOnLockConflict(() =>
      db
        .updateTable('job')
        .set({state: 'running', leasedBy: lease.holder, leaseUntil: lease.until, attempts, slot: null, ...failure})
        .where('id', '=', next.id)
        // Claim the job if it is unchanged since it was read, or if this worker already holds it. The second case
        // arises on a retry, when the first update was committed but the database node failed before confirming it.
        .where(({or, and}) =>
          or([and({state: next.state, attempts: next.attempts}), and({leasedBy: lease.holder, attempts})]),
        )
        .executeTakeFirst(),
    )
    if (numUpdatedRows === 1n) return {...next, attempts}
  }
}

const buildAbandonedError = (id: string): JobError => ({
  key: 'job.error.fault',
  values: {id},
  cause: {key: 'job.cause.abandoned'},
})

const nextJob = cachedQuery((db: Reader, {kinds, now}: {kinds: string[]; now: string}) =>
  db
    .selectFrom('job')
    .select(['id', 'kind', 'payload', 'accountId', 'attempts', 'state'])
    .where((where) =>
      where.or([
        where.and([where('state', '=', 'waiting'), where('runAt', '<=', now)]),
        where.and([where('state', '=', 'running'), where('leaseUntil', '<', now)]),
      ]),
    )
    .where('kind', 'in', kinds)
    .orderBy('runAt')
    .orderBy('id')
    .limit(sql.lit(1)),
)

/** Updates a job under this lease. Returns false if another worker has claimed the job or the job has ended. */
async function update(
  db: Pick<Writer, 'updateTable'>,
  {id, attempts, holder}: JobLease,
  changes: Partial<JobTable>,
): Promise<boolean> {
  const {numUpdatedRows} = await db
    .updateTable('job')
    .set(changes)
    .where('id', '=', id)
    .where('state', '=', 'running')
    .where('leasedBy', '=', holder)
    .where('attempts', '=', attempts)
    .executeTakeFirst()
  return numUpdatedRows === 1n
}

/** Renews the lease and stores the progress. */
export const renewLease = (
  db: Db,
  lease: JobLease,
  until: string,
  progress: {thousandths: number; said: Message | null},
) =>
  update(db, lease, {
    leaseUntil: until,
    progress: progress.thousandths,
    said: progress.said && JSON.stringify(progress.said),
  })

const clearedLease = {leaseUntil: null, leasedBy: null, said: null}

export const finishJob = (db: Pick<Writer, 'updateTable'>, lease: JobLease, result: JobResult, now: string) =>
  update(db, lease, {
    ...clearedLease,
    state: 'done',
    error: null,
    progress: 1000,
    result: JSON.stringify(result),
    finishedAt: now,
  })

export const failJob = (db: Db, lease: JobLease, error: Message, now: string) =>
  update(db, lease, {...clearedLease, state: 'failed', error: JSON.stringify(error), finishedAt: now})

/** Puts a job back in the queue, to be taken again from `runAt` on. */
export const requeueJob = (db: Db, lease: JobLease, runAt: string, attempts: number, error?: Message) =>
  update(db, lease, {...clearedLease, state: 'waiting', runAt, attempts, ...(error && {error: JSON.stringify(error)})})

/**
 * Requeues jobs that were scheduled or claimed while the clock was ahead. They would otherwise wait until that time
 * really arrives.
 */
export function requeueJobsAfterClockSkew(db: Db) {
  const now = new Date(systemNow()).toISOString()
  const ahead = addMs(now, maxBackwardClockJumpMs)
  return db
    .updateTable('job')
    .set({...clearedLease, state: 'waiting', createdAt: now, runAt: now})
    .where('state', 'in', ['waiting', 'running'])
    .where((where) => where('createdAt', '>', ahead).or('leaseUntil', '>', ahead))
    .execute()
}

/** Deletes jobs that ended before an instant; returns how many. */
export async function deleteFinishedJobs(db: Db, before: string): Promise<number> {
  const {numDeletedRows} = await db
    .deleteFrom('job')
    .where('state', 'in', ['done', 'failed'])
    .where('finishedAt', '<', before)
    .executeTakeFirst()
  return Number(numDeletedRows)
}
