import {once} from 'node:events'
import {type AddressInfo, connect, createServer} from 'node:net'
import {setTimeout as pause} from 'node:timers/promises'
import anyTest, {type ExecutionContext, type TestFn} from 'ava'
import type {KyselyPlugin} from 'kysely'
import {createConnection} from 'mysql2/promise'
import {type Deps, isDatabaseUnavailable, lockRow, openDatabase, type Tx, tablesOf, transact} from '#core'
import {newId} from '#lib'
import {planJob, takeJob} from '#services/jobs/job.store.ts'
import {touchedColumn} from '../../../src/core/db/mysql/cluster.ts'
import {ask, type Host, type Line, rankOf, type Servers} from '../../../src/core/db/mysql/host.ts'
import {soak} from '../../soak/soak.ts'
import {depsOn} from '../../support/app.ts'
import {consoleCaller} from '../../support/console.ts'
import {onceOf} from '../../support/database.ts'
import {person} from '../../support/people.ts'
import {type Cluster, galeraCluster, hasGalera} from '../../support/servers/galera.ts'

const test = (hasGalera ? onceOf(anyTest) : anyTest.serial.skip) as TestFn

/** One for all tests; the last one stops it. */
let started: Promise<Cluster> | undefined
const theCluster = () => (started ??= galeraCluster())

function programOn(t: ExecutionContext, url: string): Deps {
  const db = openDatabase(url)
  t.teardown(() => db.destroy())
  return depsOn(db)
}

const save = async <T>(deps: Deps, act: (tx: Tx) => Promise<T>) => transact(deps, await consoleCaller(deps), act)
const note = async (tx: Tx, subjectId: string) => tx.record({type: 'test.note.made', subject: 'Test', subjectId})
const notes = async ({db}: Pick<Deps, 'db'>, id: string) =>
  (await db.selectFrom('event').select('id').where('subjectId', '=', id).execute()).length

/**
 * A program whose line to the first node breaks at a statement: `after` the node has run it, or `before`, so that it is
 * still on its way and arrives with `deliver`.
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

test('a row that is locked and not written is locked on the other nodes too', async (t) => {
  const {url} = await theCluster()
  const programs = [programOn(t, url(0)), programOn(t, url(1))] as const
  const {accountId} = await person(programs[0])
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
  test(`a plain write of ${table} begins again if another node has locked the row meanwhile`, async (t) => {
    const {url} = await theCluster()
    const [here, there] = [programOn(t, url(0)), programOn(t, url(1))]
    const {accountId: id} = await person(here)
    const list = {id, accountId: id, name: 'a', query: 'a', recordedAt: here.clock.now()}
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

test('the statement that announces a lock is valid for every table', async (t) => {
  const deps = programOn(t, (await theCluster()).url(0))
  const tables = (await tablesOf(deps.db)).filter((line) => / id( |$)/.test(line)).map((line) => line.split(' ')[0])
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

test('a lock writes to no append-only table, and is refused if it cannot name its row', async (t) => {
  const {url, nodes} = await theCluster()
  const triggers = await nodes[0].query("show triggers from office where event = 'UPDATE'")
  t.not(triggers.length, 0)
  t.deepEqual(triggers.map(({Table}) => String(Table)).filter(touchedColumn), [])
  const deps = programOn(t, url(0))
  await person(deps)
  const aliased = save(deps, ({db}) => lockRow(db, db.selectFrom('account as a').select('id')).execute())
  await t.throwsAsync(aliased, {message: /alias/})
  const keyless = save(deps, ({db}) => lockRow(db, db.selectFrom('account').select('id as accountId')).execute())
  await t.throwsAsync(keyless, {message: /account\.id/})
})

test('a row without a column to change is locked through a stand-in', async (t) => {
  const {url} = await theCluster()
  const [here, there] = [programOn(t, url(0)), programOn(t, url(1))]
  const {accountId} = await person(here)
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

test('a question whose node fails goes to the next; a write by itself does not', async (t) => {
  const reader = await cutOff(t, /from `event`/, 'before')
  t.deepEqual([await notes(reader.deps, newId()), reader.wasCut()], [0, true])
  const writer = await cutOff(t, /insert into `account`/, 'after')
  t.true(isDatabaseUnavailable(await t.throwsAsync(person(writer.deps))))
})

test('a job that was taken without an answer belongs to its taker', async (t) => {
  const {deps, wasCut} = await cutOff(t, /update `job`/, 'after')
  const now = deps.clock.now()
  const id = await planJob(deps.db, {kind: 'test.job', runAt: now})
  t.like(await takeJob(deps.db, ['test.job'], {holder: newId(), now, until: now}), {id, attempts: 1})
  t.true(wasCut())
})

test('a job that was planned without an answer waits once', async (t) => {
  const {deps, wasCut} = await cutOff(t, /insert into `job`/, 'after')
  const id = await planJob(deps.db, {kind: 'test.planned', slot: 'test'})
  t.deepEqual(await deps.db.selectFrom('job').select('id').where('kind', '=', 'test.planned').execute(), [{id}])
  t.true(wasCut())
})

test('a failed node is left although the other was late a moment ago', async (t) => {
  const servers: Servers = {hosts: [], isCluster: true, answeredAt: 0}
  t.teardown(() => void servers.hosts.splice(0))
  const spare = {promise: () => ({query: async () => [[{Value: 'Initialized'}]]})}
  const host = (awayUntil: number) => ({servers, spare, awayUntil, waiting: new Set()}) as unknown as Host
  const [failed, late] = [host(0), host(Number.POSITIVE_INFINITY)]
  servers.hosts.push(failed, late)
  const query = (_text: string, _values: unknown, answer: () => void) => setTimeout(answer, 10_000).unref()
  const line = {host: failed, connection: {query, destroy() {}}} as unknown as Line
  await t.throwsAsync(ask(line, 'select 1'), {code: 'ETIMEDOUT'})
  t.true(rankOf(late) < rankOf(failed))
})

test('a short soak: a node and a program are killed, a node freezes, and the books are right', async (t) => {
  const cluster = await theCluster()
  t.teardown(cluster.stop)
  // the accounts of the tests above have no history, which `trail verify` would name
  for (const table of ['session', 'account']) await cluster.nodes[0].query(`delete from office.${table}`)
  t.deepEqual((await soak(cluster, 3, t.log)).problems, [])
})
