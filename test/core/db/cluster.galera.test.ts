import {once} from 'node:events'
import {type AddressInfo, connect, createServer} from 'node:net'
import {setTimeout as pause} from 'node:timers/promises'
import anyTest, {type ExecutionContext, type TestFn} from 'ava'
import type {KyselyPlugin} from 'kysely'
import {createConnection} from 'mysql2/promise'
import {type Deps, isDatabaseUnavailable, lockRow, openDatabase, readSchemaLines, type Tx, transact} from '#core'
import {newId} from '#lib'
import {claimNextJob, scheduleJob} from '#services/jobs/job.store.ts'
import {findColumnForDummyUpdate} from '../../../src/core/db/mysql/cluster.ts'
import {
  type DatabaseHost,
  type DatabaseServers,
  type HostConnection,
  rankHostByHealth,
  sendStatement,
} from '../../../src/core/db/mysql/host.ts'
import {depsWithDatabase} from '../../support/app.ts'
import {consoleCaller} from '../../support/console.ts'
import {onceOf} from '../../support/database.ts'
import {type Cluster, hasGalera, startGaleraCluster} from '../../support/databases/servers/galera.ts'
import {createTestPerson} from '../../support/people.ts'
import {runSoakTest} from '../../tools/soak/soak.ts'

const test = (hasGalera ? onceOf(anyTest) : anyTest.serial.skip) as TestFn

/** The Galera cluster that all tests share. The last test stops it. */
let started: Promise<Cluster> | undefined
const theCluster = () => (started ??= startGaleraCluster())

function programOn(t: ExecutionContext, url: string): Deps {
  const db = openDatabase(url)
  t.teardown(() => db.destroy())
  return depsWithDatabase(db)
}

const save = async <T>(deps: Deps, act: (tx: Tx) => Promise<T>) => transact(deps, await consoleCaller(deps), act)
const note = async (tx: Tx, subjectId: string) => tx.record({type: 'test.note.made', subject: 'Test', subjectId})
const notes = async ({db}: Pick<Deps, 'db'>, id: string) =>
  (await db.selectFrom('event').select('id').where('subjectId', '=', id).execute()).length

/**
 * Creates dependencies whose connection to the first node drops at the first matching statement. With 'after', the node
 * has already run the statement. With 'before', the statement is held back until `deliver` is called.
 */
async function cutOff(t: ExecutionContext, statement: RegExp, when: 'before' | 'after') {
  const {nodes, url} = await theCluster()
  let deliver: (() => Promise<unknown>) | undefined
  const relay = createServer((program) => {
    const node = connect(nodes[0].port, '127.0.0.1')
    for (const socket of [program, node]) socket.on('error', () => {})
    t.teardown(() => void node.destroy())
    node.pipe(program)
    program.on('data', async (bytes) => {
      if (deliver || !statement.test(String(bytes))) return void node.write(bytes)
      node.unpipe(program)
      deliver = () => Promise.all([once(node.resume(), 'data'), node.write(bytes)])
      relay.close()
      if (when === 'after') await deliver()
      program.destroy()
    })
  })
  await once(relay.listen(0, '127.0.0.1'), 'listening')
  const deps = programOn(t, url(1).replace('@', `@127.0.0.1:${(relay.address() as AddressInfo).port},`))
  return {deps, deliver: () => deliver?.(), wasCut: () => deliver !== undefined}
}

test('what was saved on one node is read on another, even one that lags', async (t) => {
  const {url, nodes} = await theCluster()
  const [here, there] = [programOn(t, url(0)), programOn(t, url(1))]
  const id = newId()
  await notes(there, id)
  const lag = await createConnection({host: '127.0.0.1', port: nodes[1].port, user: 'root'})
  await lag.query('flush tables with read lock')
  await save(here, (tx) => note(tx, id))
  const [count] = await Promise.all([notes(there, id), pause(300).then(() => lag.end())])
  t.is(count, 1)
})

test('locking a row without updating it blocks conflicting transactions on other cluster nodes too', async (t) => {
  const {url} = await theCluster()
  const programs = [programOn(t, url(0)), programOn(t, url(1))] as const
  const {accountId} = await createTestPerson(programs[0])
  const haveLooked = programs.map(() => Promise.withResolvers<void>())
  const onlyOnce = (deps: Deps, at: number) =>
    save(deps, async (tx) => {
      await lockRow(tx.db, tx.db.selectFrom('account').select('id').where('id', '=', accountId)).execute()
      if ((await notes(tx, accountId)) > 0) return 'refused'
      haveLooked[at]?.resolve()
      await Promise.all(haveLooked.map(({promise}) => promise))
      await note(tx, accountId)
      return 'saved'
    })
  t.deepEqual((await Promise.all(programs.map(onlyOnce))).sort(), ['refused', 'saved'])
})

for (const table of ['account', 'savedList'] as const)
  test(`an update of ${table} is retried if another node has locked the row in the meantime`, async (t) => {
    const {url} = await theCluster()
    const [here, there] = [programOn(t, url(0)), programOn(t, url(1))]
    const {accountId: id} = await createTestPerson(here)
    const list = {id, accountId: id, name: 'a', path: '', query: 'a', recordedAt: here.clock.now()}
    if (table === 'savedList') await here.db.insertInto(table).values(list).execute()
    const row = ({db}: Pick<Deps, 'db'>) => db.selectFrom(table).selectAll().where('id', '=', id)
    const joined = ({db}: Tx) =>
      db.selectFrom('account').innerJoin('savedList', 'accountId', 'account.id').select('savedList.id')
    const lock = async (tx: Tx) =>
      (table === 'account' ? lockRow(tx.db, row(tx)) : lockRow(tx.db, joined(tx))).execute()
    const before = await row(here).execute()
    let tries = 0
    await save(there, async (tx) => {
      t.deepEqual(await row(tx).execute(), before)
      await tx.db.updateTable(table).set({name: 'b'}).where('id', '=', id).execute()
      if (++tries === 1) await save(here, lock)
      await note(tx, id)
    })
    await here.db.deleteFrom('savedList').execute()
    t.is(tries, 2)
  })

test('the dummy update that propagates a row lock to other cluster nodes is valid SQL for every table', async (t) => {
  const deps = programOn(t, (await theCluster()).url(0))
  const tables = (await readSchemaLines(deps.db))
    .filter((line) => / id( |$)/.test(line))
    .map((line) => line.split(' ')[0])
  const oneRow: KyselyPlugin = {
    transformQuery: ({node}) => node,
    transformResult: async () => ({rows: [{id: newId()}]}),
  }
  await t.notThrowsAsync(
    save(deps, async ({db}) => {
      for (const table of tables)
        await lockRow(
          db,
          db
            .selectFrom(table as 'account')
            .select('id')
            .withPlugin(oneRow),
        ).execute()
    }),
  )
})

test('a row lock never writes to an append-only table, and throws if the query uses an alias or omits the ID', async (t) => {
  const {url, nodes} = await theCluster()
  const triggers = await nodes[0].query("show triggers from office where event = 'UPDATE'")
  t.not(triggers.length, 0)
  t.deepEqual(triggers.map(({Table}) => String(Table)).filter(findColumnForDummyUpdate), [])
  const deps = programOn(t, url(0))
  await createTestPerson(deps)
  const aliased = save(deps, ({db}) => lockRow(db, db.selectFrom('account as a').select('id')).execute())
  await t.throwsAsync(aliased, {message: /alias/})
  const keyless = save(deps, ({db}) => lockRow(db, db.selectFrom('account').select('id as accountId')).execute())
  await t.throwsAsync(keyless, {message: /account\.id/})
})

test('locking a row that has no updatable column still makes a conflicting transaction on another node retry, and leaves no placeholder row behind', async (t) => {
  const {url} = await theCluster()
  const [here, there] = [programOn(t, url(0)), programOn(t, url(1))]
  const {accountId} = await createTestPerson(here)
  await here.db.insertInto('noticeTold').values({accountId, digestOn: null, known: '[]'}).execute()
  const lock = ({db}: Tx) => lockRow(db, db.selectFrom('noticeTold').selectAll()).execute()
  let tries = 0
  await save(there, async (tx) => {
    await lock(tx)
    if (++tries === 1) await save(here, lock)
  })
  await here.db.deleteFrom('noticeTold').execute()
  t.is(tries, 2)
  t.deepEqual(await here.db.selectFrom('submission').select('id').where('at', '=', '').execute(), [])
})

for (const [title, statement, when, tries] of [
  ['a transaction whose node fails is repeated on the next', /insert into `event`/, 'after', 2],
  ['a commit that was stored and not answered is not repeated', /commit$/, 'after', 1],
  ['a commit that arrives after it was repeated is not stored', /commit$/, 'before', 2],
] as const)
  test(title, async (t) => {
    const {deps, deliver, wasCut} = await cutOff(t, statement, when)
    const id = newId()
    let count = 0
    t.is(await save(deps, (tx) => note(tx, id).then(() => ++count)), tries)
    if (when === 'before') await deliver()
    t.deepEqual([wasCut(), await notes(deps, id)], [true, 1])
  })

test('when a node fails, a read is retried on the next node, but a write outside a transaction is not', async (t) => {
  const reader = await cutOff(t, /from `event`/, 'before')
  t.deepEqual([await notes(reader.deps, newId()), reader.wasCut()], [0, true])
  const writer = await cutOff(t, /insert into `account`/, 'after')
  t.true(isDatabaseUnavailable(await t.throwsAsync(createTestPerson(writer.deps))))
})

test('a worker receives the job that it claimed even if the database’s reply to the claim is lost', async (t) => {
  const {deps, wasCut} = await cutOff(t, /update `job`/, 'after')
  const now = deps.clock.now()
  const id = await scheduleJob(deps.db, {kind: 'test.job', runAt: now})
  t.like(await claimNextJob(deps.db, ['test.job'], {holder: newId(), now, until: now}), {id, attempts: 1})
  t.true(wasCut())
})

test('a job is queued exactly once when the database’s response to the insert is lost', async (t) => {
  const {deps, wasCut} = await cutOff(t, /insert into `job`/, 'after')
  const id = await scheduleJob(deps.db, {kind: 'test.planned', slot: 'test'})
  t.deepEqual(await deps.db.selectFrom('job').select('id').where('kind', '=', 'test.planned').execute(), [{id}])
  t.true(wasCut())
})

test('when choosing a cluster node, a node that was recently slow is preferred to a node that has failed', async (t) => {
  const servers: DatabaseServers = {hosts: [], isCluster: true, answeredAt: 0}
  t.teardown(() => void servers.hosts.splice(0))
  const spare = {promise: () => ({query: async () => [[{Value: 'Initialized'}]]})}
  const host = (awayUntil: number) => ({servers, spare, awayUntil, waiting: new Set()}) as unknown as DatabaseHost
  const [failed, late] = [host(0), host(Number.POSITIVE_INFINITY)]
  servers.hosts.push(failed, late)
  const query = (_text: string, _values: unknown, answer: () => void) => setTimeout(answer, 10_000).unref()
  const line = {host: failed, connection: {query, destroy() {}, stream: {destroy() {}}}} as unknown as HostConnection
  await t.throwsAsync(sendStatement(line, 'select 1'), {code: 'ETIMEDOUT'})
  t.true(rankHostByHealth(late) < rankHostByHealth(failed))
})

test('data stays consistent in a short soak test that kills a node and a process and freezes a node', async (t) => {
  const cluster = await theCluster()
  t.teardown(cluster.stop)
  // The accounts of the earlier tests have no events, which `trail verify` would report.
  for (const table of ['session', 'account']) await cluster.nodes[0].query(`delete from office.${table}`)
  t.deepEqual((await runSoakTest(cluster, 3, t.log)).problems, [])
})
