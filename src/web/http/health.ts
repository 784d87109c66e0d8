// Tells monitoring programs whether the application and its database answer. Comes before sessions and everything else.

import type {Context, Middleware} from 'koa'
import {type Deps, isRestoring} from '#core'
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
  const status = await isRestoring(db).then(
    (is) => (is ? 'restoring' : 'ok'),
    () => 'database-away',
  )
  ctx.status = status === 'ok' ? 200 : 503
  ctx.set('Cache-Control', 'no-store')
  ctx.body = {status}
}
