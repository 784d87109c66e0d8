import Koa from 'koa'
import {type Deps, isClusterUnresponsive, runReadOnlyRequest} from '#core'
import {trafficLogMiddleware} from '#modules/privacy'
import {authenticate, requireSignIn} from '#services/accounts'
import {bearerTokenMiddleware, operationsMiddleware} from '#services/api'
import {isSetupUpload, refuseWhileRestoring} from '#services/backup'
import {fileLimitMiddleware} from '#services/files'
import {lazyMetricsMiddleware} from '#services/health'
import {
  assetsMiddleware,
  bodyMiddleware,
  buildPublicRouter,
  compressionMiddleware,
  errorMiddleware,
  healthMiddleware,
  inFlightRequestCounterMiddleware,
  localhostOnly,
  type Middleware,
  maxUploadFileMegabytes,
  pagesMiddleware,
  portalsMiddleware,
  type RequestState,
  requestLogMiddleware,
  requestStateMiddleware,
  requireSameOrigin,
  securityHeaders,
  shedLoad,
  temporaryUploadsMiddleware,
} from '#web'
import {hideEmptyInboxes, navCountsMiddleware} from './task-counts.ts'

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
): Koa<RequestState> {
  const app = new Koa<RequestState>()
  app.use(healthMiddleware(deps))
  if (deps.config.metricsToken) app.use(lazyMetricsMiddleware(deps, deps.config.metricsToken))
  app.use(inFlightRequestCounterMiddleware())
  app.use(requestStateMiddleware(deps.config))
  if (distribute) app.use(distribute)
  app.use(requestLogMiddleware(deps))
  app.use(securityHeaders(deps.config))
  app.use(assetsMiddleware())
  app.use(compressionMiddleware())
  app.use(errorMiddleware(deps))
  if (deps.config.demo) app.use(localhostOnly())
  if (watchesRestore) app.use(refuseWhileRestoring(deps))
  // This runs before authentication, so that the traffic log also includes requests that are rejected immediately.
  app.use(trafficLogMiddleware(deps))
  if (shedsLoad) app.use(shedLoad(undefined, () => isClusterUnresponsive(deps.db)))
  app.use(bearerTokenMiddleware(deps))
  app.use(requireSameOrigin(deps.config))
  app.use(temporaryUploadsMiddleware(deps))
  app.use(portalsMiddleware(deps, fileLimitMiddleware(deps)))
  app.use(authenticate(deps))
  // Let GET requests use the read cache. This must come after the session is loaded, so that cached data is never older
  // than the user's permissions.
  app.use((ctx, next) => (ctx.method === 'GET' ? runReadOnlyRequest(next) : next()))
  app.use(
    bodyMiddleware({
      fileMegabytes: maxUploadFileMegabytes,
      acceptsAnonymousUpload: (path) => isSetupUpload(deps, path),
    }),
  )
  if (countsTasks) app.use(navCountsMiddleware(deps)).use(hideEmptyInboxes(deps))
  for (const {middleware: passes} of deps.modules) if (passes) app.use(passes(deps))
  app.use(buildPublicRouter(deps).routes() as Koa.Middleware<RequestState>)
  app.use(requireSignIn())
  app.use(fileLimitMiddleware(deps))
  app.use(operationsMiddleware(deps))
  app.use(pagesMiddleware(deps))
  app.on('error', (err) => deps.log[hasClientLeft(err) ? 'debug' : 'error']({err}))
  return app
}

/**
 * Whether an error only means that the client closed its connection during an upload or download. The database driver
 * uses the same codes, but marks its errors as `fatal`.
 */
const hasClientLeft = ({code = '', fatal}: {code?: string; fatal?: boolean}): boolean =>
  !fatal && /^(ECONNRESET|EPIPE|ERR_STREAM_PREMATURE_CLOSE|HPE_INVALID_EOF_STATE)$/.test(code)
