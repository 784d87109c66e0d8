// Reads and writes the session cookie, which expires when the browser closes, and the known-device cookie.
import type {Config} from '#core'
import type {Ctx} from '#web'
import {knownDeviceCookie, knownDeviceDays} from '../sign-in/known-device.ts'
import type {BrowserInfo, SignInResult} from '../sign-in/sign-in.actions.ts'
import {sessionCookie} from './authenticate.ts'

const isSecure = (config: Pick<Config, 'publicUrl' | 'tls'>) =>
  config.publicUrl?.startsWith('https:') === true || config.tls !== null

/**
 * Sets an HttpOnly cookie, or clears it if `value` is null. The Secure flag comes from the configuration, because
 * behind a proxy the socket does not show whether HTTPS is used.
 */
export function setAuthCookie(ctx: Ctx, config: Config, name: string, value: string | null, maxAge?: number): void {
  ctx.cookies.secure = isSecure(config)
  const lifetime = maxAge === undefined ? {} : {maxAge}
  ctx.cookies.set(name, value, {httpOnly: true, sameSite: 'lax', secure: isSecure(config), path: '/', ...lifetime})
}

/** Reads the user agent, session token and known-device cookie from the request. */
export const readBrowserInfo = (ctx: Ctx): BrowserInfo => ({
  agent: ctx.get('User-Agent'),
  sessionToken: ctx.cookies.get(sessionCookie),
  marks: ctx.cookies.get(knownDeviceCookie),
})

export const setSessionCookie = (ctx: Ctx, config: Config, token: string) =>
  setAuthCookie(ctx, config, sessionCookie, token)

export function setSignInCookies(ctx: Ctx, config: Config, {token, marks}: SignInResult): void {
  setSessionCookie(ctx, config, token)
  setKnownDeviceCookie(ctx, config, marks)
}

export const setKnownDeviceCookie = (ctx: Ctx, config: Config, marks: string) =>
  setAuthCookie(ctx, config, knownDeviceCookie, marks, knownDeviceDays * 86_400_000)

export const clearSessionCookie = (ctx: Ctx, config: Config) => setAuthCookie(ctx, config, sessionCookie, null)
