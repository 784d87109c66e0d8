import test, {type ExecutionContext} from 'ava'
import {sql} from 'kysely'
import {type Deps, migrate, openDatabase} from '#core'
import {addMs} from '#lib'
import {healthMiddleware} from '#web'
import {depsWithDatabase, serve, testDeps} from '../../support/app.ts'
import {freshDatabaseUrl, onceOf, onServer} from '../../support/database.ts'
import {startTestDatabaseServer} from '../../support/databases/servers/mariadb.ts'

const ok = {status: 200, text: '{"status":"ok"}'}
const cannotWrite = {status: 503, text: '{"status":"cannot-write"}'}

/** Starts the app and returns a function that advances the clock by some seconds and then requests `/health`. */
async function monitor(t: ExecutionContext, db: Deps['db']) {
  const deps = depsWithDatabase(db)
  let now = deps.clock.now()
  const client = await serve(t, {...deps, clock: {...deps.clock, now: () => now}})
  return (seconds: number) => {
    now = addMs(now, seconds * 1000)
    return client.get('/health')
  }
}

onceOf(test)(
  '/health returns 503 while the database is full or read-only, and frequent requests do not repeat the write probe',
  async (t) => {
    const db = openDatabase(await freshDatabaseUrl())
    t.teardown(() => db.destroy())
    const after = await monitor(t, db)
    await sql`vacuum`.execute(db)
    for (const [fault, remedy] of [
      ['max_page_count = 1', 'max_page_count = 1000000'],
      ['query_only = 1', 'query_only = 0'],
    ]) {
      await sql.raw(`pragma ${fault}`).execute(db)
      t.like(await after(5), cannotWrite)
      await sql.raw(`pragma ${remedy}`).execute(db)
      t.like(await after(4), cannotWrite, 'not tried again yet')
      t.like(await after(1), ok)
    }
    t.deepEqual(await db.selectFrom('submission').select('id').execute(), [])
  },
)

onServer(test)('/health returns 503 while the database server is read-only or blocks writes', async (t) => {
  t.timeout(120_000)
  const server = await startTestDatabaseServer(['--log-bin-trust-function-creators=1'])
  t.teardown(server.stop)
  const root = openDatabase(`${server.address}/mysql`)
  t.teardown(() => root.destroy())
  for (const line of ['create database office', 'create user app@localhost', 'grant all on office.* to app@localhost'])
    await sql.raw(line).execute(root)
  const db = openDatabase(`mysql://app@localhost/office?socketPath=${server.socket}`)
  t.teardown(() => db.destroy())
  await migrate(db, ['0001-trail'])
  const after = await monitor(t, db)
  await root.connection().execute(async (admin) => {
    for (const [fault, remedy] of [
      ['set global read_only = 1', 'set global read_only = 0'],
      ['flush tables with read lock', 'unlock tables'],
    ] as const) {
      t.like(await after(5), ok)
      await sql.raw(fault).execute(admin)
      t.like(await after(5), cannotWrite)
      await sql.raw(remedy).execute(admin)
    }
  })
  while ((await after(5)).status !== 200);
})

onceOf(test)(
  '/health returns 503 after a sign-in fails on a full disk, even if the write probe succeeds',
  async (t) => {
    const middleware = healthMiddleware(await testDeps(t))
    async function statusAfter(status: number) {
      const probe = {path: '/health', cookies: new Map(), set() {}, status: 0}
      for (const ctx of [{path: '/sign-in', method: 'POST', status}, probe])
        await middleware(ctx as never, async () => {})
      return probe.status
    }
    t.deepEqual([await statusAfter(422), await statusAfter(507), await statusAfter(303)], [200, 503, 200])
  },
)
