import Koa from 'koa'
import type {Parts} from '#core'
import {noteRequests} from '#modules/privacy'
import {signedIn, whoAsks} from '#services/accounts'
import {bearer} from '#services/api'
import {sayFileLimit} from '#services/files'
import {
  assets,
  begin,
  body,
  counted,
  doors,
  failures,
  health,
  logged,
  onlyHere,
  pages,
  publicRoutesOf,
  type State,
  sameOrigin,
  securityHeaders,
  uploadMegabytes,
} from '#web'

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
  // before anybody is looked up, so that the traffic log also has those who are refused at once
  app.use(noteRequests(parts))
  app.use(bearer(parts))
  app.use(sameOrigin(parts.config))
  app.use(doors(parts, sayFileLimit(parts)))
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
