// What pages and the health checks read of the jobs.
import {sql} from 'kysely'
import {type Ability, cachedQuery, type Reader, type SqlCondition, visible} from '#core'

const shown = ['id', 'kind', 'state', 'accountId', 'progress', 'createdAt', 'runAt', 'finishedAt'] as const

/** A job, if this reader may see it; its payload, result and messages only for the person who asked. */
export const jobForReader = (db: Reader, ability: Ability, id: string) =>
  db
    .selectFrom('job')
    .select([...shown, 'attempts', 'result', 'error', 'said'])
    .where('id', '=', id)
    .where((where) => where.or([visible(ability, 'read', 'Job', 'job'), visible(ability, 'oversee', 'Job', 'job')]))
    .executeTakeFirst()

/** The state of a job, whoever asked for it. */
export const jobStanding = (db: Reader, id: string) =>
  db.selectFrom('job').select(['id', 'state', 'progress', 'said', 'error']).where('id', '=', id).executeTakeFirst()

const latestJobs = cachedQuery(
  (db: Reader, {rows, before, limit}: {rows: SqlCondition; before: string | undefined; limit: number}) =>
    db
      .selectFrom('job')
      .select([...shown])
      .where(rows)
      .$if(before !== undefined, (query) => query.where('id', '<', before ?? ''))
      .orderBy('id', 'desc')
      .limit(limit),
)

/** One's own jobs, newest first, from below the id `before`. */
export const jobsOf = (db: Reader, ability: Ability, before: string | null, limit: number) =>
  latestJobs(db, {rows: visible(ability, 'read', 'Job', 'job'), before: before ?? undefined, limit})

/** Hides `-secret` jobs from the administrator, because they would reveal that a secret record has changed. */
const openJobs = (db: Reader) => db.selectFrom('job').where('kind', 'not like', '%-secret')

/** Jobs that nobody has taken or held since `late`, and jobs that failed since an instant or are being tried again. */
export async function jobsInTrouble(db: Reader, {late, since}: {late: string; since: string}) {
  const counted = openJobs(db)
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

/** The newest jobs that are not done, for the administrator. Failures come first: the night's plan alone fills a page. */
export const unfinishedJobs = (db: Reader) =>
  openJobs(db)
    .select([...shown, 'error'])
    .where('state', 'in', ['waiting', 'running', 'failed'])
    .orderBy((by) => by('error', 'is', null))
    .orderBy('id', 'desc')
    .limit(sql.lit(20))
    .execute()

/** The job of a kind that last succeeded or failed. */
export const lastAttempt = (db: Reader, kind: string) =>
  openJobs(db)
    .select(['accountId', 'error', 'result'])
    .where('kind', '=', kind)
    .where((where) => where('state', '=', 'done').or('error', 'is not', null))
    .orderBy('runAt', 'desc')
    .limit(sql.lit(1))
    .executeTakeFirst()

/** How many jobs are in each state. */
export async function jobCounts(db: Reader) {
  const counts = await openJobs(db)
    .select(['state', (select) => select.fn.countAll<number | string>().as('count')])
    .groupBy('state')
    .execute()
  return Object.fromEntries(counts.map(({state, count}) => [state, Number(count)]))
}
