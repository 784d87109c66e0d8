// What happens to a backup, and to other work, when a single database server restarts or stops answering.
import {randomBytes} from 'node:crypto'
import {readdirSync} from 'node:fs'
import {mock} from 'node:test'
import {setTimeout as pause} from 'node:timers/promises'
import anyTest, {type ExecutionContext, type TestFn} from 'ava'
import {sql} from 'kysely'
import {type Deps, isDatabaseUnavailable, migrate, openDatabase, withConsistentSnapshot} from '#core'
import {addMs, newId} from '#lib'
import {backupJobName} from '#services/backup'
import {runHealthChecks} from '#services/health'
import {type JobRunner, runJobs, scheduleJob} from '#services/jobs'
import {depsWithDatabase, serve} from '../../support/app.ts'
import {startTestDatabaseServer} from '../../support/databases/servers/mariadb.ts'
import {createTestPerson} from '../../support/people.ts'
import {tempFolder} from '../../support/system/folder.ts'
import {findInstalledProgram} from '../../support/system/installed.ts'

const test = (findInstalledProgram('mariadbd') ? anyTest.serial : anyTest.serial.skip) as TestFn

/** The attachments total 32 MB, which is more than the buffers between the server and the reader can hold. */
const chunkCount = 128

/** Starts a server for this test alone, with an empty database. */
async function startDatabase(t: ExecutionContext) {
  t.timeout(180_000, 'a wait for the database has not ended')
  // Each commit is written to the log, so that killing the server loses none.
  const server = await startTestDatabaseServer(['--innodb-flush-log-at-trx-commit=2'])
  t.teardown(server.stop)
  const admin = openDatabase(`${server.address}/mysql`)
  await sql`create database office character set utf8mb4 collate utf8mb4_bin`.execute(admin)
  await admin.destroy()
  const db = openDatabase(`${server.address}/office`)
  t.teardown(() => db.destroy())
  return {server, db}
}

async function startDatabaseWithLargeTable(t: ExecutionContext) {
  const {server, db} = await startDatabase(t)
  await sql`create table large (bytes mediumblob)`.execute(db)
  for (let row = 0; row < chunkCount; row++) await sql`insert into large values (repeat('x', 262144))`.execute(db)

  /** Reads the table from a snapshot, and calls `interrupt` after the first row. */
  const readTable = (interrupt: () => unknown) =>
    withConsistentSnapshot(db, async (rowsOf) => {
      let count = 0
      for await (const _row of rowsOf('large')) if (++count === 1) await interrupt()
      return count
    })

  async function listReadingConnections(): Promise<number[]> {
    const reading = sql<{
      id: number
    }>`select id from information_schema.processlist where info = 'select * from \`large\`'`
    return (await reading.execute(db)).rows.map(({id}) => id)
  }
  return {server, db, readTable, listReadingConnections}
}

/** Makes timeouts expire a hundred times sooner while `act` runs. */
async function withFastTimeouts<T>(act: () => Promise<T>): Promise<T> {
  mock.timers.enable({apis: ['setTimeout']})
  const ticking = setInterval(() => mock.timers.tick(1000), 10)
  try {
    return await act()
  } finally {
    clearInterval(ticking)
    mock.timers.reset()
  }
}

test('a snapshot fails when its connection or query is killed, and is never cut short', async (t) => {
  const {db, readTable, listReadingConnections} = await startDatabaseWithLargeTable(t)
  const kill = (what: string) => async () => sql.raw(`kill ${what} ${(await listReadingConnections())[0]}`).execute(db)
  t.true(isDatabaseUnavailable(await t.throwsAsync(readTable(kill('connection')))))
  await t.throwsAsync(readTable(kill('query')))
  const killedBetweenTables = withConsistentSnapshot(db, async (rowsOf) => {
    const {rows} = await sql<{id: number}>`select trx_mysql_thread_id as id from information_schema.innodb_trx`.execute(
      db,
    )
    for (const {id} of rows) await sql.raw(`kill connection ${id}`).execute(db)
    await pause(100)
    return Array.fromAsync(rowsOf('large'))
  })
  t.true(isDatabaseUnavailable(await t.throwsAsync(killedBetweenTables)))
  t.is(await readTable(() => {}), chunkCount)
})

test('a snapshot whose reader fails reports the reader’s error, and stops the query', async (t) => {
  const {readTable, listReadingConnections} = await startDatabaseWithLargeTable(t)
  await t.throwsAsync(
    readTable(() => Promise.reject(new Error('the disk is full'))),
    {message: 'the disk is full'},
  )
  while ((await listReadingConnections()).length > 0) await pause(20)
  t.is(await readTable(() => {}), chunkCount)
})

test('a snapshot fails when the server stops answering in the middle of a table', async (t) => {
  const {server, db} = await startDatabaseWithLargeTable(t)
  const reading = withConsistentSnapshot(db, async (rowsOf) => {
    const rows = rowsOf('large')[Symbol.asyncIterator]()
    await rows.next()
    server.freeze()
    await withFastTimeouts(() => Array.fromAsync({[Symbol.asyncIterator]: () => rows}))
  })
  await t.throwsAsync(reading, {code: 'ETIMEDOUT'})
  server.thaw()
  await t.notThrowsAsync(sql`select 1`.execute(db))
})

test('a query fails if no connection of the pool becomes free', async (t) => {
  const {db} = await startDatabase(t)
  const transactions = await Promise.all(Array.from({length: 20}, () => db.startTransaction().execute()))
  const error = await t.throwsAsync(withFastTimeouts(() => sql`select 1`.execute(db)))
  t.true(isDatabaseUnavailable(error))
  for (const transaction of transactions) await transaction.rollback().execute()
  await t.notThrowsAsync(sql`select 1`.execute(db))
})

/** Stores attachment content without its file, which a backup copies like any other rows. */
const storeChunks = (db: Deps['db']) =>
  db.connection().execute(async (connection) => {
    const fileId = newId()
    await sql`set foreign_key_checks = 0`.execute(connection)
    for (let position = 0; position < chunkCount; position++)
      await connection
        .insertInto('fileChunk')
        .values({fileId, position, bytes: randomBytes(256 * 1024)})
        .execute()
    await sql`set foreign_key_checks = 1`.execute(connection)
  })

test('when the server restarts while a backup reads attachments, the job fails, health says so, and the job is tried again', async (t) => {
  const {server, db} = await startDatabase(t)
  await migrate(db)
  await storeChunks(db)
  const deps = depsWithDatabase(db)
  const folder = tempFolder(t)
  Object.assign(deps.config, {backupDir: folder, isBackupDirSet: true})
  const monitor = await serve(t, deps)
  const admin = monitor.as((await createTestPerson(deps, {roles: ['administrator']})).cookie)
  const id = await scheduleJob(db, {kind: backupJobName})
  const later = await scheduleJob(db, {kind: 'jobs.forget'})
  const readJob = (jobId: string) => db.selectFrom('job').selectAll().where('id', '=', jobId).executeTakeFirstOrThrow()

  // The attachments are most of the backup, so they are being read when a tenth of it is written.
  const halted = Promise.withResolvers<void>()
  const runBackup = deps.modules.find(({jobs}) => jobs?.[backupJobName])?.jobs?.[backupJobName] as JobRunner
  const haltingBackup: JobRunner = (own, run) =>
    runBackup(own, {...run, progress: (done) => done > 0.05 && halted.resolve()})
  const running = runJobs({...deps, modules: [...deps.modules, {name: 'test', jobs: {[backupJobName]: haltingBackup}}]})
  await halted.promise
  await server.halt()
  while (readdirSync(folder).length > 0) await pause(20)
  const away = await monitor.get('/health')
  t.deepEqual([away.status, away.json()], [503, {status: 'database-away'}])
  await server.resume()
  await running

  t.like(await readJob(id), {state: 'waiting', attempts: 1})
  t.like(await readJob(later), {state: 'done'})
  const listFailedChecks = async () =>
    (await runHealthChecks(deps)).filter(({name, ok}) => !ok && ['backup', 'jobs'].includes(name)).map(({name}) => name)
  t.deepEqual(await listFailedChecks(), ['backup', 'jobs'])
  t.regex((await admin.get('/health?lang=en')).text, /The database was not available/)

  await runJobs({...deps, clock: {...deps.clock, now: () => addMs(deps.clock.now(), 60_000)}})
  t.like(await readJob(id), {state: 'done', attempts: 2})
  t.deepEqual([readdirSync(folder), await listFailedChecks()], [['mukda-2027-01-15.backup'], []])
})
