// The first middleware of a request: it assigns the request ID, determines the client's IP address and logs the
// request.
import {randomUUID} from 'node:crypto'
import type {Middleware, Next, ParameterizedContext} from 'koa'
import {anonymousActor, buildAbility, type Config, type Deps, langs} from '#core'
import type {Lang} from '#thai'
import type {Ctx, RequestState} from './context.ts'
import {isForwarded, needsSecureCookies, noteUntrustedProxy} from './forwarding.ts'

const anonymousAbility = buildAbility([], anonymousActor, new Map())

const langCookie = 'mukda_lang'

const parseLang = (value: unknown): Lang | null => langs.find((lang) => lang === value) ?? null

/** The language from the query string, or else from the cookie of the language switch; null if none was chosen. */
export function getRequestedLanguage(
  ctx: Pick<ParameterizedContext, 'cookies' | 'querystring' | 'query'>,
): Lang | null {
  const requested = ctx.querystring.includes('lang=') ? parseLang(ctx.query.lang) : null
  return requested ?? parseLang(ctx.cookies.get(langCookie))
}

/**
 * Stores the language chosen on a page. The choice lasts until the browser is closed or the account's language is
 * changed.
 */
export function setLangCookie(ctx: ParameterizedContext<RequestState>, lang: Lang | null): void {
  ctx.cookies.set(langCookie, lang, {httpOnly: true, sameSite: 'lax', path: '/'})
}

/** Sets up the state that all later steps rely on: nobody signed in, Thai (except in the English demo), an empty body. */
export const requestStateMiddleware = (config: Config): Middleware<RequestState> =>
  function beginRequest(ctx, next) {
    const requestId = randomUUID()
    const address = resolveClientAddress(config, ctx.ip, ctx.get('X-Forwarded-For'))
    const peer = normaliseIpAddress(ctx.ip)
    const isFromTrustedProxy = config.trustedProxies.some((proxy) => normaliseIpAddress(proxy) === peer)
    if (!isFromTrustedProxy && isForwarded(config, ctx)) noteUntrustedProxy(config, peer)
    // Every cookie takes its Secure attribute from here.
    ctx.cookies.secure = needsSecureCookies(config, ctx, isFromTrustedProxy)
    ctx.state = {
      requestId,
      address,
      lang: getRequestedLanguage(ctx) ?? config.demoLang,
      account: null,
      body: {},
      uploads: [],
      caller: {actor: anonymousActor, ability: anonymousAbility, address, requestId},
      dispatch: answerLocation,
    }
    if (ctx.querystring.includes('lang=') && ctx.accepts('html') === 'html')
      setLangCookie(ctx, parseLang(ctx.query.lang))
    ctx.set('X-Request-Id', requestId)
    ctx.set('Cache-Control', 'no-store')
    ctx.set('Vary', 'Accept, HX-Request, Cookie')
    return next()
  }

/**
 * The default `ctx.state.dispatch`, used on public routes. After a POST, a request for JSON normally receives the page
 * that a browser would be redirected to. On public routes it receives only that page's URL.
 */
const answerLocation = async (again: Ctx): Promise<void> => {
  again.body = {location: again.url}
}

/**
 * Determines the client's IP address. `X-Forwarded-For` counts only through trusted proxies: the client is the last
 * address in the chain that is not such a proxy.
 */
export function resolveClientAddress(
  config: Pick<Config, 'trustedProxies'>,
  socket: string,
  forwarded: string,
): string {
  if (forwarded === '') return normaliseIpAddress(socket)
  const trusted = new Set(config.trustedProxies.map(normaliseIpAddress))
  const chain = [...forwarded.split(',').map(normaliseIpAddress).filter(Boolean), normaliseIpAddress(socket)]
  while (chain.length > 1 && trusted.has(chain.at(-1) ?? '')) chain.pop()
  return chain.at(-1) ?? ''
}

/**
 * Strips the port, brackets and IPv4-mapping prefix from an IP address. Some proxies add the client's port, which
 * changes with each connection and would reset the rate limits.
 */
const normaliseIpAddress = (address: string) =>
  address
    .trim()
    .replace(/^\[(.+)\](?::\d+)?$|^([\d.]+):\d+$/, '$1$2')
    .replace(/^::ffff:/, '')

/** The path for the log. Paths that contain a secret token are cut after their first segment. */
export const redactPathForLog = (path: string): string => path.replace(/^\/(links|calendar|verify)\/.+/i, '/$1/...')

/** One log line per request, without query, body, names or tokens. */
export function requestLogMiddleware(deps: Pick<Deps, 'log'>): Middleware<RequestState> {
  return function logRequest(ctx, next) {
    return deps.log.isLevelEnabled('debug') ? timed(ctx, next) : next()
  }
  async function timed(ctx: ParameterizedContext<RequestState>, next: Next): Promise<void> {
    const start = performance.now()
    try {
      await next()
    } finally {
      const ms = Math.round(performance.now() - start)
      // Requests to a public portal have no ID and are not logged.
      if (ctx.state.requestId)
        deps.log.debug({
          id: ctx.state.requestId,
          method: ctx.method,
          path: redactPathForLog(ctx.path),
          status: ctx.status,
          ms,
        })
    }
  }
}
