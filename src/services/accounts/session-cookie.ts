// Reads and writes the session cookie, which expires when the browser closes, and the known-device cookie.
import type {Config} from '#core'
import type {Ctx} from '#web'
import {knownDeviceCookie, knownDeviceDays} from './known-device.ts'
import type {Browser, SignedIn} from './sign-in.actions.ts'
import {sessionCookie} from './who.ts'

const isSecure = (config: Pick<Config, 'publicUrl' | 'tls'>) =>
  config.publicUrl?.startsWith('https:') === true || config.tls !== null

/**
 * Sets an HttpOnly cookie, or clears it if `value` is null. The Secure flag comes from the configuration, because
 * behind a proxy the socket does not show whether HTTPS is used.
 */
export function giveCookie(ctx: Ctx, config: Config, name: string, value: string | null, maxAge?: number): void {
  ctx.cookies.secure = isSecure(config)
  const lifetime = maxAge === undefined ? {} : {maxAge}
  ctx.cookies.set(name, value, {httpOnly: true, sameSite: 'lax', secure: isSecure(config), path: '/', ...lifetime})
}

/** Reads the user agent, session token and known-device cookie from the request. */
export const browserOf = (ctx: Ctx): Browser => ({
  agent: ctx.get('User-Agent'),
  sessionToken: ctx.cookies.get(sessionCookie),
  marks: ctx.cookies.get(knownDeviceCookie),
})

export const giveToken = (ctx: Ctx, config: Config, token: string) => giveCookie(ctx, config, sessionCookie, token)

export function giveSession(ctx: Ctx, config: Config, {token, marks}: SignedIn): void {
  giveToken(ctx, config, token)
  giveMarks(ctx, config, marks)
}

export const giveMarks = (ctx: Ctx, config: Config, marks: string) =>
  giveCookie(ctx, config, knownDeviceCookie, marks, knownDeviceDays * 86_400_000)

export const takeSession = (ctx: Ctx, config: Config) => giveCookie(ctx, config, sessionCookie, null)
