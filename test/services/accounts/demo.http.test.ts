import test from 'ava'
import {onceOf} from '../../support/database.ts'
import {createPasswordAccount, extractResponseCookies, insertStandaloneUnit, setUpAccountsOffice} from './office.ts'

test('in demo mode, a visitor can sign in with one click as any account, listed by role and unit', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t, {demo: true})
  const unitId = await insertStandaloneUnit(deps)
  await createPasswordAccount(deps, 'official')
  await createPasswordAccount(deps, 'unit-head', ['unit-head'], unitId)
  await createPasswordAccount(deps, 'admin', ['administrator'])
  t.deepEqual((await client.getJson('/demo/people')).json(), [
    {account: 'admin', name: 'ผู้ทดสอบ admin', role: 'administrator', unit: null},
    {account: 'unit-head', name: 'ผู้ทดสอบ unit-head', role: 'unit-head', unit: 'สำนักงานคลังจังหวัดมุกดาหาร'},
    {account: 'official', name: 'ผู้ทดสอบ official', role: 'official', unit: null},
  ])
  const page = await client.get('/sign-in?to=/account')
  t.regex(page.text, /name="account" value="unit-head"/)
  const answer = await client.post('/demo/sign-in', {account: 'unit-head', to: '/account'})
  t.is(answer.location, '/account')
  t.is((await client.as(extractResponseCookies(answer)).getJson('/')).json().name, 'ผู้ทดสอบ unit-head')
  t.is((await client.postJson('/demo/sign-in', {account: 'unit-head'})).status, 200)
  t.is((await client.postJson('/demo/sign-in', {account: 'nobody'})).status, 404)
  t.is((await client.post('/demo/sign-in', {account: 'admin'}, {origin: 'http://elsewhere.example'})).status, 403)
})

test('outside demo mode, the demo account list and demo sign-in are unavailable', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t)
  const {cookie} = await createPasswordAccount(deps, 'malee')
  t.is((await client.getJson('/demo/people')).status, 401)
  t.is((await client.as(cookie).getJson('/demo/people')).status, 404)
  const answer = await client.as(cookie).postJson('/demo/sign-in', {account: 'malee'})
  t.is(answer.status, 404)
  t.deepEqual(answer.headers.getSetCookie(), [])
  t.notRegex((await client.get('/sign-in')).text, /demo/)
})

const english = {'accept-language': 'en-GB,en;q=0.9,th;q=0.5'}

test('the demo uses English for a browser that prefers it, even after signing in to a Thai-language account', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t, {demo: true})
  await createPasswordAccount(deps, 'official')
  const first = await client.get('/sign-in', english)
  t.regex(first.text, /<html lang="en"/)
  const session = extractResponseCookies(await client.post('/demo/sign-in', {account: 'official'}))
  t.regex((await client.as(`${extractResponseCookies(first)}; ${session}`).get('/account')).text, /<html lang="en"/)
})

// Runs only on the embedded database, because on a server the test's two offices would share one database.
onceOf(test)(
  'pages stay in Thai if the browser prefers it, if the visitor chose it, or outside demo mode',
  async (t) => {
    const {deps, client} = await setUpAccountsOffice(t, {demo: true})
    const real = await setUpAccountsOffice(t)
    for (const each of [deps, real.deps]) await createPasswordAccount(each, 'malee')
    for (const page of [
      await client.get('/sign-in', {'accept-language': 'th,en;q=0.9'}),
      await client.as('mukda_lang=th').get('/sign-in', english),
      await real.client.get('/sign-in', english),
    ])
      t.regex(page.text, /<html lang="th"/)
  },
)

test('the English demo opens in English for a Thai browser, until the visitor switches', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t, {demo: true, demoLang: 'en'})
  await createPasswordAccount(deps, 'official')
  const {text} = await client.get('/sign-in', {'accept-language': 'th'})
  t.regex(text, /<html lang="en".*>npm run demo</s)
  t.regex((await client.as('mukda_lang=th').get('/sign-in')).text, /<html lang="th"/)
})

test('the start page of the Thai demo names the command for the English demo', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t, {demo: true})
  await createPasswordAccount(deps, 'official')
  t.regex((await client.get('/sign-in')).text, />npm run demo:en</)
})
