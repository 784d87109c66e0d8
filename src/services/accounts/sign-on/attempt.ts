// The state of a sign-on in progress. It is stored in an encrypted cookie, so that anonymous visitors cause no database
// writes.

import {type Deps, findLastRestoreId, type IdentityProvider} from '#core'
import {decryptFieldText, encryptFieldText, newId, newToken, readJson} from '#lib'
import type {Ctx} from '#web'
import {setAuthCookie} from '../session/session-cookie.ts'
import {buildOidcAuthorizationUrl, type OidcChecks} from './provider.ts'
import type {SignOnMatch} from './sign-on.actions.ts'

/**
 * A single sign-on attempt in progress. `trialOf` is set during a connection test, to the administrator's account ID.
 * `linkTo` is set when a signed-in user connects their own account to the provider. `match` is set when the provider
 * has authenticated the user but the Mukda password is still required.
 */
export type SignOnAttempt = OidcChecks & {
  id: string
  to: string
  trialOf?: string
  linkTo?: string
  match?: SignOnMatch
  /** The latest restore when the attempt began. A later restore ends the attempt. */
  restoreId?: string | undefined
}

const cookie = 'mukda_sign_on'
const purpose = 'sign-on.visit'
const lifetimeMs = 15 * 60_000

/**
 * Stores the sign-on attempt in an encrypted cookie, or clears the cookie. `SameSite=Lax` lets the browser send it with
 * the provider's redirect, which is a GET.
 */
export function setSignOnCookie(ctx: Ctx, {keys, clock}: Deps, attempt: SignOnAttempt | null): void {
  const sealed =
    attempt &&
    encryptFieldText(keys, purpose, JSON.stringify({...attempt, until: Date.parse(clock.now()) + lifetimeMs}))
  setAuthCookie(ctx, cookie, sealed, attempt ? lifetimeMs : undefined)
}

export async function readSignOnAttempt(ctx: Ctx, {db, keys, clock}: Deps): Promise<SignOnAttempt | null> {
  const restoreId = await findLastRestoreId(db)
  try {
    const {until, ...attempt} = readJson<SignOnAttempt & {until: number}>(
      decryptFieldText(keys, purpose, ctx.cookies.get(cookie) ?? ''),
    )
    return until > Date.parse(clock.now()) && attempt.restoreId === restoreId ? attempt : null
  } catch {
    return null
  }
}

/**
 * Returns the redirect URI that is registered with the provider. Without `PUBLIC_URL` the request's host is used,
 * because requests can then come only from this computer.
 */
export const signOnRedirectUri = (ctx: Ctx, {config}: Deps): string =>
  `${config.publicUrl ?? `${config.tls ? 'https' : 'http'}://${ctx.host}`}/sign-on/return`

/**
 * The maximum length of the return path stored in the sign-on cookie, because browsers drop cookies larger than 4 kB.
 */
const maxReturnPathLength = 2000

/** Sends the browser to the provider. @throws IdentityProviderError */
export async function redirectToProvider(
  ctx: Ctx,
  deps: Deps,
  provider: IdentityProvider,
  {to, ...more}: Pick<SignOnAttempt, 'to' | 'trialOf' | 'linkTo'>,
) {
  const checks = {state: newToken(), nonce: newToken(), verifier: newToken()}
  const url = await buildOidcAuthorizationUrl(provider, signOnRedirectUri(ctx, deps), checks)
  const restoreId = await findLastRestoreId(deps.db)
  setSignOnCookie(ctx, deps, {
    ...checks,
    ...more,
    id: newId(),
    restoreId,
    to: to.length > maxReturnPathLength ? '/' : to,
  })
  ctx.status = 303
  ctx.redirect(url)
}

/** Returns the full callback URL of this request, including the provider's query parameters. */
export const readCallbackUrl = (ctx: Ctx, deps: Deps): URL =>
  new URL(`${signOnRedirectUri(ctx, deps)}?${ctx.querystring}`)
