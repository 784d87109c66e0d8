// Tells monitoring programs whether the application and its database answer. Comes before sessions and everything else.

import type {Context, Middleware} from 'koa'
import {type Deps, isRestoring, writeProbe} from '#core'
import type {State} from './context.ts'

const failedSignInMs = 30_000

/**
 * `/health` without a session: 200 or 503 with one word. With a session the same address is the administrator's page.
 */
export function health({db, clock}: Pick<Deps, 'db' | 'clock'>): Middleware<State> {
  const canWrite = writeProbe(db)
  // On a server's full disk each table has its own rest of room, so a sign-in can fail while the probe still passes.
  let failedAt = 0

  function noteSignIn({status}: Context): void {
    if (status === 507) failedAt = Date.parse(clock.now())
    if (status === 303) failedAt = 0
  }

  async function currentStatus(): Promise<string> {
    if (await isRestoring(db)) return 'restoring'
    const isWritable = await canWrite(clock.now())
    // a probe that sees the fault will also see its end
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
    if (ctx.path === '/health' && !ctx.get('Cookie').includes('mukda_session')) return answer(ctx)
    return ctx.path === '/sign-in' && ctx.method === 'POST' ? next().then(() => noteSignIn(ctx)) : next()
  }
}
