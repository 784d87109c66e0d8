import test from 'ava'
import {type Module, transact} from '#core'
import {grantRole} from '#services/accounts'
import {createApiToken} from '#services/api'
import {redirectAfterChange} from '#web'
import {type Client, serve, testDeps} from '../../support/app.ts'
import {consoleCaller} from '../../support/console.ts'
import {onceOf} from '../../support/database.ts'
import {setCurrentDay} from '../../support/modules/integrity/secrecy.ts'
import {seedTestUnits} from '../../support/modules/personnel/units.ts'
import {createTestPerson} from '../../support/people.ts'
import {setUpTwoFactorAuthOffice} from '../../support/services/mfa.ts'
import {createApiClient, defaultTokenInput} from '../../support/services/tokens.ts'

const works = async ({get}: Awaited<ReturnType<typeof createApiClient>>) =>
  (await get('/personnel/nothing')).status !== 401
const stateAt = async (owner: Client) => (await owner.getJson('/account/tokens')).json().items[0].state

test('requiring a second factor for a role permanently revokes the API tokens of users who have that role but no second factor', async (t) => {
  const {deps, nobody, owner, demand} = await setUpTwoFactorAuthOffice(t)
  const {cookie, accountId} = await createTestPerson(deps, {roles: ['hr-head']})
  const owners = [
    nobody.as(cookie),
    (await owner(['hr-head'])).client,
    nobody.as((await createTestPerson(deps)).cookie),
  ]
  const programs = await Promise.all(owners.map((each) => createApiClient(each)))
  await demand(['hr-head'])
  t.is(await stateAt(nobody.as(cookie)), 'เพิกถอนแล้ว')
  const byCommand = transact(deps, await consoleCaller(deps), (tx) =>
    createApiToken(tx, deps, accountId, {...defaultTokenInput, access: 'read'}),
  )
  t.like(await t.throwsAsync(byCommand), {kind: 'conflict'})
  t.is((await demand([], '1')).status, 303)
  t.deepEqual(await Promise.all(programs.map(works)), [false, true, true])
})

test('a token is revoked on the start date of a role that requires a second factor', async (t) => {
  const {deps, nobody, demand} = await setUpTwoFactorAuthOffice(t)
  const scopeId = (await seedTestUnits(deps)).named('จังหวัดมุกดาหาร').id
  await demand(['hr-officer'])
  async function officerFrom(fromDay: string) {
    const {cookie, accountId} = await createTestPerson(deps)
    const program = await createApiClient(nobody.as(cookie))
    const grant = {role: 'hr-officer', scopeKind: 'unit', scopeId, fromDay, toDay: null, reason: 'ย้าย'} as const
    await transact(deps, await consoleCaller(deps), (tx) => grantRole(tx, accountId, grant, {alone: true}))
    return {program, client: nobody.as(cookie)}
  }
  const {program, client} = await officerFrom('2027-01-16')
  t.is(await stateAt((await officerFrom('2027-01-15')).client), 'เพิกถอนแล้ว')
  t.true(await works(program))
  setCurrentDay(deps, '2027-01-16')
  t.false(await works(program))
  t.is(await stateAt(client), 'เพิกถอนแล้ว')
})

test('adding a required second factor revokes earlier tokens, even unused ones, but adding a voluntary factor revokes none', async (t) => {
  const {deps, nobody, addApp, demand} = await setUpTwoFactorAuthOffice(t)
  await demand(['hr-head'])
  const volunteer = nobody.as((await createTestPerson(deps)).cookie)
  const {cookie, accountId} = await createTestPerson(deps, {roles: ['hr-officer']})
  const client = nobody.as(cookie)
  const programs = [await createApiClient(volunteer), await createApiClient(client)]
  // Simulates a role that was assigned in advance reaching its start date. The row is updated directly, because no
  // event is recorded when that date arrives.
  await deps.db.updateTable('roleGrant').set({role: 'hr-head'}).where('accountId', '=', accountId).execute()
  for (const each of [volunteer, client]) await addApp(each)
  programs.push(await createApiClient(client))
  await addApp(client)
  t.is((await client.post('/account/factor/codes')).status, 200)
  t.deepEqual(await Promise.all(programs.map(works)), [true, false, true])
})

onceOf(test)('a new route is closed to API tokens by default, even if its path resembles an open route', async (t) => {
  const deps = await testDeps(t)
  const paths = ['/personnel/novelty', '/personnel/officials/novelty'] as const
  const novelty: Module = {
    name: 'novelty',
    pages: {
      under: ['personnel'],
      read: async () => (router) => {
        for (const path of paths) router.get(path, (ctx) => Object.assign(ctx, {body: {isNew: true}}))
        router.post('/personnel/leave/count', (ctx) => redirectAfterChange(ctx, '/'))
      },
    },
  }
  const {cookie} = await createTestPerson(deps, {roles: ['hr-head']})
  const hr = (await serve(t, {...deps, modules: [novelty, ...deps.modules]})).as(cookie)
  const {get, post} = await createApiClient(hr)
  for (const path of paths) t.deepEqual([(await hr.get(path)).status, (await get(path)).status], [200, 403], path)
  t.is((await post('/personnel/leave/count')).status, 403, 'only its GET is open')
  t.deepEqual([(await get('/personnel/officials/')).status, (await get('/personnel/nothing')).status], [200, 403])
})
