// The OpenID Connect client: builds the authorisation URL and verifies the provider's response.
import * as oidc from 'openid-client'
import type {IdentityProvider} from '#core'
import {readNationalId} from '#thai'

export const signOnSteps = ['discovery', 'return', 'token', 'check', 'claims'] as const
export type SignOnStep = (typeof signOnSteps)[number]

type FaultReason =
  'down' | 'denied' | 'client' | 'code' | 'clock' | 'signature' | 'issuer' | 'audience' | 'nonce' | 'unreadable'

/**
 * A failure in the exchange with the identity provider. `detail` is an error code for the administrator, and contains
 * no secret or national ID.
 */
export class IdentityProviderError extends Error {
  readonly step: SignOnStep
  readonly why: FaultReason
  readonly detail: string

  constructor(step: SignOnStep, why: FaultReason, detail: string) {
    super(`sign-on failed at ${step}: ${why} ${detail}`)
    this.step = step
    this.why = why
    this.detail = detail
  }
}

/** The state, nonce and PKCE verifier that bind the provider's response to the browser that started the sign-on. */
export type OidcChecks = {state: string; nonce: string; verifier: string}

/** A user as identified by the provider. `email` is null unless the provider has verified the address. */
export type ProviderIdentity = {subject: string; nationalId: string | null; email: string | null}

/** Called after each successful step, with its results. */
export type SignOnStepListener = (step: SignOnStep, values: Record<string, string | number>) => void

/** Seconds by which the provider's clock may differ from ours. */
const clockToleranceSeconds = 300

/**
 * Authenticates this client at the provider's token endpoint. In Basic credentials, `-`, `_` and `.` are left
 * unencoded, because some providers do not decode them.
 */
const authenticate =
  ({clientId, clientSecret}: IdentityProvider): oidc.ClientAuth =>
  (server, client, body, headers) => {
    if (server.token_endpoint_auth_methods_supported?.includes('client_secret_basic') === false)
      return oidc.ClientSecretPost(clientSecret)(server, client, body, headers)
    headers.set('authorization', `Basic ${btoa([clientId, clientSecret].map(encodeURIComponent).join(':'))}`)
  }

const inFlight = new WeakMap<IdentityProvider, Promise<oidc.Configuration>>()

/**
 * Fetches the provider's OpenID configuration. The result is not cached, so that no one is redirected to a provider
 * that is down, but concurrent callers share one request.
 */
function discover(provider: IdentityProvider): Promise<oidc.Configuration> {
  const {issuer, clientId, patience} = provider
  const execute = [oidc.enableNonRepudiationChecks, ...(issuer.startsWith('http:') ? [oidc.allowInsecureRequests] : [])]
  const client = {[oidc.clockTolerance]: clockToleranceSeconds}
  const discovery =
    inFlight.get(provider) ??
    oidc
      .discovery(new URL(issuer), clientId, client, authenticate(provider), {execute, timeout: patience})
      .finally(() => inFlight.delete(provider))
  inFlight.set(provider, discovery)
  return discovery
}

/**
 * Builds the URL of the provider's sign-in page, to which the browser is redirected.
 * @throws IdentityProviderError
 */
export async function buildOidcAuthorizationUrl(
  provider: IdentityProvider,
  back: string,
  {state, nonce, verifier}: OidcChecks,
): Promise<string> {
  try {
    return oidc.buildAuthorizationUrl(await discover(provider), {
      redirect_uri: back,
      scope: provider.scopes,
      ...(provider.prompt && {prompt: provider.prompt}),
      state,
      nonce,
      code_challenge: await oidc.calculatePKCECodeChallenge(verifier),
      code_challenge_method: 'S256',
    }).href
  } catch (error) {
    throw toProviderFault(provider, 'discovery', error)
  }
}

/** Verifies the callback URL `at` and returns the person who signed in. @throws IdentityProviderError */
export async function verifyProviderCallback(
  provider: IdentityProvider,
  at: URL,
  checks: OidcChecks,
  watch: SignOnStepListener = () => {},
): Promise<ProviderIdentity> {
  let step: SignOnStep = 'discovery'
  try {
    const known = await discover(provider)
    const {issuer, userinfo_endpoint} = known.serverMetadata()
    watch('discovery', {issuer})
    step = at.searchParams.has('code') && !at.searchParams.has('error') ? 'token' : 'return'
    const tokens = await oidc.authorizationCodeGrant(known, at, {
      expectedState: checks.state,
      expectedNonce: checks.nonce,
      pkceCodeVerifier: checks.verifier,
    })
    const token = tokens.claims() as oidc.IDToken
    const seconds = Math.round(Math.abs(token.iat - Date.now() / 1000))
    if (seconds > clockToleranceSeconds) throw new IdentityProviderError('check', 'clock', `iat ${seconds} s`)
    watch('check', {seconds})
    step = 'claims'
    const wantsMail = provider.scopes.split(' ').includes('email')
    const lacks = [provider.nationalIdClaim, wantsMail && 'email'].some((name) => name && token[name] === undefined)
    const more = lacks && userinfo_endpoint ? await oidc.fetchUserInfo(known, tokens.access_token, token.sub) : {}
    watch('claims', {names: redactSecrets(provider, Object.keys({...token, ...more}).join(', '))})
    return readIdentityFromClaims(provider, token, more)
  } catch (error) {
    throw error instanceof IdentityProviderError ? error : toProviderFault(provider, step, error)
  }
}

function readIdentityFromClaims(
  {nationalIdClaim: claim}: IdentityProvider,
  token: oidc.IDToken,
  more: Record<string, unknown>,
): ProviderIdentity {
  const id = readNationalId(claim === null ? '' : String(token[claim] ?? more[claim] ?? ''))
  // Read the email address and its 'verified' flag from the same source, either the ID token or the user info response.
  const {email, email_verified, xms_edov} = token.email === undefined ? more : token
  // Microsoft Entra sends `xms_edov` instead, as a boolean or a string. It states only that the owner of the email
  // domain is verified.
  const verified = email_verified ?? ['true', '1'].includes(String(xms_edov))
  return {
    subject: token.sub,
    nationalId: id.ok ? id.id : null,
    email: verified === true && typeof email === 'string' ? email : null,
  }
}

const redactSecrets = ({clientSecret}: IdentityProvider, text: string): string =>
  text
    .replaceAll(clientSecret, '…')
    .replace(/\d[\d -]{5,}\d/g, '…')
    .slice(0, 400)

/**
 * One entry in an error's chain of causes: an error of the OpenID library, or the provider's response that caused it.
 */
type ErrorCause = {message?: string; code?: unknown; error?: unknown; status?: number; cause?: unknown}

const listErrorCauses = (error: unknown): ErrorCause[] =>
  typeof error === 'object' && error !== null
    ? [error, ...listErrorCauses((error as ErrorCause).cause)].slice(0, 6)
    : []

/** Classifies an error by its text; the first match wins. */
const reasons: [FaultReason, RegExp][] = [
  ['down', /fetch failed|terminated|timed out|TIMEOUT|HTTP 5\d\d|HTTP 429|server_error|temporarily_unavailable/],
  ['denied', /access_denied|user_denied/],
  ['client', /invalid_client|unauthorized_client|invalid_scope|HTTP 401/],
  ['code', /invalid_grant/],
  ['clock', /"(exp|nbf)"/],
  ['nonce', /"nonce"/],
  ['audience', /"(aud|azp)"/],
  ['issuer', /"iss"|issuer/],
  ['signature', /signature|"alg"|JWS|verification key/],
]

const tokenFaultReasons: FaultReason[] = ['clock', 'nonce', 'audience', 'issuer', 'signature']

function toProviderFault(provider: IdentityProvider, step: SignOnStep, error: unknown): IdentityProviderError {
  const causes = listErrorCauses(error)
  const codes = causes.flatMap(({error, code, status}) => [error ?? code, status && `HTTP ${status}`])
  const distinctCodes = [...new Set(codes.filter((code) => typeof code === 'string'))]
  const all = [...causes.map(({message}) => message), ...distinctCodes].join(' ')
  const why = reasons.find(([, labels]) => labels.test(all))?.[0] ?? 'unreadable'
  const at = step === 'token' && tokenFaultReasons.includes(why) ? 'check' : step
  return new IdentityProviderError(at, why, redactSecrets(provider, distinctCodes.join(', ')))
}
