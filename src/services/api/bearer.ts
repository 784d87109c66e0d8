import type {Deps} from '#core'
import {sessionCookie} from '#services/accounts'
import type {Ctx, Middleware} from '#web'
import {authenticateToken} from './authenticate-token.ts'
import type {Operation} from './operation.ts'
import {tokenPrefix} from './token.ts'

const calledOperations = new WeakMap<Ctx['state'], Operation>()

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
      .then((operation) => {
        if (operation) calledOperations.set(ctx.state, operation)
        return next()
      })
      .finally(() => ctx.remove('Set-Cookie'))
  }

/** Creates the middleware that answers a token's request with its operation, so that no token gets a page. */
export const operationsMiddleware = (deps: Deps): Middleware =>
  function serveOperation(ctx, next) {
    return calledOperations.get(ctx.state)?.serve(ctx as Ctx, deps) ?? next()
  }
