import test from 'ava'
import {transact} from '#core'
import {newId} from '#lib'
import {purgeExpiredSessionData} from '#services/accounts'
import {changeSetting, settings} from '#services/settings'
import {cellOf, type ListCell} from '../../support/pages/list-rows.ts'
import {
  type AccountsOffice,
  createPasswordAccount,
  extractResponseCookies,
  listRecordedEventTypes,
  setUpAccountsOffice,
  testAccountPassword,
} from './office.ts'

const another = 'ผ้าหมักโคลน หนองสูง'
const change = {oldPassword: testAccountPassword, password: another, passwordAgain: another}

const signIn = async ({client}: AccountsOffice, input = testAccountPassword) =>
  client.as(
    extractResponseCookies(
      await client.post('/sign-in', {accountName: 'malee', password: input}, {'user-agent': chrome}),
    ),
  )

const chrome =
  'Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/141.0.0.0 Safari/537.36'

test('a user can view their own account and choose the interface language', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t)
  const malee = client.as((await createPasswordAccount(deps, 'malee')).cookie)
  t.regex((await malee.get('/account')).text, /ชื่อที่แสดง/)
  t.is((await malee.post('/account', {lang: 'en', submission: newId()})).location, '/account')
  t.regex((await malee.get('/account')).text, /Display name/)
  t.regex((await malee.get('/account?lang=th')).text, /ชื่อที่แสดง/)
  t.is((await malee.postJson('/account', {lang: 'th'})).json().facts[0].label, 'ชื่อที่แสดง')
  t.is((await malee.postJson('/account', {lang: 'de'})).status, 422)
})

test('concurrent requests each return the caller’s own account, and an unknown session gets 401', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t)
  const names = ['malee', 'somchai', 'wichai', 'anong', 'prasit']
  const people = await Promise.all(names.map((name) => createPasswordAccount(deps, name)))
  const asked = [...people, ...people].map(({cookie}) => client.as(cookie).getJson('/account'))
  const stranger = client.as(`mukda_session=${'x'.repeat(43)}`).getJson('/account')
  const shown = (await Promise.all(asked)).map((answer) => names.filter((name) => answer.text.includes(name)))
  t.deepEqual(
    shown,
    [...names, ...names].map((name) => [name]),
  )
  t.is((await stranger).status, 401)
})

test('users cannot change their own display name', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t)
  const {cookie, accountId} = await createPasswordAccount(deps, 'malee')
  await client.as(cookie).post('/account', {lang: 'th', name: 'ผู้ว่าราชการจังหวัด'})
  t.is((await client.as(cookie).postJson(`/accounts/${accountId}`, {name: 'x', version: 1})).status, 403)
  const row = await deps.db.selectFrom('account').select('name').where('id', '=', accountId).executeTakeFirst()
  t.is(row?.name, 'ผู้ทดสอบ malee')
})

test('changing the password requires the old password, and ends every session except the current one', async (t) => {
  const there = await setUpAccountsOffice(t)
  await createPasswordAccount(there.deps, 'malee')
  const here = await signIn(there)
  const elsewhere = await signIn(there)
  const wrong = await here.postJson('/account/password', {...change, oldPassword: 'ไม่ใช่'})
  t.is(wrong.status, 422)
  t.deepEqual(Object.keys(wrong.json().error.fields), ['oldPassword'])
  t.is((await elsewhere.getJson('/')).status, 200)
  t.is((await here.post('/account/password', change)).location, '/account')
  t.is((await here.getJson('/')).status, 200)
  t.is((await elsewhere.getJson('/')).status, 401)
  t.is((await there.client.postJson('/sign-in', {accountName: 'malee', password: testAccountPassword})).status, 422)
  t.is((await there.client.postJson('/sign-in', {accountName: 'malee', password: another})).status, 200)
  t.true((await listRecordedEventTypes(there.deps)).includes('identity.account.password-changed'))
})

test('resubmitting the password form succeeds again instead of reporting a wrong old password', async (t) => {
  const there = await setUpAccountsOffice(t)
  await createPasswordAccount(there.deps, 'malee')
  const here = await signIn(there)
  const form = {...change, submission: newId()}
  t.is((await here.post('/account/password', form)).status, 303)
  const again = await here.post('/account/password', form)
  t.is(again.status, 303)
  t.is(again.location, '/account')
})

test('guesses at the old password are rate-limited after five failures', async (t) => {
  const there = await setUpAccountsOffice(t)
  await createPasswordAccount(there.deps, 'malee')
  const here = await signIn(there)
  const guess = () => here.postJson('/account/password', {...change, oldPassword: 'เดา'})
  for (let i = 0; i < 5; i++) t.is((await guess()).status, 422)
  t.is((await guess()).status, 429)
})

test('a user can list their sessions, and end one or all of them', async (t) => {
  const there = await setUpAccountsOffice(t)
  const other = await createPasswordAccount(there.deps, 'somchai')
  const {cookie} = await createPasswordAccount(there.deps, 'malee')
  const here = await signIn(there)
  const list = (await here.getJson('/account/sessions')).json()
  t.is(list.total, 2)
  const isCurrent = (item: {cells: ListCell[]}) => cellOf(item, 'device').lines.length > 0
  t.like(list.items.find(isCurrent), {device: 'Chrome บน Windows', address: '127.0.0.1'})
  const old = list.items.find((item: {cells: ListCell[]}) => !isCurrent(item))
  t.is((await there.client.as(other.cookie).postJson(`/account/sessions/${old.id}/removal`)).status, 404)
  t.is((await here.post(`/account/sessions/${old.id}/removal`)).location, '/account/sessions')
  t.is((await there.client.as(cookie).getJson('/')).status, 401)
  const third = await signIn(there)
  t.is((await here.get('/account/sessions')).status, 200)
  t.is((await here.post('/account/sessions/removal')).location, '/sign-in')
  t.is((await here.getJson('/')).status, 401)
  t.is((await third.getJson('/')).status, 401)
  t.is((await there.client.as(other.cookie).getJson('/')).status, 200)
})

test('a session expires after two idle hours, and twelve hours after sign-in even if in constant use', async (t) => {
  const {deps, client, clock} = await setUpAccountsOffice(t)
  const idle = client.as((await createPasswordAccount(deps, 'malee')).cookie)
  clock.forward(2 * 3600 - 1)
  t.is((await idle.getJson('/')).status, 200)
  clock.forward(2 * 3600)
  t.is((await idle.getJson('/')).status, 401)
  const busy = client.as((await createPasswordAccount(deps, 'somchai')).cookie)
  for (let hour = 0; hour < 11; hour++) {
    clock.forward(3600)
    t.is((await busy.getJson('/')).status, 200)
  }
  clock.forward(3600)
  t.is((await busy.getJson('/')).status, 401)
})

test('the nightly cleanup deletes expired sessions, form submission records and failed sign-in counts', async (t) => {
  const {deps, client, clock} = await setUpAccountsOffice(t)
  const old = await createPasswordAccount(deps, 'old')
  await client.as(old.cookie).post('/account', {lang: 'en', submission: newId()})
  await client.postJson('/sign-in', {accountName: 'nobody', password: testAccountPassword})
  clock.forward(31 * 86_400)
  const fresh = await createPasswordAccount(deps, 'fresh')
  const submission = newId()
  await client.as(fresh.cookie).post('/account', {lang: 'en', submission})
  t.deepEqual(await purgeExpiredSessionData(deps), {sessions: 1, submissions: 1, failures: 3})
  t.is((await client.as(fresh.cookie).getJson('/')).status, 200)
  t.is((await deps.db.selectFrom('submission').select('id').execute())[0]?.id, submission)
  t.deepEqual(await purgeExpiredSessionData(deps), {sessions: 0, submissions: 0, failures: 0})
})

test('the office can configure session lifetimes, which apply from every user’s next request', async (t) => {
  const {deps, client, clock} = await setUpAccountsOffice(t, {modules: [settings]})
  const {caller} = await createPasswordAccount(deps, 'admin', ['administrator'])
  const say = (key: 'sessions.idleHours' | 'sessions.absoluteHours', value: number, from: string | null = null) =>
    transact(deps, caller, (tx) =>
      changeSetting(tx, key, {value, from, to: null, reason: 'นโยบายความปลอดภัย', version: 0}),
    )
  const malee = client.as((await createPasswordAccount(deps, 'malee')).cookie)
  t.regex((await malee.getJson('/account/sessions')).json().lead, /\b2\b.*\b12\b/)
  clock.forward(3600)
  t.is((await malee.getJson('/')).status, 200)
  await say('sessions.idleHours', 1, '2027-01-16')
  clock.forward(3600)
  t.is((await malee.getJson('/')).status, 200, 'not before its day')
  await say('sessions.absoluteHours', 3)
  t.regex((await malee.getJson('/account/sessions')).json().lead, /\b2\b.*\b3\b/)
  t.is((await malee.getJson('/account/sessions')).json().items.length, 1)
  clock.forward(3600)
  t.is((await malee.getJson('/')).status, 401)
  t.is((await purgeExpiredSessionData(deps)).sessions, 2)
  clock.forward(20 * 3600)
  const somchai = client.as((await createPasswordAccount(deps, 'somchai')).cookie)
  clock.forward(3600 - 1)
  t.is((await somchai.getJson('/')).status, 200)
  clock.forward(3600)
  t.is((await somchai.getJson('/')).status, 401, 'an hour without use, from that day on')
})

test('a user can open their own role assignments, but not anyone else’s', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t)
  const malee = await createPasswordAccount(deps, 'malee', ['auditee-contact'])
  const somchai = await createPasswordAccount(deps, 'somchai', ['auditee-contact'])
  const {grants} = (await client.as(malee.cookie).getJson('/account')).json()
  t.is(grants.length, 1)
  t.is((await client.as(malee.cookie).get(grants[0].href)).status, 200)
  t.is((await client.as(somchai.cookie).get(grants[0].href)).status, 404)
})
