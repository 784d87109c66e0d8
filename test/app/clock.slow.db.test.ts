import {execFile, spawn} from 'node:child_process'
import {once} from 'node:events'
import {existsSync, mkdirSync, readdirSync, renameSync, writeFileSync} from 'node:fs'
import {Agent} from 'node:http'
import {join} from 'node:path'
import {setTimeout as pause} from 'node:timers/promises'
import {pathToFileURL} from 'node:url'
import test, {type ExecutionContext} from 'ava'
import {decodeTime} from 'ulid'
import {findNewestEventId, openDatabase, readConfig, transact} from '#core'
import {dayMs, readKeys} from '#lib'
import {draftOrderFromExternalOriginal} from '#modules/personnel/order/draft/draft.actions.ts'
import {addOrderLine} from '#modules/personnel/order/line/line.actions.ts'
import {putRecordedOrderInForce} from '#modules/personnel/order/order.actions.ts'
import {hashPassword} from '#services/accounts/password/password.ts'
import {scheduleJob} from '#services/jobs'
import {bangkokDay} from '#thai'
import {depsWithDatabase} from '../support/app.ts'
import {createTestClient} from '../support/client.ts'
import {freshDatabaseUrl, onceOf} from '../support/database.ts'
import {insertOfficialFromForm} from '../support/modules/personnel/official-form.ts'
import {orderHeadingInput, orderLineInput} from '../support/modules/personnel/orders.ts'
import {treasuryOfficeName} from '../support/modules/personnel/personnel-file.ts'
import {insertExampleUnits} from '../support/modules/personnel/province.ts'
import {createTestPerson} from '../support/people.ts'
import {tempFolder} from '../support/system/folder.ts'

const preloads = ['src/quick-start.js', 'test/support/system/moved-clock.ts'].map(
  (file) => `--import=${pathToFileURL(file)}`,
)
const password = 'a long walk by the Mekong'
const instantIn = (days: number) => new Date(Date.now() + days * dayMs).toISOString()
const dayIn = (days: number) => bangkokDay(instantIn(days))

async function until(holds: () => Promise<boolean> | boolean) {
  while (!(await holds())) await pause(100)
}

/** Simulates a server with its own data folder. `move` offsets the server's clock by a number of days. */
function machine(t: ExecutionContext, settings: Record<string, string> = {}) {
  t.timeout(180_000)
  const folder = tempFolder(t)
  const MOVED_CLOCK = join(folder, 'days')
  const own = {DATA_DIR: folder, BACKUP_DIR: join(folder, 'backups'), PORT: '0', PROCESSES: '1', MUKDA_LANG: 'en'}
  const env = {...process.env, ...own, LOG_LEVEL: 'silent', MOVED_CLOCK, ...settings}
  function move(days: number) {
    writeFileSync(`${MOVED_CLOCK}.new`, String(days))
    renameSync(`${MOVED_CLOCK}.new`, MOVED_CLOCK)
  }
  move(0)
  const node = (...args: string[]) =>
    new Promise<{code: unknown; text: string}>((resolve) => {
      execFile(process.execPath, [...preloads, ...args], {env}, (error, out, err) =>
        resolve({code: error?.code ?? 0, text: out + err}),
      )
    })
  async function start() {
    const child = spawn(process.execPath, [...preloads, 'src/main.ts'], {env})
    t.teardown(async () => void (child.kill() && (await once(child, 'exit'))))
    const [line] = await once(child.stdout, 'data')
    return createTestClient(/http\S+/.exec(String(line))?.[0] ?? '', new Agent(), null)
  }
  return {folder, env, move, start, node, run: (...args: string[]) => node('src/cli.ts', ...args)}
}

/**
 * Sets up an office that was in use until now, with an order that takes effect in 20 days and the nightly jobs
 * scheduled.
 */
async function officeAtWork(t: ExecutionContext) {
  const server = machine(t, {DATABASE_URL: await freshDatabaseUrl()})
  const {databaseUrl, secretFile} = readConfig(server.env)
  const db = openDatabase(databaseUrl)
  t.teardown(() => db.destroy())
  const deps = depsWithDatabase(db, {keys: readKeys(secretFile), today: dayIn(0)})
  const {id, units} = await insertExampleUnits(deps)
  const provinceId = units[0]?.provinceId ?? ''
  const hr = await createTestPerson(deps, {roles: ['hr-head'], unitId: provinceId})
  const admin = await createTestPerson(deps, {roles: ['administrator']})
  await db
    .updateTable('account')
    .set({passwordHash: await hashPassword(password)})
    .execute()
  const official = await insertOfficialFromForm(deps, 1, id(treasuryOfficeName))
  await transact(deps, hr.caller, async (tx) => {
    const head = {orderedOn: dayIn(0), effectiveOn: dayIn(20), numberYear: Number(dayIn(0).slice(0, 4)) + 543}
    const orderId = await draftOrderFromExternalOriginal(tx, deps, provinceId, orderHeadingInput(head))
    await addOrderLine(tx, orderId, orderLineInput(official.id, {toSalary: 3_000_000}))
    await putRecordedOrderInForce(tx, deps, orderId, {version: 1})
  })
  for (const kind of ['personnel.apply-orders', 'traffic.forget', 'trail.mail-seal', 'backup.make'])
    await scheduleJob(db, {kind, slot: `nightly ${kind}`, runAt: instantIn(1)})
  await db
    .insertInto('trustedTime')
    .values({name: 'clock', at: instantIn(0)})
    .execute()
  const isApplied = async () =>
    (await db.selectFrom('personnelOrder').select('state').executeTakeFirstOrThrow()).state === 'applied'
  return {...server, db, secretFile, hr, admin, official, isApplied}
}

async function signIn(nobody: ReturnType<typeof createTestClient>, {accountId}: {accountId: string}) {
  const {headers, status} = await nobody.post('/sign-in', {accountName: accountId.toLowerCase(), password})
  if (status !== 303) throw new Error(`signing in gave ${status}`)
  return nobody.as(
    headers
      .getSetCookie()
      .map((cookie) => cookie.split(';')[0])
      .join('; '),
  )
}

const newAccount = {accountName: 'somchai', name: 'นายสมชาย ใจดี'}

onceOf(test)(
  'a system clock set to a Buddhist Era year is rejected with an explanation before anything is written',
  async (t) => {
    const {folder, move, node, run} = machine(t)
    move(198_327)
    for (const {code, text} of [await node('src/main.ts'), await run('migrate'), await run('restore', 'README.md')]) {
      t.is(code, 1)
      t.regex(text, /the year 25\d\d, which appears to be a Buddhist Era year/)
    }
    t.deepEqual(readdirSync(folder), ['days'])
    move(0)
    t.is((await run('migrate')).code, 0)
  },
)

test('after the clock jumps ahead users can sign in and read, but writes and jobs wait until the administrator confirms the date', async (t) => {
  const {db, env, folder, move, start, run, isApplied, official, ...people} = await officeAtWork(t)
  move(60)
  const nobody = await start()
  const hr = await signIn(nobody, people.hr)
  const admin = await signIn(nobody, people.admin)
  const file = await hr.get(`/personnel/officials/${official.id}`)
  t.is(file.status, 200)
  t.regex(file.text, /นาฬิกาของเครื่องแม่ข่าย/)
  const refused = await admin.post('/accounts', newAccount)
  t.is(refused.status, 409)
  t.true(refused.text.includes(newAccount.name))
  t.regex((await run('doctor')).text, /✗ clock: .*has jumped.*clock confirm/)
  t.is((await run('trail', 'seal', join(folder, 'seal'))).code, 1)
  t.is((await run('backup', join(folder, 'by-hand'))).code, 0)
  t.is((await hr.post('/health/clock', {day: dayIn(60)})).status, 403)
  t.is((await admin.post('/health/clock', {day: dayIn(0)})).status, 422)
  // Jobs would normally begin two seconds after the server starts.
  await pause(3000)
  t.deepEqual(await db.selectFrom('job').select('kind').where('state', '!=', 'waiting').execute(), [])
  t.false(await isApplied())

  t.is((await admin.post('/health/clock', {day: dayIn(60)})).status, 303)
  await until(isApplied)
  await until(() => existsSync(join(env.BACKUP_DIR, `mukda-${dayIn(60)}.backup`)))
  t.true((await admin.post('/accounts', newAccount)).status < 400)
  t.regex((await hr.get('/alerts')).text, /ยืนยันว่านาฬิกาของเครื่องแม่ข่ายถูกต้อง/)
  t.regex((await admin.get('/trail')).text, /ยืนยันวันที่ของเครื่องแม่ข่าย/)
  t.is((await run('trail', 'seal', join(folder, 'seal'))).code, 0)
})

onceOf(test)(
  'a clock that jumps ahead and is corrected while the server runs leaves no future-dated records',
  async (t) => {
    const {db, move, start, run, isApplied, admin, hr, official} = await officeAtWork(t)
    await db
      .updateTable('roleGrant')
      .set({fromDay: dayIn(200)})
      .where('accountId', '=', hr.accountId)
      .execute()
    const nobody = await start()
    move(3650)
    const inFuture = await signIn(nobody, admin)
    const early = await (await signIn(nobody, hr)).get(`/personnel/officials/${official.id}`)
    t.is(early.status, 404, 'her role has not begun')
    const grant = await db
      .selectFrom('roleGrant')
      .select('id')
      .where('accountId', '=', hr.accountId)
      .executeTakeFirstOrThrow()
    const revoked = await inFuture.postJson(`/accounts/grants/${grant.id}/revocation`, {
      reason: 'ย้าย',
      orderNumber: '1/2570',
      version: 1,
    })
    t.is(revoked.status, 200)
    const [link = ''] = /\/links\/\S+/.exec((await run('account', 'link', hr.accountId.toLowerCase())).text) ?? []
    t.is((await nobody.get(link)).status, 200)
    t.is((await inFuture.post('/accounts', newAccount)).status, 409)
    const guess = () => nobody.post('/sign-in', {accountName: admin.accountId.toLowerCase(), password: 'wrong'})
    await until(async () => (await guess()).status === 429)
    move(0)
    t.not((await nobody.get(link)).status, 200)
    t.is((await inFuture.getJson('/account')).status, 401)
    t.true((await (await signIn(nobody, admin)).post('/accounts', newAccount)).status < 400)
    t.true(decodeTime((await findNewestEventId(db)) ?? '') <= Date.now())
    t.deepEqual(await db.selectFrom('event').select('type').where('at', '>', instantIn(0)).execute(), [])
    t.false(await isApplied())
  },
)

test('restarting after 30 days needs no confirmation of the date, but a clock set backwards must be confirmed, which a CLI command can do while the server runs', async (t) => {
  const {db, env, move, start, run, isApplied, ...people} = await officeAtWork(t)
  mkdirSync(env.BACKUP_DIR)
  for (let year = 2569; year < 2669; year++) writeFileSync(join(env.BACKUP_DIR, `mukda-${year}-01-01.backup`), '')
  move(30)
  const nobody = await start()
  const finished = (kind: string) =>
    db.selectFrom('job').select('id').where('kind', '=', kind).where('state', '=', 'done').execute()
  await until(async () => (await finished('backup.make')).length > 0)
  t.true(await isApplied())
  t.true(existsSync(join(env.BACKUP_DIR, `mukda-${dayIn(30)}.backup`)), 'not pushed out by those dated ahead')

  move(-20_000)
  t.is((await (await signIn(nobody, people.admin)).get('/health/clock')).status, 200, 'long before his role began')
  move(0)
  const admin = await signIn(nobody, people.admin)
  t.is((await admin.post('/accounts', newAccount)).status, 409)
  t.is((await run('clock', 'confirm', dayIn(30))).code, 1)
  t.is((await run('clock', 'confirm', dayIn(0))).code, 0)
  await until(async () => (await admin.post('/accounts', newAccount)).status < 400)
  const {id} = await db
    .selectFrom('account')
    .select('id')
    .where('accountName', '=', 'somchai')
    .executeTakeFirstOrThrow()
  t.true(decodeTime(id) <= Date.now())
  await until(
    async () =>
      (
        await db
          .selectFrom('job')
          .select('id')
          .where('state', '=', 'waiting')
          .where('runAt', '>', instantIn(2))
          .execute()
      ).length === 0,
  )
  t.regex((await run('doctor')).text, /✓ clock/)
})

onceOf(test)('the clock check passes when a backup is restored after 200 days, and fails after a year', async (t) => {
  const {folder, run, secretFile} = await officeAtWork(t)
  const file = join(folder, 'backup')
  await run('backup', file)
  for (const [days, verdict] of [
    [200, /✓ clock/],
    [365, /✗ clock/],
  ] as const) {
    const other = machine(t, {SECRET_FILE: secretFile})
    other.move(days)
    t.is((await other.run('restore', file)).code, 0)
    t.regex((await other.run('doctor')).text, verdict)
  }
})
