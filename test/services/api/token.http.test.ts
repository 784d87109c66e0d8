import test, {type ExecutionContext} from 'ava'
import {formatActorNameForAuditTrail, type Role, transact} from '#core'
import {newId} from '#lib'
import {flushTrafficLog} from '#modules/privacy/traffic/recorder.ts'
import {createApiToken} from '#services/api'
import {maxTokenNameLength, maxTokensPerAccount} from '#services/api/token.ts'
import {type Client, serve, testDeps} from '../../support/app.ts'
import {consoleCaller} from '../../support/console.ts'
import {onceOf} from '../../support/database.ts'
import {setUpSubcommitteeOffice} from '../../support/modules/committee/subcommittee.ts'
import {setUpDamrongthamCentre} from '../../support/modules/damrongtham/centre.ts'
import {listInvalidFields} from '../../support/modules/integrity/dockets.ts'
import {setCurrentDay, takeOverAccount} from '../../support/modules/integrity/secrecy.ts'
import {seedTestUnits} from '../../support/modules/personnel/units.ts'
import {allRoutes} from '../../support/pages/all-routes.ts'
import {createTestPerson} from '../../support/people.ts'
import {generateTotpCode, setUpTwoFactorAuthOffice} from '../../support/services/mfa.ts'
import {setConfirmedEmail, startTestMailServer} from '../../support/services/smtp.ts'
import {apiClientWithToken, createApiClient, defaultTokenInput} from '../../support/services/tokens.ts'

const once = onceOf(test)
const officials = '/personnel/officials'

async function office(t: ExecutionContext) {
  const deps = await testDeps(t)
  const province = (await seedTestUnits(deps)).named('จังหวัดมุกดาหาร').id
  const nobody = await serve(t, deps)
  async function as(...roles: Role[]) {
    const {cookie, accountId} = await createTestPerson(deps, {roles, unitId: province, name: 'นางสมศรี ใจดี'})
    return {...nobody.as(cookie), accountId}
  }
  return {deps, as, hr: await as('hr-head'), admin: await as('administrator')}
}

const listOf = async (who: Client, path = '/account/tokens') => (await who.getJson(path)).json()
const matters = '/damrongtham/matters'
const newMatter = {what: 'ไฟทางดับทั้งซอย'}

test('a token’s secret is shown once and never stored, and the list shows when the token was last used', async (t) => {
  const {deps, hr} = await office(t)
  const form = {...defaultTokenInput, submission: newId()}
  const [secret = ''] = /mukda_[\w-]{43}/.exec((await hr.post('/account/tokens', form)).text) ?? []
  t.like(await hr.post('/account/tokens', form), {status: 303, location: '/account/tokens'})
  t.like(await listOf(hr), {items: {length: 1, 0: {name: defaultTokenInput.name, state: 'ใช้ได้', lastUsedAt: null}}})
  const {status, headers, json} = await apiClientWithToken(hr, secret).get(`${officials}?lang=en`)
  t.deepEqual([status, headers.getSetCookie(), json().items], [200, [], []])
  t.truthy((await listOf(hr)).items[0].lastUsedAt)
  t.false((await hr.get('/account/tokens')).text.includes(secret))
  const {tokenHash} = await deps.db.selectFrom('apiToken').select('tokenHash').executeTakeFirstOrThrow()
  const kept = async (table: 'apiToken' | 'event' | 'eventPayload') =>
    JSON.stringify(await deps.db.selectFrom(table).selectAll().execute())
  t.false(`${await kept('apiToken')}${await kept('event')}${await kept('eventPayload')}`.includes(secret.slice(6)))
  t.false((await kept('eventPayload')).includes(tokenHash))
})

test('the token form reports all errors at once, and the number of tokens per account is limited', async (t) => {
  const {hr} = await office(t)
  const refused = async (fields: object) => listInvalidFields(await hr.postJson('/account/tokens', fields))
  t.deepEqual(await refused({}), ['name', 'areas', 'access', 'lastDay'])
  t.deepEqual(await refused({...defaultTokenInput, areas: ['integrity'], lastDay: '2028-01-16'}), ['areas', 'lastDay'])
  t.deepEqual(await refused({...defaultTokenInput, lastDay: '14/1/2570'}), ['lastDay'])
  t.regex((await hr.post('/account/tokens', {...defaultTokenInput, lastDay: ''})).text, /value="รายงานใน Excel"/)
  for (let made = 0; made < maxTokensPerAccount; made++) await createApiClient(hr, {lastDay: '2028-01-15'})
  t.is((await hr.postJson('/account/tokens', defaultTokenInput)).status, 409)
})

once('creating a token requires recent reauthentication', async (t) => {
  const {deps, owner, wait} = await setUpTwoFactorAuthOffice(t)
  const {client, key} = await owner(['hr-head'])
  const proof = '/sign-in/factor?to=%2Faccount%2Ftokens%2Fnew'
  wait(600)
  t.is((await client.get('/account/tokens/new')).location, proof)
  t.is((await client.post('/account/tokens', defaultTokenInput)).location, proof)
  t.deepEqual((await listOf(client)).items, [])
  t.is((await client.post(proof, {code: generateTotpCode(key, deps.clock.now())})).location, '/account/tokens/new')
  t.is((await client.post('/account/tokens', defaultTokenInput)).status, 201)
})

once('the owner is notified of a new token by an email that contains neither its secret nor its name', async (t) => {
  const {deps, hr} = await office(t)
  const smtp = await startTestMailServer(t, deps)
  await setConfirmedEmail(deps, hr.accountId, 'somsri@office.example')
  const {secret} = await createApiClient(hr)
  const mails = await smtp.deliver()
  const subject = 'มีการสร้างโทเค็นสำหรับบัญชีของท่าน'
  const links = ['https://mukda.example.go.th/account/tokens']
  t.like(mails, {length: 1, 0: {rcpt: 'somsri@office.example', subject, links}})
  t.notRegex(`${mails[0]?.text}${mails[0]?.html}`, new RegExp(`${secret}|${defaultTokenInput.name}`))
})

once(
  'rejected API token requests are written to the traffic log, except requests for disciplinary case or complaint pages',
  async (t) => {
    const {deps, hr} = await office(t)
    const program = await createApiClient(hr)
    const wrong = apiClientWithToken(hr, 'mukda_wrong')
    for (const each of [program, wrong]) for (const path of ['/accounts', '/integrity', '/report']) await each.get(path)
    await hr.post('/account/tokens', {}, {origin: 'http://elsewhere.invalid'})
    await hr.post('/report', {}, {origin: ''})
    await flushTrafficLog(deps)
    t.deepEqual(await deps.db.selectFrom('trafficLine').select(['actor', 'status']).orderBy('id').execute(), [
      {actor: 'นางสมศรี ใจดี', status: 201},
      {actor: `นางสมศรี ใจดี (API: ${defaultTokenInput.name} #${program.id.slice(-6)})`, status: 403},
      {actor: null, status: 401},
      {actor: null, status: 403},
    ])
  },
)

once('the longest owner and token names together fit the trail’s 255-character actor name', (t) => {
  t.is(
    formatActorNameForAuditTrail({name: 'ก'.repeat(255), token: {id: newId(), name: 'ข'.repeat(maxTokenNameLength)}})
      .length,
    255,
  )
})

test('a token is limited to its areas, its access level and its account’s current permissions', async (t) => {
  const {deps, officer, contact} = await setUpDamrongthamCentre(t)
  const reader = await createApiClient(officer, {areas: ['damrongtham'], access: 'read'})
  const writer = await createApiClient(officer)
  t.is((await reader.get(matters)).status, 200)
  t.is((await reader.get('/api/openapi.json')).status, 200)
  t.deepEqual([(await reader.get(officials)).status, (await writer.get(officials)).status], [403, 200])
  const register = async (program: typeof reader) => (await program.post(`${matters}/new`, newMatter)).status
  t.deepEqual([await register(reader), await register(writer)], [403, 201])
  t.is((await (await createApiClient(contact)).get(matters)).status, 404)
  await deps.db.updateTable('roleGrant').set({toDay: '2027-01-15'}).where('role', '=', 'centre-officer').execute()
  t.is((await reader.get(matters)).status, 200)
  setCurrentDay(deps, '2027-01-16')
  t.is((await reader.get(matters)).status, 404)
})

test('no token can access accounts, tokens, signatures, dockets or encrypted data, however the path is spelt', async (t) => {
  const {deps, as} = await office(t)
  const program = await createApiClient(
    await as('administrator', 'hr-head', 'governor', 'chief-auditor', 'centre-head'),
  )
  const closed = `GET /, GET /account/tokens, POST /account/tokens, GET /api/tokens, GET /accounts, POST /accounts,
    POST /sign-in, POST /report, GET /trail, GET /files/:id, GET /settings, GET /integrity/cases, GET /INTEGRITY/cases,
    POST /decisions/:id/signature, POST /audit/engagements/:id/papers/:id/Signature/, POST /agreements/:id/signature,
    POST /personnel/officials/:id/revelation, GET /personnel/officials/workbook/export.csv, GET /personnel/officials/%65xport.xlsx,
    POST /damrongtham/matters/:id/reveal, POST /damrongtham/matters, GET /duties/privacy/requests/:id/copy`
  t.is((await program.get(officials)).status, 200)
  const routes = (await allRoutes(deps)).map(({method, path}) =>
    `${method} ${path.replace(/:\w+/g, ':id')}`.toLowerCase(),
  )
  const {message} = (await program.get('/accounts')).json().error
  for (const address of closed.split(/,\s+/)) {
    // Checks that the route exists, because a non-existent route would get the same error.
    t.true(routes.includes(decodeURI(address).toLowerCase().replace(/\b\/$/, '')), address)
    const [method, path = ''] = address.replaceAll(':id', newId()).split(' ')
    const {status, json} = await (method === 'GET' ? program.get(path) : program.post(path))
    t.deepEqual([status, json().error], [403, {kind: 'forbidden', message, fields: {}}], address)
  }
})

test('a write by API token is recorded under the token’s name', async (t) => {
  const {officer} = await setUpDamrongthamCentre(t)
  const program = await createApiClient(officer, {name: 'ตู้รับเรื่อง'})
  const {id} = (await program.post(`${matters}/new`, newMatter)).json()
  const {items} = await listOf(officer, `/trail?subject=Matter&id=${id}`)
  t.true(items[0].who.endsWith(` (API: ตู้รับเรื่อง #${program.id.slice(-6)})`), items[0].who)
})

test('a session cookie is ignored when a token is sent, and without a token a POST still needs Mukda’s own origin', async (t) => {
  const {officer, contact} = await setUpDamrongthamCentre(t)
  const send = async (authorization: string) =>
    (await officer.post(`${matters}/new`, newMatter, {authorization, origin: ''})).status
  t.is(await send(''), 403)
  t.is(await send('Bearer of-a-proxy'), 403)
  t.is(await send('Bearer mukda_wrong'), 401)
  t.is(await send(`Bearer ${(await createApiClient(officer)).secret}`), 201)
  const {secret} = await createApiClient(contact)
  t.is((await officer.get(matters, {authorization: `Bearer ${secret}`})).status, 404)
  t.is((await officer.get(matters, {authorization: 'Bearer of-a-proxy'})).status, 200)
  t.is((await officer.as(null).get('/sign-in', {authorization: 'Bearer of-a-proxy'})).status, 200)
  const {status, headers, json} = await apiClientWithToken(officer, 'wrong').get(officials)
  t.deepEqual([status, json().error.kind], [401, 'unauthenticated'])
  t.regex(headers.get('www-authenticate') ?? '', /^Bearer/)
})

test('only its owner or the administrator can revoke a token, and it expires after its end date', async (t) => {
  const {deps, hr, admin, as} = await office(t)
  const one = await createApiClient(hr)
  const other = await createApiClient(hr)
  const last = await createApiClient(hr, {lastDay: '2027-01-15'})
  const revoke = (who: Client, {id}: {id: string}) => who.post(`/account/tokens/${id}/revocation`)
  const statuses = () => Promise.all([one, other, last].map(async (each) => (await each.get(officials)).status))
  const governor = await as('governor')
  t.deepEqual([(await revoke(governor, one)).status, (await governor.get('/api/tokens')).status], [404, 404])
  t.deepEqual([(await listOf(admin)).items, await statuses()], [[], [200, 200, 200]])
  t.like((await listOf(admin, '/api/tokens')).items, {length: 3, 0: {owner: 'นางสมศรี ใจดี'}})
  t.is((await revoke(hr, one)).location, '/account/tokens')
  t.is((await revoke(admin, other)).location, '/api/tokens')
  t.is((await revoke(hr, other)).status, 409)
  t.deepEqual(await statuses(), [401, 401, 200])
  setCurrentDay(deps, '2027-01-16')
  t.deepEqual(await statuses(), [401, 401, 401])
  t.like((await listOf(hr)).items, [{state: 'หมดอายุ'}, {state: 'เพิกถอนแล้ว'}, {state: 'เพิกถอนแล้ว'}])
})

test('tokens are permanently revoked when their account is closed or its password is set through a link', async (t) => {
  const {admin, as} = await office(t)
  const closed = await as()
  const reset = await as()
  const third = await as()
  const programs = [await createApiClient(closed), await createApiClient(reset), await createApiClient(third)]
  t.is((await admin.post(`/accounts/${closed.accountId}/closure`, {reason: 'ย้าย', orderNumber: '1/2570'})).status, 303)
  t.is((await admin.post(`/accounts/${closed.accountId}/reopening`)).status, 303)
  await takeOverAccount(admin, reset)
  const works = async ({get}: (typeof programs)[0]) => (await get('/api/openapi.json')).status
  t.deepEqual(await Promise.all(programs.map(works)), [401, 401, 200])
})

test('the owner sees a notice about an API token created on the command line until acknowledging it, even if the token was revoked', async (t) => {
  const {deps, hr, admin} = await office(t)
  const {id} = await transact(deps, await consoleCaller(deps), (tx) =>
    createApiToken(tx, deps, hr.accountId, {...defaultTokenInput, access: 'read'}),
  )
  const isTold = async () => (await hr.get('/')).text.includes('ตรวจสอบโทเค็นที่ผู้อื่นสร้างในนามของท่าน')
  t.is((await admin.post(`/account/tokens/${id}/revocation`)).status, 303)
  t.is((await admin.post(`/account/tokens/${id}/acknowledgement`)).status, 403)
  t.true(await isTold())
  t.like((await listOf(hr, '/trail?subject=Token')).items, [{what: 'เพิกถอนโทเค็น'}, {what: 'สร้างโทเค็น'}])
  t.regex((await hr.get('/account/tokens')).text, /รายงานใน Excel” สร้างเมื่อ .+ โดย .*test/)
  t.is((await hr.post(`/account/tokens/${id}/acknowledgement`)).status, 303)
  t.false(await isTold())
})

test('an agenda item about a disciplinary case is hidden from API tokens, even if it is not marked as secret and their owners may read it', async (t) => {
  const {deps, reported, meeting, members, secretary, accused} = await setUpSubcommitteeOffice(t)
  const owners = [secretary, members[1] as Client]
  const docket = await reported()
  await docket.take('sent-to-committee', {to: 'province', words: 'เห็นควรไล่ออก'}, undefined, docket.accusedIds[0])
  const held = await meeting()
  const item = await held.place()
  await held.invite()
  await held.open()
  await held.resolve(item)
  await held.end()
  await deps.db.updateTable('agendaItem').set({secrecy: 'open'}).execute()
  const secret = new RegExp(`ไล่ออก|${accused.name}|${docket.reference}`)
  for (const owner of owners) {
    const [{id, text}] = (await owner.getJson('/resolutions')).json().items
    t.regex(text, secret)
    const program = await createApiClient(owner)
    t.like((await program.get(held.address)).json(), {items: {length: 0}, withheld: ['4.1']})
    t.deepEqual((await program.get('/resolutions')).json().items, [])
    t.is((await program.get(`/resolutions/${id}`)).status, 404)
  }
})
