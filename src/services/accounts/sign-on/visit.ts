// The state of a sign-on in progress. It is stored in an encrypted cookie, so that anonymous visitors cause no database
// writes.

import type {Deps, Provider} from '#core'
import {newId, newToken, readJson, seal, unseal} from '#lib'
import {type Ctx, cookieOf} from '#web'
import {giveCookie} from '../session-cookie.ts'
import {authorizationUrl, type Checks} from './provider.ts'
import type {Match} from './sign-on.actions.ts'

/**
 * `trialOf`: the administrator who only tries. `linkTo`: the account whose owner links it himself. `match`: the provider
 * has vouched, and the password is awaited.
 */
export type Visit = Checks & {id: string; to: string; trialOf?: string; linkTo?: string; match?: Match}

const cookie = 'mukda_sign_on'
const purpose = 'sign-on.visit'
const lasts = 15 * 60_000

/** `SameSite=Lax` lets it come back with the provider's redirect, which is a GET. */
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

/** The address that is registered with the provider. Without `PUBLIC_URL` only this computer can ask. */
export const returnPath = (ctx: Ctx, {config}: Deps): string =>
  `${config.publicUrl ?? `${config.tls ? 'https' : 'http'}://${ctx.host}`}/sign-on/return`

/** Browsers keep no cookie of more than 4 kB. */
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

/** The address at which the browser came back. */
export const cameAt = (ctx: Ctx, deps: Deps): URL => new URL(`${returnPath(ctx, deps)}?${ctx.querystring}`)
