import type {Deps} from '#core'
import {sessionCookie} from '#services/accounts'
import type {Ctx, Middleware} from '#web'
import {authenticateToken} from './authenticate-token.ts'
import {tokenPrefix} from './token.ts'

/**
 * Creates the middleware that authenticates bearer tokens. A request with a token is answered in JSON, and no cookie is
 * read or set. A foreign bearer token that a proxy adds to a browser request is ignored.
 */
export const bearerTokenMiddleware = (deps: Deps): Middleware =>
  function findProgram(ctx, next) {
    const [, secret] = /^Bearer(?: +|$)(.*)$/i.exec(ctx.get('Authorization')) ?? []
    if (secret === undefined) return next()
    const isPerson = ctx.cookies.get(sessionCookie) || ctx.get('Accept').includes('text/html')
    if (isPerson && !secret.startsWith(tokenPrefix)) return next()
    ctx.state.byProgram = true
    ctx.req.headers.cookie = undefined
    ctx.req.headers.accept = 'application/json'
    return authenticateToken(ctx as Ctx, deps, secret)
      .then(next)
      .finally(() => ctx.remove('Set-Cookie'))
  }
