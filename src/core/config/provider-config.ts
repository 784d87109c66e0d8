// The settings of the single sign-on (OpenID Connect) provider.

export type IdentityProvider = {
  issuer: string
  clientId: string
  clientSecret: string
  /** The name shown to users. */
  name: string
  scopes: string
  /** The claim that holds the national ID, or null if no claim is trusted for it. */
  nationalIdClaim: string | null
  /**
   * The OIDC `prompt` parameter, which makes the provider ask who is signing in. If null, the provider may sign in the
   * browser's previous user.
   */
  prompt: string | null
  /** If true, the provider serves only the administrator's test sign-in, and users cannot sign in with it. */
  trialOnly: boolean
  /** The timeout of each request to the provider, in seconds. */
  patience: number
}

const thaid = {name: 'ThaiD', scopes: 'openid pid', nationalIdClaim: 'pid'}

const presets: Record<string, Partial<IdentityProvider>> = {
  thaid: {...thaid, issuer: 'https://imauth.bora.dopa.go.th'},
  // The sandbox is only for testing, because it lets anyone enter any national ID.
  'thaid-sandbox': {...thaid, issuer: 'https://imauthsbx.bora.dopa.go.th', trialOnly: true},
}

const isIssuer = ({protocol, hostname, href, origin, pathname}: URL) =>
  (protocol === 'https:' || (protocol === 'http:' && /^(127\.0\.0\.1|localhost)$/.test(hostname))) &&
  href === origin + pathname &&
  !pathname.includes('/.well-known/')

/**
 * Reads the identity provider's configuration, or returns null if none is set. Error messages are appended to `wrong`
 * without the values, since any value might be the secret.
 */
export function readProviderConfig(env: Record<string, string | undefined>, wrong: string[]): IdentityProvider | null {
  const {OIDC_ISSUER: named = '', OIDC_CLIENT_ID: clientId, OIDC_CLIENT_SECRET: clientSecret} = env
  if (!named && !clientId && !clientSecret) return null
  const url = URL.parse(presets[named.toLowerCase()]?.issuer ?? named)
  const preset = Object.values(presets).find(({issuer}) => issuer === url?.origin)
  const scopes = env.OIDC_SCOPES || preset?.scopes || 'openid email'
  const reportProblem = (name: string, wants: string, example: string) =>
    wrong.push(`${name} is not ${wants}. Example: ${name}=${example}`)
  if (!url || !isIssuer(url))
    reportProblem(
      'OIDC_ISSUER',
      "thaid, thaid-sandbox or the provider's https address without /.well-known/",
      'https://sso.example.go.th',
    )
  if (!clientId) reportProblem('OIDC_CLIENT_ID', 'set, which sign-on needs', 'mukda')
  if (!clientSecret) reportProblem('OIDC_CLIENT_SECRET', 'set, which sign-on needs', 'what-the-provider-gave')
  if (!scopes.split(' ').includes('openid'))
    reportProblem('OIDC_SCOPES', 'a list with openid, separated by spaces', '"openid email"')
  // Google supports `select_account` instead of `login`, and other providers reject `select_account`.
  const prompt = env.OIDC_PROMPT || (url?.hostname === 'accounts.google.com' ? 'select_account' : 'login')
  if (!['login', 'select_account', 'off'].includes(prompt))
    reportProblem('OIDC_PROMPT', 'login, select_account or off', 'login')
  if (!url || !clientId || !clientSecret) return null
  return {
    issuer: url.href,
    clientId,
    clientSecret,
    name: env.OIDC_NAME || preset?.name || url.hostname,
    scopes,
    nationalIdClaim: env.OIDC_NATIONAL_ID_CLAIM || preset?.nationalIdClaim || null,
    prompt: prompt === 'off' ? null : prompt,
    trialOnly: preset?.trialOnly ?? false,
    patience: 8,
  }
}

/** Returns the identity provider that users can sign in with, or null if there is none or it is only for testing. */
export const getActiveIdentityProvider = ({provider}: {provider: IdentityProvider | null}): IdentityProvider | null =>
  provider && !provider.trialOnly ? provider : null
