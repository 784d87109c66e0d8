// Security headers, and checks that a request is addressed to this host and comes from Mukda's own pages.

import type {Middleware, ParameterizedContext} from 'koa'
import helmet from 'koa-helmet'
import type {Config} from '#core'
import {Refusal} from '#lib'
import type {RequestState} from './context.ts'

/**
 * The Content Security Policy: no inline styles or scripts, and nothing from other hosts. `data:` images are allowed
 * for Tabler's ticks and arrows.
 */
const policy =
  "default-src 'self'; img-src 'self' data:; object-src 'none'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'"

/**
 * Computes Helmet's headers once, because they are the same for every request. HSTS is set only with HTTPS, and not for
 * subdomains, which may lack HTTPS.
 */
function buildSecurityHeaders(config: Config): [string, string][] {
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

export function securityHeaders(config: Config): Middleware<RequestState> {
  const headers = buildSecurityHeaders(config)
  return function setSecurityHeaders(ctx, next) {
    for (const [name, value] of headers) ctx.res.setHeader(name, value)
    return next()
  }
}

/** Plain HTTP to another computer. Browsers treat their own computer as secure. */
const insecureOrigin = /^http:\/\/(?!(localhost|127\.[\d.]+|\[::1\])(:\d+)?$)/

/**
 * CSRF protection: a POST must come from Mukda's own pages, according to `Sec-Fetch-Site` or else `Origin`, and is
 * rejected if it has neither. Requests with an API token are exempt, because browsers never add a token automatically
 * and their cookies are ignored.
 */
export const requireSameOrigin = (config: Config): Middleware<RequestState> =>
  function sameOriginCheck(ctx, next) {
    if (ctx.method === 'GET' || ctx.method === 'HEAD') return next()
    if (ctx.method !== 'POST') throw new Refusal('bad-request', {key: 'refusal.method'})
    if (ctx.state.caller.actor.token) return next()
    const site = ctx.get('Sec-Fetch-Site')
    const origin = ctx.get('Origin')
    const own = config.publicUrl ?? `${config.tls ? 'https' : 'http'}://${ctx.host}`
    const ours = site ? site === 'same-origin' : origin !== '' && origin === own
    if (!ours) throw new Refusal('forbidden', {key: 'refusal.crossSite'})
    // This browser would drop the Secure cookies, and with them a sign-in or a receipt code, without a word.
    if (ctx.cookies.secure && insecureOrigin.test(origin)) throw new Refusal('forbidden', {key: 'refusal.needsHttps'})
    return next()
  }

/**
 * Middleware for the demo that accepts only direct requests to localhost, and rejects other host names and forwarded
 * requests.
 */
export const localhostOnly = (): Middleware<RequestState> =>
  async function onlyThisComputer(ctx, next) {
    const here = /^(localhost|127\.0\.0\.1)$/.test(ctx.hostname)
    if (here && !ctx.get('X-Forwarded-For') && !ctx.get('Forwarded')) return next()
    throw new Refusal('forbidden', {key: 'refusal.demoOnlyHere'})
  }
