import test from 'ava'
import {newId} from '#lib'
import {createTestPerson} from '../../support/people.ts'
import {
  createPasswordAccount,
  extractResponseCookies,
  listRecordedEventTypes,
  setUpAccountsOffice,
  testAccountPassword,
} from './office.ts'

const newPassword = 'แม่น้ำโขง ไหลผ่านมุกดาหาร'
const both = {password: newPassword, passwordAgain: newPassword}

const made = {accountName: 'malee', name: 'มาลี แก้วใส', lang: 'th'}

test('creating an account shows a password link once, through which the owner sets a password and is signed in', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t)
  const admin = await createPasswordAccount(deps, 'admin', ['administrator'])
  const answer = await client.as(admin.cookie).postJson('/accounts', {...made, submission: newId()})
  t.is(answer.status, 201)
  const {link, id, waits, expiresAt} = answer.json()
  t.false(waits)
  t.is(expiresAt, '2027-01-18T02:00:00.000Z')
  const path = new URL(link).pathname
  t.is(
    (await deps.db.selectFrom('accountLink').select('id').where('tokenHash', '=', path.slice(7)).execute()).length,
    0,
  )
  t.regex((await client.get(path)).text, /value="malee"/)
  t.is((await client.get(path)).status, 200)
  const set = await client.post(path, both)
  t.is(set.location, '/')
  t.is((await client.as(extractResponseCookies(set)).getJson('/')).json().name, 'มาลี แก้วใส')
  t.is((await client.postJson('/sign-in', {accountName: 'malee', password: newPassword})).status, 200)
  const page = await client.as(admin.cookie).get(`/accounts/${id}`)
  t.is(page.status, 200)
  t.notRegex(page.text, new RegExp(path.slice(7)))
})

test('a password link works once, and used, expired and unknown links get the same response', async (t) => {
  const {deps, client, clock} = await setUpAccountsOffice(t)
  const admin = client.as((await createPasswordAccount(deps, 'admin', ['administrator'])).cookie)
  const {link, id} = (await admin.postJson('/accounts', made)).json()
  const path = new URL(link).pathname
  t.is((await client.post(path, both)).status, 303)
  const {link: late} = (await admin.postJson(`/accounts/${id}/links`)).json()
  clock.forward(3 * 86_400)
  const gone = [path, new URL(late).pathname, `/links/${'x'.repeat(43)}`, '/links/x']
  const answers = await Promise.all(gone.map((each) => client.getJson(each)))
  for (const answer of answers) {
    t.is(answer.status, 404)
    t.deepEqual(answer.json(), answers[0]?.json())
  }
  t.is((await client.postJson(path, both)).status, 404)
})

test('a new password link invalidates the previous one, and a closed account has no valid link', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t)
  const admin = client.as((await createPasswordAccount(deps, 'admin', ['administrator'])).cookie)
  const {link: first, id} = (await admin.postJson('/accounts', made)).json()
  const {link: second} = (await admin.postJson(`/accounts/${id}/links`)).json()
  t.is((await client.getJson(new URL(first).pathname)).status, 404)
  t.is((await client.getJson(new URL(second).pathname)).status, 200)
  t.is((await admin.postJson(`/accounts/${id}/closure`, {reason: 'ย้ายไปราชการที่อื่น'})).status, 200)
  t.is((await client.getJson(new URL(second).pathname)).status, 404)
  t.is((await admin.postJson(`/accounts/${id}/links`)).status, 409)
})

test('resetting a password through a password link ends all sessions of the account', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t)
  const admin = client.as((await createPasswordAccount(deps, 'admin', ['administrator'])).cookie)
  const malee = await createPasswordAccount(deps, 'malee')
  const {link} = (await admin.postJson(`/accounts/${malee.accountId}/links`)).json()
  t.is((await client.as(malee.cookie).getJson('/')).status, 200)
  await client.post(new URL(link).pathname, both)
  t.is((await client.as(malee.cookie).getJson('/')).status, 401)
  t.is((await client.postJson('/sign-in', {accountName: 'malee', password: testAccountPassword})).status, 422)
})

test('a password that is too short, guessable or mismatched is rejected, with all errors shown at their fields', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t)
  const admin = client.as((await createPasswordAccount(deps, 'admin', ['administrator'])).cookie)
  const {link} = (await admin.postJson('/accounts', made)).json()
  const fields = async (input: string, again = input) =>
    (await client.postJson(new URL(link).pathname, {password: input, passwordAgain: again})).json().error?.fields ?? {}
  t.deepEqual(Object.keys(await fields('สั้น', 'ไม่เหมือน')), ['password', 'passwordAgain'])
  t.regex((await fields('12345')).password, /12/)
  for (const guessable of [
    'aaaaaaaaaaaaaaaa',
    'password2570!!',
    'malee-malee-12',
    '123456789012',
    'รหัสผ่านมุกดาหาร99',
    'ab ab ab ab ab ab',
  ])
    t.deepEqual(Object.keys(await fields(guessable)), ['password'], guessable)
  t.deepEqual(await fields(newPassword), {})
})

test('a username must be unique, ignoring letter case', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t)
  const admin = client.as((await createPasswordAccount(deps, 'admin', ['administrator'])).cookie)
  t.is((await admin.postJson('/accounts', made)).status, 201)
  const again = await admin.postJson('/accounts', {...made, accountName: 'MALEE'})
  t.is(again.status, 422)
  t.truthy(again.json().error.fields.accountName)
  const page = await admin.post('/accounts', {...made, accountName: 'MALEE', name: 'อีกคนหนึ่ง'})
  t.is(page.status, 422)
  t.regex(page.text, /value="อีกคนหนึ่ง"/)
})

test('submitting the new-account form twice creates only one account', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t)
  const admin = client.as((await createPasswordAccount(deps, 'admin', ['administrator'])).cookie)
  const form = {...made, submission: newId()}
  const first = await admin.post('/accounts', form)
  t.is(first.status, 201)
  const second = await admin.post('/accounts', form)
  t.is(second.status, 303)
  t.regex(second.location ?? '', /^\/accounts\/[0-9A-Z]{26}$/)
  t.is((await deps.db.selectFrom('account').select('id').execute()).length, 2)
})

test('when two users rename an account concurrently, the second sees both names and keeps their input', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t)
  const admin = client.as((await createPasswordAccount(deps, 'admin', ['administrator'])).cookie)
  const malee = await createTestPerson(deps, {name: 'มาลี'})
  const path = `/accounts/${malee.accountId}`
  t.is((await admin.post(path, {name: 'มาลี แก้วใส', version: '1'})).location, path)
  const late = await admin.post(path, {name: 'มาลี แก้วสี', version: '1'})
  t.is(late.status, 409)
  t.regex(late.text, /มาลี แก้วใส/)
  t.regex(late.text, /value="มาลี แก้วสี"/)
  t.regex(late.text, /name="version" value="2"/)
  t.is((await admin.postJson(path, {name: 'x', version: 1})).status, 409)
  t.deepEqual(await listRecordedEventTypes(deps), ['identity.account.renamed'])
})

test('closing an account ends its sessions immediately and blocks sign-in until the account is reopened', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t)
  const admin = client.as((await createPasswordAccount(deps, 'admin', ['administrator'])).cookie)
  const malee = await createPasswordAccount(deps, 'malee')
  const path = `/accounts/${malee.accountId}`
  t.is((await admin.postJson(`${path}/closure`, {})).status, 422)
  t.is((await admin.postJson(`${path}/closure`, {reason: 'ลาออก'})).status, 200)
  t.is((await client.as(malee.cookie).getJson('/')).status, 401)
  t.is((await client.postJson('/sign-in', {accountName: 'malee', password: testAccountPassword})).status, 422)
  t.is((await admin.postJson(`${path}/closure`, {reason: 'ลาออก'})).status, 409)
  t.is((await admin.postJson(`${path}/reopening`)).status, 200)
  t.is((await client.postJson('/sign-in', {accountName: 'malee', password: testAccountPassword})).status, 200)
  t.is((await admin.postJson(`${path}/reopening`)).status, 409)
})

test('an administrator cannot close their own account, link it to an official or create a password link for it', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t)
  const admin = await createPasswordAccount(deps, 'admin', ['administrator'])
  const own = client.as(admin.cookie)
  t.is((await own.postJson(`/accounts/${admin.accountId}/closure`, {reason: 'x'})).status, 403)
  t.is((await own.postJson(`/accounts/${admin.accountId}/links`)).status, 403)
  t.is((await own.postJson(`/accounts/${admin.accountId}/person`, {officialId: newId()})).status, 403)
  const page = (await own.getJson(`/accounts/${admin.accountId}`)).json()
  t.like(page, {own: true, link: null, can: {link: false, close: false, grant: false}})
})

test('only the administrator can open the account management pages', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t)
  const malee = await createPasswordAccount(deps, 'malee')
  const governor = await createPasswordAccount(deps, 'governor', ['governor'])
  for (const {cookie} of [malee, governor]) {
    const nobody = client.as(cookie)
    t.is((await nobody.getJson('/accounts')).status, 404)
    t.is((await nobody.getJson('/accounts/new')).status, 403)
    t.is((await nobody.postJson('/accounts', made)).status, 403)
  }
  t.is((await client.as(governor.cookie).getJson(`/accounts/${malee.accountId}`)).status, 403)
  t.is((await client.as(malee.cookie).getJson(`/accounts/${malee.accountId}`)).location, '/account')
  t.is((await client.as(governor.cookie).getJson(`/accounts/${malee.accountId}/edit`)).status, 404)
  t.is((await client.as(malee.cookie).postJson(`/accounts/${governor.accountId}/closure`, {reason: 'x'})).status, 404)
})

test('the account list can be searched, filtered and paginated', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t)
  const admin = client.as((await createPasswordAccount(deps, 'admin', ['administrator'])).cookie)
  for (let i = 0; i < 60; i++)
    await createPasswordAccount(deps, `clerk-${String(i).padStart(2, '0')}`, i < 3 ? ['auditee-contact'] : [])
  const first = (await admin.getJson('/accounts')).json()
  t.is(first.total, 61)
  t.is(first.items.length, 50)
  const second = (await admin.getJson(first.pager.next)).json()
  t.is(second.items.length, 11)
  t.is(second.pager.next, null)
  const names = [...first.items, ...second.items].map(({accountName}: {accountName: string}) => accountName)
  t.deepEqual(names, [...new Set(names)].sort())
  t.deepEqual((await admin.getJson('/accounts?q=CLERK-0&role=auditee-contact')).json().total, 3)
  t.is((await admin.getJson('/accounts?state=closed')).json().total, 0)
  t.is((await admin.getJson('/accounts?q=%25')).json().total, 0)
  const html = await admin.get('/accounts?q=clerk-0&role=auditee-contact&lang=en&panel=filters')
  t.is(html.status, 200)
  t.regex(html.text, /Unit head/)
})

test('an account’s pages and JSON responses never contain a password hash or token hash', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t)
  const admin = await createPasswordAccount(deps, 'admin', ['administrator'])
  const malee = await createPasswordAccount(deps, 'malee')
  const own = client.as(admin.cookie)
  await own.postJson(`/accounts/${malee.accountId}/links`)
  for (const path of ['/accounts', `/accounts/${malee.accountId}`, '/account', '/account/sessions']) {
    for (const {status, text} of [await own.getJson(path), await own.get(path)]) {
      t.is(status, 200, path)
      t.notRegex(text, /argon2|tokenHash|passwordHash/)
      t.notRegex(text, new RegExp(admin.cookie.split('=')[1] ?? 'x'))
    }
  }
})
