import {type ChildProcess, spawn} from 'node:child_process'
import {mkdtempSync, rmSync} from 'node:fs'
import {tmpdir} from 'node:os'
import {join} from 'node:path'
import {setTimeout as pause} from 'node:timers/promises'
import anyTest, {type TestFn} from 'ava'
import {sql} from 'kysely'
import {openDatabase} from '#core'
import {
  singleNodeClusterOptions,
  startTestDatabaseServer,
  type TestDatabaseServer,
} from '../../support/databases/servers/mariadb.ts'
import {findInstalledProgram} from '../../support/system/installed.ts'

const test = (findInstalledProgram('mariadbd') ? anyTest.serial : anyTest.serial.skip) as TestFn

/** A server that belongs to this test alone, with an empty database. */
async function databaseServer(
  stopLater: (stop: () => Promise<void>) => void,
  more: readonly string[] = [],
): Promise<TestDatabaseServer> {
  const server = await startTestDatabaseServer(more)
  stopLater(server.stop)
  const admin = openDatabase(`${server.address}/mysql`)
  await sql`create database office character set utf8mb4 collate utf8mb4_bin`.execute(admin)
  await admin.destroy()
  return server
}

type Program = {url: string; child: ChildProcess; said(): string}

/** Starts Mukda as `npm start` does, and waits until it accepts requests. */
async function started(databaseUrl: string, later: (act: () => void) => void): Promise<Program> {
  const folder = mkdtempSync(join(tmpdir(), 'mukda-away-'))
  const own = {DATA_DIR: folder, DATABASE_URL: databaseUrl, PORT: '0', PROCESSES: '1', NODE_ENV: 'production'}
  const child = spawn(process.execPath, ['--import=./src/quick-start.js', 'src/main.ts'], {
    env: {...process.env, ...own},
  })
  let text = ''
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (chunk: Buffer) => {
      text += chunk
    })
  later(() => {
    child.kill('SIGKILL')
    rmSync(folder, {recursive: true, force: true})
  })
  for (let attempt = 0; attempt < 600; attempt++) {
    const url = /^Mukda: (\S+)$/m.exec(text)?.[1]
    if (url) return {url, child, said: () => text}
    if (child.exitCode !== null) throw new Error(text)
    await pause(100)
  }
  throw new Error(`does not listen: ${text}`)
}

const setup = (url: string) => fetch(`${url}/setup`, {headers: {accept: 'text/html'}})

async function answersAgain(url: string): Promise<number> {
  for (let attempt = 0; ; attempt++) {
    const {status} = await setup(url)
    if (status === 200 || attempt === 50) return status
    await pause(100)
  }
}

test('a database outage shows an explanatory 503 page, and the server recovers automatically afterwards', async (t) => {
  const server = await databaseServer((stop) => t.teardown(stop))
  const program = await started(`${server.address}/office`, (act) => t.teardown(act))
  t.is((await setup(program.url)).status, 200)

  await server.halt()
  const away = await setup(program.url)
  t.is(away.status, 503)
  t.is(away.headers.get('retry-after'), '5')
  t.regex(await away.text(), /ฐานข้อมูล/)
  const json = await fetch(`${program.url}/setup`, {headers: {accept: 'application/json'}})
  t.is(json.status, 503)
  t.like(await json.json(), {error: {kind: 'unavailable'}})
  // The server must stay up, even after the job runner has hit the database error too.
  t.is((await fetch(`${program.url}/health`)).status, 503)
  await pause(1200)
  t.is(program.child.exitCode, null)

  await server.resume()
  t.is(await answersAgain(program.url), 200)
  t.is(program.child.exitCode, null, program.said())
})

test('queries fail over to the second host while the first is down or frozen, and return to the first when it recovers', async (t) => {
  const [first, second] = await Promise.all([
    databaseServer((stop) => t.teardown(stop)),
    databaseServer((stop) => t.teardown(stop)),
  ])
  const url = `mysql://root@127.0.0.1:${first.port},127.0.0.1:${second.port}/office`
  const both = openDatabase(url)
  t.teardown(() => both.destroy())
  const portOf = async (db: typeof both) => (await sql<{port: number}>`select @@port as port`.execute(db)).rows[0]?.port
  const asked = () => portOf(both)
  t.is(await asked(), first.port)
  first.freeze()
  const fresh = openDatabase(url)
  t.teardown(() => fresh.destroy())
  t.is(await portOf(fresh), second.port, 'a host that hangs is passed over')
  const began = Date.now()
  t.is(await portOf(fresh), second.port)
  t.true(Date.now() - began < 1000, 'and not asked each time')
  first.thaw()
  await first.halt()
  t.is(await asked().catch(asked), second.port)
  t.is(await asked(), second.port)
  await first.resume()
  t.is(await asked(), first.port)
})

test('queries fail over when a node that has left the cluster accepts connections but rejects queries', async (t) => {
  const [first, second] = await Promise.all([
    singleNodeClusterOptions().then((cluster) => databaseServer((stop) => t.teardown(stop), cluster)),
    databaseServer((stop) => t.teardown(stop)),
  ])
  const both = openDatabase(`mysql://root@127.0.0.1:${first.port},127.0.0.1:${second.port}/office`)
  const admin = openDatabase(`${first.address}/mysql`)
  t.teardown(() => Promise.all([both.destroy(), admin.destroy()]))
  const asked = async () => (await sql<{port: number}>`select @@port as port`.execute(both)).rows[0]?.port
  t.is(await asked(), first.port)
  await sql`set global wsrep_reject_queries = 'ALL'`.execute(admin)
  await t.throwsAsync(sql`select 1 from office.nothing`.execute(both), {code: 'ER_NO_SUCH_TABLE'})
  t.is(await asked(), second.port)
  await sql`set global wsrep_reject_queries = 'NONE'`.execute(admin)
})
