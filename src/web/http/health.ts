// Tells monitoring programs whether the application and its database answer. Comes before sessions and everything else.

import type {Context, Middleware} from 'koa'
import {createWriteProbe, type Deps, isAwaitingRestore} from '#core'
import type {RequestState} from './context.ts'

const failedSignInMs = 30_000

/**
 * Middleware that answers `/health` for monitors without a session: 200 or 503 with a one-word status. With a session,
 * the same path is the administrator's status page.
 */
export function healthMiddleware(deps: Deps): Middleware<RequestState> {
  const {db, clock} = deps
  const canWrite = createWriteProbe(db)
  // Remember when a sign-in last failed because the disk was full. The health check's test write can miss a full disk:
  // on a database server, its table may still have free space when the tables used for signing in do not.
  let failedAt = 0

  function noteSignIn({status}: Context): void {
    if (status === 507) failedAt = Date.parse(clock.now())
    if (status === 303) failedAt = 0
  }

  async function currentStatus(): Promise<string> {
    if (await isAwaitingRestore(deps)) return 'restoring'
    const isWritable = await canWrite(clock.now())
    // A recent sign-in that could not be saved (`failedAt`) normally keeps the status at 'cannot-write'. Once the test
    // write fails too, forget that sign-in. The test write alone will then show when the disk has space again.
    if (!isWritable) failedAt = 0
    return isWritable && Math.abs(Date.parse(clock.now()) - failedAt) > failedSignInMs ? 'ok' : 'cannot-write'
  }

  async function answer(ctx: Context): Promise<void> {
    const status = await currentStatus().catch(() => 'database-away')
    ctx.status = status === 'ok' ? 200 : 503
    ctx.set('Cache-Control', 'no-store')
    ctx.body = {status}
  }

  return function answerHealth(ctx, next) {
    if (ctx.path === '/health' && !ctx.cookies.get('mukda_session')) return answer(ctx)
    return ctx.path === '/sign-in' && ctx.method === 'POST' ? next().then(() => noteSignIn(ctx)) : next()
  }
}
