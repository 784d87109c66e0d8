// Tells monitoring programs whether the application and its database answer. Comes before sessions and everything else.

import type {Context, Middleware} from 'koa'
import {sql} from 'kysely'
import type {Deps} from '#core'
import type {State} from './context.ts'

/**
 * `/health` without a session: 200 or 503 with one word. With a session the same address is the administrator's page.
 */
export const health = (deps: Pick<Deps, 'db'>): Middleware<State> =>
  function answerHealth(ctx, next) {
    const isProbe = ctx.path === '/health' && !ctx.get('Cookie').includes('mukda_session')
    return isProbe ? answer(ctx, deps) : next()
  }

async function answer(ctx: Context, {db}: Pick<Deps, 'db'>): Promise<void> {
  const alive = await sql`select 1`.execute(db).then(
    () => true,
    () => false,
  )
  ctx.status = alive ? 200 : 503
  ctx.set('Cache-Control', 'no-store')
  ctx.body = {status: alive ? 'ok' : 'database-away'}
}
