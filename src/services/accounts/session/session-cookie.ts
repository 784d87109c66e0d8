// Reads and writes the session cookie, which expires when the browser closes, and the known-device cookie.
import type {Ctx} from '#web'
import {knownDeviceCookie, knownDeviceDays} from '../sign-in/known-device.ts'
import type {BrowserInfo, SignInResult} from '../sign-in/sign-in.actions.ts'
import {sessionCookie} from './authenticate.ts'

/** Sets an HttpOnly cookie, or clears it if `value` is null. */
export function setAuthCookie(ctx: Ctx, name: string, value: string | null, maxAge?: number): void {
  const lifetime = maxAge === undefined ? {} : {maxAge}
  ctx.cookies.set(name, value, {httpOnly: true, sameSite: 'lax', path: '/', ...lifetime})
}

/** Reads the user agent, session token and known-device cookie from the request. */
export const readBrowserInfo = (ctx: Ctx): BrowserInfo => ({
  agent: ctx.get('User-Agent'),
  sessionToken: ctx.cookies.get(sessionCookie),
  marks: ctx.cookies.get(knownDeviceCookie),
})

export const setSessionCookie = (ctx: Ctx, token: string) => setAuthCookie(ctx, sessionCookie, token)

export function setSignInCookies(ctx: Ctx, {token, marks}: SignInResult): void {
  setSessionCookie(ctx, token)
  setKnownDeviceCookie(ctx, marks)
}

export const setKnownDeviceCookie = (ctx: Ctx, marks: string) =>
  setAuthCookie(ctx, knownDeviceCookie, marks, knownDeviceDays * 86_400_000)

export const clearSessionCookie = (ctx: Ctx) => setAuthCookie(ctx, sessionCookie, null)
