import {once} from 'node:events'
import {type AddressInfo, connect, createServer} from 'node:net'
import {setTimeout as pause} from 'node:timers/promises'
import anyTest, {type ExecutionContext, type TestFn} from 'ava'
import {createConnection} from 'mysql2/promise'
import {type Deps, isDatabaseUnavailable, lockRow, openDatabase, type Tx, transact} from '#core'
import {newId} from '#lib'
import {planJob, takeJob} from '#services/jobs/job.store.ts'
import {soak} from '../../soak/soak.ts'
import {depsOn} from '../../support/app.ts'
import {consoleCaller} from '../../support/console.ts'
import {type Cluster, galeraCluster, hasGalera} from '../../support/galera.ts'
import {person} from '../../support/people.ts'
import {slow} from '../../support/slow.ts'

const test = slow((hasGalera ? anyTest.serial : anyTest.serial.skip) as TestFn)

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
  t.deepEqual(await programs[0].db.selectFrom('submission').select('id').where('at', '=', '').execute(), [])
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

test('a short soak: a node and a program are killed, a node freezes, and the books are right', async (t) => {
  const cluster = await theCluster()
  t.teardown(cluster.stop)
  // the accounts of the tests above have no history, which `trail verify` would name
  for (const table of ['session', 'account']) await cluster.nodes[0].query(`delete from office.${table}`)
  t.deepEqual((await soak(cluster, 3, t.log)).problems, [])
})
