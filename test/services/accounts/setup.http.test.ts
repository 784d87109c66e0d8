import test from 'ava'
import {getInitialSetupCode} from '#services/accounts'
import {firstAccountId, isSetupCode} from '#services/accounts/setup/setup.actions.ts'
import {
  createPasswordAccount,
  extractResponseCookies,
  listRecordedEventTypes,
  setUpAccountsOffice,
  testAccountPassword,
} from './office.ts'

const first = {
  accountName: 'Somsri.P',
  name: 'สมศรี ใจดี',
  password: testAccountPassword,
  passwordAgain: testAccountPassword,
}

test('while no account exists, every URL redirects to the initial setup', async (t) => {
  const {client} = await setUpAccountsOffice(t)
  for (const path of ['/', '/sign-in', '/accounts', '/anything?x=1', '/links/abc']) {
    const answer = await client.get(path)
    t.is(answer.status, 303, path)
    t.is(answer.location, '/setup', path)
  }
  t.is((await client.post('/sign-in', {})).location, '/setup')
  const program = await client.getJson('/accounts')
  t.is(program.status, 401)
  t.is(program.headers.get('location'), '/setup')
  t.is((await client.get('/setup')).status, 200)
  t.regex((await client.get('/setup?lang=en')).text, /Create the administrator/)
})

test('entering the setup code shown on the console creates the first administrator and signs them in, with nobody recorded as assigning the role', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t)
  const code = (await getInitialSetupCode(deps)) ?? ''
  t.regex(code, /^[0-9A-Z]{5}-[0-9A-Z]{5}$/)
  const made = await client.post('/setup', {...first, code: code.toLowerCase().replace('-', ' ')})
  t.is(made.status, 303)
  t.is(made.location, '/')
  t.is((await client.as(extractResponseCookies(made)).getJson('/')).json().name, 'สมศรี ใจดี')
  const grant = await deps.db.selectFrom('roleGrant').selectAll().executeTakeFirstOrThrow()
  t.like(grant, {
    accountId: firstAccountId,
    role: 'administrator',
    grantedBy: null,
    waived: 'first-run',
    awaitsSecond: 0,
  })
  t.deepEqual(await listRecordedEventTypes(deps), [
    'identity.account.created',
    'identity.role-grant.made',
    'identity.sign-in.made',
  ])
  const row = await deps.db.selectFrom('account').selectAll().executeTakeFirstOrThrow()
  t.is(row.accountName, 'somsri.p')
  t.regex(row.passwordHash ?? '', /^\$argon2id\$v=19\$m=19456,t=2,p=1\$/)
})

test('after initial setup, the setup page returns 404 and no setup code exists', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t)
  const code = (await getInitialSetupCode(deps)) ?? ''
  await createPasswordAccount(deps, 'somebody')
  t.is(await getInitialSetupCode(deps), null)
  t.is((await client.get('/setup')).status, 404)
  t.is((await client.post('/setup', {...first, code})).status, 404)
  t.is((await client.get('/sign-in')).status, 200)
})

test('an API client can complete the initial setup at the same URL', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t)
  const answer = await client.postJson('/setup', {...first, code: await getInitialSetupCode(deps)})
  t.is(answer.status, 201)
  t.deepEqual(answer.json(), {location: '/'})
  t.is((await client.as(extractResponseCookies(answer)).getJson('/')).status, 200)
})

test('the setup code survives a restart, and differs with different keys', async (t) => {
  const {deps} = await setUpAccountsOffice(t)
  const code = await getInitialSetupCode(deps)
  t.is(await getInitialSetupCode({...deps}), code)
  t.not(await getInitialSetupCode({...deps, keys: {...deps.keys, index: Buffer.alloc(32)}}), code)
  t.false(isSetupCode(deps.keys, ''))
  t.false(isSetupCode(deps.keys, `${code}0`))
})

test('the setup form reports all invalid fields at once, and creates nothing', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t)
  const answer = await client.postJson('/setup', {accountName: 'ส', password: 'short', passwordAgain: 'other'})
  t.is(answer.status, 422)
  t.deepEqual(Object.keys(answer.json().error.fields).sort(), [
    'accountName',
    'code',
    'name',
    'password',
    'passwordAgain',
  ])
  const page = await client.post('/setup', {...first, code: 'AAAAA-AAAAA', accountName: 'somsri'})
  t.is(page.status, 422)
  t.regex(page.text, /value="somsri"/)
  t.notRegex(page.text, new RegExp(testAccountPassword))
  t.is(await deps.db.selectFrom('account').select('id').executeTakeFirst(), undefined)
})

test('five wrong setup codes trigger a temporary delay', async (t) => {
  const {deps, client, clock} = await setUpAccountsOffice(t)
  const wrong = {...first, code: 'AAAAA-AAAAA'}
  for (let i = 0; i < 5; i++) t.is((await client.postJson('/setup', wrong)).status, 422)
  const right = {...first, code: await getInitialSetupCode(deps)}
  const waits = await client.postJson('/setup', right)
  t.is(waits.status, 429)
  t.is(waits.headers.get('retry-after'), '5')
  clock.forward(6)
  t.is((await client.postJson('/setup', right)).status, 201)
})

test('of two concurrent setup requests, only one creates an administrator', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t)
  const code = await getInitialSetupCode(deps)
  const both = await Promise.all(
    ['one', 'two'].map((accountName) => client.postJson('/setup', {...first, accountName, code})),
  )
  t.deepEqual(both.map(({status}) => status).filter((status) => status === 201).length, 1)
  t.is((await deps.db.selectFrom('account').selectAll().execute()).length, 1)
})

test('a cross-origin setup request is rejected', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t)
  const code = (await getInitialSetupCode(deps)) ?? ''
  const answer = await client.post('/setup', {...first, code}, {origin: 'http://elsewhere.example'})
  t.is(answer.status, 403)
  t.truthy(await getInitialSetupCode(deps))
})
