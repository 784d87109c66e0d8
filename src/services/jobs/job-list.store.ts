// Job queries for pages and health checks.
import {sql} from 'kysely'
import {type Ability, cachedQuery, type Reader, type SqlCondition, visible} from '#core'

const summaryColumns = ['id', 'kind', 'state', 'accountId', 'progress', 'createdAt', 'runAt', 'finishedAt'] as const

/**
 * Finds a job that the reader requested or oversees. Show its result and messages only to the user who requested it.
 */
export const findVisibleJob = (db: Reader, ability: Ability, id: string) =>
  db
    .selectFrom('job')
    .select([...summaryColumns, 'attempts', 'result', 'error', 'said'])
    .where('id', '=', id)
    .where((where) => where.or([visible(ability, 'read', 'Job', 'job'), visible(ability, 'oversee', 'Job', 'job')]))
    .executeTakeFirst()

/** Reads a job's status and progress without a permission check. */
export const findJobStatus = (db: Reader, id: string) =>
  db.selectFrom('job').select(['id', 'state', 'progress', 'said', 'error']).where('id', '=', id).executeTakeFirst()

const latestJobs = cachedQuery(
  (db: Reader, {rows, before, limit}: {rows: SqlCondition; before: string | undefined; limit: number}) =>
    db
      .selectFrom('job')
      .select([...summaryColumns])
      .where(rows)
      .$if(before !== undefined, (query) => query.where('id', '<', before ?? ''))
      .orderBy('id', 'desc')
      .limit(limit),
)

/** Lists the user's own jobs that are older than the id `before`, newest first. */
export const listOwnJobs = (db: Reader, ability: Ability, before: string | null, limit: number) =>
  latestJobs(db, {rows: visible(ability, 'read', 'Job', 'job'), before: before ?? undefined, limit})

/** Hides `-secret` jobs from the administrator, because they would reveal that a secret record has changed. */
const selectNonSecretJobs = (db: Reader) => db.selectFrom('job').where('kind', 'not like', '%-secret')

/**
 * Counts overdue and failed jobs. A job is overdue if it was due, or its lease expired, before the time `late`. A job
 * is counted as failed if it failed after the time `since` or is being retried.
 */
export async function countProblemJobs(db: Reader, {late, since}: {late: string; since: string}) {
  const counted = selectNonSecretJobs(db)
    .select((select) => select.fn.countAll<number | string>().as('count'))
    .where('state', 'in', ['waiting', 'running', 'failed'])
  const overdue = await counted
    .where((where) =>
      where.or([where('state', '=', 'waiting').and('runAt', '<', late), where('leaseUntil', '<', late)]),
    )
    .executeTakeFirstOrThrow()
  const failed = await counted
    .where('error', 'is not', null)
    .where((where) => where('finishedAt', 'is', null).or('finishedAt', '>=', since))
    .executeTakeFirstOrThrow()
  return {overdue: Number(overdue.count), failed: Number(failed.count)}
}

/**
 * Lists the newest unfinished jobs for the administrator. Failures come first, because the scheduled nightly jobs alone
 * would fill the page.
 */
export const listUnfinishedJobs = (db: Reader) =>
  selectNonSecretJobs(db)
    .select([...summaryColumns, 'error'])
    .where('state', 'in', ['waiting', 'running', 'failed'])
    .orderBy((by) => by('error', 'is', null))
    .orderBy('id', 'desc')
    .limit(sql.lit(20))
    .execute()

/** The job of a kind that last succeeded or failed. */
export const findLastJobAttempt = (db: Reader, kind: string) =>
  selectNonSecretJobs(db)
    .select(['accountId', 'error', 'result'])
    .where('kind', '=', kind)
    .where((where) => where('state', '=', 'done').or('error', 'is not', null))
    .orderBy('runAt', 'desc')
    .limit(sql.lit(1))
    .executeTakeFirst()

/** How many jobs are in each state. */
export async function countJobsByState(db: Reader) {
  const counts = await selectNonSecretJobs(db)
    .select(['state', (select) => select.fn.countAll<number | string>().as('count')])
    .groupBy('state')
    .execute()
  return Object.fromEntries(counts.map(({state, count}) => [state, Number(count)]))
}
