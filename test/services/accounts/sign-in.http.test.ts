import test from 'ava'
import {anonymousActor, transact} from '#core'
import {buildRateLimitKey} from '#services/accounts/sign-in/sign-in.actions.ts'
import type {signInRateLimits} from '#services/accounts/sign-in/sign-in.ts'
import {recordAttemptAndGetWaitSeconds} from '#services/accounts/sign-in/sign-in-failure.store.ts'
import {
  type AccountsOffice,
  createPasswordAccount,
  extractResponseCookies,
  listRecordedEventTypes,
  setUpAccountsOffice,
  testAccountPassword,
} from './office.ts'

const wrong = 'ไม่ใช่รหัสผ่านนี้แน่นอน'

/** Failed attempts in the past, inserted directly to save time. */
async function haveFailed({deps}: AccountsOffice, what: keyof typeof signInRateLimits, text: string, times: number) {
  const key = buildRateLimitKey(deps, what, text)
  const patient = {...key, limit: {...key.limit, free: Number.POSITIVE_INFINITY}}
  const nobodys = {actor: anonymousActor, ability: await deps.abilityOf(anonymousActor), address: null, requestId: null}
  for (let i = 0; i < times; i++)
    await transact(deps, nobodys, (tx) => recordAttemptAndGetWaitSeconds(tx.db, [patient], tx.now))
}

/** Builds the header with which a trusted proxy reports the client's IP address. */
const from = (address: string) => ({'x-forwarded-for': address})

async function behindProxy(t: Parameters<typeof setUpAccountsOffice>[0]): Promise<AccountsOffice> {
  const made = await setUpAccountsOffice(t)
  made.deps.config.trustedProxies.push('127.0.0.1')
  return made
}

test('signing in with username and password starts a new session with an HttpOnly, SameSite cookie', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t)
  await createPasswordAccount(deps, 'somchai')
  const answer = await client.post('/sign-in', {
    accountName: ' Somchai ',
    password: testAccountPassword,
    to: '/accounts?q=a',
  })
  t.is(answer.status, 303)
  t.is(answer.location, '/accounts?q=a')
  const cookie = answer.headers.getSetCookie().find((each) => each.startsWith('mukda_session=')) ?? ''
  t.regex(cookie, /; httponly/i)
  t.regex(cookie, /; samesite=lax/i)
  t.notRegex(cookie, /; secure|expires/i)
  t.is((await client.as(extractResponseCookies(answer)).getJson('/')).json().name, 'ผู้ทดสอบ somchai')
  t.true((await listRecordedEventTypes(deps)).includes('identity.sign-in.made'))
})

test('cookies are marked Secure when the public URL uses HTTPS', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t)
  deps.config.publicUrl = 'https://mukda.example'
  await createPasswordAccount(deps, 'somchai')
  const answer = await client.post(
    '/sign-in',
    {accountName: 'somchai', password: testAccountPassword},
    {origin: 'https://mukda.example'},
  )
  t.is(answer.status, 303)
  for (const cookie of answer.headers.getSetCookie()) t.regex(cookie, /; secure/i)
})

test('signing in ends the browser’s previous session', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t)
  const somchai = await createPasswordAccount(deps, 'somchai')
  const answer = await client
    .as(somchai.cookie)
    .post('/sign-in', {accountName: 'somchai', password: testAccountPassword})
  t.is(answer.status, 303)
  t.not(extractResponseCookies(answer).split(';')[0], somchai.cookie)
  t.is((await client.as(somchai.cookie).getJson('/')).status, 401)
})

test('a wrong password and an unknown, closed or never-used account all get the same response', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t)
  await createPasswordAccount(deps, 'somchai')
  const closed = await createPasswordAccount(deps, 'closed')
  const unused = await createPasswordAccount(deps, 'unused')
  await deps.db.updateTable('account').set({closedAt: deps.clock.now()}).where('id', '=', closed.accountId).execute()
  await deps.db.updateTable('account').set({passwordHash: null}).where('id', '=', unused.accountId).execute()
  const tries = [
    {accountName: 'somchai', password: wrong},
    {accountName: 'nobody-of-that-name', password: testAccountPassword},
    {accountName: 'closed', password: testAccountPassword},
    {accountName: 'unused', password: testAccountPassword},
  ]
  const answers = await Promise.all(tries.map((each) => client.postJson('/sign-in', each)))
  for (const answer of answers) {
    t.is(answer.status, 422)
    t.deepEqual(answer.json(), answers[0]?.json())
    t.deepEqual(answer.headers.getSetCookie(), [])
  }
  const pages = await Promise.all(
    tries.map((each) => client.post('/sign-in', {...each, accountName: each.accountName})),
  )
  const plain = (text: string, name: string) => text.replaceAll(name, '')
  for (const [index, page] of pages.entries())
    t.is(plain(page.text, tries[index]?.accountName ?? ''), plain(pages[0]?.text ?? '', 'somchai'))
  t.is((await deps.db.selectFrom('session').select('id').execute()).length, 3)
})

test('unknown and existing usernames get the same delay after the same number of failures', async (t) => {
  const there = await setUpAccountsOffice(t)
  const {deps, client} = there
  await createPasswordAccount(deps, 'somchai')
  for (const accountName of ['somchai', 'nobody']) {
    await haveFailed(there, 'pair', `${accountName} 127.0.0.1`, 4)
    t.is((await client.postJson('/sign-in', {accountName, password: wrong})).status, 422)
    const waits = await client.postJson('/sign-in', {accountName, password: wrong})
    t.is(waits.status, 429)
    t.is(waits.headers.get('retry-after'), '5')
  }
})

test('the sign-in delay grows with each failure, is shown to the user, expires, and is reset by the correct password', async (t) => {
  const there = await setUpAccountsOffice(t)
  const {deps, client, clock} = there
  await createPasswordAccount(deps, 'somchai')
  const attempt = (input: string) => client.postJson('/sign-in', {accountName: 'somchai', password: input})
  await haveFailed(there, 'pair', 'somchai 127.0.0.1', 4)
  t.is((await attempt(wrong)).status, 422)
  t.is((await attempt(testAccountPassword)).headers.get('retry-after'), '5')
  clock.forward(5)
  t.is((await attempt(wrong)).status, 422)
  const second = await client.post('/sign-in', {accountName: 'somchai', password: testAccountPassword})
  t.is(second.status, 429)
  t.is(second.headers.get('retry-after'), '10')
  t.regex(second.text, /10 วินาที/)
  t.regex(second.text, /value="somchai"/)
  t.notRegex(second.text, new RegExp(testAccountPassword))
  clock.forward(10)
  t.is((await attempt(testAccountPassword)).status, 200)
  for (let i = 0; i < 2; i++) t.is((await attempt(wrong)).status, 422)
})

test('concurrent password guesses are all counted towards the limit', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t)
  await createPasswordAccount(deps, 'somchai')
  const guesses = Array.from({length: 8}, (_, i) =>
    client.postJson('/sign-in', {accountName: 'somchai', password: wrong + i}),
  )
  const statuses = (await Promise.all(guesses)).map(({status}) => status)
  t.is(statuses.filter((status) => status === 422).length, 5)
  t.is(statuses.filter((status) => status === 429).length, 3)
})

test('repeated guesses from another IP address do not lock out the account’s owner', async (t) => {
  const there = await behindProxy(t)
  const {deps, client} = there
  await createPasswordAccount(deps, 'somchai')
  await haveFailed(there, 'account', 'somchai', 50)
  await haveFailed(there, 'pair', 'somchai 203.0.113.9', 4)
  const attempt = (address: string, input: string) =>
    client.post('/sign-in', {accountName: 'somchai', password: input}, from(address))
  t.is((await attempt('203.0.113.9', wrong)).status, 422)
  t.is((await attempt('203.0.113.9', testAccountPassword)).status, 429)
  t.is((await attempt('192.0.2.1', testAccountPassword)).status, 303)
})

test('while an account is under attack, a new IP address gets one attempt before it is delayed', async (t) => {
  const there = await behindProxy(t)
  await createPasswordAccount(there.deps, 'somchai')
  await haveFailed(there, 'account', 'somchai', 20)
  const attempt = () => there.client.post('/sign-in', {accountName: 'somchai', password: wrong}, from('192.0.2.1'))
  t.is((await attempt()).status, 422)
  const second = await attempt()
  t.is(second.status, 429)
  t.is(second.headers.get('retry-after'), '30')
})

test('a browser that signed in before is exempt from the delays on its IP address, unless its cookie is forged', async (t) => {
  const there = await setUpAccountsOffice(t)
  const {deps, client} = there
  await createPasswordAccount(deps, 'somchai')
  const known = extractResponseCookies(
    await client.post('/sign-in', {accountName: 'somchai', password: testAccountPassword}),
  )
  const mark = known.split('; ').find((pair) => pair.startsWith('mukda_known=')) ?? ''
  await haveFailed(there, 'pair', 'somchai 127.0.0.1', 4)
  await haveFailed(there, 'address', '127.0.0.1', 60)
  t.is((await client.post('/sign-in', {accountName: 'somchai', password: wrong})).status, 422)
  t.is((await client.post('/sign-in', {accountName: 'somchai', password: testAccountPassword})).status, 429)
  t.is((await client.as(mark).post('/sign-in', {accountName: 'somchai', password: testAccountPassword})).status, 303)
  const forged = mark.replace(/.$/, (last) => (last === '0' ? '1' : '0'))
  t.is((await client.as(forged).post('/sign-in', {accountName: 'somchai', password: testAccountPassword})).status, 429)
})

test('a known browser is also delayed after repeated wrong passwords', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t)
  await createPasswordAccount(deps, 'somchai')
  const known = client.as(
    extractResponseCookies(await client.post('/sign-in', {accountName: 'somchai', password: testAccountPassword})),
  )
  for (let i = 0; i < 5; i++)
    t.is((await known.post('/sign-in', {accountName: 'somchai', password: wrong})).status, 422)
  t.is((await known.post('/sign-in', {accountName: 'somchai', password: testAccountPassword})).status, 429)
})

test('failed attempts on many accounts from one IP address delay that address', async (t) => {
  const there = await behindProxy(t)
  const {deps, client} = there
  await createPasswordAccount(deps, 'somchai')
  await haveFailed(there, 'address', '203.0.113.9', 49)
  await client.post('/sign-in', {accountName: 'somebody', password: wrong}, from('203.0.113.9'))
  t.is(
    (await client.post('/sign-in', {accountName: 'somchai', password: testAccountPassword}, from('203.0.113.9')))
      .status,
    429,
  )
  t.is(
    (await client.post('/sign-in', {accountName: 'somchai', password: testAccountPassword}, from('203.0.113.8')))
      .status,
    303,
  )
})

test('a successful sign-in does not reset an IP address’s failures against other accounts', async (t) => {
  const there = await setUpAccountsOffice(t)
  const {deps, client} = there
  await createPasswordAccount(deps, 'somchai')
  await haveFailed(there, 'address', '127.0.0.1', 49)
  t.is((await client.post('/sign-in', {accountName: 'somchai', password: testAccountPassword})).status, 303)
  t.is((await client.post('/sign-in', {accountName: 'another', password: wrong})).status, 422)
  t.is((await client.post('/sign-in', {accountName: 'another', password: wrong})).status, 429)
})

test('a missing username and password are reported at their fields', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t)
  await createPasswordAccount(deps, 'somchai')
  const answer = await client.postJson('/sign-in', {})
  t.is(answer.status, 422)
  t.deepEqual(Object.keys(answer.json().error.fields), ['accountName', 'password'])
})

test('signing out ends the session on the server', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t)
  const {cookie} = await createPasswordAccount(deps, 'somchai')
  const answer = await client.as(cookie).post('/sign-out')
  t.is(answer.location, '/sign-in')
  t.is((await client.as(cookie).getJson('/')).status, 401)
  t.is((await client.as(cookie).postJson('/sign-out')).status, 200)
})

test('cross-site sign-in and sign-out requests are rejected', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t)
  const {cookie} = await createPasswordAccount(deps, 'somchai')
  const elsewhere = {origin: 'http://elsewhere.example'}
  t.is((await client.post('/sign-in', {accountName: 'somchai', password: testAccountPassword}, elsewhere)).status, 403)
  t.is((await client.as(cookie).post('/sign-out', {}, elsewhere)).status, 403)
  t.is((await client.as(cookie).getJson('/')).status, 200)
})

test('an anonymous visitor is redirected to sign in and back, and a signed-in user skips the sign-in page', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t)
  const {cookie} = await createPasswordAccount(deps, 'somchai')
  t.is((await client.get('/account/sessions?lang=en')).location, '/sign-in?to=%2Faccount%2Fsessions%3Flang%3Den')
  t.notRegex((await client.get('/sign-in')).text, /สิ้นสุดแล้ว/)
  t.regex((await client.as('mukda_session=old').get('/sign-in')).text, /การเข้าสู่ระบบครั้งก่อนสิ้นสุดแล้ว/)
  t.is((await client.as(cookie).get('/sign-in?to=/account')).location, '/account')
  t.is((await client.as(cookie).get('/sign-in?to=//evil.example')).location, '/')
  t.regex((await client.get('/sign-in?to=/account&lang=en')).text, /name="to" value="\/account"/)
})
