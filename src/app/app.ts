import Koa from 'koa'
import {asReadingRequest, type Deps, isClusterSilent} from '#core'
import {noteRequests} from '#modules/privacy'
import {authenticate, signedIn} from '#services/accounts'
import {bearer} from '#services/api'
import {refuseWhileRestoring} from '#services/backup'
import {fileLimitMiddleware} from '#services/files'
import {metrics} from '#services/health'
import {
  assets,
  begin,
  body,
  compress,
  countRequests,
  failures,
  health,
  localhostOnly,
  logged,
  type Middleware,
  pages,
  portals,
  publicRoutesOf,
  type State,
  sameOrigin,
  securityHeaders,
  shedLoad,
  uploadMegabytes,
} from '#web'
import {hideEmptyInboxes, showCounts} from './task-counts.ts'

type Options = {shedsLoad?: boolean; watchesRestore?: boolean; countsTasks?: boolean; distribute?: Middleware}

/**
 * Creates the Koa application. Requests pass through the middleware in the order listed.
 * @param shedsLoad rejects requests under overload; false in tests, whose results must not depend on machine speed
 * @param watchesRestore rejects requests during a restore; false in most tests, to keep query counts deterministic
 * @param countsTasks shows task counts in every page's navigation, not only on Today; false in most tests, to keep
 * query counts deterministic
 * @param distribute forwards some requests to other processes
 */
export function createApp(
  deps: Deps,
  {shedsLoad = false, watchesRestore = true, countsTasks = true, distribute}: Options = {},
): Koa<State> {
  const app = new Koa<State>()
  app.use(health(deps))
  if (deps.config.metricsToken) app.use(metrics(deps, deps.config.metricsToken))
  app.use(countRequests())
  app.use(begin(deps.config))
  if (distribute) app.use(distribute)
  app.use(logged(deps))
  app.use(securityHeaders(deps.config))
  app.use(assets())
  app.use(compress())
  app.use(failures(deps))
  if (deps.config.demo) app.use(localhostOnly())
  if (watchesRestore) app.use(refuseWhileRestoring(deps))
  // This runs before authentication, so that the traffic log also includes requests that are rejected immediately.
  app.use(noteRequests(deps))
  if (shedsLoad) app.use(shedLoad(undefined, () => isClusterSilent(deps.db)))
  app.use(bearer(deps))
  app.use(sameOrigin(deps.config))
  app.use(portals(deps, fileLimitMiddleware(deps)))
  app.use(authenticate(deps))
  // This runs after the session is loaded, so that the read cache is never older than the user's permissions.
  app.use((ctx, next) => (ctx.method === 'GET' ? asReadingRequest(next) : next()))
  app.use(body({fileMegabytes: uploadMegabytes}))
  if (countsTasks) app.use(showCounts(deps)).use(hideEmptyInboxes(deps))
  for (const {middleware: passes} of deps.modules) if (passes) app.use(passes(deps))
  app.use(publicRoutesOf(deps).routes() as Koa.Middleware<State>)
  app.use(signedIn())
  app.use(fileLimitMiddleware(deps))
  app.use(pages(deps))
  app.on('error', (err) => deps.log.error({err}))
  return app
}
