import {once} from 'node:events'
import {request} from 'node:http'
import test from 'ava'
import {appendFieldValue} from '#web/http/body-limits.ts'
import {resolveClientAddress} from '#web/http/request.ts'
import {serve, testDeps} from '../../support/app.ts'
import {createTestPerson} from '../../support/people.ts'

const policy =
  "default-src 'self'; img-src 'self' data:; object-src 'none'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'"

test('every response, including errors, has the same Content Security Policy, and no HSTS header without https', async (t) => {
  const client = await serve(t, await testDeps(t))
  for (const path of ['/sign-in', '/no-such-page', '/assets/none.css']) {
    const {headers} = await client.get(path)
    t.is(headers.get('content-security-policy'), policy, path)
    t.is(headers.get('strict-transport-security'), null)
    t.is(headers.get('x-content-type-options'), 'nosniff')
  }
  t.is((await client.get('/sign-in')).headers.get('cache-control'), 'no-store')
})

test('a POST from another site or a null origin is rejected before its body is read', async (t) => {
  const deps = await testDeps(t)
  const client = (await serve(t, deps)).as((await createTestPerson(deps)).cookie)
  for (const headers of [
    {origin: 'https://evil.example'},
    {'sec-fetch-site': 'cross-site'},
    {'sec-fetch-site': 'same-site'},
    {origin: 'null'},
  ]) {
    const answer = await client.post('/account', {lang: 'en'}, headers as unknown as Record<string, string>)
    t.is(answer.status, 403, JSON.stringify(headers))
  }
  t.is((await client.post('/account', {lang: 'en'}, {'sec-fetch-site': 'same-origin'})).status, 303)
})

test('HTTP methods other than GET and POST are rejected', async (t) => {
  const client = await serve(t, await testDeps(t))
  const response = await fetch(`${client.url}/sign-in`, {
    method: 'DELETE',
    headers: {origin: client.url, accept: 'application/json'},
  })
  t.is(response.status, 400)
})

test('an upload whose Content-Length exceeds the total file limit is rejected before its body arrives', async (t) => {
  const deps = await testDeps(t)
  const {url} = await serve(t, deps)
  const {cookie} = await createTestPerson(deps)
  const headers = {origin: url, cookie, 'content-type': 'multipart/form-data; boundary=x', 'content-length': 2e9}
  const sending = request(`${url}/personnel/imports`, {method: 'POST', headers})
  sending.write('--x')
  const [answer] = await once(sending, 'response')
  await once(answer.resume(), 'end')
  sending.destroy()
  t.is(answer.statusCode, 413)
})

test('file uploads require a signed-in user, and a body above the size limit is rejected', async (t) => {
  const deps = await testDeps(t)
  const nobody = await serve(t, deps)
  const file = {field: 'file', name: 'a.csv', bytes: Buffer.from('a')}
  t.is((await nobody.upload('/personnel/imports', {}, file)).location?.startsWith('/sign-in'), true)
  const {cookie} = await createTestPerson(deps)
  t.is((await nobody.as(cookie).post('/account', {lang: 'x'.repeat(34_000_000)})).status, 413)
  const next = await nobody.as(cookie).post('/account', {a: 'b'}, {'content-type': 'application/json'})
  t.is(next.status, 400, 'the same connection serves the next request')
})

test('a repeated form field is appended in place, because copying would let a small request block the server for minutes', (t) => {
  const fields: Parameters<typeof appendFieldValue>[0] = Object.create(null)
  for (const value of ['1', '2']) appendFieldValue(fields, 'a', value)
  const before = fields.a
  appendFieldValue(fields, 'a', '3')
  t.is(fields.a, before)
  t.deepEqual(fields.a, ['1', '2', '3'])
})

test('a malformed escape in a form is read as text', async (t) => {
  const deps = await testDeps(t)
  const client = await serve(t, deps)
  await createTestPerson(deps)
  const headers = {origin: client.url, 'content-type': 'application/x-www-form-urlencoded'}
  const answer = await fetch(`${client.url}/sign-in`, {method: 'POST', headers, body: 'accountName=%E0%B8%81+%zz'})
  t.regex(await answer.text(), /value="ก %zz"/)
})

test('the demo serves direct requests and rejects requests forwarded by a proxy', async (t) => {
  const deps = await testDeps(t, {demo: true})
  await createTestPerson(deps)
  const client = await serve(t, deps)
  t.is((await client.get('/sign-in')).status, 200)
  t.is((await client.get('/sign-in', {'x-forwarded-for': '10.0.0.1'})).status, 403)
})

test('X-Forwarded-For is used only if it comes from a configured trusted proxy', (t) => {
  const trusting = {trustedProxies: ['10.0.0.1', '10.0.0.2']}
  t.is(resolveClientAddress({trustedProxies: []}, '203.0.113.7', '198.51.100.1'), '203.0.113.7')
  t.is(resolveClientAddress(trusting, '10.0.0.1', '198.51.100.1'), '198.51.100.1')
  t.is(resolveClientAddress(trusting, '10.0.0.1', '1.2.3.4, 198.51.100.1, 10.0.0.2'), '198.51.100.1')
  t.is(resolveClientAddress(trusting, '::ffff:10.0.0.1', '198.51.100.1'), '198.51.100.1')
  t.is(resolveClientAddress(trusting, '203.0.113.7', '198.51.100.1'), '203.0.113.7')
})

test('a port added by a proxy is stripped from the client’s IP address', (t) => {
  const sender = (forwarded: string) =>
    resolveClientAddress({trustedProxies: ['10.0.0.1', '10.0.0.2:443']}, '10.0.0.1', forwarded)
  for (const each of ['198.51.100.1:50123', '198.51.100.1:1, 10.0.0.2:2', '[::ffff:198.51.100.1]:3'])
    t.is(sender(each), '198.51.100.1')
  for (const each of ['[2001:db8::1:80]:50123', '[2001:db8::1:80]', '2001:db8::1:80'])
    t.is(sender(each), '2001:db8::1:80')
})
