// Recognises requests that came through a reverse proxy, whose socket does not show whether the browser uses HTTPS.
import type {Context} from 'koa'
import type {Config} from '#core'

type Request = Pick<Context, 'get' | 'headers'>

const proxyHeaders = ['x-forwarded-for', 'x-forwarded-proto', 'x-forwarded-host', 'x-real-ip', 'forwarded', 'via']

const hasHttpsOrigin = (request: Request) => request.get('Origin').startsWith('https:')

/** A proxy may add no header at all. A form that was sent over HTTPS to a server without TLS still reveals it. */
export const isForwarded = (config: Config, request: Request): boolean =>
  proxyHeaders.some((name) => name in request.headers) || (!config.tls && hasHttpsOrigin(request))

/**
 * Whether cookies get the Secure attribute. A forwarded request is taken to be HTTPS, unless its proxy is trusted and
 * either that proxy or `PUBLIC_URL` says otherwise.
 */
export function needsSecureCookies(config: Config, request: Request, isFromTrustedProxy: boolean): boolean {
  if (config.tls || config.publicUrl?.startsWith('https:') || hasHttpsOrigin(request)) return true
  const declared = request.get('X-Forwarded-Proto') || (config.publicUrl ? 'http' : 'https')
  return isForwarded(config, request) && !(isFromTrustedProxy && declared === 'http')
}

const untrustedProxies = new WeakMap<Config, {localAddress: string | null}>()

/**
 * Remembers that a request was forwarded by a proxy that `TRUSTED_PROXIES` does not name. Only an address of this
 * computer is stored, because any other could be that of an anonymous complainant.
 */
export function noteUntrustedProxy(config: Config, address: string): void {
  const isLocal = address === '::1' || address.startsWith('127.')
  if (isLocal || !untrustedProxies.has(config)) untrustedProxies.set(config, {localAddress: isLocal ? address : null})
}

/** The untrusted proxy that this process has seen since its start, if any. */
export const findUntrustedProxy = (config: Config) => untrustedProxies.get(config)
