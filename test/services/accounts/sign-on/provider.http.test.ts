import test from 'ava'
import {ConfigError, readConfig, translator} from '#core'
import {oidcEnvVariables} from '#services/accounts/sign-on/trial.routes.ts'
import {onceOf} from '../../../support/database.ts'
import {clientSecret, type TestProvider} from '../../../support/services/provider.ts'
import {setUpSignOnOffice} from './office.ts'

const once = onceOf(test)
const textOf = (key: string) => translator('th')(`signOn.${key}`, {name: 'ThaiD', ...oidcEnvVariables})
const minutes = (count: number) => Math.floor(Date.now() / 1000) + count * 60

type Fault = [how: Partial<TestProvider>, told: string, why: string]

once(
  'an invalid or failed provider response signs no one in, and users see advice while the administrator sees the cause',
  async (t) => {
    const {provider, pid, browser, admin, links} = await setUpSignOnOffice(t)
    const faults: Fault[] = [
      [{lie: 'forged'}, 'untrusted', 'signature'],
      [{lie: 'unsigned'}, 'untrusted', 'signature'],
      [{lie: {iss: 'https://other.invalid'}}, 'untrusted', 'issuer'],
      [{lie: {aud: 'other'}}, 'untrusted', 'audience'],
      [{lie: {nonce: 'other'}}, 'untrusted', 'nonce'],
      [{lie: {nonce: undefined}}, 'untrusted', 'nonce'],
      [{lie: {sub: 'other'}}, 'untrusted', 'unreadable'],
      [{lie: {iat: minutes(-70), exp: minutes(-60)}}, 'clock', 'clock'],
      [{lie: {iat: minutes(60), exp: minutes(70)}}, 'clock', 'clock'],
      ...['/', '/token', '/jwks', '/me'].flatMap((at): Fault[] => [
        [{trouble: {at, how: 'down'}}, 'down', 'down'],
        [{trouble: {at, how: 'fails'}}, 'down', 'down'],
        [{trouble: {at, how: 'babbles'}}, 'untrusted', 'unreadable'],
      ]),
    ]
    for (const [how, told, why] of faults) {
      Object.assign(provider, {lie: null, trouble: null}, how)
      const his = browser()
      const {status, text} = await his.signOn(pid)
      t.deepEqual([status, his.isIn(), text.includes(textOf(`fault.${told}`))], [409, false, true], JSON.stringify(how))
      const trial = await browser(admin.cookie).signOn(pid, '/sign-on/trial')
      t.deepEqual([trial.status, trial.text.includes(textOf(`why.${why}`))], [200, true], JSON.stringify(how))
    }
    t.deepEqual(await links(), [])
    Object.assign(provider, {trouble: null, lie: {iat: minutes(-3), exp: minutes(-2)}})
    t.is((await browser().signOn(pid)).at.pathname, '/')
  },
)

once('a request to an unresponsive provider times out, and the sign-in page never contacts the provider', async (t) => {
  const {client, provider, browser} = await setUpSignOnOffice(t)
  provider.trouble = {at: '/', how: 'hangs'}
  provider.config.patience = 1
  t.regex((await client.get('/sign-in')).text, /เข้าสู่ระบบด้วย ThaiD/)
  t.deepEqual(provider.asked, [])
  t.true((await browser().go('/sign-on')).text.includes(textOf('fault.down')))
})

test('a provider callback works once and only in the browser that started it, even if the provider accepts the code twice', async (t) => {
  const {client, provider, pid, browser} = await setUpSignOnOffice(t)
  const his = browser()
  const other = browser()
  const {at} = await his.signOn(pid, '/sign-on', '/sign-on/return')
  const copied = client.as(his.cookies())
  const others = await other.signOn(pid, '/sign-on', '/sign-on/return')
  for (const wrong of [at.href, '/sign-on/return', '/sign-on/return?state=a&state=b&code=%00'])
    t.true((await other.go(wrong)).text.includes(textOf('fault.stale')))
  t.is((await his.go(at.href)).at.pathname, '/')
  for (const repeats of [true, false]) {
    provider.repeats = repeats
    t.true((await copied.get(at.pathname + at.search)).text.includes(textOf('fault.stale')))
  }
  provider.repeats = true
  t.true((await other.go(others.at.href)).text.includes(textOf('fault.untrusted')))
  t.false(other.isIn())
  t.true((await browser().signOn('')).text.includes(textOf('fault.denied')))
})

test('the trial sign-on shows each step, signs no one in, and reveals neither the client secret nor the national ID', async (t) => {
  const {deps, provider, pid, browser, admin, somchai, links} = await setUpSignOnOffice(t)
  const his = browser(admin.cookie)
  const {text} = await his.signOn(pid, '/sign-on/trial')
  t.is(text.match(/>ผ่าน</g)?.length, 6)
  t.regex(text, /จะเชื่อมบุคคลนี้กับบัญชี somchai/)
  t.regex(text, /x-xxxx-xxxxx-/)
  t.false(text.includes(pid) || text.includes(clientSecret.slice(0, -1)))
  t.true(his.cookies().includes(admin.cookie))
  t.deepEqual(await links(), [])
  t.is((await browser(somchai.cookie).go('/sign-on/trial')).status, 404)
  deps.config.provider = {...provider.config, clientSecret: 'wrong', trialOnly: true}
  t.true((await browser(admin.cookie).signOn(pid, '/sign-on/trial')).text.includes(textOf('why.client')))
  t.notRegex((await browser().go('/sign-on')).text, /ThaiD/)
})

once(
  'ThaiD is recognised by name or issuer URL, and configuration errors name the variables without their values',
  (t) => {
    const read = (OIDC_ISSUER: string) =>
      readConfig({OIDC_ISSUER, OIDC_CLIENT_ID: 'a', OIDC_CLIENT_SECRET: 'b'}).provider
    t.like(read('ThaiD'), {name: 'ThaiD', scopes: 'openid pid', nationalIdClaim: 'pid', trialOnly: false})
    t.deepEqual(read(read('thaid')?.issuer ?? ''), read('thaid'))
    t.like(read(read('thaid-sandbox')?.issuer ?? ''), {trialOnly: true})
    t.like(read('https://sso.invalid/realm'), {name: 'sso.invalid', scopes: 'openid email', nationalIdClaim: null})
    for (const wrong of [
      'http://sso.invalid',
      'https://me:hidden@sso.invalid',
      'https://sso.invalid/.well-known/x',
      'hidden',
    ]) {
      const {message} = t.throws(() => readConfig({OIDC_ISSUER: wrong}), {instanceOf: ConfigError})
      t.regex(message, /^OIDC_ISSUER.*\nOIDC_CLIENT_ID.*\nOIDC_CLIENT_SECRET/)
      t.notRegex(message, /hidden/)
    }
  },
)

once(
  'after sign-out, the provider asks the next user of the browser to authenticate, unless the prompt is switched off',
  async (t) => {
    const {provider, pid, browser} = await setUpSignOnOffice(t)
    const shared = browser()
    await shared.signOn(pid)
    await shared.go('/sign-out', {})
    t.regex((await shared.go('/sign-on')).at.pathname, /^\/interaction/)
    t.false(shared.isIn())
    provider.config.prompt = null
    await shared.go('/sign-on')
    t.true(shared.isIn())
  },
)

once('the prompt defaults to `select_account` for Google, and an invalid `OIDC_PROMPT` is reported', (t) => {
  const read = (OIDC_ISSUER: string, OIDC_PROMPT = '') =>
    readConfig({OIDC_ISSUER, OIDC_PROMPT, OIDC_CLIENT_ID: 'a', OIDC_CLIENT_SECRET: 'b'}).provider?.prompt
  t.deepEqual(
    [read('thaid'), read('https://accounts.google.com'), read('thaid', 'off')],
    ['login', 'select_account', null],
  )
  t.throws(() => read('thaid', 'none'), {message: /^OIDC_PROMPT/})
})

once(
  'if the provider sends no national ID, the sign-on test page explains that the office must request that claim when registering with the provider',
  async (t) => {
    const {browser, admin} = await setUpSignOnOffice(t)
    t.regex((await browser(admin.cookie).signOn('him', '/sign-on/trial')).text, /pid .*ลงทะเบียน/)
  },
)
