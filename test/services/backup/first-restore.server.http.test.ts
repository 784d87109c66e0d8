import {cpSync, readFileSync, writeFileSync} from 'node:fs'
import {join} from 'node:path'
import test, {type ExecutionContext} from 'ava'
import {sql} from 'kysely'
import {type Deps, openDatabase} from '#core'
import {seedProvince} from '#example/province.ts'
import {getInitialSetupCode} from '#services/accounts'
import {makeBackup} from '#services/backup/backup.ts'
import {writeEncryptedBackup} from '#services/backup/sealed-file.ts'
import {serve, testDeps} from '../../support/app.ts'
import {onServer} from '../../support/database.ts'
import {createSeededTestDeps} from '../../support/example.ts'
import {insertTestOfficial} from '../../support/modules/personnel/officials.ts'
import {seedTestUnits} from '../../support/modules/personnel/units.ts'
import {clientForAccountId, createTestPerson} from '../../support/people.ts'
import {tempFolder} from '../../support/system/folder.ts'

const path = '/setup/restore'

const officialsIn = async ({db}: Deps): Promise<number> =>
  (await db.selectFrom('official').select('id').execute()).length

/** Sets up an empty installation and a backup of a seeded office. The installation has that office's keys. */
async function newBeside(t: ExecutionContext) {
  const office = await createSeededTestDeps(t, seedProvince)
  const {cookie, accountId} = await createTestPerson(office, {roles: ['administrator'], name: 'สมศรี ใจดี'})
  const folder = tempFolder(t)
  const {file} = await makeBackup(office, join(folder, 'office.backup'))
  const officials = await officialsIn(office)
  const deps: Deps = {...(await testDeps(t)), keys: office.keys}
  return {deps, client: await serve(t, deps, {watchesRestore: true}), folder, file, officials, cookie, accountId}
}

test('restoring a backup during initial setup replaces the empty installation, and keeps the accounts but not their sessions', async (t) => {
  t.timeout(120_000)
  const {deps, client, file, officials, cookie, accountId} = await newBeside(t)
  t.regex((await client.get('/setup')).text, /href="\/setup\/restore"/)
  t.is((await client.get(path)).status, 200)
  const code = (await getInitialSetupCode(deps)) ?? ''
  let isRestoring = true
  const restored = client.post(path, {code, file}).finally(() => {
    isRestoring = false
  })
  // Send requests during the restore, as a second tab or a resubmitted form would.
  const meanwhile: number[] = []
  let progress = ''
  while (isRestoring) {
    progress += (await client.getJson(`${path}?lang=en`)).text
    meanwhile.push((await client.get('/')).status, (await client.post(path, {code: 'A', file})).status)
  }
  t.regex(progress, /Restoring records and attachments: \d+%/)
  // The embedded database gets all its tables at once.
  if (process.env.TEST_DATABASE_SERVER) t.regex(progress, /Creating the tables: \d+%.*Restoring records/)
  t.deepEqual(
    meanwhile.filter((status) => status === 500),
    [],
  )
  const answer = await restored
  t.deepEqual([answer.status, answer.location], [303, '/sign-in'])
  t.true(officials > 100)
  t.is(await officialsIn(deps), officials)
  t.is((await client.as(cookie).getJson('/account')).status, 401)
  t.is((await (await clientForAccountId(deps, client, accountId)).get('/health/restore')).status, 200)
  t.is((await client.get(path)).status, 404)
  t.is((await client.post(path, {code, file})).status, 404)
})

test('a wrong setup code or an unusable backup file leaves the new installation unchanged', async (t) => {
  const {deps, client, folder, file} = await newBeside(t)
  const code = (await getInitialSetupCode(deps)) ?? ''
  const damaged = join(folder, 'damaged.backup')
  cpSync(file, damaged)
  writeFileSync(damaged, readFileSync(file).subarray(0, 5000))
  for (const [input, payload] of [
    [{code: 'AAAAA-AAAAA', file}, /รหัส/],
    [{code, file: damaged}, /ไม่ใช่ไฟล์สำรองที่สมบูรณ์/],
    [{code, file: join(folder, 'none.backup')}, /ไม่พบไฟล์/],
    [{code, file: folder}, /ไม่พบไฟล์/],
    [{code: '', file: ''}, /error/],
  ] as const) {
    const answer = await client.post(path, input)
    t.is(answer.status, 422, JSON.stringify(input))
    t.regex(answer.text, payload)
  }
  t.is(await getInitialSetupCode(deps), code)
  t.is((await client.get('/setup')).status, 200)
})

test('a restore during setup is rejected if officials have already been imported', async (t) => {
  const {deps, client, file} = await newBeside(t)
  await insertTestOfficial(deps, (await seedTestUnits(deps)).units[0]?.id ?? '')
  const answer = await client.post(path, {code: (await getInitialSetupCode(deps)) ?? '', file})
  t.is(answer.status, 409)
  t.regex(answer.text, /ข้อมูลบุคลากรอยู่แล้ว/)
  t.is(await officialsIn(deps), 1)
})

test('after a restore fails halfway, initial setup is still available', async (t) => {
  t.timeout(120_000)
  const {deps, client, folder} = await newBeside(t)
  const file = join(folder, 'unfit.backup')
  async function* pieces() {
    yield JSON.stringify({madeAt: deps.clock.now(), migrations: ['0001-trail']})
    yield JSON.stringify({table: 'unknown', columns: ['id'], rows: [[1]]})
  }
  await writeEncryptedBackup(file, deps.keys, pieces())
  t.is((await client.post(path, {code: (await getInitialSetupCode(deps)) ?? '', file})).status, 503)
  t.is((await client.get('/setup')).status, 200)
})

onServer(test)(
  'if the database user may not drop tables, the restore says who can help and initial setup remains available',
  async (t) => {
    const {deps, file} = await newBeside(t)
    const address = new URL(process.env.TEST_DATABASE_SERVER ?? '')
    const {rows} = await sql<{name: string}>`select database() as name`.execute(deps.db)
    address.username = 'writer'
    address.pathname = rows[0]?.name ?? ''
    const socket = process.env.TEST_DATABASE_SOCKET
    if (socket) address.searchParams.set('socketPath', socket)
    await sql`create user if not exists writer`.execute(deps.db)
    await sql.raw(`grant select, insert, update, delete on ${rows[0]?.name}.* to writer`).execute(deps.db)
    const db = openDatabase(address.href)
    t.teardown(() => db.destroy())
    const client = await serve(t, {...deps, db})
    const answer = await client.post('/setup/restore', {code: (await getInitialSetupCode(deps)) ?? '', file})
    t.is(answer.status, 409)
    t.regex(answer.text, /ไม่มีสิทธิ์แก้ไขโครงสร้างตาราง/)
    const checks = () => sql<{on: number}>`select @@foreign_key_checks as \`on\``.execute(db)
    const connections = await Promise.all(Array.from({length: 10}, checks))
    t.true(
      connections.every(({rows: [row]}) => row?.on === 1),
      'references are looked at again',
    )
    t.is((await client.get('/setup')).status, 200)
  },
)
