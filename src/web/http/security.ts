// Security headers, and the two questions asked of every request: is it meant for this host, and does it come from our
// own pages?

import type {Middleware, ParameterizedContext} from 'koa'
import helmet from 'koa-helmet'
import type {Config} from '#core'
import {Refusal} from '#lib'
import type {State} from './context.ts'

/** No inline style or script, and nothing from other hosts. Tabler's ticks and arrows are `data:` images. */
const policy =
  "default-src 'self'; img-src 'self' data:; object-src 'none'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'"

/** The headers that Helmet sets, worked out once because they are the same for every request. HSTS only with https,
 * and for this host alone: others of the office may not have it. */
function headersOf(config: Config): [string, string][] {
  const headers: [string, string][] = [['Content-Security-Policy', policy]]
  const response = {
    setHeader: (name: string, value: string) => void headers.push([name, value]),
    removeHeader: () => {},
  }
  const set = helmet({
    contentSecurityPolicy: false,
    strictTransportSecurity: config.publicUrl?.startsWith('https:')
      ? {maxAge: 31536000, includeSubDomains: false}
      : false,
    referrerPolicy: {policy: 'same-origin'},
    xFrameOptions: {action: 'deny'},
  })
  void set({res: response} as unknown as ParameterizedContext, async () => {})
  return headers
}

export function securityHeaders(config: Config): Middleware<State> {
  const headers = headersOf(config)
  return function setSecurityHeaders(ctx, next) {
    for (const [name, value] of headers) ctx.res.setHeader(name, value)
    return next()
  }
}

/**
 * A change must come from one of our own pages, according to `Sec-Fetch-Site` or else `Origin`. A request with neither
 * is refused, unless it came with a token: no browser adds that by itself, and its cookies are not read.
 */
export const sameOrigin = (config: Config): Middleware<State> =>
  function sameOriginCheck(ctx, next) {
    if (ctx.method === 'GET' || ctx.method === 'HEAD') return next()
    if (ctx.method !== 'POST') throw new Refusal('bad-request', {key: 'refusal.method'})
    if (ctx.state.caller.actor.token) return next()
    const site = ctx.get('Sec-Fetch-Site')
    const origin = ctx.get('Origin')
    const own = config.publicUrl ?? `${config.tls ? 'https' : 'http'}://${ctx.host}`
    const ours = site ? site === 'same-origin' : origin !== '' && origin === own
    if (!ours) throw new Refusal('forbidden', {key: 'refusal.crossSite'})
    return next()
  }

/** The demo serves this computer alone: no other host name, nothing forwarded. */
export const localhostOnly = (): Middleware<State> =>
  async function onlyThisComputer(ctx, next) {
    const here = /^(localhost|127\.0\.0\.1)$/.test(ctx.hostname)
    if (here && !ctx.get('X-Forwarded-For') && !ctx.get('Forwarded')) return next()
    throw new Refusal('forbidden', {key: 'refusal.demoOnlyHere'})
  }
