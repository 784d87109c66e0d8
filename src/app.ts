import Koa from 'koa'
import {assets} from './platform/http/assets.ts'
import {bearer} from './platform/http/bearer.ts'
import {body} from './platform/http/body.ts'
import type {State} from './platform/http/context.ts'
import {doors} from './platform/http/doors.ts'
import {failures} from './platform/http/failures.ts'
import {sayFileLimit} from './platform/http/file-limit.ts'
import {health} from './platform/http/health.ts'
import {counted} from './platform/http/pages-first.ts'
import {begin, logged} from './platform/http/request.ts'
import {onlyHere, sameOrigin, securityHeaders} from './platform/http/security.ts'
import {uploadMegabytes} from './platform/http/sent.ts'
import {pages, publicRoutesOf} from './platform/http/slice-routes.ts'
import {signedIn, whoAsks} from './platform/identity/who.ts'
import type {Parts} from './platform/slice.ts'

/** The whole application: what happens to a request, from top to bottom. */
export function createApp(parts: Parts): Koa<State> {
  const app = new Koa<State>()
  app.use(health(parts))
  app.use(counted())
  app.use(begin(parts.config))
  app.use(logged(parts))
  app.use(securityHeaders(parts.config))
  app.use(assets())
  app.use(failures(parts))
  if (parts.config.demo) app.use(onlyHere())
  for (const {watches} of parts.slices) if (watches) app.use(watches(parts))
  app.use(bearer(parts))
  app.use(sameOrigin(parts.config))
  app.use(doors(parts))
  app.use(whoAsks(parts))
  app.use(body({fileMegabytes: uploadMegabytes}))
  for (const {passes} of parts.slices) if (passes) app.use(passes(parts))
  app.use(publicRoutesOf(parts).routes() as Koa.Middleware<State>)
  app.use(signedIn())
  app.use(sayFileLimit(parts))
  app.use(pages(parts))
  app.on('error', (err) => parts.log.error({err}))
  return app
}
