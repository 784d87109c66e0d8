// The state of a sign-on in progress. It is stored in an encrypted cookie, so that anonymous visitors cause no database
// writes.

import type {Deps, Provider} from '#core'
import {newId, newToken, readJson, seal, unseal} from '#lib'
import {type Ctx, cookieOf} from '#web'
import {giveCookie} from '../session-cookie.ts'
import {authorizationUrl, type Checks} from './provider.ts'
import type {Match} from './sign-on.actions.ts'

/**
 * A sign-on in progress. `trialOf` is the administrator who runs a connection test, and `linkTo` is the account that
 * its owner is linking. `match` is set once the provider has authenticated the user but the password is still required.
 */
export type Visit = Checks & {id: string; to: string; trialOf?: string; linkTo?: string; match?: Match}

const cookie = 'mukda_sign_on'
const purpose = 'sign-on.visit'
const lasts = 15 * 60_000

/**
 * Stores the sign-on attempt in an encrypted cookie, or clears the cookie. `SameSite=Lax` lets the browser send it with
 * the provider's redirect, which is a GET.
 */
export function setVisitCookie(ctx: Ctx, {config, keys, clock}: Deps, visit: Visit | null): void {
  const sealed = visit && seal(keys, purpose, JSON.stringify({...visit, until: Date.parse(clock.now()) + lasts}))
  giveCookie(ctx, config, cookie, sealed, visit ? lasts : undefined)
}

export function visitOf(ctx: Ctx, {keys, clock}: Deps): Visit | null {
  try {
    const {until, ...visit} = readJson<Visit & {until: number}>(unseal(keys, purpose, cookieOf(ctx, cookie) ?? ''))
    return until > Date.parse(clock.now()) ? visit : null
  } catch {
    return null
  }
}

/**
 * Returns the redirect URI that is registered with the provider. Without `PUBLIC_URL` the request's host is used,
 * because requests can then come only from this computer.
 */
export const returnPath = (ctx: Ctx, {config}: Deps): string =>
  `${config.publicUrl ?? `${config.tls ? 'https' : 'http'}://${ctx.host}`}/sign-on/return`

/**
 * The maximum length of the return path stored in the sign-on cookie, because browsers drop cookies larger than 4 kB.
 */
const longestReturnPath = 2000

/** Sends the browser to the provider. @throws ProviderFault */
export async function beginVisit(
  ctx: Ctx,
  deps: Deps,
  provider: Provider,
  {to, ...more}: Pick<Visit, 'to' | 'trialOf' | 'linkTo'>,
) {
  const checks = {state: newToken(), nonce: newToken(), verifier: newToken()}
  const url = await authorizationUrl(provider, returnPath(ctx, deps), checks)
  setVisitCookie(ctx, deps, {...checks, ...more, id: newId(), to: to.length > longestReturnPath ? '/' : to})
  ctx.status = 303
  ctx.redirect(url)
}

/** Returns the full callback URL of this request, including the provider's query parameters. */
export const cameAt = (ctx: Ctx, deps: Deps): URL => new URL(`${returnPath(ctx, deps)}?${ctx.querystring}`)
