import {randomBytes} from 'node:crypto'
import test from 'ava'
import {moveSystemTime, newId} from '#lib'
import {findTotpStep} from '#services/accounts/mfa/codes.ts'
import {buildPasskeyChallenge} from '#services/accounts/mfa/passkey.ts'
import {thaiDigits} from '#thai'
import {loadModuleRoutes} from '#web'
import {onceOf} from '../../../support/database.ts'
import {countQueries} from '../../../support/databases/queries.ts'
import {
  createUserWithPassword,
  generateTotpCode,
  hasValidSession,
  mfaTestPassword,
  setUpTwoFactorAuthOffice,
  withSessionFromResponse,
} from '../../../support/services/mfa.ts'

const once = onceOf(test)

once('authenticator codes match the test vectors of RFC 6238', (t) => {
  const key = 'GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ'
  t.is(findTotpStep(key, '287082', '1970-01-01T00:00:59Z'), 1)
  t.is(findTotpStep(key, '005924', '2009-02-13T23:31:30Z'), 0x273ef07)
})

once('an authenticator app works in the demo, whose clock differs from the phone’s', (t) => {
  const key = 'GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ'
  const phone = new Date().toISOString()
  const demo = '2020-01-15T05:00:00.000Z'
  moveSystemTime(Date.parse(demo))
  const steps = [phone, demo].map((now) => findTotpStep(key, generateTotpCode(key, now), demo))
  moveSystemTime(null)
  t.deepEqual(steps.map(Boolean), [true, false])
})

test('an authenticator app is activated by its first correct code, after which a password alone leads only to the second-factor prompt', async (t) => {
  const {deps, signIn, addApp, wait} = await setUpTwoFactorAuthOffice(t)
  const who = await createUserWithPassword(deps)
  const client = await signIn(who)
  const {key} = (await client.getJson('/sign-in/factor/app')).json()
  t.is((await client.post('/sign-in/factor/app', {code: generateTotpCode(key, deps.clock.now(), 600)})).status, 422)
  const other = await signIn(who)
  t.true(await hasValidSession(other))
  const app = await addApp(client)
  t.is(app.key, key)
  t.is(new Set(app.codes).size, 10)
  t.deepEqual([await hasValidSession(client), await hasValidSession(other)], [true, false])

  wait(30)
  const atGate = await signIn(who)
  const wanted = (await atGate.get('/account/sessions?x=1')).location ?? ''
  const gate = (await atGate.get(wanted)).location ?? ''
  t.is(gate, '/sign-in/factor?to=%2Faccount%2Fsessions%3Fx%3D1')
  const passed = await atGate.post(gate, {
    code: thaiDigits(generateTotpCode(key, deps.clock.now()).replace(/^.../, '$& ')),
  })
  t.is(passed.location, '/account/sessions?x=1')
  t.deepEqual(
    [await hasValidSession(withSessionFromResponse(atGate, passed)), await hasValidSession(atGate)],
    [true, false],
  )

  const tables = ['accountFactor', 'session', 'eventPayload'] as const
  const stored = JSON.stringify(await Promise.all(tables.map((it) => deps.db.selectFrom(it).selectAll().execute())))
  for (const secret of [key, ...app.codes]) t.false(stored.includes(secret.replace(/[ -]/g, '')))
})

once(
  'a session awaiting the second factor cannot open pages or change factors, and can only sign out or expire',
  async (t) => {
    const {deps, owner, signIn, wait} = await setUpTwoFactorAuthOffice(t)
    const who = await owner(['administrator', 'governor'])
    const atGate = await signIn(who)
    t.is((await atGate.getJson('/sign-in/factor')).status, 200, 'it is a session, and not nobody')
    for (const {path, methods} of (await loadModuleRoutes(deps)).stack.filter((it) => it.path !== '/health')) {
      const pagePath = String(path).replace(/:\w+/g, newId())
      t.is(
        (await (methods.includes('GET') ? atGate.getJson(pagePath) : atGate.postJson(pagePath))).status,
        401,
        pagePath,
      )
    }
    for (const step of ['app', 'passkey']) {
      t.is((await atGate.get(`/sign-in/factor/${step}`)).location, '/sign-in/factor')
      t.is((await atGate.post(`/sign-in/factor/${step}`, {code: '123456'})).location, '/sign-in/factor')
    }
    for (const fields of [
      {},
      {password: mfaTestPassword},
      {answer: '{'},
      {answer: 'null'},
      {code: ['1', '2']},
      {code: '๑'.repeat(99)},
    ])
      t.is((await atGate.postJson('/sign-in/factor', fields)).status, 422)
    await atGate.post('/sign-out')
    t.is((await atGate.getJson('/sign-in/factor')).status, 401)
    const late = await signIn(who)
    wait(30 * 60)
    t.is((await late.postJson('/sign-in/factor', {code: who.codes[0]})).status, 401)
  },
)

test('a code works only once, even if sent twice concurrently, and 30 seconds of clock drift are tolerated', async (t) => {
  const {deps, owner, pass, signIn, wait} = await setUpTwoFactorAuthOffice(t)
  const who = await owner()
  const code = (seconds: number) => generateTotpCode(who.key, deps.clock.now(), seconds)
  t.regex((await pass(who, code(0))).text, /รหัสนี้ใช้ไปแล้ว/)
  wait(120)
  const statuses = []
  for (const seconds of [-60, 60, -30, 0]) statuses.push((await pass(who, code(seconds))).status)
  t.deepEqual(statuses, [422, 422, 303, 303])
  for (const each of [code(30), who.codes[0] ?? '']) {
    const both = [await signIn(who), await signIn(who)].map((it) => it.post('/sign-in/factor', {code: each}))
    t.deepEqual((await Promise.all(both)).map(({status}) => status).sort(), [303, 422])
  }
})

test('wrong authenticator codes block further attempts for a time, even after a new sign-in, but recovery codes keep working', async (t) => {
  const {deps, owner, pass, wait} = await setUpTwoFactorAuthOffice(t)
  const who = await owner()
  const code = (seconds: number) => generateTotpCode(who.key, deps.clock.now(), seconds)
  for (let turn = 0; turn < 5; turn++) t.is((await pass(who, code(600))).status, 422)
  const early = await pass(who, code(30))
  t.deepEqual([early.status, early.headers.get('retry-after')], [429, '5'])
  t.true(await hasValidSession((await pass(who, who.codes[0]?.toLowerCase() ?? '')).client))
  wait(5)
  t.true(await hasValidSession((await pass(who, code(30))).client))
})

test('changing second factors needs recent reauthentication: by password for the first factor, and by a factor afterwards', async (t) => {
  const {deps, nobody, addApp, pass, signIn, wait} = await setUpTwoFactorAuthOffice(t)
  const who = await createUserWithPassword(deps)
  const client = nobody.as(who.cookie)
  const proof = '/sign-in/factor?to=%2Faccount%2Ffactor'
  wait(600)
  t.is((await client.get('/account/factor')).location, proof)
  for (const step of ['app', 'passkey']) t.is((await client.get(`/sign-in/factor/${step}`)).location, proof)
  t.is((await client.post(proof, {password: 'another one'})).status, 422)
  t.is((await client.post(proof, {password: mfaTestPassword})).location, '/account/factor')
  const first = await addApp(client)
  const [{id}] = (await client.getJson('/account/factor')).json().items
  wait(600)
  for (const action of [`${id}/removal`, 'codes'])
    t.is((await client.post(`/account/factor/${action}`)).location, proof)
  t.is((await client.post(proof, {password: mfaTestPassword})).status, 422)
  await client.post(proof, {code: generateTotpCode(first.key, deps.clock.now())})

  const second = await addApp(client)
  const {codes} = (await client.postJson('/account/factor/codes')).json()
  t.is((await pass(who, generateTotpCode(first.key, deps.clock.now(), 30))).status, 422)
  t.is((await pass(who, first.codes[0] ?? '')).status, 422)
  t.is((await pass(who, generateTotpCode(second.key, deps.clock.now(), 30))).status, 303)
  t.is((await pass(who, codes.split('\n')[0])).status, 303)

  const [{removal}] = (await client.getJson('/account/factor')).json().items
  t.is((await (await signIn(await createUserWithPassword(deps))).post(removal.action)).status, 404)
  await client.post(removal.action)
  t.true(await hasValidSession(await signIn(who)))
})

test('an office can require a second factor by role, starting from the next sign-in', async (t) => {
  const {deps, nobody, asAdmin, demand, signIn, addApp} = await setUpTwoFactorAuthOffice(t)
  const auditor = await createUserWithPassword(deps, ['auditor'])
  const clerk = await createUserWithPassword(deps, ['front-office'])
  t.is((await demand(['nobody' as never])).status, 422)
  await demand(['auditor', 'governor'])
  const setting = (await asAdmin.get('/settings/factor.roles')).text
  t.deepEqual(setting.match(/(?<=value=")[a-z-]+(?=" checked)/g), ['governor', 'auditor'])
  t.deepEqual(
    [await hasValidSession(nobody.as(auditor.cookie)), await hasValidSession(await signIn(clerk))],
    [true, true],
  )

  const atGate = await signIn(auditor)
  t.regex((await atGate.get('/sign-in/factor')).text, /สำนักงานกำหนดให้บทบาทของท่าน/)
  t.is((await atGate.post('/sign-in/factor')).status, 409)
  t.false(await hasValidSession(atGate))
  const {client} = await addApp(atGate)
  const [{id, removal}] = (await client.getJson('/account/factor')).json().items
  t.is(removal, null)
  t.is((await client.post(`/account/factor/${id}/removal`)).status, 409)
  await demand([], '1')
  t.is((await client.post(`/account/factor/${id}/removal`)).status, 303)
})

test('signing in by password link still requires the second factor, but demo sign-in does not', async (t) => {
  const {nobody, asAdmin, owner} = await setUpTwoFactorAuthOffice(t, {demo: true})
  const who = await owner()
  const {pathname} = new URL((await asAdmin.postJson(`/accounts/${who.accountId}/links`)).json().link)
  const linked = withSessionFromResponse(
    nobody,
    await nobody.post(pathname, {password: mfaTestPassword, passwordAgain: mfaTestPassword}),
  )
  t.is((await linked.get('/sign-in')).location, '/sign-in/factor')
  t.true(
    await hasValidSession(
      withSessionFromResponse(nobody, await nobody.post('/demo/sign-in', {account: who.accountName})),
    ),
  )
})

once('a page runs no extra queries for a user who has a second factor', async (t) => {
  const {deps, owner, signIn} = await setUpTwoFactorAuthOffice(t)
  const clients = [(await owner()).client, await signIn(await createUserWithPassword(deps))]
  const queries = countQueries(deps)
  const counts = []
  for (const client of clients) {
    await client.get('/account/password')
    queries.reset()
    await client.get('/account/password')
    counts.push(queries.count())
  }
  t.is(counts[0], counts[1] ?? 0)
})

test('recovery codes still work after the installation’s keys are replaced', async (t) => {
  const {deps, owner, pass} = await setUpTwoFactorAuthOffice(t)
  const who = await owner()
  Object.assign(deps.keys, {field: randomBytes(32), index: randomBytes(32)})
  t.is((await pass(who, generateTotpCode(who.key, deps.clock.now(), 30))).status, 422)
  t.is((await pass(who, who.codes[0] ?? '')).status, 303)
})

once(
  'passkeys are offered only on origins where browsers support them, and each authentication has its own challenge',
  (t) => {
    const keys = {field: randomBytes(32), index: randomBytes(32), file: randomBytes(32)}
    const session = {id: 'a', accountId: 'b', createdAt: '', awaitsSecond: 0, provenAt: null, appVersion: null}
    const at = (address: string, changes = {}) => buildPasskeyChallenge(address, keys, {...session, ...changes})
    for (const address of ['http://mukda.go.th', 'https://10.0.0.5', 'https://[::1]', 'http://'])
      t.is(at(address), null)
    const url = 'https://mukda.go.th:8443'
    t.like(at(url), {rpID: 'mukda.go.th', origin: url})
    t.is(new Set([{}, {id: 'c'}, {provenAt: '2027'}].map((changes) => at(url, changes)?.challenge)).size, 3)
  },
)
