// A local OpenID Connect provider that can be made to send invalid tokens, hang or be down, and a minimal browser that
// signs in through it.
import {generateKeyPairSync, sign} from 'node:crypto'
import {createServer} from 'node:http'
import type {AddressInfo} from 'node:net'
import type {ExecutionContext} from 'ava'
import Provider, {type Adapter, type AdapterPayload} from 'oidc-provider'
import type {Deps} from '#core'
import {readProviderConfig} from '#core/config/provider-config.ts'

const newKey = () => generateKeyPairSync('ec', {namedCurve: 'P-256'}).privateKey
const ownKey = newKey()
export const clientSecret = 'a-secret+of/the:client='

type Claims = Record<string, unknown>

export type TestProvider = {
  /** The claims of the provider's users, by subject. */
  people: Record<string, Claims>
  /**
   * How to falsify the ID token: claims to override before it is signed again, `forged` to sign it with another key, or
   * `unsigned`.
   */
  lie: Claims | 'forged' | 'unsigned' | null
  /** A failure to simulate for paths that begin with `at`. */
  trouble: {at: string; how: 'down' | 'hangs' | 'fails' | 'babbles'} | null
  /** Whether the provider returns its previous token again for any authorisation code. */
  repeats: boolean
  asked: string[]
}

const encoded = (part: object) => Buffer.from(JSON.stringify(part)).toString('base64url')

function lied(token: string, lie: NonNullable<TestProvider['lie']>): string {
  const [head, body = ''] = token.split('.')
  if (lie === 'unsigned') return `${encoded({alg: 'none'})}.${body}.`
  const claims = {...JSON.parse(Buffer.from(body, 'base64url').toString()), ...(lie === 'forged' ? {} : lie)}
  const key = lie === 'forged' ? newKey() : ownKey
  const text = `${head}.${encoded(claims)}`
  return `${text}.${sign('sha256', Buffer.from(text), {key, dsaEncoding: 'ieee-p1363'}).toString('base64url')}`
}

function inMemory(): Adapter {
  const cache = new Map<string, AdapterPayload>()
  return {
    upsert: async (id, payload) => void cache.set(id, payload),
    find: async (id) => cache.get(id),
    findByUid: async (uid) => [...cache.values()].find((each) => each.uid === uid),
    findByUserCode: async () => undefined,
    consume: async (id) => void cache.set(id, {...cache.get(id), consumed: Date.now() / 1000}),
    destroy: async (id) => void cache.delete(id),
    revokeByGrantId: async () => {},
  }
}

const loginPage =
  '<!doctype html><html lang="en"><title>Provider</title><link rel="icon" href="data:,"><form><input name="login" aria-label="login"><button>Go</button></form>'

/** Starts the test provider, and configures it as the identity provider of the application at `url`. */
export async function startTestIdentityProvider(t: Pick<ExecutionContext, 'teardown'>, deps: Deps, url: string) {
  const it: TestProvider = {people: {}, lie: null, trouble: null, repeats: false, asked: []}
  const server = createServer({keepAliveTimeout: 120_000})
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  t.teardown(() => {
    server.closeAllConnections()
    server.close()
  })
  const issuer = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  const provider = new Provider(issuer, {
    clients: [
      {
        client_id: 'mukda',
        client_secret: clientSecret,
        redirect_uris: [`${url}/sign-on/return`],
        id_token_signed_response_alg: 'ES256',
      },
    ],
    adapter: (_model: string) => inMemory(),
    jwks: {keys: [ownKey.export({format: 'jwk'})]},
    cookies: {keys: ['for tests']},
    pkce: {required: () => true},
    claims: {openid: ['sub'], pid: ['pid'], email: ['email', 'email_verified'], profile: ['name']},
    features: {devInteractions: {enabled: false}},
    ttl: {AccessToken: 600, Grant: 600, IdToken: 600, Interaction: 600, Session: 600},
    findAccount: (_ctx, sub) => ({accountId: sub, claims: () => ({sub, ...it.people[sub]})}),
  })
  let last: {id_token: string} | undefined
  provider.use(async (ctx, next) => {
    if (ctx.path === '/token' && it.repeats) return void Object.assign(ctx, {body: last})
    if (!ctx.path.startsWith('/interaction/')) {
      await next()
      if (ctx.path !== '/token' || ctx.status !== 200) return
      last = ctx.body as {id_token: string}
      if (it.lie) last.id_token = lied(last.id_token, it.lie)
      return
    }
    const accountId = ctx.query.login
    if (typeof accountId !== 'string') return void Object.assign(ctx, {body: loginPage})
    const grant = new provider.Grant({accountId, clientId: 'mukda'})
    grant.addOIDCScope('openid pid email profile')
    const result = accountId ? {login: {accountId}, consent: {grantId: await grant.save()}} : {error: 'access_denied'}
    ctx.redirect(await provider.interactionResult(ctx.req, ctx.res, result))
  })
  const answer = provider.callback()
  server.on('request', (request, response) => {
    it.asked.push(request.url ?? '')
    const how = it.trouble && request.url?.startsWith(it.trouble.at) ? it.trouble.how : null
    if (how === 'down') request.socket.destroy()
    if (how === 'fails' || how === 'babbles') response.writeHead(how === 'fails' ? 502 : 200).end('<html>')
    if (how === null) void answer(request, response)
  })
  const env = {OIDC_ISSUER: issuer, OIDC_CLIENT_ID: 'mukda', OIDC_CLIENT_SECRET: clientSecret, OIDC_NAME: 'ThaiD'}
  const read = readProviderConfig({...env, OIDC_SCOPES: 'openid pid email profile', OIDC_NATIONAL_ID_CLAIM: 'pid'}, [])
  if (!read) throw new Error('no provider')
  deps.config.provider = {...read, patience: 60}
  return Object.assign(it, {config: deps.config.provider})
}

type Visited = {at: URL; status: number; text: string}

/** Creates a minimal browser that keeps cookies and follows redirects. */
export function createCookieBrowser(url: string, cookie = '') {
  const jar = new Map(cookie ? [cookie.split('=') as [string, string]] : [])
  const cookies = () => [...jar].map((pair) => pair.join('=')).join('; ')
  /** Requests a URL and follows its redirects, but stops before a path that begins with `stop`. */
  async function go(to: string, form?: Record<string, string>, stop = '-'): Promise<Visited> {
    const at = new URL(to, url)
    if (at.pathname.startsWith(stop)) return {at, status: 0, text: ''}
    const sent = form ? {method: 'POST', body: new URLSearchParams(form)} : {}
    const answer = await fetch(at, {...sent, redirect: 'manual', headers: {cookie: cookies(), origin: url}})
    for (const set of answer.headers.getSetCookie()) {
      const [, name = '', value] = /^([^=]+)=([^;]*)/.exec(set) ?? []
      if (value) jar.set(name, value)
      else jar.delete(name)
    }
    const text = await answer.text()
    const next = answer.headers.get('location')
    return next ? go(new URL(next, at).href, undefined, stop) : {at, status: answer.status, text}
  }
  return {
    go,
    cookies,
    isIn: () => jar.has('mukda_session'),
    /**
     * Runs the whole single sign-on flow as the provider's user with the id `subject`. An empty `subject` simulates a
     * user who cancels at the provider.
     */
    async signOn(subject: string, from = '/sign-on', stop?: string) {
      const there = await go(from)
      return there.at.origin === url ? there : go(`${there.at.href}?login=${subject}`, undefined, stop)
    },
  }
}
