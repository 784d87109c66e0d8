// Cookies and the status page behind a reverse proxy.
import test, {type ExecutionContext} from 'ava'
import type {Config} from '#core'
import {serve, type TestResponse, testDeps} from '../../support/app.ts'
import {complaintInput, setUpComplaintPortal} from '../../support/modules/integrity/complaints.ts'
import {createUserWithPassword, mfaTestPassword} from '../../support/services/mfa.ts'

async function office(t: ExecutionContext, settings: Partial<Config> = {}) {
  const deps = await testDeps(t)
  Object.assign(deps.config, settings)
  const nobody = await serve(t, deps)
  const {accountName, cookie} = await createUserWithPassword(deps, ['administrator'])
  const admin = nobody.as(cookie)
  const signIn = (headers: Record<string, string>) =>
    nobody.post('/sign-in?lang=en', {accountName, password: mfaTestPassword}, headers)
  const proxyCheck = async () =>
    (await admin.getJson('/health?lang=en')).json().checks.find(({name}: {name: string}) => name === 'proxy')
  return {admin, signIn, proxyCheck}
}

const isSecureByName = (...answers: TestResponse[]) =>
  Object.fromEntries(
    answers.flatMap(({headers}) => headers.getSetCookie()).map((it) => [it.split('=')[0], /; secure/i.test(it)]),
  )

const forwarded = {'x-forwarded-for': '192.0.2.7'}

test('every cookie of a forwarded request is Secure without any setting, whichever header reveals the proxy', async (t) => {
  const {admin, signIn} = await office(t)
  const cookiesWith = async (headers: Record<string, string>) =>
    isSecureByName(await signIn(headers), await admin.post('/health/key', {}, headers))
  const all = (isSecure: boolean) =>
    Object.fromEntries(['lang', 'session', 'known', 'said'].map((name) => [`mukda_${name}`, isSecure]))
  t.like(await cookiesWith({}), all(false))
  for (const headers of [
    forwarded,
    {'x-forwarded-proto': 'https'},
    {...forwarded, 'x-forwarded-proto': 'http'},
    {'x-real-ip': '192.0.2.7'},
    {forwarded: 'for=192.0.2.7;proto=https'},
    {origin: 'https://mukda.example', 'sec-fetch-site': 'same-origin'},
  ] as Record<string, string>[]) {
    const cookies = await cookiesWith(headers)
    t.like(cookies, all(true), JSON.stringify(headers))
    t.false(Object.values(cookies).includes(false))
  }
})

test('the cookie that holds a complainant’s receipt code is Secure behind a proxy', async (t) => {
  const {nobody} = await setUpComplaintPortal(t)
  t.like(isSecureByName(await nobody.post('/report', complaintInput)), {mukda_visit: false})
  t.like(isSecureByName(await nobody.post('/report', complaintInput, forwarded)), {mukda_visit: true})
})

test('the cookie that holds a receipt code is sent only to its portal, and never to scripts or from other sites', async (t) => {
  const {nobody} = await setUpComplaintPortal(t)
  const [cookie = ''] = (await nobody.post('/report', complaintInput)).headers.getSetCookie()
  t.deepEqual(cookie.toLowerCase().split('; ').slice(1).sort(), ['httponly', 'path=/report', 'samesite=strict'])
})

test('only a trusted proxy can declare plain HTTP, and a browser that would drop the cookies is told why', async (t) => {
  const plain = {...forwarded, host: 'mukda.example', origin: 'http://mukda.example'}
  const {signIn} = await office(t, {trustedProxies: ['127.0.0.1']})
  t.like(isSecureByName(await signIn(forwarded)), {mukda_session: true})
  t.like(isSecureByName(await signIn({...plain, 'x-forwarded-proto': 'http'})), {mukda_session: false})
  const refused = await signIn(plain)
  t.is(refused.status, 403)
  t.regex(refused.text, /must be opened with https/)
})

test('the status page names a proxy that is not trusted, and asks for PUBLIC_URL', async (t) => {
  const unset = await office(t)
  await unset.signIn({})
  t.is(await unset.proxyCheck(), undefined)
  await unset.signIn(forwarded)
  t.like(await unset.proxyCheck(), {ok: false, label: 'Reverse proxy'})
  t.regex((await unset.proxyCheck()).message, /TRUSTED_PROXIES=127\.0\.0\.1.*PUBLIC_URL/)
  const complete = await office(t, {trustedProxies: ['127.0.0.1'], publicUrl: 'https://mukda.example'})
  await complete.admin.get('/account', forwarded)
  t.is(await complete.proxyCheck(), undefined)
})
