// What the pages say when a request needs a second person and none remains.
import {join} from 'node:path'
import test, {type ExecutionContext} from 'ava'
import {cliCommand, openDatabase, type Role} from '#core'
import {readKeys, systemClock} from '#lib'
import {type Client, depsWithDatabase, serve} from '../../support/app.ts'
import {replaceAccountRoles} from '../../support/people.ts'
import {setUpCommandLineRunner} from '../../support/system/command-line.ts'
import {createPasswordAccount, insertStandaloneUnit} from './office.ts'

/** An office past its first day, with an administrator and one head of HR, and its command line. */
async function smallOffice(t: ExecutionContext) {
  t.timeout(180_000)
  const {run, url, folder} = await setUpCommandLineRunner(t)
  const db = openDatabase(url)
  t.teardown(() => db.destroy())
  const today = systemClock().today()
  const deps = depsWithDatabase(db, {keys: readKeys(join(folder, 'secret')), today})
  const nobody = await serve(t, deps)
  const unitId = await insertStandaloneUnit(deps)
  async function person(name: string, ...roles: Role[]) {
    const made = await createPasswordAccount(deps, name, roles, roles[0] === 'administrator' ? null : unitId)
    return {...made, client: nobody.as(made.cookie)}
  }
  const admin = (await person('admin', 'administrator')).client
  const hr = await person('hr', 'hr-head')
  const check = async () =>
    (await admin.getJson('/health?lang=en')).json().checks.find(({name}: {name: string}) => name === 'secondPerson')
  /** Runs the commands that the status page shows, as a shell would split them. */
  async function runShownCommands(): Promise<void> {
    for (const line of (await check()).message.split(' · ')) {
      const words: string[] = line.split(cliCommand)[1].match(/"[^"]*"|\S+/g)
      const {code, err} = await run(...words.map((word) => word.replaceAll('"', '')))
      t.is(code, 0, err)
    }
  }
  return {deps, unitId, today, person, admin, hr, check, runShownCommands}
}

const read = async (who: Client, path: string) => (await who.get(`${path}?lang=en`)).text

test('when the only head of HR has left, the role, Today and the status page give the command for her successor', async (t) => {
  const {deps, unitId, today, person, admin, hr, check, runShownCommands} = await smallOffice(t)
  const successor = await person('malee')
  const grant = {role: 'hr-head', unitId, fromDay: today, reason: 'คำสั่งที่ 12/2570'}
  t.is((await admin.post(`/accounts/${successor.accountId}/grants`, grant)).status, 303)
  const grants = deps.db.selectFrom('roleGrant').selectAll().where('accountId', '=', successor.accountId)
  const rolePage = `/accounts/grants/${(await grants.executeTakeFirstOrThrow()).id}`
  const adminPages = [rolePage, `/accounts/${successor.accountId}`, '/', '/health']
  for (const path of adminPages) t.notRegex(await read(admin, path), /No one can confirm/, path)

  await replaceAccountRoles(deps, hr.accountId)
  for (const path of adminPages)
    t.regex(
      await read(admin, path),
      /No one can confirm.*Head of HR.*account grant malee --role hr-head .*--alone/s,
      path,
    )
  for (const path of [rolePage, '/']) t.regex(await read(successor.client, path), /No one can confirm/, path)
  t.notRegex(await read(hr.client, '/'), /No one can confirm/)

  await runShownCommands()
  t.like(await grants.where('revokedAt', 'is', null).execute(), [{waived: 'console', reason: grant.reason}])
  t.is(await check(), undefined)
})

test('an HR officer who can record the signed order counts as a second person, and a governor who never signed in does not', async (t) => {
  const {deps, unitId, today, person, admin, hr, check} = await smallOffice(t)
  await replaceAccountRoles(deps, hr.accountId)
  const governor = await person('governor', 'governor')
  await deps.db.updateTable('account').set({lastSignInAt: null}).where('id', '=', governor.accountId).execute()
  const {accountId} = await person('malee')
  await admin.post(`/accounts/${accountId}/grants`, {role: 'hr-head', unitId, fromDay: today, reason: 'คำสั่ง'})
  t.like(await check(), {ok: false})
  await person('officer', 'hr-officer')
  t.is(await check(), undefined)
})

test('the commands that are shown resolve a link, a factor reset and an administrator’s role that nobody can confirm', async (t) => {
  const {deps, person, admin, hr, check, runShownCommands} = await smallOffice(t)
  const factor = {id: hr.accountId, accountId: hr.accountId, kind: 'passkey', createdAt: deps.clock.now()} as const
  await deps.db.insertInto('accountFactor').values(factor).execute()
  await admin.post(`/accounts/${hr.accountId}/links`)
  await admin.post(`/accounts/${hr.accountId}/factor-reset`, {reason: 'โทรศัพท์หาย'})
  t.regex((await check()).message, /account link hr --alone.*account reset-factor hr /)
  await runShownCommands()
  t.is(await check(), undefined)
  t.deepEqual(await deps.db.selectFrom('accountFactor').select('id').execute(), [])

  const deputy = await person('deputy', 'administrator')
  await deps.db.updateTable('roleGrant').set({awaitsSecond: 1}).where('accountId', '=', deputy.accountId).execute()
  await replaceAccountRoles(deps, hr.accountId)
  await runShownCommands()
  t.is((await deputy.client.get('/health')).status, 200)
})

test('a delegation order that nobody can confirm says so until a confirmer has an account', async (t) => {
  const {unitId, today, person, admin, check} = await smallOffice(t)
  const front = (await person('front', 'front-office')).client
  await person('palat')
  const order = {kind: 'delegated', office: 'governor', position: 'ปลัดจังหวัด', orderNumber: '12/2570'}
  const {location} = await front.post('/mandates', {
    ...order,
    unitId,
    accountId: 'palat',
    orderedOn: today,
    fromDay: today,
  })
  const pages = [
    [front, location ?? ''],
    [front, '/'],
    [admin, '/'],
  ] as const
  for (const [who, path] of pages) t.regex(await read(who, path), /No one can confirm a delegation/, path)
  t.regex((await check()).message, /account grant NAME/)
  await person('chief', 'head-of-office')
  for (const [who, path] of pages) t.notRegex(await read(who, path), /No one can confirm/, path)
})
