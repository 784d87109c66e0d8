// People with a password and an authenticator app, in an office whose clock the test moves.
import type {ExecutionContext} from 'ava'
import {TOTP} from 'otpauth'
import type {Deps, Role} from '#core'
import {once} from '#lib'
import {hashPassword} from '#services/accounts/password/password.ts'
import {type Client, serve, type TestResponse, testDeps} from '../app.ts'
import {createTestPerson} from '../people.ts'

export const mfaTestPassword = 'ริมโขงยามเช้า หมอกลงจัด 47'
const hashed = once(() => hashPassword(mfaTestPassword))

export const generateTotpCode = (key: string, now: string, seconds = 0): string =>
  new TOTP({secret: key.replaceAll(' ', '')}).generate({timestamp: Date.parse(now) + seconds * 1000})

export async function createUserWithPassword(deps: Deps, roles: Role[] = []) {
  const made = await createTestPerson(deps, {roles})
  const passwordHash = await hashed()
  await deps.db.updateTable('account').set({passwordHash}).where('id', '=', made.accountId).execute()
  return {...made, accountName: made.accountId.toLowerCase()}
}

/** Returns the client with the session cookie that a response has set, or with its previous cookie if none was set. */
export const withSessionFromResponse = (client: Client, {headers}: TestResponse): Client =>
  client.as(
    headers
      .getSetCookie()
      .find((it) => it.startsWith('mukda_session='))
      ?.split(';')[0] ?? client.cookie,
  )

export async function setUpTwoFactorAuthOffice(t: ExecutionContext, options: {demo?: boolean} = {}) {
  const deps = await testDeps(t, options)
  let now = Date.now()
  deps.clock.now = () => new Date(now).toISOString()
  const nobody = await serve(t, deps)
  const admin = await createUserWithPassword(deps, ['administrator'])
  const signIn = async ({accountName}: {accountName: string}) =>
    withSessionFromResponse(nobody, await nobody.post('/sign-in', {accountName, password: mfaTestPassword}))
  async function addApp(client: Client) {
    const {key} = (await client.getJson('/sign-in/factor/app')).json()
    const answer = await client.postJson('/sign-in/factor/app', {code: generateTotpCode(key, deps.clock.now())})
    const {codes = '', onward} = answer.json()
    return {
      key: key as string,
      codes: codes.split('\n') as string[],
      onward,
      client: withSessionFromResponse(client, answer),
    }
  }
  return {
    deps,
    nobody,
    admin,
    asAdmin: nobody.as(admin.cookie),
    signIn,
    addApp,
    wait(seconds: number) {
      now += seconds * 1000
    },
    /** Creates a user who has set up an authenticator app, and returns the session used for that. */
    async owner(roles: Role[] = []) {
      const made = await createUserWithPassword(deps, roles)
      return {...made, ...(await addApp(nobody.as(made.cookie)))}
    },
    /** Signs in with the password and then submits a second-factor code. */
    async pass(who: {accountName: string}, code: string) {
      const client = await signIn(who)
      const answer = await client.post('/sign-in/factor', {code})
      return {...answer, client: withSessionFromResponse(client, answer)}
    },
    demand: (value: Role[], version = '0') =>
      nobody.as(admin.cookie).post('/settings/factor.roles', {value, reason: 'นโยบาย', version}),
  }
}

export const hasValidSession = async (client: Client): Promise<boolean> =>
  (await client.getJson('/account')).status === 200
